package io.quorate.cli.genesis;

import io.quorate.cli.options.KeystorePassphrase;
import io.quorate.cli.options.NewModuleOptions;
import io.quorate.cli.options.SchemeOption;
import io.quorate.cli.terminal.Terminal;
import io.quorate.crypto.keystore.KeyEntry;
import io.quorate.crypto.keystore.KeyPurpose;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.crypto.keystore.Passphrase;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.node.config.Chains;
import io.quorate.node.config.FileErrors;
import io.quorate.node.config.GenesisFile;
import io.quorate.node.config.NodeKeys;
import io.quorate.node.config.OperatorException;
import io.quorate.node.p2p.identity.Multiaddr;
import io.quorate.node.p2p.identity.PeerIds;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.VotingPower;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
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
            "To run all validators locally: docker compose up",
            ""
        },
        sortOptions = false,
        footer = {
            "",
            "Examples:",
            "  quorate testnet --validators 4 --output net",
            "  quorate testnet --validators 3 --hosts 192.0.2.1,192.0.2.2,192.0.2.3 --output net"
        })
public final class TestnetCommand implements Callable<Integer> {
    private static final int MAX_VALIDATORS = 100;
    private static final int PASSPHRASE_BYTES = 24;

    private final Terminal terminal;
    private final SecureRandom random = new SecureRandom();

    @Option(
            names = "--validators",
            required = true,
            paramLabel = "N",
            description = "Number of validators, 1 to " + MAX_VALIDATORS + ".")
    private int count;

    @Option(names = "--output", required = true, paramLabel = "DIR", description = "Output directory; must not exist.")
    private Path output = Path.of("");

    @Option(
            names = "--hosts",
            split = ",",
            paramLabel = "HOST",
            description = "Address or host name of each validator. Default: the service names in the compose file.")
    private List<String> hosts = List.of();

    @Option(names = "--name", defaultValue = "testnet", paramLabel = "NAME", description = "Name of the chain.")
    private String name = "testnet";

    @Option(
            names = "--epoch-duration",
            paramLabel = "DURATION",
            defaultValue = GenesisCommand.EPOCH,
            description = "Epoch length; the validator set changes only between epochs. Default: ${DEFAULT-VALUE}.")
    private String epoch = GenesisCommand.EPOCH;

    @Mixin
    private SchemeOption votes = new SchemeOption();

    @Mixin
    private final NewModuleOptions modules = new NewModuleOptions();

    public TestnetCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    private record Machine(
            String name, String host, Path directory, KeyEntry node, KeyEntry validator, KeyEntry account) {
        Genesis.Member member() {
            return new Genesis.Member(
                    name,
                    validator.publicKey(),
                    account.publicKey().address(),
                    new VotingPower(DevelopmentMembers.STAKE));
        }

        String address() {
            boolean numeric = host.contains(":") || host.matches("[0-9.]+");
            String kind = host.contains(":") ? "ip6" : numeric ? "ip4" : "dns4";
            return "/" + kind + "/" + host + "/tcp/30333/p2p/" + PeerIds.of(node.publicKey());
        }
    }

    @Override
    public Integer call() {
        List<Machine> machines = machines();
        byte[] genesis = genesis(machines);
        try {
            directory(output);
            for (Machine machine : machines) {
                write(machine, genesis, machines);
            }
            writeFile(output.resolve("genesis.json"), genesis);
            writeFile(output.resolve("compose.yaml"), compose(machines));
        } catch (IOException e) {
            throw OperatorException.failure("cannot write to " + output + ": " + FileErrors.reason(e), e);
        }
        terminal.print("wrote chain " + name + " with " + count + " validators to " + output
                + ": copy each of the directories " + machines.get(0).name() + " to "
                + machines.get(count - 1).name() + " to its machine, and run there: quorate --config node.toml");
        return 0;
    }

