package example.escrow;

import io.quorate.api.genesis.GenesisFormat;
import io.quorate.chain.module.Operation;
import io.quorate.client.About;
import io.quorate.client.OfflineVerifier;
import io.quorate.client.QuorateClient;
import io.quorate.client.TransactionBuilder;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Transaction;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Optional;

/** A client: settles a hold, and verifies the outcome. Arguments: a node's URL, the genesis file, the hold's id. */
public final class Settle {
    public static void main(String[] arguments) throws Exception {
        QuorateClient client = QuorateClient.at(arguments[0]);
        Genesis genesis = GenesisFormat.read(Path.of(arguments[1]));
        String id = arguments[2];
        SignatureScheme ed25519 = SignatureSchemes.ed25519();

        Hold before = client.query(Escrow.NAME, Query.newBuilder().setHold(id).build(), Hold.getDefaultInstance());
        if (before.getStatus() == Hold.Status.HELD) {
            Transaction transaction = new TransactionBuilder(genesis.chain(), client.expiry(Duration.ofMinutes(2)))
                    .add(Operation.of(
                            Escrow.NAME, Call.newBuilder().setSettle(id).build()))
                    .sign(ed25519.signer(ed25519.generateSeed(new SecureRandom())));
            client.submit(transaction, Duration.ofMinutes(1));
        }

        Receipt receipt = client.receipt(new About.TableEntry(Escrow.HOLDS, id), Optional.empty());
        Outcome outcome = new OfflineVerifier(genesis).verify(receipt, Optional.empty());
        if (!(outcome instanceof Outcome.Proven proven && proven.claim() instanceof Receipt.Entry entry)) {
            throw new IllegalStateException("the node's receipt is invalid: " + outcome);
        }
        System.out.println(
                "proven: " + Escrow.HOLDS.decode(entry.value().orElseThrow()).getStatus());
    }
}
