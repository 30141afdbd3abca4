package io.quorate.apps.decisions.cli;

import io.quorate.api.json.Json;
import io.quorate.api.text.Quoted;
import io.quorate.apps.decisions.client.AboutDecision;
import io.quorate.apps.decisions.client.DecisionJson;
import io.quorate.cli.devnet.DemoNode;
import io.quorate.cli.options.ReceiptTrust;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.OfflineVerifier;
import io.quorate.client.QuorateClient;
import io.quorate.node.config.OperatorException;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.types.Genesis;
import java.util.List;
import java.util.Optional;

/** A step of the devnet's demonstration: two of three voters decide a question, and a receipt proves the result. */
public record DecisionDemonstration(Terminal terminal, Genesis genesis, List<DemoNode> nodes, String topic) {
    private static final int VOTERS = 3;

    public void run() throws InterruptedException {
        vote(0);
        vote(1);
        DemoNode node = nodes.get(2 % nodes.size());
        var unused =
                node.awaitDecision(topic, decision -> decision.ended().result().isPresent());
        long start = System.nanoTime();
        QuorateClient client = new QuorateClient(node.process().client().connection());
        byte[] receipt = StoredForms.encode(node.await(
                "chain.receipt", () -> Optional.of(client.receipt(new AboutDecision(topic), Optional.empty()))));
        node.printStep("hands out a receipt", receipt.length + " bytes", start);
        Outcome outcome = new OfflineVerifier(genesis).verify(receipt, Optional.empty());
        if (outcome instanceof Outcome.Unproven refused) {
            throw OperatorException.failure("the demonstration failed: the receipt was refused: " + refused.reason());
        }
        Outcome.Proven proven = (Outcome.Proven) outcome;
        DecisionJson decision = DecisionJson.whole(RpcClient.required(ReceiptTrust.decision(proven)));
        terminal.print("  verified offline: " + topic + " is " + outcome(decision) + ", signed by voting power "
                + proven.signed() + " of " + proven.total());
    }

    private void vote(int index) throws InterruptedException {
        DemoNode node = nodes.get(index % nodes.size());
        String voter = "voter-" + (index + 1);
        node.register(Json.object().put("instanceId", voter));
        long start = System.nanoTime();
        DecisionJson after = node.change(
                "system.quorum.vote",
                Json.object()
                        .put("instanceId", voter)
                        .put("decision", topic)
                        .put("value", "yes")
                        .put("totalInstances", VOTERS),
                decision -> decision.opened().voteCount() > index);
        node.printStep("votes yes on " + topic, outcome(after), start);
    }

    private static String outcome(DecisionJson decision) {
        return decision.ended()
                .result()
                .map(result -> "decided: " + Quoted.of(result))
                .orElse("not decided yet");
    }
}
