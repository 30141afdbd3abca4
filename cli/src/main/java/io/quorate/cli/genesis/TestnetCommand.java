package io.quorate.cli.genesis;

import io.quorate.api.genesis.MemberFileFormat;
import io.quorate.chain.members.MemberFiles;
import io.quorate.chain.proto.MembersProto.MemberFile;
import io.quorate.cli.genesis.EndpointOptions.Endpoint;
import io.quorate.cli.options.Force;
import io.quorate.cli.options.KeystorePassphrase;
import io.quorate.cli.terminal.Draft;
import io.quorate.cli.terminal.Terminal;
import io.quorate.crypto.keystore.KeyEntry;
import io.quorate.crypto.keystore.KeyPurpose;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.crypto.keystore.PrivateFile;
import io.quorate.crypto.keystore.ScryptCost;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.node.config.GenesisFile;
import io.quorate.node.config.NodeKeys;
import io.quorate.node.config.PassphraseSource;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.VotingPower;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate testnet}: writes the files that several machines need to run a chain of their own. */
@Command(
        name = "testnet",
        header = "Write keys, genesis and configuration for validators on several machines.",
        description = {
            "",
            "Copy only its own directory to each machine, and run there: quorate --config node.toml",
            "To run all validators locally: pass --hosts 127.0.0.1, or omit --hosts and run docker compose up.",
            "The owner keys are in the directory owners. No node needs them: keep them offline.",
            ""
        },
        sortOptions = false,
        footer = {
            "",
            "Examples:",
            "  quorate testnet --validators 4 --out net",
            "  quorate testnet --validators 4 --hosts 127.0.0.1 --ports 31000 --rpc-ports 32000 --out net",
            "  quorate testnet --validators 3 --hosts 192.0.2.1,192.0.2.2,192.0.2.3 --out net"
        })
public final class TestnetCommand implements Callable<Integer> {
    private static final int MAX_VALIDATORS = 100;

    private final Terminal terminal;
    private final ScryptCost keyCost;
    private final SecureRandom random = new SecureRandom();

    @Option(
            names = "--validators",
            required = true,
            paramLabel = "N",
            description = "Number of validators, 1 to " + MAX_VALIDATORS + ".")
    private int count;

    @Option(names = "--out", required = true, paramLabel = "DIR", description = "Output directory; must not exist.")
    private Path output = Path.of("");

    @Option(names = "--name", defaultValue = "testnet", paramLabel = "NAME", description = "Name of the chain.")
    private String name = "testnet";

    @Mixin
    private final EndpointOptions endpoints = new EndpointOptions();

    @Mixin
    private final NewChainOptions chain = new NewChainOptions();

    @Mixin
    private final Force force = new Force();

    public TestnetCommand(Terminal terminal, ScryptCost keyCost) {
        this.terminal = terminal;
        this.keyCost = keyCost;
    }

    private record Machine(MemberFile file, Endpoint endpoint, KeyEntry owner, NodeKeySet keys) {
        String name() {
            return file.getName();
        }
    }

    @Override
    public Integer call() {
        List<Machine> machines = machines();
        List<Genesis.Member> founders = machines.stream()
                .map(machine -> MemberFiles.founder(machine.file(), new VotingPower(DevelopmentMembers.STAKE)))
                .toList();
        Genesis genesis = chain.draft(name, false, NewChainOptions.now(), founders);
        byte[] bytes = GenesisFile.write(genesis);
        chain.modules().check(bytes, "testnet");
        force.accept(ShortEpochs.harmOf(genesis), terminal);
        try {
            PrivateFile.createDirectories(output.toAbsolutePath().resolveSibling(""));
            try (Draft draft = Draft.ofNew(output)) {
                write(directory(draft.path()), bytes, machines);
                draft.publish();
            }
        } catch (IOException e) {
            throw OperatorException.failure("cannot write to " + output + ": " + FileErrors.reason(e), e);
        }
        terminal.print("wrote chain " + name + " with " + count + " validators to " + output
                + ": copy each of the directories " + machines.getFirst().name() + " to "
                + machines.get(count - 1).name() + " to its machine, and run there: quorate --config node.toml");
        terminal.print("the owner keys are in " + output.resolve("owners") + ": keep them offline");
        if (count > 1) {
            terminal.print("to withstand a faulty validator, each machine needs an uplink of about "
                    + uplinkMegabits(genesis) + " Mbit/s; a longer --delta needs less (docs/operate/distant-sites.md)");
        }
        return 0;
    }

    /** distant-sites.md, Choose the block limit: the largest block reaches all other validators within Delta. The result has two significant digits. */
    private String uplinkMegabits(Genesis genesis) {
        double megabits =
                8e-3 * genesis.limits().bytes() * (count - 1) / genesis.delta().toMillis();
        return BigDecimal.valueOf(megabits).round(new MathContext(2)).toPlainString();
    }

