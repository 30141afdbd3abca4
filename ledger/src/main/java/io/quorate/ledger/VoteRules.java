package io.quorate.ledger;

import io.quorate.ledger.Failure.Detail;
import io.quorate.ledger.Operation.CastVote;
import io.quorate.ledger.accounts.Usage;
import io.quorate.ledger.decisions.Ballot;
import io.quorate.ledger.decisions.Decision;
import io.quorate.ledger.decisions.DecisionRules;
import io.quorate.ledger.decisions.Decisions;
import io.quorate.ledger.decisions.Electorate;
import java.util.Optional;

/**
 * Executes CastVote, the vote in an open ballot. See ledger.md, Decisions. Checks are in the order of {@link
 * FailureCode}.
 */
final class VoteRules {
    private VoteRules() {}

    static Result cast(OperationContext context, CastVote vote) {
        Optional<Decision> known = Decisions.find(context.state(), vote.decision());
        check(context, vote, known);
        charge(context, vote, known.isEmpty());
        // ledger.md, Transactions: a first vote opens a decision with the defaults
        Decision decision = known.orElseGet(
                () -> OpeningRules.open(context, vote.decision(), DecisionRules.ofFirst(totalOf(vote))));
        Ballot ballot = new Ballot(
                vote.instanceId(),
                vote.value(),
                Decisions.weightOf(context.state(), decision, vote.instanceId()).orElseThrow(),
                context.block().height(),
                context.transactionId());
        Decision counted = Decisions.cast(context.state(), decision, ballot);
        return counted(context, counted, ballot, known.isEmpty() && opensAndCloses(vote));
    }

    /** Emits the event of a counted vote and closes the decision if the vote settles it. */
    static Result counted(OperationContext context, Decision counted, Ballot ballot, boolean uncharged) {
        context.report(
                Ledger.VOTE_CAST,
                DecisionEnd.fields(counted)
                        .with("instanceId", ballot.instance())
                        .with("value", ballot.value())
                        .sorted());
        Decision after = new DecisionEnd(context.state(), context.block(), context.events()).settle(counted, uncharged);
        return new Result.Voted(
                after.topic(),
                after.voteCount(),
                after.rules().required(),
                after.status(context.block().time()),
                after.result(context.block().time()));
    }

    private static void check(OperationContext context, CastVote vote, Optional<Decision> decision) {
        InstanceRules.checkOwner(context, vote.instanceId());
        vote.totalInstances().filter(total -> !Electorate.isSize(total)).ifPresent(total -> {
            throw FailureReason.INVALID_TOTAL.refusal(Detail.of(total));
        });
        decision.ifPresent(opened -> checkOpened(context, vote, opened));
    }

    private static void checkOpened(OperationContext context, CastVote vote, Decision decision) {
        // ledger.md, Decisions: a later, different total fails; an omitted one agrees with what is fixed
        int fixed = decision.rules().totalInstances();
        if (vote.totalInstances().filter(total -> total != fixed).isPresent()) {
            throw FailureReason.OTHER_TOTAL.refusal(Detail.of(fixed));
        }
        if (decision.rules().isSecret()) {
            throw FailureReason.BALLOT_IS_SECRET.refusal();
        }
        checkTakesVotes(context, decision);
        checkListed(context, decision, vote.instanceId());
        if (Decisions.numberOf(context.state(), vote.decision(), vote.instanceId())
                .isPresent()) {
            throw FailureReason.ALREADY_VOTED.refusal(Detail.of(vote.instanceId()));
        }
    }

    static void checkTakesVotes(OperationContext context, Decision decision) {
        if (decision.status(context.block().time()).isClosed()) {
            throw FailureReason.DECISION_CLOSED.refusal();
        }
    }

    static void checkListed(OperationContext context, Decision decision, String instance) {
        if (Decisions.weightOf(context.state(), decision, instance).isEmpty()) {
            throw FailureReason.NOT_IN_ELECTORATE.refusal(Detail.of(instance));
        }
    }

    private static void charge(OperationContext context, CastVote vote, boolean opens) {
        long bytes = Charges.of(vote.instanceId(), vote.value()) + (opens ? Charges.of(vote.decision()) : 0);
        context.charge(new Usage(0, opens && !opensAndCloses(vote) ? 1 : 0, 0, bytes));
    }

    /** The first vote on a decision with one elector also closes it, so it never counts as open. */
    private static boolean opensAndCloses(CastVote vote) {
        return totalOf(vote) == 1;
    }

    private static int totalOf(CastVote vote) {
        return vote.totalInstances().orElse(DecisionRules.DEFAULT_TOTAL);
    }
}
