package io.quorate.benchmarks.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code scripts/benchmark start}: what new validators cost before Java has compiled their code. Each run has a new
 * network.
 */
@Command(
        name = "scripts/benchmark start",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        header = "Measure a validator's start, its memory, and the first minute of a network.",
        description =
                "The validators run with default settings, and with " + ChildProcesses.JAVA_OPTIONS + " if it is set.")
public final class StartBenchmark implements Callable<Integer> {
    private static final String[] LOAD = {"--clients", Row.CLIENTS, "--timeout", "60s"};
    private static final Duration MEMORY_LOAD = Duration.ofSeconds(20);
    private static final Duration FIRST_PART = Duration.ofSeconds(20);
    private static final Duration SECOND_PART = Duration.ofSeconds(40);

    private enum Measured {
        START,
        MEMORY,
        MINUTE
    }

    @Option(names = "--build", hidden = true, description = "The source tree of this build.")
    private Path build = Path.of("");

    @Option(
            names = "--tree",
            paramLabel = "DIR",
            description =
                    "A source tree to measure in place of this one. Several are measured in turns; for two, the table"
                            + " has the ratio of the first to the second.")
    private List<Path> trees = List.of();

    @Option(names = "--runs", paramLabel = "N", description = "Runs of each row. Default: ${DEFAULT-VALUE}.")
    private int runs = 3;

    @Option(
            names = "--idle",
            paramLabel = "SECONDS",
            description = "How long MEMORY waits before the load, and after it. Default: ${DEFAULT-VALUE}.")
    private long idleSeconds = 40;

    @Parameters(paramLabel = "ROW", description = "What to measure: ${COMPLETION-CANDIDATES}. Default: all.")
    private List<Measured> rows = List.of(Measured.values());

    private StartBenchmark() {}

    public static void main(String[] arguments) {
        Commands.run(new StartBenchmark(), arguments);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        String conditions = Figures.machine()
                + Optional.ofNullable(System.getenv(ChildProcesses.JAVA_OPTIONS))
                        .map(options -> "; " + ChildProcesses.JAVA_OPTIONS + ": " + options)
                        .orElse("");
        List<Path> measured = trees.isEmpty() ? List.of(build) : trees;
        Figures figures = new Figures(measured.stream().map(Path::toString).toList());
        try {
            for (Measured row : rows) {
                for (int run = 0; run < runs; run++) {
                    for (int index = 0; index < measured.size(); index++) {
                        measure(row, measured.get(index), figures.sink(index));
                    }
                }
            }
        } finally {
            Commands.print(figures.table() + "\n" + conditions);
        }
        return 0;
    }

    private void measure(Measured row, Path tree, Row.Sink sink) throws IOException, InterruptedException {
        ClusterPlan plan = row == Measured.MINUTE
                ? ClusterPlan.of(tree, MeasuredCluster.CHAIN)
                : ClusterPlan.of(tree, MeasuredCluster.TESTNET).withBuilds(List.of(tree));
        try (MeasuredCluster cluster = MeasuredCluster.of(plan)) {
            switch (row) {
                case START -> start(cluster, sink);
                case MEMORY -> memory(cluster, sink);
                case MINUTE -> firstMinute(cluster, sink);
            }
        }
    }

    private static void start(MeasuredCluster single, Row.Sink sink) throws IOException, InterruptedException {
        single.write();
        long start = System.nanoTime();
        single.start(0);
        ChildValidator validator = single.child(0);
        single.await(0, "logs nothing", () -> Files.size(validator.log()) > 0);
        long logged = System.nanoTime();
        single.awaitRpc(0);
        long serving = System.nanoTime();
        Duration cpu = ProcessUsage.cpuWithChildren(validator.process().pid());
        sink.add("start until the first log line, ms", (logged - start) / 1e6);
        sink.add("start until it serves RPC, s", (serving - start) / 1e9);
        sink.add("CPU until it serves RPC, s", cpu.toMillis() / 1e3);
    }

    private void memory(MeasuredCluster single, Row.Sink sink) throws IOException, InterruptedException {
        single.start();
        TimeUnit.SECONDS.sleep(idleSeconds);
        sink.add("resident memory " + idleSeconds + " s after the start, MB", (double) single.residentMegabytes());
        // Its report is so short that it fits into the pipe.
        Process load = single.bench(single.urls(), Duration.ZERO, MEMORY_LOAD, LOAD);
        long highest = 0;
        while (!load.waitFor(200, TimeUnit.MILLISECONDS)) {
            highest = Math.max(highest, single.residentMegabytes());
        }
        double rate = Load.of(MeasuredCluster.output(load), Duration.ZERO).rate();
        sink.add("highest resident memory under load, MB", (double) highest);
        sink.add("transactions/s of that load", rate);
        TimeUnit.SECONDS.sleep(idleSeconds);
        sink.add("resident memory " + idleSeconds + " s after the load, MB", (double) single.residentMegabytes());
    }

    /** One load serves for both parts. In a pause between two, the validators would compile undisturbed. */
    private static void firstMinute(MeasuredCluster cluster, Row.Sink sink) throws IOException, InterruptedException {
        cluster.start();
        // The first view is nullified if its leader begins to sign after the others, which says nothing about the load.
        cluster.await(0, "finalizes no block", () -> cluster.height(0) > 0);
        double before = nullifiedViews(cluster);
        Load load = cluster.load(FIRST_PART, SECOND_PART, LOAD);
        sink.add(
                "four new validators: transactions/s in the first " + FIRST_PART.toSeconds() + " s",
                load.warmupRate(FIRST_PART, Integer.parseInt(Row.CLIENTS)));
        sink.add("transactions/s in the next " + SECOND_PART.toSeconds() + " s", load.rate());
        sink.add("transactions that failed in that minute", (double) load.lost());
        sink.add("views nullified in that minute", nullifiedViews(cluster) - before);
        sink.add("views nullified before the load", before);
    }

    private static double nullifiedViews(MeasuredCluster cluster) throws IOException {
        return cluster.meanMetric(Metrics.NULLIFIED_VIEWS, 0, 1, 2, 3);
    }
}
