package io.quorate.cli.devnet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.api.json.Json;
import io.quorate.api.rpc.DecisionJson;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.api.text.Quoted;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.RpcErrorException;
import io.quorate.node.config.OperatorException;
import io.quorate.protocol.types.Genesis;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The devnet's demonstration, of which each step is printed: three instances vote on an example decision through three
 * validators, and then approvers sign a release.
 */
final class Demonstration {
    private static final int INSTANCES = 3;
    private static final String RESULT = "blue";

    private final Terminal terminal;
    private final Genesis genesis;
    private final List<DemoNode> nodes;
    private final String run = Long.toString(System.currentTimeMillis() / 1000, 36);
    private final String topic = "demo-" + run;

    Demonstration(Terminal terminal, Genesis genesis, List<ValidatorProcess> validators) {
        this.terminal = terminal;
        this.genesis = genesis;
        this.nodes = validators.stream()
                .map(validator -> new DemoNode(validator, terminal))
                .toList();
    }

    void run() throws InterruptedException {
        terminal.print(
                "Decision " + topic + ": which colour? Three instances may vote, each through its own validator;");
        terminal.print("it is decided as soon as a majority, two of three, has voted.");
        for (int i = 0; i < INSTANCES; i++) {
            long start = System.nanoTime();
            at(i).register(Json.object().put("instanceId", instance(i)));
            at(i).printStep("registers " + instance(i), "done", start);
        }
        vote(0);
        vote(1);
        voteAfterDecision(2, "green");
        for (DemoNode node : nodes) {
            printResult(node);
        }
        terminal.print("Final on all " + nodes.size()
                + ": the decision can no longer change, and every validator can prove it.");
        terminal.print("");
        approval(release()).run();
    }

    /** Leaves a second request waiting, and prints a link with which the user approves it. */
    void invite(Path directory) throws InterruptedException {
        approval("hotfix-" + run).leaveWaiting(directory);
    }

    private ApprovalDemonstration approval(String request) {
        return new ApprovalDemonstration(terminal, genesis, List.of(at(0), at(1), at(2)), request);
    }

    /** The command that shows the approval while the validators run. */
    String showCommand() {
        return "quorate approval show " + release() + " --policy " + ApprovalDemonstration.policyOf(at(0).name())
                + " --rpc " + at(nodes.size() - 1).process().rpcUrl();
    }

    private String release() {
        return "release-" + run;
    }

    private DemoNode at(int index) {
        return nodes.get(index % nodes.size());
    }

    private static String instance(int index) {
        return "painter-" + (index + 1);
    }

    private ObjectNode ballot(int index, String value) {
        return Json.object()
                .put("instanceId", instance(index))
                .put("decision", topic)
                .put("value", value)
                .put("totalInstances", INSTANCES);
    }

    private void vote(int index) throws InterruptedException {
        long start = System.nanoTime();
        DecisionJson after = at(index)
                .change(
                        "system.quorum.vote",
                        ballot(index, RESULT),
                        decision -> decision.opened().voteCount() > index);
        String outcome = after.ended()
                .result()
                .map(result -> "decided: " + Quoted.of(result))
                .orElse("vote " + after.opened().voteCount() + ", not decided yet");
        at(index).printStep(instance(index) + " votes " + RESULT, outcome, start);
    }

    /** The decision is final, so this vote can never count, however often it is sent. */
    private void voteAfterDecision(int index, String value) throws InterruptedException {
        long start = System.nanoTime();
        String refusal = at(index).await("a vote after the decision", () -> {
            try {
                JsonNode result = at(index).call("system.quorum.vote", ballot(index, value));
                if (result.path("voted").booleanValue()) {
                    throw OperatorException.failure("the demonstration failed: a vote counted after the decision");
                }
                return Optional.empty();
            } catch (RpcErrorException e) {
                return e.code() == ErrorCode.TRANSACTION_FAILED.number()
                        ? Optional.ofNullable(e.getMessage())
                        : Optional.empty();
            }
        });
        at(index).printStep(instance(index) + " votes " + value, "refused: " + refusal, start);
    }

    private void printResult(DemoNode node) throws InterruptedException {
        DecisionJson.Ended ended = node.awaitDecision(
                        topic, decision -> decision.ended().result().isPresent())
                .ended();
        if (!ended.result().equals(Optional.of(RESULT))) {
            throw OperatorException.failure("the demonstration failed: " + node.name() + " reports "
                    + Quoted.of(ended.result().orElseThrow()));
        }
        terminal.printf(
                "  %-9s result: %s, decided in block %s",
                node.name(), RESULT, RpcClient.required(ended.decidedHeight()));
    }
}
