package io.quorate.modules.quorum;

import io.quorate.chain.module.CallContext;
import io.quorate.modules.ballots.Origins;
import io.quorate.modules.decisions.Decision;
import io.quorate.modules.decisions.DecisionRules;
import io.quorate.modules.decisions.DecisionWriter;
import io.quorate.modules.decisions.Decisions;
import io.quorate.modules.decisions.Elector;
import io.quorate.modules.decisions.Electorate;
import io.quorate.modules.quorum.QuorumOperation.CastVote;
import java.util.Optional;

/**
 * Executes CastVote, the vote in an open ballot. See ledger.md, Decisions. Checks are in the order of
 * ledger.md, Precedence.
 */
final class VoteRules {
    private VoteRules() {}

    static QuorumResult cast(CallContext context, CastVote vote) {
        Optional<Decision> known = Decisions.find(context, vote.decision());
        check(context, vote, known);
        charge(context, vote, known.isEmpty());
        // ledger.md, Transactions: a first vote opens a decision with the defaults
        Decision decision = known.orElseGet(
                () -> OpeningRules.open(context, vote.decision(), DecisionRules.ofFirst(totalOf(vote))));
        Decision counted = new DecisionWriter(context)
                .cast(
                        decision,
                        elector(context, decision, vote.instanceId()),
                        context.sender(),
                        vote.value(),
                        Origins.of(context));
        return counted(context, counted, vote.instanceId(), vote.value(), known.isEmpty() && opensAndCloses(vote));
    }

    /** Emits the event of a counted vote and closes the decision if the vote settles it. */
    static QuorumResult counted(
            CallContext context, Decision counted, String instance, String value, boolean uncharged) {
        QuorumEvents.emit(context, QuorumEvents.VOTE_CAST, counted, "instanceId", instance, "value", value);
        Decision after = new DecisionEnd(context).settle(counted, uncharged);
        return new QuorumResult.Voted(
                after.topic(),
                after.voteCount(),
                after.rules().required(),
                after.status(context.time()),
                after.result(context.time()));
    }

    private static void check(CallContext context, CastVote vote, Optional<Decision> decision) {
        InstanceRules.checkOwner(context, vote.instanceId());
        vote.totalInstances().filter(total -> !Electorate.isSize(total)).ifPresent(total -> {
            throw QuorumFailures.INVALID_TOTAL.reject(total);
        });
        decision.ifPresentOrElse(opened -> checkOpened(context, vote, opened), () -> checkFirst(context, vote));
    }

    // members.md, Names: only its member creates a topic
    private static void checkFirst(CallContext context, CastVote vote) {
        if (!Topics.mayOpen(context, vote.decision())) {
            throw QuorumFailures.NOT_OPENED_YET.reject();
        }
    }

    private static void checkOpened(CallContext context, CastVote vote, Decision decision) {
        // ledger.md, Decisions: a later, different total fails; an omitted one agrees with what is fixed
        int fixed = decision.rules().totalInstances();
        if (vote.totalInstances().filter(total -> total != fixed).isPresent()) {
            throw QuorumFailures.OTHER_TOTAL.reject(fixed);
        }
        if (decision.rules().isSecret()) {
            throw QuorumFailures.BALLOT_IS_SECRET.reject();
        }
        if (decision.isSigned()) {
            throw QuorumFailures.DECISION_IS_SIGNED.reject();
        }
        checkTakesVotes(context, decision);
        elector(context, decision, vote.instanceId());
        if (hasVoted(context, decision, vote.instanceId())) {
            throw QuorumFailures.ALREADY_VOTED.reject(vote.instanceId());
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

    private static void charge(CallContext context, CastVote vote, boolean opens) {
        long bytes = Charges.of(vote.instanceId(), vote.value()) + (opens ? Charges.of(vote.decision()) : 0);

        Quotas.charge(context, opens && !opensAndCloses(vote) ? 1 : 0, bytes);
    }

    /** The first vote on a decision with one elector also closes it, so it never counts as open. */
    private static boolean opensAndCloses(CastVote vote) {
        return totalOf(vote) == 1;
    }

    private static int totalOf(CastVote vote) {
        return vote.totalInstances().orElse(DecisionRules.DEFAULT_TOTAL);
    }
}
