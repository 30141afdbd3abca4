package io.quorate.storage.blocks;

import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.BlockStore.Location;
import io.quorate.protocol.port.IndexedTransaction;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Height;
import io.quorate.storage.Records;
import io.quorate.storage.rocks.Column;
import io.quorate.storage.rocks.Database;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Keeps a store from growing without end: removes old blocks, and frees their space. This takes seconds, so it may run
 * beside the thread that commits, and remembers how far it has come.
 */
public final class BlockPruner {
    private static final byte[] RECLAIMED = "reclaimed".getBytes(StandardCharsets.US_ASCII);

    /** The columns with one entry for each block, by its height. */
    private static final List<Column> BY_HEIGHT =
            List.of(Column.BLOCKS, Column.RESULTS, Column.EVENTS, Column.CERTIFICATES);

    /** No key of a column whose keys are hashes is greater. */
    private static final byte[] LAST_HASH = lastHash();

    /** Number of blocks pruned in one write batch. */
    private static final int PRUNE_BATCH = 64;

    /** Number of index entries examined for one write batch. */
    private static final int INDEX_BATCH = 4_096;

    /** Bounds the memory that pruning the index takes after very many blocks were removed. */
    private static final int MAX_REMEMBERED_HEIGHTS = 100_000;

    private final RocksBlockStore store;
    private final Database database;
    private final StoredValues values;

    private volatile Height oldest;

    /** The space of pruned blocks has been reclaimed below this height. */
    private Height reclaimed;

    /** The oldest height when this process last pruned the transaction index. */
    private Height indexPruned = Height.ZERO;

    private volatile Optional<Removed> unreclaimed;

    /** Pruned blocks whose space can be reclaimed once no database snapshot references them. */
    private record Removed(Height below, BooleanSupplier unreferenced) {}

    BlockPruner(RocksBlockStore store, Database database, StoredValues values) {
        this.store = store;
        this.database = database;
        this.values = values;
        this.oldest = values.read(Column.META, RocksBlockStore.OLDEST, Records::height)
                .orElse(Height.ZERO);
        this.reclaimed = values.read(Column.META, RECLAIMED, Records::height).orElse(Height.ZERO);
        this.unreclaimed = removed();
    }

    Height oldest() {
        return oldest;
    }

    boolean isKept(Location location) {
        return !oldest.isAfter(location.height())
                || database.get(Column.RESULTS, Records.key(location.height())).isPresent();
    }

    /** Merges some small tables of blocks, if there are many. Takes up to a few seconds. For the same thread as {@link #pruneBlocks}. */
    public void mergeSmallTables() {
        BY_HEIGHT.forEach(database::mergeSmallTables);
    }

    /**
     * Prunes old blocks with their results, events and certificates. Keeps genesis and the last
     * block of each epoch. Must not be called concurrently with itself, but may run on another thread than commits.
     *
     * @param below height below which blocks are removed; at most the height of the head
     * @param maxHeights maximum number of heights to process; call again for the rest
     * @return number of removed blocks
     * @throws StorageException if a write fails; then all further writes fail, too
     */
    public int pruneBlocks(Height below, int maxHeights) {
        if (below.isAfter(store.head().map(known -> known.block().height()).orElse(Height.ZERO))) {
            throw new IllegalArgumentException("height " + below + " is above the head");
        }
        database.background().await();
        long end = Math.min(below.number(), oldest.number() + maxHeights);
        int removed = 0;
        while (oldest.number() < end) {
            Height from = oldest;
            Height next = new Height(Math.min(end, from.number() + PRUNE_BATCH));
            try (Database.Changes changes = database.new Changes()) {
                for (Height height = from; next.isAfter(height); height = height.next()) {
                    removed += remove(changes, height) ? 1 : 0;
                }
                changes.put(Column.META, RocksBlockStore.OLDEST, Records.key(next));
                // Updated before the write, so that a reader that misses a block can see that it was removed.
                oldest = next;
                changes.write();
            }
        }
        return removed;
    }