    private List<Machine> machines() {
        if (count < 1 || count > MAX_VALIDATORS) {
            throw OperatorException.usage("--validators: must be between 1 and " + MAX_VALIDATORS);
        }
        if (!hosts.isEmpty() && hosts.size() != count) {
            throw OperatorException.usage(
                    "--hosts lists " + hosts.size() + " hosts for " + count + " validators: specify one per validator");
        }
        if (hosts.stream().distinct().count() < hosts.size()) {
            throw OperatorException.usage("--hosts has a duplicate: each validator needs its own host");
        }
        if (Files.exists(output)) {
            throw OperatorException.usage("--output " + output + " already exists: choose a new directory");
        }
        SignatureScheme scheme = votes.scheme();
        List<Machine> machines = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            String machine = "validator-" + (i + 1);
            machines.add(new Machine(
                    machine,
                    hosts.isEmpty() ? machine : hosts.get(i),
                    output.resolve(machine),
                    fresh(KeyPurpose.NODE, SignatureSchemes.ed25519()),
                    fresh(KeyPurpose.VALIDATOR, scheme),
                    fresh(KeyPurpose.ACCOUNT, scheme.newest())));
        }
        for (Machine machine : machines) {
            OperatorException.check(
                    "--hosts: " + machine.host() + " is not a valid host: ", () -> Multiaddr.parse(machine.address()));
        }
        return machines;
    }

    private KeyEntry fresh(KeyPurpose purpose, SignatureScheme scheme) {
        return KeyEntry.generate(purpose, scheme, random);
    }

    private byte[] genesis(List<Machine> machines) {
        Genesis model = Chains.load("local");
        byte[] bytes = GenesisFile.write(new Genesis(
                        new ChainId(model.chain().hash()),
                        name,
                        false,
                        new BlockTime(
                                Instant.now().truncatedTo(ChronoUnit.SECONDS).toEpochMilli()),
                        votes.scheme().id(),
                        model.delta(),
                        model.blockInterval(),
                        GenesisCommand.duration("--epoch-duration", epoch),
                        SchemeOption.widened(model.limits(), votes.scheme()),
                        machines.stream().map(Machine::member).toList())
                .withModules(modules.specs()));
        modules.check(bytes, "testnet");
        return bytes;
    }

    private void write(Machine machine, byte[] genesis, List<Machine> all) throws IOException {
        directory(machine.directory());
        byte[] secret = new byte[PASSPHRASE_BYTES];
        random.nextBytes(secret);
        String text = HexFormat.of().formatHex(secret);
        Files.write(
                Files.createFile(machine.directory().resolve("passphrase"), permissions("rw-------")),
                (text + "\n").getBytes(StandardCharsets.US_ASCII));
        try (KeystorePassphrase passphrase = new KeystorePassphrase(Optional.of(Passphrase.of(text.toCharArray())))) {
            directory(machine.directory().resolve("data"));
            Keystore keystore =
                    Keystore.open(NodeKeys.directory(machine.directory().resolve("data")));
            keystore.store(KeyPurpose.NODE.id(), machine.node(), passphrase.passphrase());
            keystore.store(KeyPurpose.VALIDATOR.id(), machine.validator(), passphrase.passphrase());
            keystore.store(KeyPurpose.ACCOUNT.id(), machine.account(), passphrase.passphrase());
        }
        writeFile(machine.directory().resolve("genesis.json"), genesis);
        writeFile(
                machine.directory().resolve("node.toml"), settings(machine, all, modules.copyTo(machine.directory())));
    }

    private static byte[] settings(Machine machine, List<Machine> all, List<String> jars) {
        List<String> others = all.stream()
                .filter(other -> !other.name().equals(machine.name()))
                .map(other -> "    \"" + other.address() + "\",\n")
                .toList();
        return ("# " + machine.name() + ", run in this directory: quorate --config node.toml\n"
                        + "chain = \"genesis.json\"\n"
                        + (jars.isEmpty() ? "" : "module = [\"" + String.join("\", \"", jars) + "\"]\n")
                        + "name = \"" + machine.name() + "\"\n"
                        + "validator = true\n"
                        + "base-path = \"data\"\n"
                        + "passphrase-file = \"passphrase\"\n"
                        + "bootnodes = [\n" + String.join("", others) + "]\n")
                .getBytes(StandardCharsets.UTF_8);
    }

    private byte[] compose(List<Machine> machines) throws IOException {
        // Only the current user can read the directories, so the containers run as that user.
        String user = Files.getAttribute(output, "unix:uid") + ":" + Files.getAttribute(output, "unix:gid");
        StringBuilder text = new StringBuilder(
                "# Runs all validators on one machine, from the image quorate (docker build -t quorate .):"
                        + " docker compose up\n"
                        + "# RPC and metrics are published on this machine's loopback only, without TLS. Commands take\n"
                        + "# --rpc-token-file validator-1/data/rpc-token, and so on.\n"
                        + "services:\n");
        IntStream.range(0, machines.size()).forEach(i -> {
            String machine = machines.get(i).name();
            text.append("  " + machine + ":\n")
                    .append("    image: quorate\n")
                    .append("    user: \"" + user + "\"\n")
                    .append("    command: [\"--config\", \"node.toml\"]\n")
                    .append("    working_dir: /quorate\n")
                    .append("    volumes: [\"./" + machine + ":/quorate\"]\n")
                    .append("    environment:\n")
                    .append("      QUORATE_BASE_PATH: /quorate/data\n")
                    .append("      QUORATE_RPC_EXTERNAL: \"true\"\n")
                    .append("      QUORATE_RPC_BEHIND_PROXY: \"true\"\n")
                    .append("      QUORATE_PROMETHEUS_EXTERNAL: \"true\"\n")
                    .append("    ports:\n")
                    .append("      - \"" + (30_333 + i) + ":30333\"\n")
                    .append("      - \"127.0.0.1:" + (9_944 + i) + ":9944\"\n")
                    .append("      - \"127.0.0.1:" + (19_615 + i) + ":9615\"\n")
                    .append("    restart: unless-stopped\n");
        });
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static void directory(Path path) throws IOException {
        Files.createDirectories(path, permissions("rwx------"));
    }

    private static void writeFile(Path file, byte[] bytes) throws IOException {
        Files.write(file, bytes, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    }

    private static FileAttribute<?> permissions(String mode) {
        return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode));
    }
}
