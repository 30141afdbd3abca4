package io.quorate.node.health;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.node.memory.BoundedMap;
import io.quorate.protocol.consensus.ConsensusConfig;
import io.quorate.protocol.port.Observer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Measures the clocks of the validators by the blocks that they propose, and tells which of them are wrong. The majority
 * is right, so a wrong clock of this machine is not blamed on the others. Thread-safe.
 *
 * <p>The time of a block is that of its proposer only if it is later than the parent's (consensus.md, Blocks and
 * execution). Otherwise it is the parent's, and shows only that the proposer's clock is not ahead of it.
 */
public final class LeaderClocks implements Observer {
    /**
     * A block that took long to arrive seems to come from a slow clock, so the best of some measurements counts.
     */
    private static final int SAMPLES = 8;
    /** Blocks that waited in a queue arrive together. So those of one second are one measurement. */
    private static final long SAMPLE_MILLIS = 1_000;
    /** Fewer measurements may all be of blocks that were sent again after a standstill. */
    private static final int LEAST_SAMPLES = 3;

    /** A clock is slow only if it seems so for this long. A node that has just started or was paused reads late. */
    private static final long SLOW_MILLIS = (SAMPLES - 1) * SAMPLE_MILLIS;

    /** A leader can name any time. Sums of such times must not overflow. */
    private static final long MAX_AHEAD_MILLIS = Duration.ofDays(36_500).toMillis();

    private static final int BLOCKS = 1_024;

    private final Function<Epoch, Optional<ValidatorSet>> sets;
    private final Predicate<PublicKey> self;
    private final InstantSource clock;
    private final Map<BlockId, Long> times = BoundedMap.fifo(BLOCKS);
    private final Map<PublicKey, Deque<Sample>> samples = new TreeMap<>();

    private int validators;

    /** How far a leader's clock was ahead of this one; if that is not exact, it was no further ahead. */
    private record Sample(long at, long ahead, boolean exact) {
        /** The better of two measurements, with the time of this one. */
        Sample with(Sample later) {
            boolean better = exact == later.exact ? later.ahead > ahead : later.exact;
            return better ? new Sample(at, later.ahead, later.exact) : this;
        }
    }

    /** The limits of how far a clock is ahead of this one. */
    private record Range(long low, long high) {
        /** Clocks that differ by less agree. */
        private static final long TOLERANCE = 500;

        private static final long NONE = Long.MIN_VALUE / 4;

        static Range of(Collection<Sample> samples) {
            LongSummaryStatistics exact = samples.stream()
                    .filter(Sample::exact)
                    .mapToLong(Sample::ahead)
                    .summaryStatistics();
            return exact.getCount() > 0
                    ? new Range(exact.getMax(), exact.getMax())
                    : new Range(
                            NONE,
                            samples.stream().mapToLong(Sample::ahead).max().orElse(0));
        }

        /** How far the clock is ahead of another one, at least. */
        long aheadOf(long other) {
            return other < low ? low - other : Math.min(0, high - other);
        }

        boolean agrees(long time) {
            return Math.abs(aheadOf(time)) <= TOLERANCE;
        }
    }

    /**
     * The measured clocks.
     *
     * @param own how far this machine's clock is ahead of most validators'
     * @param others how far the clock of each measured validator is ahead of most validators'; without this one
     */
    public record Offsets(Duration own, Map<PublicKey, Duration> others) {
        /** Nothing was measured. */
        public static final Offsets NONE = new Offsets(Duration.ZERO, Collections.emptyMap());

        /** Half of what validators tolerate (consensus.md, Blocks and execution). */
        private static final Duration WRONG = ConsensusConfig.CLOCK_TOLERANCE.dividedBy(2);

        /** Whether this machine's clock is wrong. */
        public boolean isOwnWrong() {
            return isWrong(own);
        }

        /** The other validators whose clocks are wrong. */
        public Map<PublicKey, Duration> wrong() {
            Map<PublicKey, Duration> wrong = new TreeMap<>(others);
            wrong.values().removeIf(offset -> !isWrong(offset));
            return wrong;
        }

        private static boolean isWrong(Duration offset) {
            return offset.abs().compareTo(WRONG) > 0;
        }
    }

    /**
     * Creates an observer without measurements.
     *
     * @param sets returns the set of an epoch that has begun
     * @param self whether a validator key is this node's
     * @param clock this machine's clock
     */
    public LeaderClocks(Function<Epoch, Optional<ValidatorSet>> sets, Predicate<PublicKey> self, InstantSource clock) {
        this.sets = sets;
        this.self = self;
        this.clock = clock;
    }

    @Override
    public synchronized void proposed(Round round, ValidatorIndex leader, Block block) {
        long now = clock.millis();
        long time = block.header().time().millis();
        Long parent = times.get(block.header().parent());
        boolean isNew = times.putIfAbsent(block.id(), time) == null;
        Optional<ValidatorSet> set = sets.apply(round.epoch());
        // A block that names another proposer is invalid, or was made earlier and is proposed again.
        if (!isNew
                || parent == null
                || set.isEmpty()
                || !block.header().proposer().equals(leader)) {
            return;
        }
        validators = set.get().size();
        samples.keySet().removeIf(key -> set.get().indexOf(key).isEmpty());
        PublicKey proposer = set.get().get(leader).key();
        if (!self.test(proposer)) {
            Deque<Sample> last = samples.computeIfAbsent(proposer, unused -> new ArrayDeque<>());
            Sample sample = new Sample(now, Math.min(time - now, MAX_AHEAD_MILLIS), time > parent);
            boolean together = !last.isEmpty() && Math.abs(now - last.getLast().at()) < SAMPLE_MILLIS;
            last.addLast(together ? last.removeLast().with(sample) : sample);
            if (last.size() > SAMPLES) {
                last.removeFirst();
            }
        }
    }

    /** The clocks as measured by the last blocks. */
    public synchronized Offsets offsets() {
        Map<PublicKey, Range> clocks = new TreeMap<>();
        samples.forEach((validator, last) -> {
            Range clock = Range.of(last);
            boolean lasts = last.size() == SAMPLES
                    || last.getLast().at() - last.getFirst().at() >= SLOW_MILLIS;
            if (last.size() >= LEAST_SAMPLES && (lasts || clock.aheadOf(0) >= -Range.TOLERANCE)) {
                clocks.put(validator, clock);
            }
        });
        if (clocks.size() < Math.max(validators / 2, Math.min(2, validators - 1))) {
            // Too few to tell a wrong clock of this machine from one of another.
            return Offsets.NONE;
        }
        long majority = majority(clocks.values());
        Map<PublicKey, Duration> others = new TreeMap<>();
        clocks.forEach((validator, clock) -> others.put(validator, Duration.ofMillis(clock.aheadOf(majority))));
        return new Offsets(Duration.ofMillis(-majority), others);
    }

    /** How far the time that most clocks agree on is ahead of this clock. If the others are split, this clock is right. */
    private static long majority(Collection<Range> clocks) {
        long best = 0;
        long most = 1 + agreeing(clocks, 0);
        for (Range clock : clocks) {
            long agreeing = agreeing(clocks, clock.high());
            if (agreeing > most || (agreeing == most && best != 0 && Math.abs(clock.high()) < Math.abs(best))) {
                most = agreeing;
                best = clock.high();
            }
        }
        return best;
    }

    private static long agreeing(Collection<Range> clocks, long time) {
        return clocks.stream().filter(clock -> clock.agrees(time)).count();
    }
}
