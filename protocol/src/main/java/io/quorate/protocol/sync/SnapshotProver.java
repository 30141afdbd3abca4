package io.quorate.protocol.sync;

import io.quorate.protocol.codec.SnapshotContent;
import io.quorate.protocol.codec.SnapshotContent.Offer;
import io.quorate.protocol.codec.SnapshotContent.Reply;
import io.quorate.protocol.codec.SnapshotContent.TrustedHeader;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.BlockStore.EpochStart;
import io.quorate.protocol.receipt.ReceiptBuilder;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message.SnapshotMessage;
import io.quorate.protocol.types.Receipt.Step;
import java.util.List;
import java.util.Optional;

/** Builds the proofs that a {@link TrustAnchor} checks, from a store. For any thread that may read the store. */
public record SnapshotProver(BlockStore store, Genesis genesis) {
    /**
     * An offer as its server keeps it.
     *
     * @param fromGenesis whether its path begins at genesis. If not, it is of use only to a node with a later trusted
     *     block
     */
    public record Prepared(Offer offer, boolean fromGenesis) {}

    /**
     * The offer of a stored block that has its own finalization, with the path from genesis unless that is too long.
     */
    public Prepared prepare(Block block) {
        EpochStart epoch = epochAfter(block.header()).orElseThrow();
        Optional<List<Step>> path = builder().path(block.header(), epoch);
        return new Prepared(
                new Offer(path.orElseGet(() -> builder().endOfPath(block.header(), epoch)), block, epoch.set()),
                path.isPresent());
    }

    /**
     * An offer with its proof from the block at a trusted height, as far as the store has that block and the epochs
     * since.
     */
    public Reply prove(Offer offer, Optional<Height> trusted) {
        Optional<BlockHeader> anchor = trusted.flatMap(store::header);
        Optional<EpochStart> epoch = anchor.flatMap(this::epochAfter);
        return reply(
                offer,
                epoch.map(start -> new TrustedHeader(anchor.orElseThrow(), start.set())),
                epoch.map(start -> builder().link(start.epoch(), offer.header()))
                        .orElse(List.of()));
    }

    /** An offer with its proof from the validators of an epoch, as far as the store has the epochs since. */
    Reply prove(Offer offer, Epoch from) {
        return reply(offer, Optional.empty(), builder().link(from, offer.header()));
    }

    private Reply reply(Offer offer, Optional<TrustedHeader> trusted, List<Step> link) {
        Height oldest = store.oldest();
        Height head = store.head().map(last -> last.block().height()).orElse(Height.ZERO);
        Reply whole = new Reply(oldest, head, Optional.of(offer), trusted, link);
        if (link.isEmpty() || SnapshotContent.encode(whole).length <= SnapshotMessage.MAX_BYTES) {
            return whole;
        }
        // The receiver needs the link, and can do without the path from genesis.
        List<Step> end =
                builder().endOfPath(offer.header(), epochAfter(offer.header()).orElseThrow());
        return new Reply(oldest, head, Optional.of(new Offer(end, offer.block(), offer.set())), trusted, link);
    }

    private ReceiptBuilder builder() {
        return new ReceiptBuilder(store, genesis);
    }

    /** The epoch of a block's child. */
    private Optional<EpochStart> epochAfter(BlockHeader header) {
        return store.epoch(header.epoch().next())
                .filter(start -> start.height().equals(header.height()))
                .or(() -> store.epoch(header.epoch()));
    }
}
