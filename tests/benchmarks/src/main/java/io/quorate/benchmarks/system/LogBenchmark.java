package io.quorate.benchmarks.system;

import io.quorate.crypto.keystore.KeyPurpose;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.node.config.NodeKeys;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code scripts/benchmark log}: one validator takes the entries of a long log while it prunes, and a second node joins from it. */
@Command(
        name = "scripts/benchmark log",
        mixinStandardHelpOptions = true,
        header = "Measure a pruning validator as its log grows, and the join of a new node.")
public final class LogBenchmark implements Callable<Integer> {
    private static final int STEPS = 20;
    private static final int READS = 21;
    private static final Map<String, Object> SETTINGS = Map.of("memory", "2GB", "pruning", 1_000);

    private final PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);

    @Option(names = "--entries", paramLabel = "N", defaultValue = "5000000", description = "Default: ${DEFAULT-VALUE}.")
    private long entries;

    @Option(names = "--plot", paramLabel = "FILE", description = "Draw the figures into this SVG file.")
    private Optional<Path> plotFile = Optional.empty();

    @Option(
            names = "--port",
            paramLabel = "N",
            defaultValue = "24600",
            description = "The first of six ports. Default: ${DEFAULT-VALUE}.")
    private int port;

    @Option(names = "--build", paramLabel = "DIR", required = true, description = "The checkout whose nodes run.")
    private Path build = Path.of("");

    public static void main(String[] arguments) {
        LaunchedNode.runCommand(new LogBenchmark(), arguments);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        out.println(Figures.machine());
        try (TemporaryDirectory directory = TemporaryDirectory.create()) {
            ValidatorHome first =
                    new ValidatorHome(directory.path().resolve("chain/validator-1"), port, port + 1, port + 2);
            ValidatorHome second = new ValidatorHome(directory.path().resolve("new"), port + 3, port + 4, port + 5);
            Path chain = found(directory.path().resolve("chain"));
            first.writeSettings(List.of(), settings(chain, true));
            second.writeSettings(List.of(address(first)), settings(chain, false));
            run(
                    "key",
                    "generate",
                    "--purpose=node",
                    "--base-path=" + second.basePath(),
                    "--passphrase-file=" + first.directory().resolve("passphrase"));
            try (LaunchedNode validator =
                    LaunchedNode.start(build, first.settings(), "--reserved-nodes=" + address(second))) {
                validator.awaitService();
                try (LogLoad load = new LogLoad(first)) {
                    long total = grow(validator, first, load);
                    read("the validator", load, total);
                    load.call("node.snapshot", Map.of());
                    join(validator, second, total);
                }
            }
        }
        return 0;
    }

    /** Writes a production chain of one validator, whose storage budget does not limit the run, and returns its genesis file. */
    private Path found(Path directory) throws IOException, InterruptedException {
        run(
                "testnet",
                "--validators=1",
                "--hosts=127.0.0.1",
                "--storage-budget-bytes=1000000000000",
                "--out=" + directory);
        return directory.resolve("genesis.json");
    }

    private void run(String... arguments) throws IOException, InterruptedException {
        ProcessBuilder command =
                new ProcessBuilder(build.resolve("scripts/quorate").toString());
        command.command().addAll(List.of(arguments));
        if (command.redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start()
                        .waitFor()
                != 0) {
            throw new IOException("quorate " + arguments[0] + " has failed");
        }
    }

    private static String address(ValidatorHome home) {
        return home.asBootnode(Keystore.open(NodeKeys.directory(home.basePath()))
                .describe(KeyPurpose.NODE.id())
                .orElseThrow()
                .publicKey());
    }

    private static Map<String, Object> settings(Path chain, boolean isValidator) {
        Map<String, Object> all = new TreeMap<>(SETTINGS);
        all.put("chain", chain.toString());
        all.put("validator", isValidator);
        all.put(
                "passphrase-file",
                chain.resolveSibling("validator-1/passphrase").toString());
        return all;
    }

    /** Returns the number of entries, which is rounded to whole calls. */
    private long grow(LaunchedNode validator, ValidatorHome home, LogLoad load)
            throws IOException, InterruptedException {
        long step = Math.ceilDiv(entries, (long) STEPS * LogLoad.BATCH) * LogLoad.BATCH;
        Plot plot = new Plot("entries", Plot.Scale.LINEAR);
        out.println(
                "| entries | a second | CPU µs each | anonymous memory, MB | database, MB | blocks kept |\n|---|---|---|---|---|---|");
        for (long total = step; total <= STEPS * step; total += step) {
            long start = System.nanoTime();
            double cpu = validator.cpuSeconds();
            load.appendUpTo(total);
            double rate = step * 1e9 / (System.nanoTime() - start);
            long megabytes = databaseBytes(home) / 1_000_000;
            long blocks = load.call("chain.head", Map.of()).required("height").asLong()
                    - load.call("chain.storage", Map.of())
                            .required("oldestHeight")
                            .asLong();
            out.printf(
                    Locale.ROOT,
                    "| %,d | %,.0f | %.1f | %d | %,d | %,d |%n",
                    total,
                    rate,
                    (validator.cpuSeconds() - cpu) * 1e6 / step,
                    validator.anonymousMegabytes(),
                    megabytes,
                    blocks);
            plot.add("entries a second", total, rate);
            plot.add("anonymous memory, MB", total, (double) validator.anonymousMegabytes());
            plot.add("database, MB", total, (double) megabytes);
            plot.write(plotFile);
        }
        return STEPS * step;
    }

    private static long databaseBytes(ValidatorHome home) {
        return new TemporaryDirectory(home.basePath().resolve("db")).bytes();
    }

    /** Prints the median time of receipts from all over the log. */
    private void read(String where, LogLoad load, long total) throws IOException, InterruptedException {
        Figures figures = new Figures(List.of("ms at " + where));
        for (int read = 0; read < READS; read++) {
            long index = 1 + total * read / READS;
            for (Map.Entry<String, Map<String, ?>> kind : List.<Map.Entry<String, Map<String, ?>>>of(
                    Map.entry("a receipt of one entry", Map.of("log", LogLoad.LOG, "fromIndex", index, "limit", 1)),
                    Map.entry("of 1,000 entries", Map.of("log", LogLoad.LOG, "fromIndex", index, "limit", 1_000)),
                    Map.entry(
                            "of 100 entries with one key",
                            Map.of("log", LogLoad.LOG, "entryKey", "" + read, "limit", 100)))) {
                long start = System.nanoTime();
                Map<String, Object> parameters = new TreeMap<>(kind.getValue());
                parameters.put("consistency", "stale"); // a node that has just joined is still catching up
                load.call("chain.receipt", parameters);
                figures.add(kind.getKey(), 0, (System.nanoTime() - start) / 1e6);
            }
        }
        out.println("\n" + figures.table());
    }

    private void join(LaunchedNode server, ValidatorHome home, long total) throws IOException, InterruptedException {
        double served = server.cpuSeconds();
        long start = System.nanoTime();
        try (LaunchedNode joiner = LaunchedNode.start(build, home.settings(), "--sync=snapshot")) {
            long anonymous = joiner.awaitService();
            double seconds = (System.nanoTime() - start) / 1e9;
            joiner.requireSnapshot();
            out.println(
                    "| join, seconds | CPU seconds | of the server | anonymous memory, MB | bytes for each entry |\n|---|---|---|---|---|");
            out.printf(
                    Locale.ROOT,
                    "| %.0f | %.0f | %.0f | %d | %d |%n",
                    seconds,
                    joiner.cpuSeconds(),
                    server.cpuSeconds() - served,
                    anonymous,
                    databaseBytes(home) / total);
            try (LogLoad reader = new LogLoad(home)) {
                long newest = reader.call("log.get", Map.of("log", LogLoad.LOG, "consistency", "stale"))
                        .at("/log/newest")
                        .asLong();
                if (newest != total) {
                    throw new IllegalStateException("the new node has " + newest + " entries of " + total);
                }
                read("the new node", reader, total);
            }
        }
    }
}
