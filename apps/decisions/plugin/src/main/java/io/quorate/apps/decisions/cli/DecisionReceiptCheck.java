package io.quorate.apps.decisions.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.api.json.Json;
import io.quorate.apps.decisions.client.DecisionJson;
import io.quorate.apps.decisions.client.ProvenDecision;
import io.quorate.cli.audit.ReceiptCheck;
import io.quorate.cli.terminal.Terminal;
import io.quorate.modules.decisions.queries.DecisionQueries.DecisionView;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.receipt.Outcome;
import java.util.Optional;
import picocli.CommandLine.Command;

/** Shows the decision that a receipt proves, with its votes. */
@Command(footer = "  quorate verify decision.receipt --chain genesis.json")
final class DecisionReceiptCheck implements ReceiptCheck {
    @Override
    public void print(Outcome.Proven proven, Terminal terminal) {
        decision(proven).ifPresent(decision -> DecisionText.print(DecisionJson.whole(decision), terminal));
    }

    @Override
    public void describe(Outcome.Proven proven, ObjectNode result) {
        decision(proven).ifPresent(decision -> result.set("decision", Json.of(DecisionJson.whole(decision))));
    }

    /**
     * The decision that a verified receipt proves, if it proves one.
     *
     * @throws OperatorException if the decision needs a newer version
     */
    static Optional<DecisionView> decision(Outcome.Proven proven) {
        try {
            return ProvenDecision.of(proven);
        } catch (IllegalArgumentException e) {
            throw OperatorException.failure(
                    "the decision has a format that this version does not support: update quorate", e);
        }
    }
}
