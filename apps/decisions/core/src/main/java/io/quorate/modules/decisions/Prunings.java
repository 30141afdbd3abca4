package io.quorate.modules.decisions;

import static io.quorate.modules.decisions.QuorumTables.BALLOTS;
import static io.quorate.modules.decisions.QuorumTables.ELECTORATES;
import static io.quorate.modules.decisions.QuorumTables.ELECTORS;
import static io.quorate.modules.decisions.QuorumTables.GROUPS;
import static io.quorate.modules.decisions.QuorumTables.PRUNINGS;
import static io.quorate.modules.decisions.QuorumTables.TALLIES;

import io.quorate.chain.module.WriteContext;
import io.quorate.modules.proto.QuorumProto;
import java.util.List;
import java.util.Map;

/**
 * Deletes the votes of pruned decisions. Pruning puts a decision into a queue, and deletes from the front
 * what its transaction can afford; so does each block's upkeep. Queries hide the votes as soon as the decision is
 * pruned.
 *
 * @param reserved the work at which deletion stops. A step takes less than 1,000,000 units
 */
public record Prunings(WriteContext context, Released released, long reserved) {

    /** Called for dropped entries, to release their charges. */
    public interface Released {
        void ballot(Decision decision, QuorumProto.Ballot ballot);

        void electors(Decision decision, List<Elector> electors);
    }

    /** Marks a closed decision as pruned and queues its votes for deletion. */
    public void prune(Decision decision) {
        new DecisionWriter(context).save(decision.withoutVotes());
        context.put(
                PRUNINGS,
                Decisions.queueKey(context.height().number(), decision),
                QuorumProto.Pruning.newBuilder()
                        .setTopic(decision.topic())
                        .setNextVoter(decision.lastVoter())
                        .build());
        advance();
    }

    /** Drops entries until the queue is empty, or the work is nearly used up. */
    public void advance() {
        while (hasWork()) {
            List<Map.Entry<String, QuorumProto.Pruning>> first = context.scan(PRUNINGS, "", 1);
            if (first.isEmpty()) {
                return;
            }
            QuorumProto.Pruning.Builder progress = first.getFirst().getValue().toBuilder();
            Decision decision = Decisions.find(context, progress.getTopic()).orElseThrow();
            if (dropBallots(decision, progress) && dropElectors(decision, progress)) {
                context.delete(PRUNINGS, first.getFirst().getKey());
            } else {
                context.put(PRUNINGS, first.getFirst().getKey(), progress.build());
            }
        }
    }

    /** Returns whether all are dropped. */
    private boolean dropBallots(Decision decision, QuorumProto.Pruning.Builder progress) {
        while (!progress.getNextVoter().isEmpty() && hasWork()) {
            QuorumProto.Ballot ballot =
                    Decisions.ballot(context, decision, progress.getNextVoter()).orElseThrow();
            context.delete(BALLOTS, Decisions.key(decision, ballot.getInstance()));
            context.delete(TALLIES, Decisions.tallyKey(decision, ballot.getValue()));
            released.ballot(decision, ballot);
            progress.setNextVoter(ballot.getPreviousVoter());
        }
        return progress.getNextVoter().isEmpty();
    }

    /** Returns whether all are dropped. */
    private boolean dropElectors(Decision decision, QuorumProto.Pruning.Builder progress) {
        if (!decision.rules().isListed()) {
            return true;
        }
        List<Elector> electors = Decisions.storedElectors(context, decision);
        for (int at = progress.getDroppedElectors(); at < electors.size(); at++) {
            if (!hasWork()) {
                progress.setDroppedElectors(at);
                return false;
            }
            context.delete(ELECTORS, Decisions.key(decision, electors.get(at).instance()));
        }
        context.delete(ELECTORATES, Decisions.key(decision));
        context.delete(GROUPS, Decisions.key(decision));
        released.electors(decision, electors);
        return true;
    }

    private boolean hasWork() {
        return context.workLeft() > reserved;
    }
}
