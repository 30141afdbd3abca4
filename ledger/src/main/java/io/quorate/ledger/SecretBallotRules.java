package io.quorate.ledger;

import io.quorate.ledger.Failure.Detail;
import io.quorate.ledger.Operation.CommitBallot;
import io.quorate.ledger.Operation.RevealBallot;
import io.quorate.ledger.accounts.Usage;
import io.quorate.ledger.decisions.Decision;
import io.quorate.ledger.decisions.Decision.Status;
import io.quorate.ledger.decisions.Decisions;
import io.quorate.ledger.decisions.SealedBallot;
import io.quorate.protocol.port.Application.Refusal;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.BlockTime;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Executes CommitBallot and RevealBallot. See ledger.md, Secret ballots. Checks are in the order of {@link
 * FailureCode}.
 */
final class SecretBallotRules {
    private SecretBallotRules() {}

    /**
     * Refuses a reveal that would disclose a vote while others may still commit, judged by the last finalized state and
     * its time. Also refuses reveals on decisions that this state does not have yet.
     */
    static Optional<Refusal> early(ReadableState last, BlockTime time, String topic) {
        Optional<Decision> decision = Decisions.find(last, topic);
        if (decision.isEmpty()) {
            return Optional.of(new Refusal(FailureCode.NO_SUCH_DECISION.name(), "the decision is not final here yet"));
        }
        return decision.get().status(time) == Status.COMMITTING
                ? Optional.of(new Refusal(FailureCode.TOO_EARLY.name(), "commits are still taken"))
                : Optional.empty();
    }

    static Result commit(OperationContext context, CommitBallot commit) {
        Decision decision = decision(context, commit.instanceId(), commit.decision());
        checkCommit(context, commit, decision);
        context.charge(new Usage(0, 0, 0, Charges.ofCommitment(commit.instanceId())));
        SealedBallot ballot = new SealedBallot(
                commit.instanceId(),
                Decisions.weightOf(context.state(), decision, commit.instanceId())
                        .orElseThrow(),
                commit.commitment(),
                context.block().height(),
                context.transactionId(),
                Optional.empty());
        Decision after = Decisions.commit(context.state(), decision, ballot);
        Decisions.store(context.state(), after);
        int ballots = after.count().ballots();
        context.report(
                Ledger.BALLOT_COMMITTED,
                DecisionEnd.fields(after)
                        .with("instanceId", commit.instanceId())
                        .sorted());
        return new Result.Committed(commit.decision(), ballots);
    }

    static Result reveal(OperationContext context, RevealBallot reveal) {
        Decision decision = decision(context, reveal.instanceId(), reveal.decision());
        int number = checkReveal(context, reveal, decision);
        context.charge(new Usage(0, 0, 0, Charges.ofValue(reveal.value())));
        SealedBallot.Reveal open =
                new SealedBallot.Reveal(reveal.value(), context.block().height(), context.transactionId());
        Decision counted = Decisions.reveal(context.state(), decision, number, open);
        SealedBallot ballot = Decisions.sealedBallot(context.state(), reveal.decision(), number);
        return VoteRules.counted(context, counted, ballot.opened().orElseThrow(), false);
    }

    /** The decision that an instance of the sender acts on: it has a secret ballot and is open. */
    private static Decision decision(OperationContext context, String instance, String topic) {
        InstanceRules.checkOwner(context, instance);
        Decision decision = OpeningRules.decision(context, topic);
        if (!decision.rules().isSecret()) {
            throw FailureReason.BALLOT_IS_OPEN.refusal();
        }
        VoteRules.checkTakesVotes(context, decision);
        return decision;
    }

    private static void checkCommit(OperationContext context, CommitBallot commit, Decision decision) {
        // ledger.md, Secret ballots: commits are taken until the commit deadline
        if (decision.status(context.block().time()) != Status.COMMITTING) {
            throw FailureReason.TOO_LATE.refusal();
        }
        VoteRules.checkListed(context, decision, commit.instanceId());
        if (Decisions.numberOf(context.state(), commit.decision(), commit.instanceId())
                .isPresent()) {
            throw FailureReason.ALREADY_COMMITTED.refusal(Detail.of(commit.instanceId()));
        }
        // ledger.md, Secret ballots: an open electorate is the first N to commit
        int total = decision.rules().totalInstances();
        if (decision.count().ballots() >= total) {
            throw FailureReason.ELECTORATE_FULL.refusal(Detail.of(total));
        }
    }

    /** Returns the number of the commitment that is revealed. */
    private static int checkReveal(OperationContext context, RevealBallot reveal, Decision decision) {
        if (decision.status(context.block().time()) != Status.REVEALING) {
            throw FailureReason.REVEAL_TOO_EARLY.refusal();
        }
        int number = Decisions.numberOf(context.state(), reveal.decision(), reveal.instanceId())
                .orElseThrow(() -> FailureReason.NO_COMMITMENT.refusal(Detail.of(reveal.instanceId())));
        SealedBallot ballot = Decisions.sealedBallot(context.state(), reveal.decision(), number);
        if (ballot.reveal().isPresent()) {
            throw FailureReason.ALREADY_REVEALED.refusal(Detail.of(reveal.instanceId()));
        }
        // chain-restart.md, What a restart keeps: a commitment from before the restart names the old chain
        if (Stream.concat(Stream.of(context.rules().chain()), context.rules().oldChain().stream())
                .map(chain ->
                        Commitment.of(chain, reveal.decision(), reveal.instanceId(), reveal.value(), reveal.nonce()))
                .noneMatch(ballot.commitment()::equals)) {
            throw FailureReason.INVALID_REVEAL.refusal(Detail.of(reveal.instanceId()));
        }
        return number;
    }
}
