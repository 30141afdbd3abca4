package io.quorate.chain.window;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.proto.RecordsProto.WindowBounds;
import io.quorate.chain.proto.RecordsProto.WindowLeaf;
import io.quorate.chain.state.Overlay;
import io.quorate.chain.state.Space;
import io.quorate.chain.state.StateRecords;
import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.port.IndexedTransaction;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Remembers the ids of executed transactions until they expire, so that none is executed twice. See ledger.md,
 * Transactions.
 *
 * <p>The state root covers the ids of each block as one leaf, which is kept until its period is dropped. Look-ups use
 * the {@linkplain IndexedTransaction index}. Nodes differ in which expired ids it has. This changes no outcome, because
 * expired transactions are refused anyway.
 */
public final class TransactionWindow {
    /**
     * Number of expired ids that every block retires, rounded up to whole leaves. A block with transactions retires
     * twice as many more, so that a backlog shrinks.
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
     * Finds one of some transactions in the leaves, without the index. Reads the ids of up to an hour, the newest
     * first, which takes seconds on a busy chain.
     */
    public static Optional<TransactionId> findListed(ReadableState state, Set<TransactionId> ids) {
        WindowBounds bounds = bounds(state);
        for (long number = bounds.getNext() - 1; !ids.isEmpty() && number >= bounds.getFirst(); number--) {
            for (Hash hash : ids(leaf(state, number))) {
                TransactionId id = new TransactionId(hash);
                if (ids.contains(id)) {
                    return Optional.of(id);
                }
            }
        }
        return Optional.empty();
    }

    /**
     * Retires expired leaves and adds the transactions of a block.
     *
     * @param cache saves time if it has seen the earlier blocks, and changes neither the result nor the work
     */
    public static void advance(
            Overlay overlay, Height height, BlockTime time, List<Transaction> transactions, OpenPeriod cache) {
        WindowBounds before = bounds(overlay);
        long known = retireExpired(overlay, before, time, transactions.size());
        long next = before.getNext();
        if (!transactions.isEmpty()) {
            WindowLeaf.Builder leaf = leaf(transactions);
            StateRecords.put(overlay, leafKey(next++), leaf);
            IndexedTransaction.write(height, transactions, overlay::put);
            cache.add(before.getOpen(), leaf.getIds().toByteArray());
        }
        Periods periods = Periods.of(overlay);
        int open = Math.addExact(before.getOpen(), transactions.size());
        if (periods.endsWith(time, open)) {
            Hash root = cache.root(inOrderOfExecution(overlay, periods.openFrom(), next));
            periods = periods.closed(time, next, root).withoutExpired(time);
            periods.store(overlay);
            open = 0;
        }
        long first = drop(overlay, before.getFirst(), Math.min(known, periods.first()));
        WindowBounds.Builder after = WindowBounds.newBuilder()
                .setFirst(first)
                .setKnown(known)
                .setNext(next)
                .setOpen(open);
        if (!after.build().equals(before)) {
            StateRecords.put(overlay, BOUNDS, after);
        }
    }

    /** Recreates the entries by which the transactions of a leaf are known, if they still are. */
    public static void restore(Overlay overlay, StateKey key, byte[] value) {
        if (key.compareTo(leafKey(bounds(overlay).getKnown())) >= 0) {
            WindowLeaf leaf = Encoding.decode(WindowLeaf.getDefaultInstance(), value);
            byte[] entry = new IndexedTransaction(new BlockTime(leaf.getLatestExpiry()), Optional.empty()).toBytes();
            for (Hash id : ids(leaf)) {
                overlay.put(IndexedTransaction.key(new TransactionId(id)), entry);
            }
        }
    }

    static List<Hash> ids(ReadableState state, long from, long to) {
        List<Hash> ids = new ArrayList<>();
        for (long number = from; number < to; number++) {
            ids.addAll(ids(leaf(state, number)));
        }
        ids.sort(null);
        return ids;
    }

    private static byte[] inOrderOfExecution(ReadableState state, long from, long to) {
        List<ByteString> leaves = new ArrayList<>();
        for (long number = from; number < to; number++) {
            leaves.add(leaf(state, number).getIds());
        }
        return ByteString.copyFrom(leaves).toByteArray();
    }

    private static List<Hash> ids(WindowLeaf leaf) {
        List<Hash> ids = new ArrayList<>();
        for (int at = 0; at < leaf.getIds().size(); at += Hash.SIZE) {
            ids.add(Hash.of(leaf.getIds().substring(at, at + Hash.SIZE).toByteArray()));
        }
        return ids;
    }

    /** Skips expired leaves, up to the budget. Returns the first leaf that may have an unexpired id. */
    private static long retireExpired(Overlay overlay, WindowBounds bounds, BlockTime time, int transactions) {
        int budget = Math.addExact(PRUNED_IDS_PER_BLOCK, Math.multiplyExact(2, transactions));
        long known = bounds.getKnown();
        for (int pruned = 0; known < bounds.getNext() && pruned < budget; known++) {
            WindowLeaf leaf = leaf(overlay, known);
            if (new BlockTime(leaf.getLatestExpiry()).compareTo(time) >= 0) {
                break;
            }
            pruned += leaf.getIds().size() / Hash.SIZE;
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

    private static WindowLeaf leaf(ReadableState state, long number) {
        return StateRecords.find(state, leafKey(number), WindowLeaf.getDefaultInstance())
                .orElseThrow(() -> new IllegalStateException("a leaf of the window is missing"));
    }

    private static WindowLeaf.Builder leaf(List<Transaction> transactions) {
        BlockTime latest = new BlockTime(0);
        for (Transaction transaction : transactions) {
            latest = BlockTime.max(latest, transaction.expiry());
        }
        ByteBuffer ids = ByteBuffer.allocate(transactions.size() * Hash.SIZE);
        transactions.forEach(transaction -> ids.put(transaction.id().hash().toBytes()));
        return WindowLeaf.newBuilder().setLatestExpiry(latest.millis()).setIds(ByteString.copyFrom(ids.array()));
    }

    private static StateKey leafKey(long number) {
        return Space.WINDOW.numbered(number);
    }

    private static WindowBounds bounds(ReadableState state) {
        return StateRecords.getOrDefault(state, BOUNDS, WindowBounds.getDefaultInstance());
    }
}
