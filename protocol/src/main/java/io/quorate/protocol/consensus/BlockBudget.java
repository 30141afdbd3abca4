package io.quorate.protocol.consensus;

import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.Heuristic;
import io.quorate.protocol.port.HeuristicFilter;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockLimits;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Parameters;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.VoteKind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Adapts the size of the blocks that this replica proposes to what the validators can take within Delta (consensus.md, The size of a block).
 *
 * <p>The budget is a share of the epoch's limits. It is halved after a full block that has {@linkplain VoteDelays added} more than 1.5 Delta or was
 * nullified, and raised by half after a full block that has added at most Delta. Under overload, transactions thus wait longer, and few
 * views fail.
 *
 * <p>Other validators do not check this budget.
 */
final class BlockBudget {
    private static final int FULL_SHARE = 1 << 10;
    private static final int MIN_SHARE = FULL_SHARE / 16;
    private static final int INITIAL_SHARE = FULL_SHARE / 8;

    /** An eighth of the work that a block may take (ledger.md, Work). */
    private static final long MIN_WORK = 25_000_000;

    private static final int NEARLY_EMPTY_BYTES = 16 * 1024;
    private static final Duration CEILING_LIFETIME = Duration.ofMinutes(10);

    private final BlockLimits limits;
    private final HeuristicFilter filter;
    private final Duration slowThreshold;
    private final Duration fastThreshold;
    private int share = INITIAL_SHARE;
    private long workPerSource = MIN_WORK;
    private int maxBytes = Integer.MAX_VALUE;
    private BlockTime maxBytesUntil = BlockTime.EPOCH;
    private Optional<Proposed> awaited = Optional.empty();
    private Optional<VoteKind> outcome = Optional.empty();
    private final VoteDelays delays = new VoteDelays();

    /** Why a block has no more transactions. */
    enum StopReason {
        /** No more are pending, and the block is so small that it takes about as long as an empty one. */
        NEARLY_EMPTY,
        NONE_PENDING,
        BUDGET,
        APPLICATION;

        /**
         * Returns why a block ends where it does, given the transactions that the leader chose and those that the
         * application included.
         *
         * <p>The application also omits single transactions, such as those of a member that has had its share of the
         * work. That does not end the block, or one member could keep every leader's budget from ever growing. So the
         * application counts as the reason only if it took nothing from the second half of the choice.
         *
         * @param full whether the budget ended the choice
         */
        static StopReason of(List<Transaction> chosen, List<Transaction> included, boolean full) {

            if (included.size() == chosen.size()) {
                return full ? BUDGET : NONE_PENDING;
            }
            int reached = included.isEmpty() ? 0 : chosen.lastIndexOf(included.getLast()) + 1;
            return full && 2 * reached > chosen.size() ? BUDGET : APPLICATION;
        }
    }

    /** The last block of this replica, until the budget has learned from it. */
    private record Proposed(Round round, ValidatorSet set, StopReason end, long work, int bytes) {}

    BlockBudget(Duration delta, BlockLimits limits, HeuristicFilter filter) {
        this.limits = limits;
        this.filter = filter;
        this.fastThreshold = delta;
        this.slowThreshold = delta.multipliedBy(3).dividedBy(2);
    }

    /** A busy chain has no empty blocks, so those of a few transactions must show the usual times too. */
    static boolean isNearlyEmpty(BlockHeader header, long work) {
        return header.bodySize() <= NEARLY_EMPTY_BYTES && work <= MIN_WORK / 10;
    }

    /** Returns whether the size that this budget has learned is still meaningful under these parameters. */
    boolean suits(Parameters parameters) {
        return limits.equals(parameters.limits()) && fastThreshold.equals(parameters.delta());
    }

    private int scale(int limit) {
        return (int) (limit * filter.choose(Heuristic.BLOCK_BUDGET, share, MIN_SHARE, FULL_SHARE) / FULL_SHARE);
    }

    /** Returns the maximum number of transactions. */
    int transactions() {
        return Math.max(1, scale(limits.transactions()));
    }

    /** Returns the maximum number of operations. A single transaction may exceed it. */
    int operations() {
        return scale(limits.operations());
    }

