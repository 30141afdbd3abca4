package io.quorate.modules.decisions.execution;

import io.quorate.chain.module.WriteContext;
import io.quorate.modules.decisions.Decision;
import io.quorate.modules.decisions.Decision.Closing;
import io.quorate.modules.decisions.Decision.Status;
import io.quorate.modules.decisions.DecisionWriter;
import java.util.Optional;

/** Closes decisions: stores the result, releases the opener's charge and emits the event. */
record DecisionEnd(WriteContext context) {
    /**
     * Stores a decision after a vote was counted, and closes it if the votes settle it.
     *
     * @param uncharged true if the opener was not charged for an open decision, because the vote that opens it also
     *     closes it
     */
    Decision settle(Decision counted, boolean uncharged) {
        Optional<Status> settled = new DecisionWriter(context).settled(counted);
        if (settled.isPresent()) {
            return close(counted, settled.get(), uncharged);
        }
        new DecisionWriter(context).save(counted);
        return counted;
    }

    Decision expire(Decision decision) {
        return close(decision, decision.status(context.time()), false);
    }

    private Decision close(Decision open, Status status, boolean uncharged) {
        Decision closed =
                new DecisionWriter(context).close(open, new Closing(status, context.height(), context.time()));
        if (!uncharged) {
            Quotas.release(context, closed.opening().member(), 1, 0);
        }
        if (status == Status.DECIDED) {
            Quotas.updateTotals(context, totals -> totals.setDecided(totals.getDecided() + 1));
            String value = closed.result(context.time()).orElseThrow();
            QuorumEvents.emit(context, QuorumEvents.DECISION_MADE, closed, "status", status.name(), "value", value);
        } else {
            QuorumEvents.emit(context, QuorumEvents.DECISION_CLOSED, closed, "status", status.name());
        }
        return closed;
    }
}
