package io.quorate.apps.decisions.cli;

import io.quorate.api.json.Json;
import io.quorate.api.text.Quoted;
import io.quorate.chain.module.Names;
import io.quorate.cli.audit.GateCommand;
import io.quorate.cli.audit.GateCondition;
import io.quorate.cli.audit.Polling;
import io.quorate.cli.options.ReceiptTrust;
import io.quorate.cli.options.TrustedOption;
import io.quorate.node.errors.OperatorException;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/** {@code quorate gate --any-rules}: waits until a decision is closed. */
@Command(
        description = "With --any-rules, NAME is the full topic of a decision.%n",
        exitCodeList = {
            "0:With --any-rules: decided for the expected value.",
            "1:With --any-rules: closed in any other way."
        },
        footer = "  quorate gate acme/upgrade-7 --any-rules --expect yes --chain genesis.json")
final class DecisionGate implements GateCondition {
    @Option(
            names = "--expect",
            paramLabel = "VALUE",
            description = "With --any-rules: the expected result. Default: approve.")
    private Optional<String> value = Optional.empty();

    @Option(
            names = "--any-rules",
            description =
                    "Wait until a decision is closed, and accept its result whoever voted and by whatever rules. This is no approval.")
    private boolean anyRules;

    @Override
    public boolean isChosen() {
        return anyRules;
    }

    @Override
    public String usage() {
        return "--any-rules to accept the result of a decision";
    }

    @Override
    public void checkOptions() {
        if (!anyRules && value.isPresent()) {
            throw OperatorException.usage("--expect requires --any-rules");
        }
    }

    @Override
    public void describe(ObjectNode answer) {
        answer.put("anyRules", anyRules);
    }

    @Override
    public int await(GateCommand gate, Optional<ReceiptTrust> given, Optional<Duration> limit)
            throws InterruptedException {
        String topic = gate.name();
        // Otherwise the node would choose whose topic is meant.
        if (given.filter(trust -> !trust.genesis().development()).isPresent()
                && Names.member(topic).isEmpty()) {
            throw OperatorException.usage("gate: " + Quoted.of(topic) + " is not a full topic: write MEMBER/NAME");
        }
        DecisionProbe probe = new DecisionProbe(gate.client(limit), topic, gate.needsReceipt(), given);
        DecisionWait.Outcome outcome = new DecisionWait(probe, Polling.Clock.SYSTEM, gate::progress).until(limit);
        outcome.receipt().ifPresent(gate::write);
        return report(gate, outcome, given);
    }

    /** Prints the outcome, and returns the exit status. */
    private int report(GateCommand gate, DecisionWait.Outcome outcome, Optional<ReceiptTrust> trust) {
        boolean passed = outcome.decided(expected());
        String verdict = outcome.closed()
                ? verdict(gate.name(), outcome)
                        + trust.map(given -> " (proven " + TrustedOption.from(given.trusted()) + ")")
                                .orElse("")
                : gate.timedOut(outcome.reason());
        ObjectNode answer = gate.answer(passed, outcome.closed(), trust, verdict);
        outcome.decision().ifPresent(decision -> answer.set("decision", Json.of(decision)));
        return gate.report(answer, terminal -> {
            outcome.decision().ifPresent(decision -> DecisionText.print(decision, terminal));
            if (trust.isEmpty() && outcome.decision().isPresent()) {
                terminal.print("note: this is the node's word; nothing is verified without --chain");
            }
        });
    }

    private String expected() {
        return value.orElse("approve");
    }

    private String verdict(String topic, DecisionWait.Outcome outcome) {
        String name = Quoted.of(topic);
        String expected = expected();
        if (outcome.decided(expected)) {
            return "PASSED: " + name + " is decided: " + Quoted.of(expected)
                    + ", by electors and rules that were not checked";
        }
        return "NOT PASSED: " + name
                + outcome.result()
                        .map(value -> " is decided: " + Quoted.of(value) + ", not " + Quoted.of(expected))
                        .orElseGet(() -> " closed without a result: " + outcome.status());
    }
}