    /** Returns the maximum size in bytes. A single transaction may exceed it. */
    int bytes() {
        return Math.min(maxBytes, scale(limits.bytes()));
    }

    /**
     * Returns the work after which a block takes no more transactions of a source. A few short transactions can take
     * all the work of a block, so this follows the work that blocks have really taken, and not their size.
     *
     * <p>A sender chooses how long a unit of its work takes, so fast blocks say little about the next. The limit therefore returns to its
     * floor once the leader has spent half a Delta on the block, which the others must execute too.
     *
     * @param nanos a monotonic clock; the time counts from this call
     */
    LongSupplier workPerSource(LongSupplier nanos) {
        long learned = filter.choose(Heuristic.BLOCK_BUDGET, workPerSource, MIN_WORK, Application.MAX_EXECUTION_WORK);
        long begin = nanos.getAsLong();
        return () -> nanos.getAsLong() - begin > fastThreshold.toNanos() / 2 ? MIN_WORK : learned;
    }

    /** Records that this replica has proposed a block, so that the time until its votes can be measured. */
    void proposed(Round round, ValidatorSet set, BlockTime now, StopReason end, long work, int bytes) {
        awaited = Optional.of(new Proposed(round, set, end, work, bytes));
        outcome = Optional.empty();
        delays.proposed(round, now);
    }

    /** See {@link VoteDelays#roundTrip}. */
    Optional<Duration> roundTrip() {
        return delays.roundTrip();
    }

    /** Records a notarize vote. */
    void voted(Round round, ValidatorIndex validator, BlockTime now) {
        delays.voted(round, validator, now);
    }

    /** Records that a validator has requested transactions of this replica's last block. */
    void asked(ValidatorIndex validator, BlockTime now) {
        delays.asked(validator, now);
    }

    /** Records a certificate, which may end the view of this replica's last block. */
    void certified(Certificate certificate, BlockTime now) {
        if (outcome.isEmpty()
                && awaited.filter(own -> own.round().equals(certificate.round()))
                        .isPresent()) {
            outcome = Optional.of(certificate.kind());
            certificate.signers().indexes().forEach(signer -> delays.voted(certificate.round(), signer, now));
        }
    }

    /** Adapts the budget to what became of the last block. This waits until the next one is built, so that late votes count. */
    void learn(BlockTime now) {
        if (now.isAfter(maxBytesUntil)) {
            maxBytes = Integer.MAX_VALUE;
        }
        if (awaited.isEmpty() || outcome.isEmpty()) {
            return;
        }
        Proposed own = awaited.get();
        awaited = Optional.empty();
        boolean isSmallest = own.end() == StopReason.NEARLY_EMPTY || share == MIN_SHARE;
        Optional<Duration> added =
                outcome.filter(kind -> kind != VoteKind.NULLIFY).map(kind -> delays.added(own.set(), isSmallest));
        boolean slow = added.isEmpty() || added.get().compareTo(slowThreshold) > 0;
        boolean fast = added.isPresent() && added.get().compareTo(fastThreshold) <= 0;
        if (slow) {
            workPerSource = Math.max(MIN_WORK, Math.min(workPerSource, own.work()) / 2);
        } else if (fast) {
            workPerSource = Math.max(workPerSource, own.work() * 3 / 2);
        }
        // Blocks grow on transactions that all hold already, which says nothing about this leader's uplink. Without the
        // ceiling, a member could let them grow again and again, and then cost a view with transactions that only the
        // leader has.
        if (added.isEmpty() && delays.wasAsked() && own.bytes() > limits.bytes() / 8) {
            maxBytes = own.bytes() / 2;
            maxBytesUntil = now.plus(CEILING_LIFETIME);
        }
        boolean hadRoom = own.end() == StopReason.NEARLY_EMPTY || own.end() == StopReason.NONE_PENDING;
        if (hadRoom && 2L * own.bytes() * FULL_SHARE <= (long) limits.bytes() * share) {
            return; // says nothing about larger blocks, and half the budget would have allowed the same
        }
        if (slow) {
            share = Math.max(MIN_SHARE, share / 2);
        } else if (fast && own.end() == StopReason.BUDGET) {
            share = Math.min(FULL_SHARE, share + share / 2);
        }
    }
}
