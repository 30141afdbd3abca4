package io.quorate.storage.blocks;

import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.BlockStore.EpochStart;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.View;
import io.quorate.storage.Records;
import io.quorate.storage.rocks.Column;
import io.quorate.storage.rocks.Database;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * What consensus has seen beside the finalized chain: certificates, and blocks that are not final. They are kept by
 * round and epoch, whatever is pruned of the chain. It adds its changes to the batches of the store.
 */
final class ConsensusArchive {
    /** Number of unfinalized blocks read at a time. */
    private static final int UNFINAL_PAGE = 64;

    private final RocksBlockStore store;
    private final Database database;
    private final StoredValues values;

    /** The oldest epoch whose certificates are kept. */
    private Epoch archived;

    ConsensusArchive(RocksBlockStore store, Database database, StoredValues values) {
        this.store = store;
        this.database = database;
        this.values = values;
        this.archived = BlockStore.ifReadable(
                        () -> certificates(Round.GENESIS, 1).stream().findFirst())
                .map(certificate -> certificate.round().epoch())
                .or(() -> store.head().map(held -> held.epoch().epoch()))
                .orElse(Epoch.ZERO);
    }

    List<Certificate> certificates(Round from, int limit) {
        database.background().await();
        return database.from(Column.ARCHIVE, Records.key(from), limit).stream()
                .map(bytes -> values.decode(Column.ARCHIVE, bytes, StoredForms::certificate))
                .toList();
    }

    void unfinal(Consumer<Block> reader) {
        List<Block> page = unfinalFrom(Records.key(Height.ZERO));
        while (!page.isEmpty()) {
            page.forEach(reader);
            byte[] last = Records.key(page.getLast());
            page = unfinalFrom(Arrays.copyOf(last, last.length + 1));
        }
    }

    private List<Block> unfinalFrom(byte[] key) {
        return database.from(Column.UNFINAL, key, UNFINAL_PAGE).stream()
                .map(bytes -> values.decode(Column.UNFINAL, bytes, StoredForms::block))
                .toList();
    }

    static void archive(Database.Changes changes, List<Certificate> certificates) {
        for (Certificate held : certificates) {
            changes.put(Column.ARCHIVE, Records.key(held), StoredForms.encode(held));
        }
    }

    static void archiveUnfinal(Database.Changes changes, List<Block> unfinal) {
        unfinal.forEach(block -> changes.put(Column.UNFINAL, Records.key(block), StoredForms.encode(block)));
    }

    /** Drops what is no longer needed when an epoch begins. */
    void beginEpoch(Database.Changes changes, EpochStart next) {
        pruneCertificates(changes, next);
        if (!database.from(Column.UNFINAL, Records.key(Height.ZERO), 1).isEmpty()) {
            changes.deleteBelow(Column.UNFINAL, Records.key(new Height(Long.MAX_VALUE)));
        }
    }

    /** consensus.md, Evidence: certificates are kept for the evidence window. Only whole epochs are removed. */
    private void pruneCertificates(Database.Changes changes, EpochStart next) {
        Epoch oldest = archived;
        while (next.epoch().number() - oldest.number() > Evidence.WINDOW_EPOCHS
                && readableEpoch(oldest.next())
                        .map(later -> next.time().isAfter(later.time().plus(Evidence.WINDOW)))
                        .orElse(false)) {
            oldest = oldest.next();
        }
        if (oldest.isAfter(archived)) {
            changes.deleteBelow(Column.ARCHIVE, Records.key(new Round(oldest, View.ZERO)));
            archived = oldest;
        }
    }

    private Optional<EpochStart> readableEpoch(Epoch epoch) {
        return BlockStore.ifReadable(() -> store.epoch(epoch));
    }
}
