package io.quorate.chain.window;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.proto.RecordsProto;
import io.quorate.chain.state.Overlay;
import io.quorate.chain.state.Space;
import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.protobuf.StrictReader;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Commits to the transactions executed in a little more than the last hour, so that clients can verify that a
 * transaction was not executed. The time is divided into consecutive periods, each with the root of its set of ids.
 *
 * @param since the time of the last block before the earliest period; 0 if there is none
 * @param first the number of the first window leaf of the earliest period
 * @param closed the closed periods, the earliest first
 */
public record Periods(BlockTime since, long first, List<Period> closed) {
    /** Minimum length of a period, unless it is closed early by {@link #MAX_IDS}. */
    static final Duration LENGTH = Duration.ofMinutes(1);

    /** Number of ids that closes a period early, to bound the ids that one block has to sort and hash. */
    static final int MAX_IDS = 16_384;

    /**
     * How long a period is kept after a block has shown that no transaction of that period can be executed any more.
     */
    public static final Duration RETENTION = Duration.ofMinutes(10);

    private static final StrictReader<RecordsProto.Periods> READER =
            StrictReader.of(RecordsProto.Periods.getDefaultInstance());

    /**
     * A closed period.
     *
     * @param end the time of its last block
     * @param next the number of the first window leaf after it
     * @param root root of the set of its ids
     */
    public record Period(BlockTime end, long next, Hash root) {}

    public Periods {
        closed = List.copyOf(closed);
    }

    public static StateKey key() {
        return Space.EXECUTED.key();
    }

    static Periods of(ReadableState state) {
        return state.get(key()).map(Periods::fromBytes).orElseGet(() -> new Periods(new BlockTime(0), 0, List.of()));
    }

    void store(Overlay overlay) {
        overlay.put(key(), toBytes());
    }

    /** The first window leaf of a period, by index. The open period comes after the closed ones. */
    long firstLeaf(int index) {
        return index == 0 ? first : closed.get(index - 1).next();
    }

    /** The end of the preceding period, by index. The period begins with the next block. */
    private BlockTime from(int index) {
        return index == 0 ? since : closed.get(index - 1).end();
    }

    long openFrom() {
        return firstLeaf(closed.size());
    }

    private BlockTime openSince() {
        return from(closed.size());
    }

    /** Whether the open period ends with the block of this time, after which it has this many ids. */
    boolean endsWith(BlockTime time, int ids) {
        return ids >= MAX_IDS || !openSince().plus(LENGTH).isAfter(time);
    }

    /** Closes the open period. Consecutive periods without transactions are merged, up to an hour. */
    Periods closed(BlockTime end, long next, Hash root) {
        List<Period> all = new ArrayList<>(closed);
        int last = all.size() - 1;
        if (last >= 0
                && root.equals(Hash.ZERO)
                && all.get(last).root().equals(Hash.ZERO)
                && !end.isAfter(from(last).plus(Transaction.MAX_LIFETIME))) {
            all.remove(last);
        }
        all.add(new Period(end, next, root));
        return new Periods(since, first, all);
    }

    /** Drops the periods that have expired at this time. */
    Periods withoutExpired(BlockTime time) {
        int expired = 0;
        while (expired < closed.size() && isExpired(expired, time)) {
            expired++;
        }
        if (expired == 0) {
            return this;
        }
        Period last = closed.get(expired - 1);
        return new Periods(last.end(), last.next(), closed.subList(expired, closed.size()));
    }

    /**
     * Whether a period has expired: {@link #RETENTION} has passed since the first closed period from which on none of
     * its transactions could be executed again. The time is not counted from the expiry, because there may have been no
     * blocks for a while.
     */
    private boolean isExpired(int index, BlockTime time) {
        BlockTime latest = closed.get(index).end().plus(Transaction.MAX_LIFETIME);
        return closed.stream()
                .map(Period::end)
                .filter(end -> end.isAfter(latest))
                .findFirst()
                .filter(end -> time.isAfter(end.plus(RETENTION)))
                .isPresent();
    }

    /** The earliest time at which a transaction with this expiry can be executed. */
    private static BlockTime earliest(BlockTime expiry) {
        return new BlockTime(Math.max(0, expiry.millis() - Transaction.MAX_LIFETIME.toMillis()));
    }

    /** Whether a transaction with this expiry may be in the open period or in a future block. */
    boolean isEarly(BlockTime expiry) {
        return closed.isEmpty() || !openSince().isAfter(expiry);
    }

    /** Whether the earliest period begins with the chain. */
    private boolean isFromTheStart() {
        return first == 0 && since.millis() == 0;
    }

    /** Whether a transaction with this expiry may be in a period that was dropped. */
    boolean isLate(BlockTime expiry) {
        return !(isFromTheStart() || earliest(expiry).isAfter(since));
    }

    /** The indexes of the periods in which a transaction with this expiry can be. */
    List<Integer> indexes(BlockTime expiry) {
        List<Integer> indexes = new ArrayList<>();
        BlockTime earliest = earliest(expiry);
        for (int i = 0; i < closed.size(); i++) {
            if (!earliest.isAfter(closed.get(i).end()) && !from(i).isAfter(expiry)) {
                indexes.add(i);
            }
        }
        return indexes;
    }

    /**
     * The roots of all sets that can contain a transaction with this expiry. Empty if a relevant period is not closed
     * yet or was dropped.
     */
    public Optional<List<Hash>> roots(BlockTime expiry) {
        return isEarly(expiry) || isLate(expiry)
                ? Optional.empty()
                : Optional.of(
                        indexes(expiry).stream().map(i -> closed.get(i).root()).toList());
    }

    /** The stored form. The state root commits to it. */
    public byte[] toBytes() {
        RecordsProto.Periods.Builder stored =
                RecordsProto.Periods.newBuilder().setSince(since.millis()).setFirst(first);
        for (Period period : closed) {
            stored.addClosedBuilder()
                    .setEnd(period.end().millis())
                    .setNext(period.next())
                    .setRoot(ByteString.copyFrom(period.root().toBytes()));
        }
        return Encoding.encode(stored.build());
    }

    /**
     * Reads the stored form, which may come from a receipt.
     *
     * @throws IllegalArgumentException if it is malformed, not canonical, or has no period
     */
    public static Periods fromBytes(byte[] bytes) {
        RecordsProto.Periods stored = READER.read(bytes);
        if (stored.getClosedCount() == 0) {
            throw new IllegalArgumentException("the record of executed transactions has no period");
        }
        List<Period> closed = stored.getClosedList().stream()
                .map(period -> new Period(
                        new BlockTime(period.getEnd()),
                        period.getNext(),
                        Hash.of(period.getRoot().toByteArray())))
                .toList();
        return new Periods(new BlockTime(stored.getSince()), stored.getFirst(), closed);
    }
}
