package io.quorate.ledger;

import io.quorate.ledger.Failure.Detail;
import io.quorate.ledger.Operation.OpenDecision;
import io.quorate.ledger.Operation.PruneDecision;
import io.quorate.ledger.accounts.Summary;
import io.quorate.ledger.accounts.Usage;
import io.quorate.ledger.decisions.BallotRule;
import io.quorate.ledger.decisions.Decision;
import io.quorate.ledger.decisions.DecisionRules;
import io.quorate.ledger.decisions.Decisions;
import io.quorate.ledger.decisions.Elector;
import io.quorate.ledger.decisions.Opening;
import io.quorate.ledger.decisions.Prunings;
import io.quorate.ledger.decisions.Rules;
import io.quorate.ledger.instances.Instance;
import io.quorate.protocol.types.BlockTime;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/**
 * Executes OpenDecision and PruneDecision. See ledger.md, Decisions. Checks are in the order of {@link FailureCode}.
 */
final class OpeningRules {
    private OpeningRules() {}

    static Result open(OperationContext context, OpenDecision operation) {
        DecisionRules rules = operation.rules();
        // Otherwise anyone could register a listed id later and vote.
        List<Instance> listed = rules.electorate().instances().stream()
                .map(id -> InstanceRules.registered(context, id))
                .toList();
        List<Elector> electors = listed.stream()
                .map(instance -> new Elector(
                        instance.id(),
                        VotingWeights.of(context, rules.weighting(), instance.key()),
                        rules.electorate().groupOf(instance.id())))
                .toList();
        Decisions.find(context.state(), operation.decision()).ifPresent(known -> {
            throw taken(context, operation, known);
        });
        check(context, rules, electors);
        context.charge(new Usage(0, 1, 0, Charges.of(operation.decision()) + Charges.of(electors)));
        Decision decision = open(context, operation.decision(), rules, electors);
        return new Result.Opened(
                decision.topic(),
                decision.rules().totalInstances(),
                decision.rules().required());
    }

    private static RefusedException taken(OperationContext context, OpenDecision operation, Decision known) {
        if (!known.rules().agreesWith(operation.rules())) {
            return FailureReason.OTHER_RULES.refusal();
        }
        return known.status(context.block().time()).isClosed()
                ? FailureReason.TOPIC_CLOSED.refusal()
                : FailureReason.ALREADY_OPENED.refusal();
    }

    private static void check(OperationContext context, DecisionRules rules, List<Elector> electors) {
        Optional<BlockTime> deadline = rules.ballot() instanceof BallotRule.Secret secret
                ? Optional.of(secret.commits())
                : rules.ballot().end();
        if (deadline.filter(time -> !time.isAfter(context.block().time())).isPresent()) {
            throw FailureReason.DEADLINE_PASSED.refusal();
        }
        BigInteger weight = electors.stream()
                .map(elector -> BigInteger.valueOf(elector.weight()))
                .reduce(BigInteger.ZERO, BigInteger::add);
        if (!electors.isEmpty() && weight.signum() == 0) {
            throw FailureReason.NO_WEIGHT.refusal();
        }
        if (weight.compareTo(BigInteger.valueOf(Rules.MAX_WEIGHT)) > 0) {
            throw FailureReason.WEIGHT_LIMIT.refusal();
        }
    }

    static Decision open(OperationContext context, String topic, DecisionRules rules) {
        return open(context, topic, rules, List.of());
    }

    private static Decision open(OperationContext context, String topic, DecisionRules rules, List<Elector> electors) {
        Opening opening = new Opening(
                Summary.of(context.state()).decisions(),
                context.sender(),
                context.block().height(),
                context.block().time(),
                context.transactionId());
        context.count(new Summary(1, 0, 0, 0));
        Decision decision = electors.isEmpty()
                ? Decisions.open(context.state(), topic, rules, opening)
                : Decisions.open(context.state(), topic, rules, electors, opening);
        context.report(
                Ledger.DECISION_OPENED,
                DecisionEnd.fields(decision)
                        .with("opener", context.sender().toHex())
                        .sorted());
        return decision;
    }

    // ledger.md, Transactions: by its opener, after the retention: drops the votes, keeps the result
    static Result prune(OperationContext context, PruneDecision operation) {
        Decision decision = decision(context, operation.decision());
        if (!decision.opening().opener().equals(context.sender())) {
            throw FailureReason.NOT_OPENER.refusal();
        }
        if (decision.pruned()) {
            throw FailureReason.ALREADY_PRUNED.refusal();
        }
        BlockTime now = context.block().time();
        Optional<BlockTime> from = decision.closedFrom(now)
                .map(closed -> closed.plus(context.rules().limits().retention()));
        if (from.isEmpty()) {
            throw FailureReason.DECISION_STILL_OPEN.refusal();
        }
        if (from.get().isAfter(now)) {
            throw FailureReason.VOTES_RETAINED.refusal(Detail.of(from.get().millis()));
        }
        Decision closed = decision;
        if (decision.closing().isEmpty()) {
            // The deadline has passed, but no block has closed the decision yet.
            closed = new DecisionEnd(context.state(), context.block(), context.events()).expire(decision);
        }
        Prunings.prune(context.state(), closed);
        context.report(Ledger.DECISION_PRUNED, DecisionEnd.fields(closed).sorted());
        return new Result.Pruned(closed.topic());
    }

    /** The decision on a topic, which must have one. */
    static Decision decision(OperationContext context, String topic) {
        return Decisions.find(context.state(), topic).orElseThrow(() -> FailureReason.NO_SUCH_DECISION.refusal());
    }
}
