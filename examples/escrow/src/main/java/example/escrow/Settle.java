package example.escrow;

import io.quorate.api.genesis.GenesisFormat;
import io.quorate.chain.module.Operation;
import io.quorate.client.About;
import io.quorate.client.OfflineVerifier;
import io.quorate.client.QuorateClient;
import io.quorate.client.RpcConnection;
import io.quorate.client.TransactionBuilder;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.crypto.keystore.Passphrase;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Transaction;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * A client: settles a hold, and verifies the outcome. Arguments: a node's URL, the genesis file, the hold's id, and
 * the file of an operator or instance key. QUORATE_PASSPHRASE has its passphrase, and
 * QUORATE_RPC_TOKEN the node's token.
 */
public final class Settle {
    public static void main(String[] arguments) throws Exception {
        Optional<String> token = Optional.ofNullable(System.getenv("QUORATE_RPC_TOKEN"));
        QuorateClient client = new QuorateClient(new RpcConnection(arguments[0], Duration.ofSeconds(15), token));
        Genesis genesis = GenesisFormat.read(Path.of(arguments[1]));
        String id = arguments[2];

        Hold before = client.query(Escrow.NAME, Query.newBuilder().setHold(id).build(), Hold.getDefaultInstance());
        if (before.getStatus() == Hold.Status.HELD) {
            Transaction transaction = new TransactionBuilder(genesis.chain(), client.expiry(Duration.ofMinutes(2)))
                    .add(Operation.of(
                            Escrow.NAME, Call.newBuilder().setSettle(id).build()))
                    .sign(load(Path.of(arguments[3])));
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

    private static Signer load(Path file) {
        String name = file.getFileName().toString().replaceFirst("\\.json$", "");
        Optional<Passphrase> passphrase =
                Optional.ofNullable(System.getenv("QUORATE_PASSPHRASE")).map(text -> Passphrase.of(text.toCharArray()));
        return Keystore.openLazily(file.toAbsolutePath().getParent())
                .load(name, passphrase)
                .orElseThrow(() -> new IllegalArgumentException("there is no key file " + file))
                .signer();
    }
}
