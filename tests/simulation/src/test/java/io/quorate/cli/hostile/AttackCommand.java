package io.quorate.cli.hostile;

import io.quorate.cli.hostile.Attacker.Role;
import io.quorate.client.QuorateClient;
import io.quorate.client.RpcConnection;
import io.quorate.client.RpcErrorException;
import io.quorate.crypto.keystore.KeyDescription;
import io.quorate.crypto.keystore.KeyEntry;
import io.quorate.crypto.keystore.KeyPurpose;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.node.cluster.TestMember;
import io.quorate.node.config.Chains;
import io.quorate.node.config.NodeKeys;
import io.quorate.node.config.PassphraseSource;
import io.quorate.node.config.TokenFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Runs the attacks of {@link HostileMemberTest} against the running nodes of a test network: see testing.md, Attacks.
 */
@Command(
        name = "attack",
        mixinStandardHelpOptions = true,
        showDefaultValues = true,
        description = {
            "Attacks running nodes with a member's keys, one attack after another, and prints what each has sent.",
            "Use a member that you can lose: the attacks replace its owner key, and get its validator slashed."
        })
public final class AttackCommand implements Callable<Integer> {
    @Option(names = "--chain", required = true, description = "The genesis file.")
    private String chain;

    @Option(names = "--member", required = true, description = "The name of the hostile member.")
    private String member;

    @Option(
            names = "--base-path",
            required = true,
            description = "Holds the member's keystore. If that is encrypted, set QUORATE_PASSPHRASE.")
    private Path basePath;

    @Option(names = "--owner-key", required = true, description = "The file with the member's owner key.")
    private Path ownerKey;

    @Option(names = "--rpc", required = true, description = "The URL of a node from which to read the chain.")
    private String rpc;

    @Option(names = "--rpc-token-file", description = "Holds a token that may read and submit.")
    private Optional<Path> tokenFile = Optional.empty();

    @Option(names = "--role", description = "The keys to connect with: ${COMPLETION-CANDIDATES}.")
    private Role role = Role.MEMBER;

    @Option(names = "--node-keys", description = "The number of further node keys, which the owner adds first.")
    private int nodeKeys = 8;

    @Option(
            names = "--connections",
            description = "The number of connections to each node, each with its own node key.")
    private int connections = 1;

    @Option(
            names = "--only",
            description = "Selects attacks by a regular expression, such as 'Peers.records .relayed'.")
    private Pattern only = Pattern.compile("");

    @Option(names = "--together", description = "Runs the selected attacks at the same time.")
    private boolean together;

    @Option(names = "--seconds", description = "The duration of each attack. With 0, the attacks are only listed.")
    private int seconds = 10;

    @Parameters(arity = "1..*", paramLabel = "NODE", description = "A victim, such as /ip4/127.0.0.1/tcp/30333.")
    private List<String> nodes;

    public static void main(String[] arguments) {
        System.exit(run(arguments));
    }

    static int run(String... arguments) {
        return new CommandLine(new AttackCommand())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(arguments);
    }

    @Override
    public Integer call() throws IOException, InterruptedException, RpcErrorException {
        QuorateClient client =
                new QuorateClient(new RpcConnection(rpc, Duration.ofSeconds(30), tokenFile.map(TokenFile::read)));
        try (Attacker attacker = new Attacker(Chains.load(chain), keys(), role, client)) {
            List<Attack> selected = Attacks.of(attacker).all().stream()
                    .filter(attack -> only.matcher(attack.toString()).find())
                    .toList();
            if (seconds == 0) {
                selected.forEach(System.out::println);
                return 0;
            }
            if (role != Role.EXPELLED) {
                addNodeKeys(attacker, client);
                attacker.prepare();
            }
            for (List<Attack> group : together
                    ? List.of(selected)
                    : selected.stream().map(List::of).toList()) {
                run(attacker, group);
            }
        }
        return 0;
    }

    /** Adds each node key by a request of its own, which fails harmlessly if an earlier run has added the key. */
    private static void addNodeKeys(Attacker attacker, QuorateClient client)
            throws IOException, InterruptedException, RpcErrorException {
        OperationAttacks operations = new OperationAttacks(attacker);
        for (KeyEntry key : attacker.keys().nodes()) {
            attacker.view().refreshMember();
            client.submit(operations.addNodeKey(key.signer()), Duration.ofSeconds(30));
        }
    }

    private void run(Attacker attacker, List<Attack> attacks) throws InterruptedException {
        List<Flood> floods = new ArrayList<>();
        try {
            for (Attack attack : attacks) {
                for (String node : nodes) {
                    IntStream.range(0, connections)
                            .forEach(number -> floods.add(attacker.flood(attack, Multiaddr.parse(node))));
                }
            }
            TimeUnit.SECONDS.sleep(seconds);
        } finally {
            floods.forEach(Flood::close);
        }
        floods.forEach(flood -> System.out.println(flood.node() + " " + flood));
    }

    private TestMember keys() {
        Path keystore = NodeKeys.directory(basePath);
        KeyEntry node = load(keystore, KeyPurpose.NODE.id()).orElseThrow(() -> missing(keystore, "node"));
        Path owners = ownerKey.toAbsolutePath().getParent();
        return new TestMember(
                member,
                load(owners, ownerKey.getFileName().toString().replaceFirst("\\.json$", ""))
                        .orElseThrow(() -> missing(ownerKey, "owner")),
                load(keystore, KeyPurpose.OPERATOR.id()).orElseThrow(() -> missing(keystore, "operator")),
                // A member without a consensus key forges votes with any key.
                load(keystore, KeyPurpose.CONSENSUS.id()).orElseGet(() -> derive(node, KeyPurpose.CONSENSUS, 0)),
                Stream.concat(
                                Stream.of(node),
                                IntStream.range(0, nodeKeys).mapToObj(number -> derive(node, KeyPurpose.NODE, number)))
                        .toList());
    }

    private static Optional<KeyEntry> load(Path directory, String name) {
        Keystore keystore = Keystore.open(directory);
        boolean encrypted =
                keystore.describe(name).filter(KeyDescription::encrypted).isPresent();
        return keystore.load(
                name, encrypted ? PassphraseSource.read(Optional.empty(), System.getenv()) : Optional.empty());
    }

    private static KeyEntry derive(KeyEntry secret, KeyPurpose purpose, int number) {
        return KeyEntry.of(purpose, SignatureSchemes.ed25519(), Attacker.derivedSeed(secret, purpose + " " + number));
    }

    private static IllegalArgumentException missing(Path place, String role) {
        return new IllegalArgumentException("there is no " + role + " key in " + place);
    }
}
