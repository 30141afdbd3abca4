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
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code scripts/benchmark join}: how long a new node takes from its start until it serves calls, if it fetches a snapshot
 * from one other node on this machine. Both are processes of the real launcher.
 */
@Command(
        name = "scripts/benchmark join",
        mixinStandardHelpOptions = true,
        header = "Measure how long a new node takes to start from a snapshot.")
public final class JoinBenchmark implements Callable<Integer> {
    private static final Duration POLL = Duration.ofMillis(100);

    @Option(names = "--keys", paramLabel = "N", defaultValue = "1000000", description = "Default: ${DEFAULT-VALUE}.")
    private long keys;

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
            description = "The first of six ports. Default: ${DEFAULT-VALUE}.")
    private int port;

    @Option(names = "--keep", paramLabel = "DIR", description = "Keep the served state here, for the next run.")
    private Optional<Path> kept = Optional.empty();

    @Option(names = "--build", paramLabel = "DIR", required = true, description = "The checkout whose nodes run.")
    private Path build = Path.of("");

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new JoinBenchmark())
                .setOverwrittenOptionsAllowed(true)
                .execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        String machine = Figures.machine();
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        try (TemporaryDirectory directory = TemporaryDirectory.create()) {
            Path served = kept.orElse(directory.path()).toAbsolutePath().resolve("keys-" + keys);
            ValidatorHome server = new ValidatorHome(served, port, port + 1, port + 2);
            ValidatorHome joiner = new ValidatorHome(directory.path().resolve("new"), port + 3, port + 4, port + 5);
            Path chain = served.resolve("genesis.json");
            if (!Files.exists(chain)) {
                fill(server, chain);
            }
            Map<String, ?> both = Map.of("validator", false, "chain", chain.toString(), "memory", memory);
            server.writeSettings(List.of(), both);
            joiner.writeSettings(
                    List.of(server.asBootnode(GeneratedChain.key(server.basePath(), KeyPurpose.NODE)
                            .publicKey())),
                    both);
            String row = measure(server, joiner);
            out.println("| keys | seconds | keys a second | CPU seconds | of the server | anonymous memory, MB |");
            out.println("|---|---|---|---|---|---|\n" + row + "\n\n" + machine);
        }
        return 0;
    }

    /** The genesis file is written last, and so marks the state as complete. */
    private void fill(ValidatorHome home, Path chain) throws IOException {
        byte[] file = GenesisFile.write(GrowingChain.genesis());
        Genesis genesis = GenesisFile.parse(file, chain.toString());
        try (BasePath base = BasePath.open(home.basePath());
                RocksBlockStore store = RocksBlockStore.open(base, genesis.chain(), GrowingChain.LIMITS)) {
            GrowingChain growing = new GrowingChain(genesis, store, () -> false);
            growing.grow(keys, GrowingChain.FILL_OPERATIONS);
            growing.certify();
            store.flush();
        }
        Files.write(chain, file);
    }

    private String measure(ValidatorHome serving, ValidatorHome joining) throws IOException, InterruptedException {
        try (Launched server = launch(serving, "--peers=open", "--snapshot-interval=1")) {
            server.awaitService();
            Duration before = server.cpu();
            long start = System.nanoTime();
            try (Launched joiner = launch(joining, "--sync=snapshot")) {
                long anonymous = joiner.awaitService();
                double seconds = (System.nanoTime() - start) / 1e9;
                String log = Files.readString(joiner.log());
                System.err.print(log);
                if (!log.contains("the database now begins with the snapshot")) {
                    throw new IllegalStateException("the new node has started without a snapshot");
                }
                return String.format(
                        Locale.ROOT,
                        "| %,d | %.1f | %,.0f | %.1f | %.1f | %d |",
                        keys,
                        seconds,
                        keys / seconds,
                        joiner.cpu().toMillis() / 1e3,
                        server.cpu().minus(before).toMillis() / 1e3,
                        anonymous);
            }
        }
    }

    private Launched launch(ValidatorHome home, String... options) throws IOException {
        Path log = home.directory().resolve("log");
        ProcessBuilder builder = new ProcessBuilder(
                build.resolve("scripts/quorate").toString(),
                "--config",
                home.settings().toString());
        builder.command().addAll(List.of(options));
        return new Launched(
                builder.redirectErrorStream(true).redirectOutput(log.toFile()).start(), log);
    }

    private record Launched(Process process, Path log) implements AutoCloseable {
        /** Waits until the node serves calls, and returns the peak of its anonymous memory until then, in MB. */
        long awaitService() throws IOException, InterruptedException {
            long peak = 0;
            while (!Files.readString(log).contains("serving RPC on")) {
                if (!process.isAlive()) {
                    throw new IllegalStateException("a node has ended:\n" + Files.readString(log));
                }
                peak = Math.max(peak, ProcessUsage.status(process.pid(), "RssAnon") * 1024 / 1_000_000);
                Thread.sleep(POLL.toMillis());
            }
            return peak;
        }

        Duration cpu() throws IOException {
            return ProcessUsage.cpuWithChildren(process.pid());
        }

        @Override
        public void close() {
            process.destroy();
            process.onExit().join();
        }
    }
}
