package example.orders;

import io.quorate.api.genesis.GenesisFormat;
import io.quorate.apps.decisions.client.AboutDecision;
import io.quorate.client.OfflineVerifier;
import io.quorate.client.QuorateClient;
import io.quorate.client.ReceiptSummary;
import io.quorate.client.RpcConnection;
import io.quorate.client.Submission;
import io.quorate.client.TransactionBuilder;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.crypto.keystore.Passphrase;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.decisions.execution.QuorumCalls;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Transaction;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** Votes, and proves what was decided. Arguments: the node's URL, the genesis file, the keystore, the member's name. */
public final class VoteAndVerify {
    public static void main(String[] arguments) throws Exception {
        Optional<String> token = Optional.ofNullable(System.getenv("QUORATE_RPC_TOKEN"));
        QuorateClient client = new QuorateClient(new RpcConnection(arguments[0], Duration.ofSeconds(15), token));
        Genesis genesis = GenesisFormat.read(Path.of(arguments[1]));
        client.connection().requireChain(genesis.chain()); // a node of another chain then refuses every call

        // The key stays in this program. The node never sees it.
        Optional<Passphrase> passphrase =
                Optional.ofNullable(System.getenv("QUORATE_PASSPHRASE")).map(text -> Passphrase.of(text.toCharArray()));
        Keystore keystore = Keystore.open(Path.of(arguments[2]));
        Signer signer = keystore.load("program", passphrase).orElseThrow().signer();

        // The first vote opens the decision, and here it is the only one that is needed.
        String instance = arguments[3] + "/program";
        String topic = arguments[3] + "/deploy";
        Transaction transaction = new TransactionBuilder(genesis.chain(), client.expiry(Duration.ofMinutes(2)))
                .add(QuorumCalls.vote(instance, topic, "yes", Optional.of(1)))
                .sign(signer);
        Submission submission = client.submit(transaction, Duration.ofSeconds(30));
        System.out.println("the node says: " + submission);

        // The node may be wrong or lie. The verifier needs no trust in the node.
        OfflineVerifier verifier = new OfflineVerifier(genesis);
        Receipt receipt = client.receipt(new AboutDecision(topic), Optional.empty());
        Outcome outcome = verifier.verify(receipt, Optional.empty());
        if (outcome instanceof Outcome.Proven proven) {
            System.out.println("proven: " + ReceiptSummary.of(proven, verifier.schemas()));
        } else if (outcome instanceof Outcome.Unproven refused) {
            System.out.println("refused at " + refused.check() + ": " + refused.reason());
        }
    }
}
