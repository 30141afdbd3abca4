package io.quorate.cli.devnet;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.api.json.Json;
import io.quorate.api.rpc.LedgerAnswers.Registered;
import io.quorate.api.rpc.LedgerAnswers.State;
import io.quorate.api.rpc.LedgerAnswers.Voted;
import io.quorate.api.text.Quoted;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.RpcErrorException;
import io.quorate.node.config.OperatorException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The devnet's demonstration: three instances vote on an example decision through three validators, and each step is
 * printed.
 */
final class Demonstration {
    private static final int INSTANCES = 3;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Terminal terminal;
    private final List<ValidatorProcess> validators;
    private final String topic = "demo-" + Long.toString(System.currentTimeMillis() / 1000, 36);

    Demonstration(Terminal terminal, List<ValidatorProcess> validators) {
        this.terminal = terminal;
        this.validators = validators;
    }

    void run() throws InterruptedException {
        terminal.print(
                "Decision " + topic + ": which colour? Three instances may vote, each through its own validator;");
        terminal.print("it is decided as soon as a majority, two of three, has voted.");
        for (int i = 0; i < INSTANCES; i++) {
            register(i);
        }
        vote(0, "blue");
        vote(1, "blue");
        voteAfterDecision(2, "green");
        for (ValidatorProcess validator : validators) {
            awaitResult(validator);
        }
        terminal.print("Final on all " + validators.size()
                + ": the decision can no longer change, and every validator can prove it.");
    }

    /** The command that shows the decision while the validators run. */
    String showCommand() {
        return "quorate decision show " + topic + " --rpc "
                + at(validators.size() - 1).rpcUrl();
    }

    private ValidatorProcess at(int index) {
        return validators.get(index % validators.size());
    }

    private static String instance(int index) {
        return "painter-" + (index + 1);
    }

    private void register(int index) throws InterruptedException {
        ObjectNode parameters = Json.object().put("instanceId", instance(index));
        long start = System.nanoTime();
        var result = call(at(index), "system.register", parameters, Registered.class);
        printStep(
                index,
                "registers " + instance(index),
                result.height().map(height -> "in block " + height).orElse("registered before"),
                start);
    }

    private ObjectNode ballot(int index, String value) {
        return Json.object()
                .put("instanceId", instance(index))
                .put("decision", topic)
                .put("value", value)
                .put("totalInstances", INSTANCES);
    }

    private void vote(int index, String value) throws InterruptedException {
        long start = System.nanoTime();
        var result = call(at(index), "system.quorum.vote", ballot(index, value), Voted.class);
        String outcome = result.finalDecision().isPresent()
                ? "decided: " + Quoted.of(result.finalDecision().orElseThrow())
                : "vote " + result.voteCount() + ", not decided yet";
        printStep(index, instance(index) + " votes " + value, outcome, start);
    }

    private void voteAfterDecision(int index, String value) throws InterruptedException {
        long start = System.nanoTime();
        try {
            var unused = at(index).client().tryCall("system.quorum.vote", ballot(index, value), Voted.class);
        } catch (RpcErrorException e) {
            printStep(index, instance(index) + " votes " + value, "refused: " + e.getMessage(), start);
            return;
        } catch (IOException e) {
            throw OperatorException.failure(
                    "the demonstration failed at " + at(index).name() + ": " + e.getMessage(), e);
        }
        throw OperatorException.failure("the demonstration failed: a vote counted after the decision");
    }

    private void printStep(int index, String what, String outcome, long start) {
        terminal.printf(
                "  %-9s %-24s %s  (%d ms)", at(index).name(), what, outcome, (System.nanoTime() - start) / 1_000_000);
    }

    /** Retries until the validators have connected, because no call can become final before. */
    private static <T extends Record> T call(
            ValidatorProcess validator, String method, ObjectNode parameters, Class<T> type)
            throws InterruptedException {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            try {
                return validator.client().tryCall(method, parameters, type);
            } catch (RpcErrorException | IOException e) {
                if (!validator.isAlive() || System.nanoTime() > end) {
                    throw OperatorException.failure(
                            "the demonstration failed at " + validator.name() + ": "
                                    + validator.exitMessage().orElse(method + ": " + e.getMessage()),
                            e);
                }
                TimeUnit.MILLISECONDS.sleep(100);
            }
        }
    }

    private void awaitResult(ValidatorProcess validator) throws InterruptedException {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        String result = "";
        while (result.isEmpty() && System.nanoTime() < end) {
            State state = call(validator, "system.get_state", Json.object().put("decision", topic), State.class);
            result = state.decision().flatMap(found -> found.ended().result()).orElse("");
            if (result.isEmpty()) {
                TimeUnit.MILLISECONDS.sleep(50);
            } else {
                terminal.printf(
                        "  %-9s result: %s, decided in block %s",
                        validator.name(),
                        result,
                        RpcClient.required(
                                state.decision().flatMap(found -> found.ended().decidedHeight())));
            }
        }
        if (!result.equals("blue")) {
            throw OperatorException.failure(
                    "the demonstration failed: " + validator.name() + " reports \"" + result + "\"");
        }
    }
}
