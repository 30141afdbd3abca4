package io.quorate.apps.decisions.cli;

import io.quorate.api.json.Json;
import io.quorate.apps.decisions.client.DecisionAnswers.Changed;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.transactions.SigningClient;
import io.quorate.modules.ballots.BallotRule;
import io.quorate.modules.decisions.DecisionRules;
import io.quorate.modules.decisions.Electorate;
import io.quorate.modules.decisions.execution.QuorumCalls;
import java.util.Locale;
import java.util.Optional;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** A decision to open, signed either with the caller's key or by the node. Its names must be complete. */
record DecisionOpening(String decision, DecisionRules rules) {
    /**
     * Checks the format before anything is sent.
     *
     * @throws IllegalArgumentException if the call would be malformed
     */
    DecisionOpening {
        var _ = QuorumCalls.open(decision, rules);
    }

    /**
     * Sends the operation, and returns the new decision.
     *
     * @param local the client with the caller's key; if it is empty, the node's operator key signs
     */
    Changed send(RpcClient client, Optional<SigningClient> local) throws InterruptedException {
        if (local.isPresent()) {
            return DecisionReads.answer(local.get(), decision, local.get().perform(QuorumCalls.open(decision, rules)));
        }
        return client.call("system.quorum.open", parameters(), Changed.class);
    }

    private ObjectNode parameters() {
        ObjectNode parameters = Json.object()
                .put("decision", decision)
                .put("quorum", rules.quorum().name().toLowerCase(Locale.ROOT))
                .put("weighting", rules.weighting().name().toLowerCase(Locale.ROOT));
        addElectorate(rules.electorate(), parameters);
        if (rules.ballot() instanceof BallotRule.Secret phases) {
            parameters
                    .put("ballot", "secret")
                    .put("commitDeadlineMillis", phases.commits().millis())
                    .put("revealDeadlineMillis", phases.reveals().millis());
        } else {
            rules.ballot().end().ifPresent(deadline -> parameters.put("deadlineMillis", deadline.millis()));
        }
        return parameters;
    }

    private static void addElectorate(Electorate electorate, ObjectNode parameters) {
        if (electorate instanceof Electorate.Grouped grouped) {
            ArrayNode groups = parameters
                    .put("minGroups", grouped.required())
                    .put("perGroup", grouped.perGroup())
                    .putArray("groups");
            grouped.groups().forEach(group -> group.forEach(groups.addArray()::add));
        } else if (electorate instanceof Electorate.Open open) {
            parameters.put("totalInstances", open.size());
        } else {
            electorate.instances().forEach(parameters.putArray("instances")::add);
        }
    }
}
