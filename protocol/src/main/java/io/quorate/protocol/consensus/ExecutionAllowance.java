package io.quorate.protocol.consensus;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Parameters;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/**
 * The time until which honest validators may still be fetching or executing the blocks of earlier views (consensus.md,
 * Timers). A Byzantine leader can withhold its block from some validators, and must not cost an honest leader its turn by
 * that.
 */
final class ExecutionAllowance {
    private static final long SIGNATURE_WORK = 100_000;

    /** With the default Delta, this leaves room for a machine that is four times as slow as the units assume. */
    private static final long WORK_PER_DELTA = 60_000_000;

    private static final long MAX_DELTAS = 12;

    /** When the allowances end, by the leader who has caused them. An index would name another validator in the next epoch. */
    private final Map<PublicKey, BlockTime> ends = new TreeMap<>();

    /** When every honest validator holds the block that the current epoch begins on. */
    private BlockTime epochKnownAt = BlockTime.EPOCH;

    /**
     * The work that a leader's view has caused.
     *
     * @param fetch the time that a validator may need to obtain the view's block
     * @param units the work of verifying and executing it, in the units of ledger.md, Work
     */
    record Work(PublicKey leader, Duration fetch, long units) {
        /** Returns the work of a certified block, for a validator that has to search for it among all the others. */
        static Work of(PublicKey proposer, BlockHeader header, long execution, Parameters parameters, int validators) {
            Duration delta = parameters.delta();
            return new Work(
                    proposer,
                    SearchTimes.untilAsked(delta, validators - 1)
                            .plus(SearchTimes.answer(delta, header.bodySize(), parameters.limits())),
                    execution + SIGNATURE_WORK * header.transactionCount());
        }
    }

    /** Returns the longest allowance. */
    static Duration max(Duration delta) {
        return delta.multipliedBy(MAX_DELTAS);
    }

    /** Allows for work from now on. A longer allowance goes on, unless the clock was set back since it began. */
    void add(Work work, Duration delta, BlockTime now) {
        ends.values().removeIf(end -> now.isAfter(end) || end.isAfter(now.plus(max(delta))));
        ends.merge(work.leader(), end(work, delta, now), BlockTime::max);
    }

    /** Makes later allowances begin after that of an epoch's last block, because the searches of the next epoch need that block. */
    void beginEpochOn(Work lastBlock, Duration delta, BlockTime now) {
        epochKnownAt = end(lastBlock, delta, now);
    }

    private BlockTime end(Work work, Duration delta, BlockTime now) {
        BlockTime latest = now.plus(max(delta));
        BlockTime begin = epochKnownAt.isAfter(latest) ? now : BlockTime.max(now, epochKnownAt);
        BlockTime end =
                begin.plus(work.fetch()).plus(delta.multipliedBy(Math.min(MAX_DELTAS, work.units() / WORK_PER_DELTA)));
        return end.isAfter(latest) ? latest : end;
    }

    /**
     * Returns the time before which the timers of a leader's view do not start. No leader can lengthen its own views.
     */
    BlockTime endFor(PublicKey leader) {
        return ends.entrySet().stream()
                .filter(end -> !end.getKey().equals(leader))
                .map(Map.Entry::getValue)
                .reduce(BlockTime.EPOCH, BlockTime::max);
    }
}
