package io.quorate.apps.decisions.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.api.json.Json;
import io.quorate.api.text.Quoted;
import io.quorate.apps.decisions.client.AboutDecision;
import io.quorate.apps.decisions.client.DecisionAnswers.State;
import io.quorate.apps.decisions.client.DecisionJson;
import io.quorate.cli.devnet.DemoNode;
import io.quorate.cli.devnet.Demonstration;
import io.quorate.cli.devnet.SingleWrite;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.client.OfflineVerifier;
import io.quorate.client.QuorateClient;
import io.quorate.client.RpcErrorException;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.receipt.Outcome;
import java.io.IOException;
import java.util.Optional;

/** A step of the devnet's demonstration: two of three voters decide a question, and a receipt proves the result. */
final class DecisionDemonstration implements Demonstration {
    private static final int VOTERS = 3;

    @Override
    public String description() {
        return "Two of three voters decide a question, and a receipt proves it (quorate vote, receipt, verify).";
    }

    @Override
    public void run(Stage stage) throws InterruptedException {
        String topic = "demo-" + stage.run();
        vote(stage.node(0), topic, 0);
        vote(stage.node(1), topic, 1);
        DemoNode node = stage.node(2);
        var unused = node.await(
                "reading " + topic,
                () -> decision(node, topic).flatMap(found -> found.ended().result()));
        long start = System.nanoTime();
        QuorateClient client = new QuorateClient(node.process().client().connection());
        byte[] receipt = StoredForms.encode(node.await(
                "chain.receipt", () -> Optional.of(client.receipt(new AboutDecision(topic), Optional.empty()))));
        node.printStep("hands out a receipt", receipt.length + " bytes", start);
        Outcome outcome = new OfflineVerifier(stage.genesis()).verify(receipt, Optional.empty());
        if (outcome instanceof Outcome.Unproven refused) {
            throw OperatorException.failure("the demonstration failed: the receipt was refused: " + refused.reason());
        }
        Outcome.Proven proven = (Outcome.Proven) outcome;
        DecisionJson decision = DecisionJson.whole(RpcClient.required(DecisionReceiptCheck.decision(proven)));
        stage.terminal()
                .print("  verified offline: " + topic + " is " + outcome(decision) + ", signed by voting power "
                        + proven.signed() + " of " + proven.total());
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
