package io.quorate.modules.decisions.execution;

import io.quorate.chain.module.CallContext;
import io.quorate.modules.ballots.Origins;
import io.quorate.modules.decisions.Decision;
import io.quorate.modules.decisions.DecisionRules;
import io.quorate.modules.decisions.DecisionWriter;
import io.quorate.modules.decisions.Decisions;
import io.quorate.modules.decisions.Elector;
import io.quorate.modules.decisions.Electorate;
import io.quorate.modules.proto.QuorumProto;
import java.util.Optional;

/**
 * Executes CastVote, the vote in an open ballot. See ledger.md, Decisions. Checks are in the order of
 * ledger.md, Precedence.
 */
final class VoteRules {
    private VoteRules() {}

    static QuorumProto.Result.Voted cast(CallContext context, QuorumProto.Vote vote) {
        Optional<Decision> known = Decisions.find(context, vote.getDecision());
        check(context, vote, known);
        charge(context, vote, known.isEmpty());
        // ledger.md, Transactions: a first vote opens a decision with the defaults
        Decision decision = known.orElseGet(
                () -> OpeningRules.open(context, vote.getDecision(), DecisionRules.ofFirst(totalOf(vote))));
        Decision counted = new DecisionWriter(context)
                .cast(
                        decision,
                        elector(context, decision, vote.getInstanceId()),
                        context.sender(),
                        vote.getValue(),
                        Origins.of(context));
        return counted(
                context, counted, vote.getInstanceId(), vote.getValue(), known.isEmpty() && opensAndCloses(vote));
    }

    /** Emits the event of a counted vote and closes the decision if the vote settles it. */
    static QuorumProto.Result.Voted counted(
            CallContext context, Decision counted, String instance, String value, boolean uncharged) {
        QuorumEvents.emit(context, QuorumEvents.VOTE_CAST, counted, "instanceId", instance, "value", value);
        Decision after = new DecisionEnd(context).settle(counted, uncharged);

        QuorumProto.Result.Voted.Builder voted = QuorumProto.Result.Voted.newBuilder()
                .setDecision(after.topic())
                .setVoteCount(after.voteCount())
                .setStatus(
                        QuorumProto.Status.valueOf(after.status(context.time()).name()))
                .setQuorum(after.rules().required());
        after.result(context.time()).ifPresent(voted::setResult);
        return voted.build();
    }

    private static void check(CallContext context, QuorumProto.Vote vote, Optional<Decision> decision) {
        InstanceRules.checkOwner(context, vote.getInstanceId());
        if (vote.hasTotalInstances() && !Electorate.isSize(vote.getTotalInstances())) {
            throw QuorumFailures.INVALID_TOTAL.reject(vote.getTotalInstances());
        }
        decision.ifPresentOrElse(opened -> checkOpened(context, vote, opened), () -> checkFirst(context, vote));
    }

    // members.md, Names: only its member creates a topic
    private static void checkFirst(CallContext context, QuorumProto.Vote vote) {
        if (!Topics.mayOpen(context, vote.getDecision())) {
            throw QuorumFailures.NOT_OPENED_YET.reject();
        }
    }

    private static void checkOpened(CallContext context, QuorumProto.Vote vote, Decision decision) {
        // ledger.md, Decisions: a later, different total fails; an omitted one agrees with what is fixed
        int fixed = decision.rules().totalInstances();
        if (vote.hasTotalInstances() && vote.getTotalInstances() != fixed) {
            throw QuorumFailures.OTHER_TOTAL.reject(fixed);
        }
        if (decision.rules().isSecret()) {
            throw QuorumFailures.BALLOT_IS_SECRET.reject();
        }
        checkTakesVotes(context, decision);
        elector(context, decision, vote.getInstanceId());
        if (hasVoted(context, decision, vote.getInstanceId())) {
            throw QuorumFailures.ALREADY_VOTED.reject(vote.getInstanceId());
        }
    }

    static boolean hasVoted(CallContext context, Decision decision, String instance) {
        return Decisions.ballot(context, decision, instance).isPresent();
    }

    static void checkTakesVotes(CallContext context, Decision decision) {
        if (decision.status(context.time()).isClosed()) {
            throw QuorumFailures.DECISION_CLOSED.reject();
        }
    }

    /** The instance as an elector, which it must be. */
    static Elector elector(CallContext context, Decision decision, String instance) {
        return Decisions.elector(context, decision, instance)
                .orElseThrow(() -> decision.rules().isListed()
                        ? QuorumFailures.NOT_IN_ELECTORATE.reject(instance)
                        : QuorumFailures.NOT_OPENERS_INSTANCE.reject(instance));
    }

    private static void charge(CallContext context, QuorumProto.Vote vote, boolean opens) {
        long bytes = Charges.of(vote.getInstanceId(), vote.getValue()) + (opens ? Charges.of(vote.getDecision()) : 0);

        Quotas.charge(context, opens && !opensAndCloses(vote) ? 1 : 0, bytes);
    }

    /** The first vote on a decision with one elector also closes it, so it never counts as open. */
    private static boolean opensAndCloses(QuorumProto.Vote vote) {
        return totalOf(vote) == 1;
    }

    private static int totalOf(QuorumProto.Vote vote) {
        return vote.hasTotalInstances() ? vote.getTotalInstances() : DecisionRules.DEFAULT_TOTAL;
    }
}
