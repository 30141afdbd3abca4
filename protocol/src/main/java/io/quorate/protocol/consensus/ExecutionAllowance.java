package io.quorate.protocol.consensus;

import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ValidatorIndex;
import java.time.Duration;
import java.util.Optional;

/**
 * The time until which honest validators may still be busy with the blocks of earlier views (consensus.md, Timers). A
 * Byzantine leader can give a costly block to some validators long after the others, and must not make them miss their
 * turns by that.
 */
final class ExecutionAllowance {

    private static final long SIGNATURE_WORK = 100_000;

    /** A unit of work takes about a nanosecond, and a byte takes 80 at 100 Mbit/s. */
    private static final long BYTE_WORK = 80;

    /** With the default Delta, this leaves room for a machine that is four times as slow as the units assume. */
    private static final long WORK_PER_DELTA = 60_000_000;

    private static final long MAX_DELTAS = 12;

    private BlockTime until = BlockTime.EPOCH;
    private Optional<ValidatorIndex> cause = Optional.empty();

    /** The work that a leader's view has caused, in the units of ledger.md, Work. */
    record Work(ValidatorIndex leader, long units) {
        /** Returns the work of receiving, verifying and executing a block. */
        static Work of(BlockHeader header, long execution) {
            return new Work(
                    header.proposer(),
                    execution + SIGNATURE_WORK * header.transactionCount() + BYTE_WORK * header.bodySize());
        }
    }

    /** Returns the longest allowance. */
    static Duration max(Duration delta) {
        return delta.multipliedBy(MAX_DELTAS);
    }

    /** Allows for work from now on. A longer allowance goes on, unless the clock was set back since it began. */
    void add(Work work, Duration delta, BlockTime now) {
        BlockTime end = now.plus(delta.multipliedBy(Math.min(MAX_DELTAS, work.units() / WORK_PER_DELTA)));
        if (end.isAfter(until) || until.isAfter(now.plus(max(delta)))) {
            until = end;
            cause = Optional.of(work.leader());
        }
    }

    /**
     * Returns the time before which the timers of a leader's view do not start. No leader can lengthen its own views.
     */
    BlockTime endFor(ValidatorIndex leader) {
        return cause.equals(Optional.of(leader)) ? BlockTime.EPOCH : until;
    }
}
