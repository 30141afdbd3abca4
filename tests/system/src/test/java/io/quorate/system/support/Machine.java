package io.quorate.system.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.CommandResult;
import io.quorate.cli.options.KeyFiles;
import io.quorate.cli.terminal.Terminal;
import io.quorate.crypto.signature.Signer;
import io.quorate.node.cluster.Await;
import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The machine of one organisation on a chain with secret keys: a directory with the files that the manual names, in
 * which the test runs the manual's commands. The commands and the node run in the test's process.
 */
public final class Machine implements AutoCloseable {
    /** The options of a new chain that keep a test from waiting. */
    public static final String SHORT_EPOCHS = " --epoch-duration 2s --block-interval 200ms --force";

    private static final String START = "quorate --config node.toml";
    private static final String DEFAULT_URL = "http://127.0.0.1:9944";

    /**
     * The words of a command that name a file. They are resolved here, because this process has only one working
     * directory.
     */
    private static final Pattern FILE = Pattern.compile(
            "(.*-)?data(/.*)?|(owner-)?passphrase|ballots|second|.*\\.(backup|json|receipt|snapshot|toml)");

    /** The commands that call no node, or name one themselves. */
    private static final Pattern WITHOUT_RPC_OPTION = Pattern.compile(
            "(key (backup|generate|inspect|protection|restore)|member (adopt|new|new-node|sign|prove-key)|genesis|verify|snapshot|restart|.* --rpc) .*");

    private final String name;
    private final Path home;
    private final int peerPort = TestPorts.free();
    private final int rpcPort = TestPorts.free();
    private Optional<ClusterNode> node = Optional.empty();

    /** Uses the directory with the machine's name, and creates it if it is missing. */
    public Machine(Path parent, String name) throws IOException {
        this.name = name;
        this.home = Files.createDirectories(parent.resolve(name));
    }

    /** Runs {@code quorate testnet}, and gives each machine its owner key and the local addresses of the others. */
    public static List<Machine> testnet(Path directory, int validators, String options) throws IOException {
        Path net = directory.resolve("net");
        Cli.succeed("testnet --validators " + validators + " --out " + net + options);
        List<Machine> machines = new ArrayList<>();
        for (int number = 1; number <= validators; number++) {
            machines.add(new Machine(net, "validator-" + number));
        }
        for (Machine machine : machines) {
            String settings = Files.readString(machine.file("node.toml"));
            for (Machine peer : machines) {
                settings = settings.replace("/dns4/" + peer.name + "/tcp/30333", peer.address());
            }
            Files.writeString(machine.file("node.toml"), settings);
            Files.move(net.resolve("owners").resolve(machine.name), machine.file("owner"));
            Files.move(machine.file("owner/passphrase"), machine.file("owner-passphrase"));
        }
        return List.copyOf(machines);
    }

    public String name() {
        return name;
    }

    public Path file(String path) {
        return home.resolve(path);
    }

    /** The address at which the node accepts peers, without its peer id. */
    public String address() {
        return "/ip4/127.0.0.1/tcp/" + peerPort;
    }

    /** Reads a key file that is encrypted with the node's passphrase. */
    public Signer key(String path) {
        return KeyFiles.load("--key-file", file(path), Optional.of(file("passphrase")), Terminal.system());
    }

    // ---- the node

    /** Starts the node from {@code node.toml}, which these settings override. */
    public void start(Map<String, String> settings) {
        Map<String, String> options = new HashMap<>(Map.of(
                "listen-addr", "127.0.0.1",
                "port", String.valueOf(peerPort),
                "rpc-port", String.valueOf(rpcPort),
                "prometheus-port", "0",
                "memory", "512MB"));
        options.putAll(settings);
        node = Optional.of(new ClusterNode(
                NodeConfig.of(Settings.of(Optional.of(file("node.toml")), Map.of(), options), Map.of())));
    }

    public ClusterNode node() {
        return node.orElseThrow(() -> new IllegalStateException("the node of " + name + " is not running"));
    }

    public Rpc client() {
        return new Rpc(rpcPort);
    }

    /** The height of the node's newest final block, or 0 if the node is not running. */
    public long height() {
        node.ifPresent(running -> assertThat(running.node().failure()).as(name).isNotDone());
        return node.map(running -> running.head().height().number()).orElse(0L);
    }

    /** Waits until the node has finalized a block above this height. */
    public void awaitBlockAbove(long height) throws InterruptedException {
        Await.until(name + " to pass block " + height, this::toString, () -> height() > height);
    }

    /** Stops the node if it is running. */
    @Override
    public void close() {
        node.ifPresent(ClusterNode::close);
        node = Optional.empty();
    }

    /** Stops the node, and starts it with these settings. */
    public void restart(Map<String, String> settings) {
        close();
        start(settings);
    }

    // ---- commands

    /** Runs a command, without the word {@code quorate}, against this machine's node. */
    public CommandResult run(String line) {
        return run(line, this);
    }

    private CommandResult run(String line, Machine carrier) {
        String whole = WITHOUT_RPC_OPTION.matcher(line).matches() ? line : line + " --rpc " + DEFAULT_URL;
        if (line.contains("--owner-key") && !line.startsWith("member new")) {
            whole += " --yes"; // the manual is written for an owner who answers the question
        }
        return CommandResult.of(Stream.of(whole.split(" "))
                .map(word -> word.replace(DEFAULT_URL, carrier.client().url().toString()))
                .map(word -> FILE.matcher(word).matches() ? file(word).toString() : word)
                .toArray(String[]::new));
    }

    /** Runs a command that must succeed, and returns its output. */
    public String succeed(String line) {
        return Cli.output(name + ": " + line, run(line));
    }

    /** Runs lines of the manual, which must succeed, and returns the output of their {@code quorate} commands. */
    public String follow(String lines) throws IOException, InterruptedException {
        return follow(lines, this);
    }

    /** Runs lines of the manual against the node of another machine. */
    public String follow(String lines, Machine carrier) throws IOException, InterruptedException {
        StringBuilder output = new StringBuilder();
        for (String line : lines.lines().toList()) {
            if (line.startsWith(START)) {
                start(Pattern.compile("--(\\S+) (\\S+)")
                        .matcher(line.substring(START.length()))
                        .results()
                        .collect(Collectors.toMap(option -> option.group(1), option -> option.group(2))));
            } else if (line.startsWith("quorate ")) {
                output.append(Cli.output(name + ": " + line, run(line.substring("quorate ".length()), carrier)));
            } else {
                Programs.Ran ran = Shell.in(home).run(line);
                assertThat(ran.status()).as("%s: %s", line, ran).isZero();
            }
        }
        return output.toString();
    }

    @Override
    public String toString() {
        return "\n"
                + node.map(running -> running + ": " + running.node().health()).orElse(name + " is stopped");
    }
}