    /**
     * Frees the disk space of the blocks that {@link #pruneBlocks} has removed since the last call. Call it after many
     * removals, not after each: it rewrites the indexes of all blocks and transactions. Returns early if the store is
     * closed. For the same thread as {@code pruneBlocks}.
     *
     * <p>It frees nothing while a snapshot of the state is open that is older than the removal. Call it again when
     * {@link #canReclaimSpace} says so.
     */
    public void reclaimSpace() {
        boolean prunesIndex = oldest.isAfter(indexPruned);
        if (prunesIndex) {
            // The index is pruned before waiting for open views to close, because those views hold on to its entries
            // too.
            pruneIndex();
            indexPruned = oldest;
        }
        Removed removed = unreclaimed.orElseGet(() -> new Removed(oldest, database.whenViewsClosed()));
        if (removed.unreferenced().getAsBoolean()) {
            if (!prunesIndex) {
                // No checkpoint is needed if the index was pruned above, because pruning it has just written one.
                store.writeState();
            }
            reclaim(removed.below());
            unreclaimed = removed();
        } else {
            unreclaimed = Optional.of(removed);
        }
    }

    /** Whether {@link #reclaimSpace} has left space that it could free now. Thread-safe. */
    public boolean canReclaimSpace() {
        return unreclaimed
                .filter(removed -> removed.unreferenced().getAsBoolean())
                .isPresent();
    }

    private Optional<Removed> removed() {
        return oldest.isAfter(reclaimed)
                ? Optional.of(new Removed(oldest, database.whenViewsClosed()))
                : Optional.empty();
    }

    private void reclaim(Height end) {
        database.flush();
        boolean whole = true;
        for (Column column : BY_HEIGHT) {
            whole &= database.compact(column, Records.key(reclaimed), Records.key(end));
        }
        for (Column column : List.of(Column.IDS, Column.TRANSACTIONS, Column.RECENT)) {
            whole &= database.compact(column, new byte[0], LAST_HASH);
        }
        if (!whole) {
            return; // retried at the next start
        }
        try (Database.Changes changes = database.new Changes()) {
            changes.put(Column.META, RECLAIMED, Records.key(end));
            changes.write();
        }
        reclaimed = end;
    }

    /** Drops the expired transactions of pruned blocks. The others still protect against replays. */
    private void pruneIndex() {
        // The head's time is read before the checkpoint, which makes that block durable. A transaction that has
        // expired by this time can then never execute again, even after a power loss.
        BlockTime now = store.head().map(last -> last.block().header().time()).orElse(BlockTime.EPOCH);
        store.writeState();
        // The index is ordered by id, so each block's transactions are spread over all of it.
        Map<Height, Boolean> kept = new HashMap<>();
        Predicate<Location> isKept = location -> kept.computeIfAbsent(location.height(), height -> isKept(location));
        try {
            Iterator<Database.Entry> entries = database.scan(Column.TRANSACTIONS, new byte[0], LAST_HASH);
            while (entries.hasNext()) {
                try (Database.Changes changes = database.new Changes()) {
                    for (int read = 0; read < INDEX_BATCH && entries.hasNext(); read++) {
                        Database.Entry entry = entries.next();
                        IndexedTransaction indexed =
                                values.decode(Column.TRANSACTIONS, entry.value(), IndexedTransaction::fromBytes);
                        if (now.isAfter(indexed.expiry())
                                && indexed.location().filter(isKept).isEmpty()) {
                            changes.delete(Column.TRANSACTIONS, entry.key());
                        }
                    }
                    changes.write();
                }
                if (kept.size() > MAX_REMEMBERED_HEIGHTS) {
                    kept.clear();
                }
            }
        } catch (StorageException e) {
            // A failed read shows in damage(), and the entries stay. A failed write fails the next one, too.
        }
    }

    private boolean remove(Database.Changes changes, Height height) {
        // A block that cannot be read stays: it may be the last of its epoch, and its keys in the indexes are unknown.
        Optional<Block> block = BlockStore.ifReadable(() -> removable(height));
        block.ifPresent(found -> remove(changes, found));
        return block.isPresent();
    }

    private Optional<Block> removable(Height height) {
        Block block = store.block(height)
                .orElseThrow(() -> database.damaged(Column.BLOCKS, "block " + height + " is missing"));
        boolean lastOfItsEpoch = height.equals(Height.ZERO)
                || store.epoch(block.header().epoch().next())
                        .filter(next -> next.block().equals(block.id()))
                        .isPresent();
        return lastOfItsEpoch ? Optional.empty() : Optional.of(block);
    }

    private static void remove(Database.Changes changes, Block block) {
        byte[] key = Records.key(block.height());
        for (Column column : BY_HEIGHT) {
            changes.delete(column, key);
        }
        changes.delete(Column.IDS, block.id().hash().toBytes());
    }

    private static byte[] lastHash() {
        byte[] last = new byte[Hash.SIZE];
        Arrays.fill(last, (byte) -1);
        return last;
    }
}
