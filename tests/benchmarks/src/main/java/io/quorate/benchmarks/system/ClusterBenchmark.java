package io.quorate.benchmarks.system;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code scripts/benchmark cluster}: measures a network of four validators, or several chains in turns. */
@Command(
        name = "scripts/benchmark cluster",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        header = "Measure a network of four validators on this machine.",
        description = "Prints a table of medians, each with the lowest and the highest value.")
public final class ClusterBenchmark implements Callable<Integer> {
    @Option(names = "--build", hidden = true, description = "The source tree of this build.")
    private Path build = Path.of("");

    @Option(
            names = "--chain",
            split = ",",
            paramLabel = "CHAIN",
            description = "Chains of alice, bob, charlie and dave, or " + MeasuredCluster.TESTNET
                    + " for a new network of members; measured in turns. Default: " + MeasuredCluster.CHAIN + ".")
    private List<String> chains = List.of(MeasuredCluster.CHAIN);

    @Option(
            names = "--runs",
            paramLabel = "N",
            description = "Runs of each row except HOUR and MEMORY. Default: 5; with --short, 1.")
    private Optional<Integer> runs = Optional.empty();

    @Option(
            names = "--keys",
            paramLabel = "N",
            description =
                    "Then write until there are at least N keys, in all networks at the same time, and measure all"
                            + " but COLD and HOUR again.")
    private long keys;

    @Option(
            names = "--rates",
            split = ",",
            paramLabel = "R",
            description = "Transactions per second that the row TRANSACTIONS holds, each for 75 s. Default: 500,1500.")
    private List<Integer> rates = List.of(500, 1_500);

    @Option(
            names = "--short",
            description = "A few minutes: fewer and shorter runs, less warm-up. Good for comparisons only.")
    private boolean brief;

    @Parameters(paramLabel = "ROW", description = "What to measure: ${COMPLETION-CANDIDATES}. Default: all but HOUR.")
    private List<Row> rows = List.copyOf(EnumSet.complementOf(EnumSet.of(Row.HOUR)));

    private final List<MeasuredCluster> clusters = new ArrayList<>();

    private ClusterBenchmark() {}

    public static void main(String[] arguments) {
        Commands.run(new ClusterBenchmark(), arguments);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {

        String machine = Figures.machine();
        for (String chain : chains) {
            clusters.add(MeasuredCluster.of(ClusterPlan.of(build, chain)));
        }
        Figures figures = new Figures(chains);
        try {
            measure(figures);
        } finally {
            Commands.print(figures.table() + "\n" + machine);
        }
        return 0;
    }

    private void measure(Figures figures) throws IOException, InterruptedException {
        Set<Row> warm = EnumSet.copyOf(rows);
        for (Row withOwnNetwork : List.of(Row.COLD, Row.HOUR)) {
            if (warm.remove(withOwnNetwork)) {
                measure(withOwnNetwork, "", figures);
            }
        }
        if (warm.isEmpty()) {
            return;
        }
        for (MeasuredCluster cluster : clusters) {

            cluster.start();
            // Four JVMs on two cores need five minutes of JIT compilation. Until then throughput is halved.
            Duration warmup = Duration.ofSeconds(brief ? 30 : 300);
            cluster.warmUp(warmup, "--clients", Row.CLIENTS, "--keys", Row.FEW_KEYS);
        }
        for (Row row : warm) {
            measure(row, "", figures);
        }
        if (keys > 0) {
            String prefix = "large state: ";
            // One network alone leaves the processors idle while it waits for its disk or its next load.
            Parallel.run(clusters.size(), index -> {
                fill(clusters.get(index));
                sink(index, prefix, figures)
                        .add("keys", (double) clusters.get(index).keys());
            });
            for (Row row : warm) {
                measure(row, prefix, figures);
            }
            if (warm.contains(Row.GROWTH)) {
                figures.addPercent(prefix + "% of the throughput at first", prefix + Row.THROUGHPUT, Row.THROUGHPUT);
            }
        }
    }

    /** Writes new keys until there are enough. */
    private void fill(MeasuredCluster cluster) throws IOException, InterruptedException {
        long start = System.nanoTime();
        while (cluster.keys() < keys) {
            // A slow machine needs more than the usual time-out for so many operations.
            var unused = cluster.load(
                    Duration.ZERO,
                    Duration.ofSeconds(40),
                    "--clients",
                    "600",
                    "--operations",
                    "32",
                    "--timeout",
                    "60s");
            long minutes = Duration.ofNanos(System.nanoTime() - start).toMinutes();
            System.err.println(
                    String.format(Locale.ROOT, "%s: %,d keys after %d min", cluster, cluster.keys(), minutes));
        }
    }

    private void measure(Row row, String prefix, Figures figures) throws IOException, InterruptedException {
        Row.Effort effort = brief
                ? new Row.Effort(Duration.ofSeconds(6), rates, Duration.ofMinutes(1))
                : new Row.Effort(Duration.ofSeconds(10), rates, Duration.ofHours(1));
        if (row == Row.HOUR) {
            // In turns, each chain would take an hour, and would share the machine with different work.
            Parallel.run(
                    clusters.size(), index -> row.measure(clusters.get(index), effort, sink(index, prefix, figures)));
            return;
        }
        int times = row == Row.MEMORY ? 1 : runs.orElse(brief ? 1 : 5);
        for (int run = 0; run < times; run++) {
            for (int index = 0; index < clusters.size(); index++) {
                row.measure(clusters.get(index), effort, sink(index, prefix, figures));
            }
        }
    }

    private static Row.Sink sink(int index, String prefix, Figures figures) {
        return (figure, value) -> figures.sink(index).add(prefix + figure, value);
    }
}
