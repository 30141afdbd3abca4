package io.quorate.modules.decisions.execution;

import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.ReadContext;
import io.quorate.chain.module.RejectedException;
import io.quorate.modules.ballots.BallotRule;
import io.quorate.modules.decisions.Decision;
import io.quorate.modules.decisions.DecisionRules;
import io.quorate.modules.decisions.DecisionWriter;
import io.quorate.modules.decisions.Decisions;
import io.quorate.modules.decisions.Elector;
import io.quorate.modules.decisions.Opening;
import io.quorate.modules.decisions.QuorumTables;
import io.quorate.modules.decisions.Rules;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.protocol.types.BlockTime;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Executes OpenDecision and PruneDecision. See ledger.md, Decisions.
 * Checks are in the order of {@link QuorumFailures}.
 */
final class OpeningRules {
    private OpeningRules() {}

    static QuorumProto.Result.Opened open(CallContext context, QuorumProto.Open operation) {
        DecisionRules rules = DecisionRules.of(operation);
        // A misspelt id could never vote, so each must be registered. A revoked instance may be listed,
        // or its member could veto every opening that has to list it.
        List<VotingInstance> listed = rules.electorate().instances().stream()
                .map(id -> InstanceRules.registered(context, id))
                .toList();
        if (!Topics.mayOpen(context, operation.getDecision())) {
            throw QuorumFailures.FOREIGN_TOPIC.reject();
        }
        Decisions.find(context, operation.getDecision()).ifPresent(known -> {
            throw taken(context, rules, known);
        });
        checkDeadline(context, rules);
        List<Elector> electors = VotingWeights.electors(context, rules, listed);
        Quotas.charge(context, 1, Charges.of(operation.getDecision()) + Charges.of(electors));
        Decision decision = open(context, operation.getDecision(), rules, electors);
        new DecisionWriter(context).save(decision);
        return QuorumProto.Result.Opened.newBuilder()
                .setDecision(decision.topic())
                .setTotalInstances(decision.rules().totalInstances())
                .setQuorum(decision.rules().required())
                .build();
    }

    private static RejectedException taken(CallContext context, DecisionRules rules, Decision known) {
        Optional<Rules.Part> difference = known.rules().firstDifference(rules);
        if (difference.isPresent()) {
            return QuorumFailures.OTHER_RULES.reject(difference.get().name().toLowerCase(Locale.ROOT));
        }
        return known.status(context.time()).isClosed()
                ? QuorumFailures.TOPIC_CLOSED.reject()
                : QuorumFailures.ALREADY_OPENED.reject();
    }

    private static void checkDeadline(CallContext context, DecisionRules rules) {
        Optional<BlockTime> deadline = rules.ballot() instanceof BallotRule.Secret secret
                ? Optional.of(secret.commits())
                : rules.ballot().end();
        if (deadline.filter(time -> !time.isAfter(context.time())).isPresent()) {
            throw QuorumFailures.DEADLINE_PASSED.reject();
        }
    }

    static Decision open(CallContext context, String topic, DecisionRules rules) {
        return open(context, topic, rules, List.of());
    }

    private static Decision open(CallContext context, String topic, DecisionRules rules, List<Elector> electors) {
        Opening opening = new Opening(
                context.getOrDefault(QuorumTables.TOTALS, "").getDecisions(),
                context.sender(),
                context.member(),
                context.height(),
                context.time(),
                context.transactionId());
        Quotas.updateTotals(context, totals -> totals.setDecisions(opening.number() + 1));
        Decision decision = new DecisionWriter(context).open(topic, rules, electors, opening);
        QuorumEvents.emit(
                context,
                QuorumEvents.DECISION_OPENED,
                decision,
                "opener",
                context.sender().toHex());
        return decision;
    }

    // ledger.md, Transactions: by its opener, after the retention: drops the votes, keeps the result
    static String prune(CallContext context, QuorumProto.Prune operation) {
        Decision decision = decision(context, operation.getDecision());
        checkIsOpener(context, decision);
        if (decision.pruned()) {
            throw QuorumFailures.ALREADY_PRUNED.reject();
        }
        Duration retention =
                Duration.ofMillis(context.settings(QuorumProto.Settings.class).getRetentionMillis());
        BlockTime now = context.time();
        Optional<BlockTime> from = decision.closedFrom(now).map(closed -> closed.plus(retention));
        if (from.isEmpty()) {
            throw QuorumFailures.DECISION_STILL_OPEN.reject();
        }
        if (from.get().isAfter(now)) {
            throw QuorumFailures.VOTES_RETAINED.reject(from.get().millis());
        }
        Decision closed = decision;
        if (decision.closing().isEmpty()) {
            // The deadline has passed, but no block has closed the decision yet.
            closed = new DecisionEnd(context).expire(decision);
        }
        new DecisionUpkeep(context).prune(closed);
        QuorumEvents.emit(context, QuorumEvents.DECISION_PRUNED, closed);
        return closed.topic();
    }

    private static void checkIsOpener(CallContext context, Decision decision) {
        Opening opening = decision.opening();
        if (Topics.isShared(context, decision.topic())) {
            // No prefix covers a shared topic, so the only instance key that may act on it is the one that opened it.
            boolean isOpenersOperator = context.isOperator() && context.member().equals(opening.member());
            if (!isOpenersOperator && !opening.opener().equals(context.sender())) {
                throw QuorumFailures.NOT_OPENER.reject();
            }
        } else if (!context.mayWrite(decision.topic())) {
            // A member's keys change, so any key that may write the topic acts as the opener.
            throw QuorumFailures.FOREIGN_TOPIC.reject();
        }
    }

    /** The decision on a topic, which must have one. */
    static Decision decision(ReadContext context, String topic) {
        return Decisions.find(context, topic).orElseThrow(() -> QuorumFailures.NO_SUCH_DECISION.reject());
    }
}
