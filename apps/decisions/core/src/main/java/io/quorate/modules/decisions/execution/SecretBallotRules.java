package io.quorate.modules.decisions.execution;

import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.StateReader;
import io.quorate.crypto.hash.Hash;
import io.quorate.modules.ballots.Commitment;
import io.quorate.modules.ballots.Origins;
import io.quorate.modules.decisions.Decision;
import io.quorate.modules.decisions.Decision.Status;
import io.quorate.modules.decisions.DecisionWriter;
import io.quorate.modules.decisions.Decisions;
import io.quorate.modules.decisions.Elector;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import java.util.List;
import java.util.stream.Stream;

/**
 * Executes CommitBallot and RevealBallot. See ledger.md, Secret ballots. Checks are in the order of
 * ledger.md, Precedence.
 */
final class SecretBallotRules {
    /** Bounds the lookups that a node does for each submitted transaction, even for refused ones. */
    private static final int MAX_REVEALED = 16;

    private SecretBallotRules() {}

    /**
     * Refuses a reveal that would disclose a vote while others may still commit, judged by the last finalized state and
     * its time. Also refuses reveals on decisions that this state does not have yet.
     */
    static void admitReveals(StateReader last, BlockTime time, List<String> topics) {
        if (topics.size() > MAX_REVEALED) {
            throw QuorumFailures.TOO_MANY_REVEALS.reject(topics.size(), MAX_REVEALED);
        }
        // ledger.md, Secret ballots: a node sends a reveal only once a block at or after the commit deadline is final
        for (String topic : topics) {
            Decision decision = Decisions.find(last, topic).orElseThrow(QuorumFailures.NO_SUCH_DECISION::reject);
            if (decision.status(time) == Status.COMMITTING) {
                throw QuorumFailures.REVEAL_TOO_EARLY.reject();
            }
        }
    }

    static QuorumProto.Result.Committed commit(CallContext context, QuorumProto.Commit commit) {
        Decision decision = decision(context, commit.getInstanceId(), commit.getDecision());
        checkCommit(context, commit, decision);
        Quotas.charge(context, 0, Charges.ofCommitment(commit.getInstanceId()));
        DecisionWriter writer = new DecisionWriter(context);
        Elector elector = VoteRules.elector(context, decision, commit.getInstanceId());
        Decision after = writer.commit(
                decision,
                elector,
                context.sender(),
                Hash.of(commit.getCommitment().toByteArray()),
                Origins.of(context));
        writer.save(after);
        int ballots = after.count().ballots();
        QuorumEvents.emit(context, QuorumEvents.BALLOT_COMMITTED, after, "instanceId", commit.getInstanceId());
        return QuorumProto.Result.Committed.newBuilder()
                .setDecision(commit.getDecision())
                .setCommitCount(ballots)
                .build();
    }

    static QuorumProto.Result.Voted reveal(CallContext context, QuorumProto.Reveal reveal) {
        Decision decision = decision(context, reveal.getInstanceId(), reveal.getDecision());
        QuorumProto.Ballot ballot = checkReveal(context, reveal, decision);
        Quotas.charge(context, 0, Charges.ofValue(reveal.getValue()));
        Decision counted = new DecisionWriter(context).reveal(decision, ballot, reveal.getValue(), Origins.of(context));
        return VoteRules.counted(context, counted, reveal.getInstanceId(), reveal.getValue(), false);
    }

    /** The decision that an instance of the sender acts on: it has a secret ballot and is open. */
    private static Decision decision(CallContext context, String instance, String topic) {
        InstanceRules.checkOwner(context, instance);
        Decision decision = OpeningRules.decision(context, topic);
        if (!decision.rules().isSecret()) {
            throw QuorumFailures.BALLOT_IS_OPEN.reject();
        }
        VoteRules.checkTakesVotes(context, decision);
        return decision;
    }

    private static void checkCommit(CallContext context, QuorumProto.Commit commit, Decision decision) {
        // ledger.md, Secret ballots: commits are taken until the commit deadline
        if (decision.status(context.time()) != Status.COMMITTING) {
            throw QuorumFailures.TOO_LATE.reject();
        }
        VoteRules.elector(context, decision, commit.getInstanceId());
        if (VoteRules.hasVoted(context, decision, commit.getInstanceId())) {
            throw QuorumFailures.ALREADY_COMMITTED.reject(commit.getInstanceId());
        }
        // ledger.md, Secret ballots: an open electorate is the first N to commit
        int total = decision.rules().totalInstances();
        if (decision.count().ballots() >= total) {
            throw QuorumFailures.ELECTORATE_FULL.reject(total);
        }
    }

    /** Returns the commitment that is revealed. */
    private static QuorumProto.Ballot checkReveal(CallContext context, QuorumProto.Reveal reveal, Decision decision) {
        if (decision.status(context.time()) != Status.REVEALING) {
            throw QuorumFailures.REVEAL_TOO_EARLY.reject();
        }
        QuorumProto.Ballot ballot = Decisions.ballot(context, decision, reveal.getInstanceId())
                .orElseThrow(() -> QuorumFailures.NO_COMMITMENT.reject(reveal.getInstanceId()));
        if (ballot.hasCounted()) {
            throw QuorumFailures.ALREADY_REVEALED.reject(reveal.getInstanceId());
        }
        // chain-restart.md, What a restart keeps: a commitment from before the restart names the old chain
        if (Stream.concat(Stream.of(context.chain()), context.previousChain().stream())
                .map(chain -> Commitment.of(
                        chain,
                        reveal.getDecision(),
                        reveal.getInstanceId(),
                        reveal.getValue(),
                        Bytes.of(reveal.getNonce().toByteArray())))
                .noneMatch(Hash.of(ballot.getCommitment().toByteArray())::equals)) {
            throw QuorumFailures.INVALID_REVEAL.reject(reveal.getInstanceId());
        }
        return ballot;
    }
}
