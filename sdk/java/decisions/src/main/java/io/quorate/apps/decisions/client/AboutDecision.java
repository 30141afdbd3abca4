package io.quorate.apps.decisions.client;

import io.quorate.api.json.Json;
import io.quorate.client.About;
import io.quorate.protocol.types.Receipt;
import tools.jackson.databind.node.ObjectNode;

/**
 * Asks for the receipt of a decision, by its topic. The receipt may prove that there is none.
 *
 * <p>This example votes as the instance {@code MEMBER/program}, which its member has registered with the prefix {@code
 * deploy}. The arguments are the node's URL, the genesis file, the directory with the instance's key, and the member's
 * name.
 *
 * <pre>{@code
 * Optional<String> token = Optional.ofNullable(System.getenv("QUORATE_RPC_TOKEN"));
 * QuorateClient client = new QuorateClient(new RpcConnection(arguments[0], Duration.ofSeconds(15), token));
 * Genesis genesis = GenesisFormat.read(Path.of(arguments[1]));
 * client.connection().requireChain(genesis.chain()); // a node of another chain then refuses every call
 *
 * Optional<Passphrase> passphrase =
 *         Optional.ofNullable(System.getenv("QUORATE_PASSPHRASE")).map(text -> Passphrase.of(text.toCharArray()));
 * Keystore keystore = Keystore.open(Path.of(arguments[2]));
 * Signer signer = keystore.load("program", passphrase).orElseThrow().signer();
 *
 * String instance = arguments[3] + "/program";
 * String topic = arguments[3] + "/deploy";
 * Transaction transaction = new TransactionBuilder(genesis.chain(), client.expiry(Duration.ofMinutes(2)))
 *         .add(QuorumCalls.vote(instance, topic, "yes", Optional.of(1)))
 *         .sign(signer);
 * Submission submission = client.submit(transaction, Duration.ofSeconds(30));
 *
 * OfflineVerifier verifier = new OfflineVerifier(genesis);
 * Receipt receipt = client.receipt(new AboutDecision(topic), Optional.empty());
 * Outcome outcome = verifier.verify(receipt, Optional.empty());
 * }</pre>
 */
public record AboutDecision(String topic) implements About {
    @Override
    public ObjectNode parameters() {
        return Json.object().put("decision", topic);
    }

    @Override
    public boolean fits(Receipt.Claim claim) {
        return About.isEntry(claim, DecisionEntries.DECISION, topic);
    }
}
