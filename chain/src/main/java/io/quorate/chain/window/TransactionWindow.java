package io.quorate.chain.window;

import io.quorate.chain.state.Overlay;
import io.quorate.chain.state.RecordReader;
import io.quorate.chain.state.RecordWriter;
import io.quorate.chain.state.Space;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.merkle.SparseMerkleSet;
import io.quorate.protocol.port.IndexedTransaction;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Remembers the ids of executed transactions until they expire, so that none is executed twice. See ledger.md,
 * Transactions.
 *
 * <p>The state root covers the ids of each block as one leaf, which is kept until its period is dropped. Look-ups use the
 * {@linkplain IndexedTransaction index}. Nodes differ in which expired ids it has. This changes no outcome, because expired
 * transactions are refused anyway.
 */
public final class TransactionWindow {
    /** Maximum time between a block and the expiry of its transactions. */
    public static final Duration MAX_AHEAD = Duration.ofHours(1);

    /**
     * Number of expired ids that every block retires, rounded up to whole leaves. A block with transactions retires twice as
     * many more, so that a backlog shrinks.
     */
    static final int PRUNED_IDS_PER_BLOCK = 4096;

    /** Maximum number of leaves that a block drops. A block adds at most one. */
    static final int MAX_DROPPED_LEAVES = 16;

    private static final StateKey BOUNDS = Space.WINDOW_BOUNDS.key();

    private TransactionWindow() {}

    /** Whether a transaction was executed. If it has expired, the answer may be false although it was. */
    public static boolean contains(ReadableState state, TransactionId id) {
        return state.get(IndexedTransaction.key(id)).isPresent();
    }

    /** Whether the state still lists every executed transaction that has this expiry. */
    public static boolean covers(ReadableState state, BlockTime expiry) {
        return !Periods.of(state).isLate(expiry);
    }

    /**
     * Finds one of some transactions in the leaves, without the index. Reads the ids of up to an hour, the newest first,
     * which takes seconds on a busy chain.
     */
    public static Optional<TransactionId> findListed(ReadableState state, Set<TransactionId> ids) {
        Bounds bounds = Bounds.of(state);
        for (long number = bounds.next - 1; !ids.isEmpty() && number >= bounds.first; number--) {
            RecordReader leaf = leaf(state, number);
            leaf.number();
            while (leaf.remaining() > 0) {
                TransactionId id = new TransactionId(leaf.hash());
                if (ids.contains(id)) {
                    return Optional.of(id);
                }
            }
        }
        return Optional.empty();
    }

    /** Retires expired leaves and adds the transactions of a block. */
    public static void advance(Overlay overlay, Height height, BlockTime time, List<Transaction> transactions) {
        Bounds before = Bounds.of(overlay);
        long known = retireExpired(overlay, before, time, transactions.size());
        long next = before.next;
        if (!transactions.isEmpty()) {
            overlay.put(leafKey(next++), leaf(transactions));
            IndexedTransaction.write(height, transactions, overlay::put);
        }
        Periods periods = Periods.of(overlay);
        int open = Math.addExact(before.open, transactions.size());
        if (periods.endsWith(time, open)) {
            Hash root = new SparseMerkleSet(ids(overlay, periods.openFrom(), next)).root();
            periods = periods.closed(time, next, root).withoutExpired(time);
            periods.store(overlay);
            open = 0;
        }
        long first = drop(overlay, before.first, Math.min(known, periods.first()));
        Bounds after = new Bounds(first, known, next, open);
        if (!after.equals(before)) {
            after.store(overlay);
        }
    }

    /** Recreates the entries by which the transactions of a leaf are known, if they still are. */
    public static void restore(Overlay overlay, StateKey key, byte[] value) {
        if (key.compareTo(leafKey(Bounds.of(overlay).known)) >= 0) {
            RecordReader leaf = new RecordReader(value);
            byte[] entry = new IndexedTransaction(new BlockTime(leaf.number()), Optional.empty()).toBytes();
            while (leaf.remaining() > 0) {
                overlay.put(IndexedTransaction.key(new TransactionId(leaf.hash())), entry);
            }
        }
    }

    static List<Hash> ids(ReadableState state, long from, long to) {
        List<Hash> ids = new ArrayList<>();
        for (long number = from; number < to; number++) {
            RecordReader leaf = leaf(state, number);
            leaf.number();
            while (leaf.remaining() > 0) {
                ids.add(leaf.hash());
            }
        }
        ids.sort(null);
        return ids;
    }

    /** Skips expired leaves, up to the budget. Returns the first leaf that may have an unexpired id. */
    private static long retireExpired(Overlay overlay, Bounds bounds, BlockTime time, int transactions) {
        int budget = Math.addExact(PRUNED_IDS_PER_BLOCK, Math.multiplyExact(2, transactions));
        long known = bounds.known;
        for (int pruned = 0; known < bounds.next && pruned < budget; known++) {
            RecordReader leaf = leaf(overlay, known);
            if (new BlockTime(leaf.number()).compareTo(time) >= 0) {
                break;
            }
            pruned += leaf.remaining() / Hash.SIZE;
        }
        return known;
    }

    private static long drop(Overlay overlay, long from, long to) {
        long first = from;
        for (int dropped = 0; first < to && dropped < MAX_DROPPED_LEAVES; dropped++) {
            overlay.delete(leafKey(first++));
        }
        return first;
    }

    private static RecordReader leaf(ReadableState state, long number) {
        return new RecordReader(state.get(leafKey(number))
                .orElseThrow(() -> new IllegalStateException("a leaf of the window is missing")));
    }

    private static byte[] leaf(List<Transaction> transactions) {
        BlockTime latest = new BlockTime(0);
        for (Transaction transaction : transactions) {
            latest = BlockTime.max(latest, transaction.expiry());
        }
        RecordWriter out = new RecordWriter(Long.BYTES + transactions.size() * Hash.SIZE).number(latest.millis());
        transactions.forEach(transaction -> out.hash(transaction.id().hash()));
        return out.toBytes();
    }

    private static StateKey leafKey(long number) {
        return Space.WINDOW.numbered(number);
    }

    /**
     * The bounds of the window.
     *
     * @param first the first leaf that still exists
     * @param known the first leaf that may have an unexpired id
     * @param next the number of the next new leaf
     * @param open number of ids in the open period
     */
    private record Bounds(long first, long known, long next, int open) {
        static Bounds of(ReadableState state) {
            return state.get(BOUNDS)
                    .map(RecordReader::new)
                    .map(in -> new Bounds(in.number(), in.number(), in.number(), in.integer()))
                    .orElse(new Bounds(0, 0, 0, 0));
        }

        void store(Overlay overlay) {
            overlay.put(
                    BOUNDS,
                    new RecordWriter()
                            .number(first)
                            .number(known)
                            .number(next)
                            .integer(open)
                            .toBytes());
        }
    }
}
