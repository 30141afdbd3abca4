package io.quorate.ledger.decisions;

import io.quorate.chain.state.Overlay;
import io.quorate.chain.state.RecordReader;
import io.quorate.chain.state.RecordWriter;
import io.quorate.chain.state.Space;
import io.quorate.chain.work.Price;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.types.BlockTime;
import java.util.Optional;

/**
 * A priority queue of the decisions that no block has closed yet, ordered by their last deadline. It is a binary heap
 * in derived entries with an index from each decision to its position, so adding or removing a decision touches O(log
 * n) entries and no leaf of the Merkle tree.
 *
 * <p>The order of removal depends only on the contents, not on the order of insertion. A heap rebuilt from the proven
 * entries therefore behaves identically. Its layout differs, so an update has a fixed price, whatever it moves.
 */
public final class Deadlines {
    private static final StateKey SIZE = Space.DEADLINE.key();

    private Deadlines() {}

    /** The last deadline of a decision, which is identified by its number in the order of opening. */
    private record Due(BlockTime time, long decision) {
        boolean isBefore(Due other) {
            int byTime = time.compareTo(other.time);
            return byTime < 0 || (byTime == 0 && decision < other.decision);
        }
    }

    static void add(Overlay overlay, BlockTime time, long decision) {
        overlay.meter().charge(Price.INDEX_UPDATE);
        long position = size(overlay) + 1;
        store(overlay, position);
        siftUp(overlay, new Due(time, decision), position);
    }

    /** Removes a decision, which must be in the queue. */
    static void remove(Overlay overlay, long decision) {
        overlay.meter().charge(Price.INDEX_UPDATE);
        long position = numberAt(overlay, positionKey(decision));
        overlay.delete(positionKey(decision));
        long size = size(overlay);
        Due last = at(overlay, size);
        overlay.delete(keyOf(size));
        store(overlay, size - 1);
        if (position == size) {
            return;
        }
        // The last entry fills the gap and then moves up or down to its position.
        if (position > 1 && last.isBefore(at(overlay, position / 2))) {
            siftUp(overlay, last, position);
        } else {
            siftDown(overlay, last, position, size - 1);
        }
    }

    /**
     * The decision with the earliest deadline, if the deadline has passed. Ties go to the decision that was opened
     * first.
     */
    public static Optional<Long> due(ReadableState state, BlockTime now) {
        if (size(state) == 0) {
            return Optional.empty();
        }
        Due first = at(state, 1);
        return first.time.isAfter(now) ? Optional.empty() : Optional.of(first.decision);
    }

    static long size(ReadableState state) {
        return state.get(SIZE).map(bytes -> new RecordReader(bytes).number()).orElse(0L);
    }

    private static void siftUp(Overlay overlay, Due due, long from) {
        long position = from;
        while (position > 1) {
            Due parent = at(overlay, position / 2);
            if (!due.isBefore(parent)) {
                break;
            }
            put(overlay, position, parent);
            position /= 2;
        }
        put(overlay, position, due);
    }

    private static void siftDown(Overlay overlay, Due due, long from, long size) {
        long position = from;
        while (2 * position <= size) {
            long child = 2 * position;
            Due smallest = at(overlay, child);
            if (child < size) {
                Due other = at(overlay, child + 1);
                if (other.isBefore(smallest)) {
                    smallest = other;
                    child++;
                }
            }
            if (due.isBefore(smallest)) {
                break;
            }
            put(overlay, position, smallest);
            position = child;
        }
        put(overlay, position, due);
    }

    private static Due at(ReadableState state, long position) {
        RecordReader in = new RecordReader(require(state, keyOf(position)));
        return new Due(new BlockTime(in.number()), in.number());
    }

    private static long numberAt(ReadableState state, StateKey key) {
        return new RecordReader(require(state, key)).number();
    }

    private static byte[] require(ReadableState state, StateKey key) {
        return state.get(key).orElseThrow(() -> new IllegalStateException("a deadline is missing"));
    }

    private static void put(Overlay overlay, long position, Due due) {
        overlay.put(
                keyOf(position),
                new RecordWriter(16)
                        .number(due.time.millis())
                        .number(due.decision)
                        .toBytes());
        overlay.put(
                positionKey(due.decision), new RecordWriter(8).number(position).toBytes());
    }

    private static void store(Overlay overlay, long size) {
        if (size == 0) {
            overlay.delete(SIZE);
        } else {
            overlay.put(SIZE, new RecordWriter(8).number(size).toBytes());
        }
    }

    private static StateKey keyOf(long position) {
        return Space.DEADLINE.numbered(position);
    }

    private static StateKey positionKey(long decision) {
        return Space.DEADLINE_PLACE.numbered(decision);
    }
}
