package io.quorate.modules.quorum;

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
import io.quorate.modules.quorum.QuorumOperation.CommitBallot;
import io.quorate.modules.quorum.QuorumOperation.RevealBallot;
import io.quorate.protocol.types.BlockTime;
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

    static QuorumResult commit(CallContext context, CommitBallot commit) {
        Decision decision = decision(context, commit.instanceId(), commit.decision());
        checkCommit(context, commit, decision);
        Quotas.charge(context, 0, Charges.ofCommitment(commit.instanceId()));
        DecisionWriter writer = new DecisionWriter(context);
        Elector elector = VoteRules.elector(context, decision, commit.instanceId());
        Decision after = writer.commit(decision, elector, context.sender(), commit.commitment(), Origins.of(context));
        writer.save(after);
        int ballots = after.count().ballots();
        QuorumEvents.emit(context, QuorumEvents.BALLOT_COMMITTED, after, "instanceId", commit.instanceId());
        return new QuorumResult.Committed(commit.decision(), ballots);
    }

    static QuorumResult reveal(CallContext context, RevealBallot reveal) {
        Decision decision = decision(context, reveal.instanceId(), reveal.decision());
        QuorumProto.Ballot ballot = checkReveal(context, reveal, decision);
        Quotas.charge(context, 0, Charges.ofValue(reveal.value()));
        Decision counted = new DecisionWriter(context).reveal(decision, ballot, reveal.value(), Origins.of(context));
        return VoteRules.counted(context, counted, reveal.instanceId(), reveal.value(), false);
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

    private static void checkCommit(CallContext context, CommitBallot commit, Decision decision) {
        // ledger.md, Secret ballots: commits are taken until the commit deadline
        if (decision.status(context.time()) != Status.COMMITTING) {
            throw QuorumFailures.TOO_LATE.reject();
        }
        VoteRules.elector(context, decision, commit.instanceId());
        if (VoteRules.hasVoted(context, decision, commit.instanceId())) {
            throw QuorumFailures.ALREADY_COMMITTED.reject(commit.instanceId());
        }
        // ledger.md, Secret ballots: an open electorate is the first N to commit
        int total = decision.rules().totalInstances();
        if (decision.count().ballots() >= total) {
            throw QuorumFailures.ELECTORATE_FULL.reject(total);
        }
    }

    /** Returns the commitment that is revealed. */
    private static QuorumProto.Ballot checkReveal(CallContext context, RevealBallot reveal, Decision decision) {
        if (decision.status(context.time()) != Status.REVEALING) {
            throw QuorumFailures.REVEAL_TOO_EARLY.reject();
        }
        QuorumProto.Ballot ballot = Decisions.ballot(context, decision, reveal.instanceId())
                .orElseThrow(() -> QuorumFailures.NO_COMMITMENT.reject(reveal.instanceId()));
        if (ballot.hasCounted()) {
            throw QuorumFailures.ALREADY_REVEALED.reject(reveal.instanceId());
        }
        // chain-restart.md, What a restart keeps: a commitment from before the restart names the old chain
        if (Stream.concat(Stream.of(context.chain()), context.previousChain().stream())
                .map(chain ->
                        Commitment.of(chain, reveal.decision(), reveal.instanceId(), reveal.value(), reveal.nonce()))
                .noneMatch(Hash.of(ballot.getCommitment().toByteArray())::equals)) {
            throw QuorumFailures.INVALID_REVEAL.reject(reveal.instanceId());
        }
        return ballot;
    }
}