    private List<Machine> machines() {
        if (count < 1 || count > MAX_VALIDATORS) {
            throw OperatorException.usage("--validators: must be between 1 and " + MAX_VALIDATORS);
        }
        List<String> names = IntStream.rangeClosed(1, count)
                .mapToObj(number -> "validator-" + number)
                .toList();
        List<Endpoint> all = endpoints.endpoints(names);
        if (FileErrors.exists(output)) {
            throw OperatorException.usage("--out " + output + " already exists: choose a new directory");
        }
        return IntStream.range(0, count)
                .mapToObj(i -> machine(names.get(i), all.get(i)))
                .toList();
    }

    private Machine machine(String member, Endpoint endpoint) {
        KeyEntry owner = fresh(KeyPurpose.OWNER, chain.scheme().newest());
        NodeKeySet keys = NodeKeySet.of(chain.scheme(), true, this::fresh);
        return new Machine(keys.memberFile(member, owner, List.of(endpoint.peers())), endpoint, owner, keys);
    }

    private KeyEntry fresh(KeyPurpose purpose, SignatureScheme scheme) {
        return KeyEntry.generate(purpose, scheme, random);
    }

    private void write(Path root, byte[] genesisFile, List<Machine> machines) throws IOException {
        for (Machine machine : machines) {
            write(root, machine, genesisFile, machines);
        }
        writeFile(root.resolve("genesis.json"), genesisFile);
        if (endpoints.inContainers()) {
            writeContainers(root, machines);
        }
    }

    private void write(Path root, Machine machine, byte[] genesisFile, List<Machine> machines) throws IOException {
        Path home = directory(root.resolve(machine.name()));
        List<KeyEntry> keys = new ArrayList<>(machine.keys().all());
        keys.add(fresh(KeyPurpose.READER, SignatureSchemes.ed25519()));
        store(keys, NodeKeys.directory(directory(home.resolve("data"))), home.resolve("passphrase"));
        writeFile(home.resolve(NodeSettings.GENESIS), genesisFile);
        writeFile(
                home.resolve(NodeSettings.FILE),
                settings(machine, machines, chain.modules().copyTo(home)));

        Path owner = directory(root.resolve("owners").resolve(machine.name()));
        store(List.of(machine.owner()), owner, owner.resolve("passphrase"));
        writeFile(
                directory(root.resolve("members")).resolve(machine.name() + ".json"),
                MemberFileFormat.write(machine.file()));
    }

    /** Encrypts keys with a new passphrase. */
    private void store(List<KeyEntry> keys, Path keystore, Path passphraseFile) {
        PassphraseSource.generate(passphraseFile);
        try (KeystorePassphrase passphrase =
                new KeystorePassphrase(PassphraseSource.read(Optional.of(passphraseFile), Map.of()))) {
            keys.forEach(
                    key -> Keystore.open(keystore, keyCost).store(key.purpose().id(), key, passphrase.passphrase()));
        }
    }

    private static byte[] settings(Machine machine, List<Machine> machines, List<String> jars) {
        NodeSettings settings = new NodeSettings(machine.file());
        settings.set("module", jars);
        settings.set("base-path", "data");
        settings.set("passphrase-file", "passphrase");
        if (machine.endpoint().rpcPort() != EndpointOptions.RPC_PORT) {
            settings.set("rpc-port", machine.endpoint().rpcPort());
        }
        machine.endpoint().prometheusPort().ifPresent(port -> settings.set("prometheus-port", port));
        settings.set(
                "bootnodes",
                machines.stream()
                        .filter(other -> !other.name().equals(machine.name()))
                        .flatMap(other -> other.file().getAddressesList().stream())
                        .toList());
        return settings.bytes();
    }

    private void writeContainers(Path root, List<Machine> machines) throws IOException {
        // Only the current user can read the directories, so the containers run as that user.
        String user = Files.getAttribute(root, "unix:uid") + ":" + Files.getAttribute(root, "unix:gid");
        TestnetContainers containers =
                new TestnetContainers(machines.stream().map(Machine::endpoint).toList());
        writeFile(root.resolve("compose.yaml"), containers.compose(user).getBytes(StandardCharsets.UTF_8));
        writeFile(root.resolve("targets.yml"), containers.targets().getBytes(StandardCharsets.UTF_8));
    }

    private static Path directory(Path path) throws IOException {
        return Files.createDirectories(path, permissions("rwx------"));
    }

    private static void writeFile(Path file, byte[] bytes) throws IOException {
        Files.write(file, bytes, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    }

    private static FileAttribute<?> permissions(String mode) {
        return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode));
    }
}
