package io.quorate.modules.decisions.execution;

import io.quorate.chain.module.WriteContext;
import io.quorate.modules.decisions.Decision;
import io.quorate.modules.decisions.DecisionWriter;
import io.quorate.modules.decisions.Elector;
import io.quorate.modules.decisions.Prunings;
import io.quorate.modules.proto.QuorumProto;
import java.util.List;
import java.util.Optional;

/**
 * The work on decisions that a block does beside its transactions: closes decisions whose deadline has passed, and
 * drops votes of pruned decisions. Each block does a bounded amount of both.
 *
 * <p>A backlog does not show in a decision's status, result or votes, nor in who may still act on it. It does delay the
 * release of charges, the count of results, the events and the recorded closing block. The backlog is part of the
 * state, so all nodes agree on these, too.
 */
record DecisionUpkeep(WriteContext context) implements Prunings.Released {
    /** Maximum number of decisions that a block closes (ledger.md, Decisions). */
    private static final int CLOSINGS = 100;

    /** The work that upkeep leaves unused, so that it never exceeds its limit. */
    private static final long UPKEEP_RESERVE = 5_000_000;

    /** The work that deletions leave to the other operations of a transaction. */
    private static final long CALL_RESERVE = 30_000_000;

    void run() {
        // The largest decisions could otherwise leave no work for pruning.
        long reserved = context.workLeft() / 2;
        for (int closed = 0; closed < CLOSINGS && context.workLeft() > reserved; closed++) {
            Optional<Decision> overdue = new DecisionWriter(context).overdue(context.time());
            if (overdue.isEmpty()) {
                break;
            }
            new DecisionEnd(context).expire(overdue.get());
        }
        new Prunings(context, this, UPKEEP_RESERVE).advance();
    }

    /** Prunes a closed decision. The call pays for deletions, so that the queue keeps up under load. */
    void prune(Decision decision) {
        new Prunings(context, this, CALL_RESERVE).prune(decision);
    }

    @Override
    public void ballot(Decision decision, QuorumProto.Ballot ballot) {
        long value = Charges.ofValue(ballot.getValue());
        long charged = ballot.hasCommitted()
                ? Charges.ofCommitment(ballot.getInstance()) + value
                : Charges.of(ballot.getInstance(), ballot.getValue());
        long keptAsResult = decision.count().isLedBy(ballot.getNumber()) ? value : 0;
        Quotas.release(context, InstanceRules.member(ballot.getInstance()), 0, charged - keptAsResult);
    }

    @Override
    public void electors(Decision decision, List<Elector> electors) {
        Quotas.release(context, decision.opening().member(), 0, Charges.of(electors));
    }
}
