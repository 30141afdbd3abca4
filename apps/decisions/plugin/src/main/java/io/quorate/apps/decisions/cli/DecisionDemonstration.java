package io.quorate.apps.decisions.cli;

import io.quorate.api.json.Json;
import io.quorate.api.text.Quoted;
import io.quorate.apps.decisions.client.AboutDecision;
import io.quorate.apps.decisions.client.DecisionAnswers.State;
import io.quorate.apps.decisions.client.DecisionJson;
import io.quorate.cli.devnet.DemoNode;
import io.quorate.cli.devnet.Demonstration;
import io.quorate.cli.devnet.SingleWrite;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.client.RpcErrorException;
import io.quorate.protocol.receipt.Outcome;
import java.io.IOException;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** The devnet's demonstration of decisions: two of three voters decide a question, and a receipt proves the result. */
final class DecisionDemonstration implements Demonstration {
    private static final int VOTERS = 3;

    @Override
    public Optional<String> name() {
        return Optional.of("decisions");
    }

    @Override
    public String description() {
        return "With decisions, two of three voters decide a question.";
    }

    @Override
    public void run(Stage stage) throws InterruptedException {
        stage.terminal()
                .print(
                        "Two of three voters decide a question, and a receipt proves it (quorate vote, receipt, verify).");
        String topic = "demo-" + stage.run();
        vote(stage.node(0), topic, 0);
        vote(stage.node(1), topic, 1);
        DemoNode node = stage.node(2);
        var _ = node.await(
                "reading " + topic,
                () -> decision(node, topic).flatMap(found -> found.ended().result()));
        Outcome.Proven proven = node.prove(new AboutDecision(topic), stage.genesis());
        DecisionJson decision = DecisionJson.whole(RpcClient.required(DecisionReceiptCheck.decision(proven)));
        stage.terminal()
                .print("  verified offline: " + topic + " is " + outcome(decision) + ", signed by voting power "
                        + proven.signed() + " of " + proven.total());
        stage.terminal().print("");
    }

    private static void vote(DemoNode node, String topic, int index) throws InterruptedException {
        ObjectNode voter = Json.object().put("instanceId", "voter-" + (index + 1));
        node.write("system.register", voter, () -> state(node, voter).instance().isPresent());
        long start = System.nanoTime();
        SingleWrite.Call<Optional<DecisionJson>> counted =
                () -> decision(node, topic).filter(found -> found.opened().voteCount() > index);
        node.write(
                "system.quorum.vote",
                voter.deepCopy().put("decision", topic).put("value", "yes").put("totalInstances", VOTERS),
                () -> counted.make().isPresent());
        node.printStep("votes yes on " + topic, outcome(node.await("reading " + topic, counted)), start);
    }

    private static Optional<DecisionJson> decision(DemoNode node, String topic)
            throws RpcErrorException, IOException, InterruptedException {
        return state(node, Json.object().put("decision", topic)).decision();
    }

    private static State state(DemoNode node, ObjectNode parameters)
            throws RpcErrorException, IOException, InterruptedException {
        return node.process().client().tryCall("system.get_state", parameters, State.class);
    }

    private static String outcome(DecisionJson decision) {
        return decision.ended()
                .result()
                .map(result -> "decided: " + Quoted.of(result))
                .orElse("not decided yet");
    }
}
