package io.quorate.apps.decisions.cli;

import io.quorate.api.json.Json;
import io.quorate.apps.decisions.client.DecisionEntries;
import io.quorate.apps.decisions.client.DecisionJson;
import io.quorate.apps.decisions.client.ProvenDecision;
import io.quorate.cli.audit.Answer;
import io.quorate.cli.audit.ReceiptCheck;
import io.quorate.cli.terminal.Terminal;
import io.quorate.modules.decisions.queries.DecisionQueries.DecisionView;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.receipt.Outcome;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/** Checks and shows the decision that a receipt proves, with its votes. */
@Command(
        description = "The answer of a decision is decided, which is yes, or open, undecided or absent. To demand its"
                + " result, pass --expect decided:VALUE.%n",
        footer =
                "  quorate verify decision.receipt --chain genesis.json --decision acme/upgrade-7 --expect decided:yes")
final class DecisionReceiptCheck implements ReceiptCheck {
    private static final Answer DECIDED = new Answer("decided", Optional.empty(), true);
    private static final Answer OPEN = Answer.no("open");
    private static final Answer UNDECIDED = Answer.no("undecided");

    @Option(
            names = "--decision",
            paramLabel = "TOPIC",
            description = "Require a proof about the decision with this full topic.")
    private Optional<String> topic = Optional.empty();

    @Override
    public Optional<String> question() {
        return topic.map(given -> "--decision");
    }

    @Override
    public void checkExpected(String expected) {
        if (!expected.startsWith(DECIDED.word() + ":")) {
            ReceiptCheck.requireOneOf(expected, List.of(DECIDED, OPEN, UNDECIDED, Answer.ABSENT));
        }
    }

    @Override
    public void admit(Outcome.Proven proven, boolean expectsAbsence) {
        topic.ifPresent(name -> ReceiptCheck.requireEntry(proven, DecisionEntries.DECISION, name));
    }

    @Override
    public Optional<Answer> answer(Outcome.Proven proven) {
        return decision(proven).map(decision -> switch (decision.status()) {
            case DECIDED -> new Answer(DECIDED.word(), decision.result(), true);
            case OPEN, COMMITTING, REVEALING -> OPEN;
            case NO_CONSENSUS, EXPIRED -> UNDECIDED;
        });
    }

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
