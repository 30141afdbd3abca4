package io.quorate.benchmarks.system;

import io.quorate.crypto.keystore.KeyPurpose;
import io.quorate.node.config.GenesisFile;
import io.quorate.protocol.types.Genesis;
import io.quorate.storage.BasePath;
import io.quorate.storage.blocks.RocksBlockStore;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code scripts/benchmark join}: how long a new node takes from its start until it serves calls, if it fetches a snapshot
 * from other nodes on this machine. All are processes of the real launcher.
 */
@Command(
        name = "scripts/benchmark join",
        mixinStandardHelpOptions = true,
        header = "Measure how long a new node takes to start from a snapshot.")
public final class JoinBenchmark implements Callable<Integer> {

    @Option(names = "--keys", paramLabel = "N", defaultValue = "1000000", description = "Default: ${DEFAULT-VALUE}.")
    private long keys;

    @Option(
            names = "--servers",
            paramLabel = "N",
            defaultValue = "2",
            description = "The nodes that serve the snapshot. Default: ${DEFAULT-VALUE}.")
    private int servers;

    @Option(
            names = "--memory",
            paramLabel = "SIZE",
            defaultValue = "512MB",
            description = "The memory of each node. Default: ${DEFAULT-VALUE}.")
    private String memory = "";

    @Option(
            names = "--port",
            paramLabel = "N",
            defaultValue = "24600",
            description = "The first port; each node takes three. Default: ${DEFAULT-VALUE}.")
    private int port;

    @Option(names = "--keep", paramLabel = "DIR", description = "Keep the served state here, for the next run.")
    private Optional<Path> kept = Optional.empty();

    @Option(names = "--build", paramLabel = "DIR", required = true, description = "The checkout whose nodes run.")
    private Path build = Path.of("");

    public static void main(String[] arguments) {
        LaunchedNode.runCommand(new JoinBenchmark(), arguments);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        String machine = Figures.machine();
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        try (TemporaryDirectory directory = TemporaryDirectory.create()) {
            Path state = kept.orElse(directory.path()).toAbsolutePath().resolve("keys-" + keys);
            Path chain = state.resolve("genesis.json");
            if (!Files.exists(chain)) {
                fill(state.resolve("data"), chain);
            }
            Map<String, ?> settings = Map.of("validator", false, "chain", chain.toString(), "memory", memory);
            List<ValidatorHome> serving = new ArrayList<>();
            List<String> bootnodes = new ArrayList<>();
            try (BasePath base = BasePath.open(state.resolve("data"));
                    RocksBlockStore store =
                            RocksBlockStore.open(base, GenesisFile.read(chain).chain(), GrowingChain.LIMITS)) {
                for (int number = 1; number <= servers; number++) {
                    ValidatorHome home = home(directory, number);
                    home.writeSettings(List.of(), settings);
                    store.checkpoint(home.basePath());
                    serving.add(home);
                    bootnodes.add(home.asBootnode(
                            GeneratedChain.key(home.basePath(), KeyPurpose.NODE).publicKey()));
                }
            }
            ValidatorHome joining = home(directory, 0);
            joining.writeSettings(bootnodes, settings);
            String row = measure(serving, joining);
            out.println("| keys | seconds | keys a second | CPU seconds | of all servers | anonymous memory, MB |");
            out.println("|---|---|---|---|---|---|\n" + row + "\n\n" + machine);
        }
        return 0;
    }

    private ValidatorHome home(TemporaryDirectory directory, int number) {
        int first = port + 3 * number;
        return new ValidatorHome(directory.path().resolve("node-" + number), first, first + 1, first + 2);
    }

    /** The genesis file is written last, and so marks the state as complete. */
    private void fill(Path data, Path chain) throws IOException, InterruptedException {
        byte[] file = GenesisFile.write(GrowingChain.genesis());
        Genesis genesis = GenesisFile.parse(file, chain.toString());
        try (BasePath base = BasePath.open(data);
                RocksBlockStore store = RocksBlockStore.open(base, genesis.chain(), GrowingChain.LIMITS)) {
            GrowingChain growing = new GrowingChain(genesis, store, Thread.currentThread()::isInterrupted);
            growing.grow(keys, GrowingChain.FILL_OPERATIONS);
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            growing.certify();
            store.flush();
        }
        Files.write(chain, file);
    }

    private String measure(List<ValidatorHome> serving, ValidatorHome joining)
            throws IOException, InterruptedException {
        List<LaunchedNode> started = new ArrayList<>();
        try {
            for (ValidatorHome home : serving) {
                started.add(launch(home, "--peers=open", "--snapshot-interval=1"));
            }
            for (LaunchedNode server : started) {
                server.awaitService();
            }
            double before = cpuSeconds(started);
            long start = System.nanoTime();
            try (LaunchedNode joiner = launch(joining, "--sync=snapshot")) {
                long anonymous = joiner.awaitService();
                double seconds = (System.nanoTime() - start) / 1e9;
                joiner.requireSnapshot();
                return String.format(
                        Locale.ROOT,
                        "| %,d | %.1f | %,.0f | %.1f | %.1f | %d |",
                        keys,
                        seconds,
                        keys / seconds,
                        cpuSeconds(List.of(joiner)),
                        cpuSeconds(started) - before,
                        anonymous);
            }
        } finally {
            started.forEach(LaunchedNode::close);
        }
    }

    private static double cpuSeconds(List<LaunchedNode> nodes) throws IOException {
        double sum = 0;
        for (LaunchedNode node : nodes) {
            sum += node.cpuSeconds();
        }
        return sum;
    }

    private LaunchedNode launch(ValidatorHome home, String... options) throws IOException {
        return LaunchedNode.start(build, home.settings(), options);
    }
}
