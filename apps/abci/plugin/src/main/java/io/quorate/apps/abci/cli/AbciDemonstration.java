package io.quorate.apps.abci.cli;

import io.quorate.api.json.Json;
import io.quorate.apps.abci.genesis.ApplicationGenesis;
import io.quorate.apps.abci.process.ApplicationAddress;
import io.quorate.apps.abci.process.ShellApplication;
import io.quorate.cli.devnet.DemoNode;
import io.quorate.cli.devnet.Demonstration;
import io.quorate.cli.devnet.DevnetProcess;
import io.quorate.cli.devnet.FreePorts;
import io.quorate.cli.terminal.Columns;
import io.quorate.cli.terminal.Terminal;
import io.quorate.node.errors.OperatorException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code quorate devnet --abci}: an adapter and a copy of the application for each validator. */
@Command(footer = "  quorate devnet --abci 'abci-cli kvstore --address $ABCI_ADDRESS'")
final class AbciDemonstration implements Demonstration {
    private static final Columns ADAPTERS = new Columns("  %-9s adapter %s, process %d");
    private static final String LOG = "@abci";
    private static final int WINDOW = 64;
    private static final int FIRST_PORT = 26_657;

    /** Below the ports that Linux gives to outgoing connections, which could take one while an application restarts. */
    private static final int FIRST_APPLICATION_PORT = 26_758;

    @Option(
            names = "--abci",
            paramLabel = "COMMAND",
            description =
                    "In place of the demonstration, run an ABCI application with this shell command, and an adapter, for each validator. The application must listen at ABCI_ADDRESS and keep its data in ABCI_HOME, which are in its environment.")
    private Optional<String> command = Optional.empty();

    @Option(
            names = "--abci-genesis",
            paramLabel = "FILE",
            description = "That application's genesis file. Default: the chain id abci, and no initial state.")
    private Optional<Path> genesis = Optional.empty();

    @Option(
            names = "--abci-port",
            paramLabel = "PORT",
            description = "The adapters serve on the free ports from this one on. Default: " + FIRST_PORT + ".")
    private Optional<Integer> port = Optional.empty();

    @Option(
            names = "--abci-unix",
            description = "Make ABCI_ADDRESS a Unix socket in the base path. Default: a TCP port on loopback.")
    private boolean unix;

    @Override
    public Optional<String> name() {
        return Optional.of("abci");
    }

    @Override
    public String description() {
        return "With abci, which --abci implies, your application runs.";
    }

    @Override
    public boolean isRequested() {
        return command.isPresent() || genesis.isPresent() || port.isPresent() || unix;
    }

    @Override
    public Map<String, String> prepare(List<String> members) {
        if (command.orElse("").isBlank()) {
            throw OperatorException.usage("give the command that runs the ABCI application with --abci COMMAND");
        }
        if (firstPort() < 1 || firstPort() > 65_535) {
            throw OperatorException.usage("--abci-port: give a number from 1 to 65535");
        }
        // The adapters get their ports only after the validators have started.
        try (FreePorts ports = new FreePorts()) {
            members.forEach(member -> ports.from(firstPort()));
        }
        genesis.ifPresent(file -> ApplicationGenesis.read("--abci-genesis", file));
        ObjectNode settings = Json.object();
        ObjectNode shared = settings.putArray("shared").addObject().put("name", LOG);
        ArrayNode listed = shared.putArray("members");
        members.forEach(listed::add);
        shared.putObject("attestation").put("window", WINDOW);
        return Map.of("log", settings.toString());
    }

    @Override
    public void run(Stage stage) throws InterruptedException {
        Terminal terminal = stage.terminal();
        terminal.print("Starting an adapter and a copy of the application for each validator, on the log " + LOG);
        stage.node(0).awaitNewBlock();
        List<DevnetAdapter> adapters = new ArrayList<>();
        for (DemoNode node : stage.nodes()) {
            adapters.add(start(stage, node));
        }
        for (DevnetAdapter adapter : adapters) {
            adapter.awaitReady();
            ADAPTERS.print(
                    terminal, adapter.member(), adapter.url(), adapter.process().pid());
        }
        DevnetAdapter first = adapters.getFirst();
        if (!first.url().endsWith(":" + firstPort())) {
            terminal.print("Port " + firstPort()
                    + " is in use: give clients one of these URLs, or they reach another process.");
        }
        terminal.print("All adapters are ready.");
        terminal.print("");
        if (stage.keepsRunning()) {
            terminal.print("Try        curl " + first.url() + "/abci_info");
            terminal.print(
                    "Logs       " + first.process().log() + " and " + first.output() + " (each member has its own)");
        }
    }

    private int firstPort() {
        return port.orElse(FIRST_PORT);
    }

    /** Where the application of the adapter with this base path listens. */
    String applicationAddress(Path base, IntUnaryOperator freePort) {
        if (!unix) {
            return "tcp://127.0.0.1:" + freePort.applyAsInt(FIRST_APPLICATION_PORT);
        }
        String address = "unix://" + base.resolve("abci.sock");
        try {
            return ApplicationAddress.parse(address).text();
        } catch (IllegalArgumentException e) {
            throw OperatorException.usage("--abci-unix cannot use " + address + ", because " + e.getMessage()
                    + ": choose a shorter --base-path");
        }
    }

    private DevnetAdapter start(Stage stage, DemoNode node) throws InterruptedException {
        String name = node.name() + "-abci";
        Path base = stage.directory().resolve(name);
        String listen = "127.0.0.1:" + stage.companions().freePort(firstPort());
        List<String> arguments = new ArrayList<>(List.of(
                "abci",
                "--log=" + LOG,
                "--base-path=" + base,
                "--rpc=" + node.process().rpcUrl(),
                "--listen=" + listen,
                "--app=" + applicationAddress(base, stage.companions()::freePort),
                "--run=" + command.orElseThrow()));
        genesis.ifPresent(file -> arguments.add("--genesis=" + file));
        Path output = base.resolve(ShellApplication.OUTPUT);
        long outputStart = output.toFile().length();
        DevnetProcess process = stage.companions().launch(name, List.of("-Xmx512m"), arguments);
        return new DevnetAdapter(node.name(), "http://" + listen, process, output, outputStart);
    }
}
