package io.quorate.protocol.consensus;

import io.quorate.protocol.types.BlockLimits;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Parameters;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.VoteKind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Adapts the size of the blocks that this replica proposes to what the validators notarize within Delta.
 *
 * <p>The budget is a share of the epoch's limits. It is halved after a full block that took longer than 1.5 Delta or
 * was nullified, and raised by half after a full block that took at most Delta. Under overload, transactions thus wait
 * longer, and few views fail.
 *
 * <p>The load of the machines can rise faster than each leader learns. So while views do not become final, each further
 * one gets a quarter of the budget of the one before. Other validators do not check this budget.
 */
final class BlockBudget {
    private static final int FULL_SHARE = 1 << 10;
    private static final int MIN_SHARE = FULL_SHARE / 16;
    private static final int INITIAL_SHARE = FULL_SHARE / 8;

    /** The number of views between the last final view and a leader's own if only the previous leader has failed. */
    private static final int USUAL_OPEN_VIEWS = 2;

    private static final int MAX_QUARTERINGS = 3;

    /** An eighth of the work that a block may take (ledger.md, Work). */
    private static final long MIN_WORK = 25_000_000;

    private final BlockLimits limits;
    private final Duration slowThreshold;
    private final Duration fastThreshold;
    private int share = INITIAL_SHARE;
    private int divisor = 1;
    private long workPerSource = MIN_WORK;
    private Optional<Proposed> awaited = Optional.empty();

    /** Why a block has no more transactions. */
    enum StopReason {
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
            int reached = included.isEmpty() ? 0 : chosen.lastIndexOf(included.get(included.size() - 1)) + 1;
            return full && 2 * reached > chosen.size() ? BUDGET : APPLICATION;
        }
    }

    /**
     * A block of this replica whose view has no certificate yet.
     *
     * @param reduced whether the block had only a part of the budget, so that its success says nothing about the whole
     */
    private record Proposed(Round round, BlockTime at, StopReason end, boolean reduced, long work) {}

    BlockBudget(Duration delta, BlockLimits limits) {
        this.limits = limits;
        this.fastThreshold = delta;
        this.slowThreshold = delta.multipliedBy(3).dividedBy(2);
    }

    /** Returns whether the size that this budget has learned is still meaningful under these parameters. */
    boolean suits(Parameters parameters) {
        return limits.equals(parameters.limits()) && fastThreshold.equals(parameters.delta());
    }

    /**
     * Reduces the next block if finality lags. The argument is the number of views between the last final view and the
     * block's own.
     */
    void setOpenViews(long openViews) {
        long quarterings = Math.max(0, Math.min(MAX_QUARTERINGS, openViews - USUAL_OPEN_VIEWS));
        divisor = 1 << (2 * quarterings);
    }

    private int scale(int limit) {
        return (int) ((long) limit * share / FULL_SHARE / divisor);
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
        return scale(limits.bytes());
    }

    /**
     * Returns the work after which a block takes no more transactions of a source. A few short transactions can take
     * all the work of a block, so this follows the work that blocks have really taken, and not their size.
     */
    long workPerSource() {
        return workPerSource;
    }

    /** Records that this replica has proposed a block, so that the time until its certificate can be measured. */
    void proposed(Round round, BlockTime now, StopReason end, long work) {
        awaited = Optional.of(new Proposed(round, now, end, divisor > 1, work));
    }

    /** Adapts the budget if the certificate ends the view of this replica's last block. */
    void certified(Certificate certificate, BlockTime now) {
        Optional<Proposed> own = awaited.filter(proposed -> proposed.round().equals(certificate.round()));
        if (own.isEmpty()) {
            return;
        }
        awaited = Optional.empty();
        long elapsedMillis = now.millis() - own.get().at().millis();
        boolean slow = certificate.kind() == VoteKind.NULLIFY || elapsedMillis > slowThreshold.toMillis();
        if (slow) {
            workPerSource = Math.max(MIN_WORK, Math.min(workPerSource, own.get().work()) / 2);
        } else if (elapsedMillis <= fastThreshold.toMillis()) {
            workPerSource = Math.max(workPerSource, own.get().work() * 3 / 2);
        }
        if (own.get().end() == StopReason.NONE_PENDING) {
            return; // says nothing about larger blocks, and a smaller one was not possible
        }
        if (slow) {
            share = Math.max(MIN_SHARE, share / 2);
        } else if (elapsedMillis <= fastThreshold.toMillis()
                && own.get().end() == StopReason.BUDGET
                && !own.get().reduced()) {
            share = Math.min(FULL_SHARE, share + share / 2);
        }
    }
}
