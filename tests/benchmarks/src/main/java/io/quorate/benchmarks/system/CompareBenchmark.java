package io.quorate.benchmarks.system;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code scripts/benchmark compare}: this build against another. Two validators of each run in one network. They
 * execute the same blocks in the same seconds, so their costs compare even on a noisy machine. Only latency needs two
 * networks.
 */
@Command(
        name = "scripts/benchmark compare",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        header = "Compare this build with another.",
        description = "Prints medians for one validator, and the median ratio of this build to the other.")
public final class CompareBenchmark implements Callable<Integer> {

    private static final int OPERATIONS_PER_TRANSACTION = 16;
    private static final String VIEWS = "storage_views_total";
    private static final String READS = "storage_reads_total";
    private static final String[] MANY_CLIENTS = {"--clients", "600", "--keys", Row.FEW_KEYS, "--timeout", "60s"};
    private static final String[] NEW_KEYS = {
        "--clients",
        Row.CLIENTS,
        "--operations",
        String.valueOf(OPERATIONS_PER_TRANSACTION),
        "--keys",
        "1000000",
        "--timeout",
        "60s"
    };

    private enum Comparison {
        TRANSACTIONS,
        OPERATIONS,
        LATENCY
    }

    /** What one validator of each build has used for a number of transactions. */
    private record Cost(ProcessUsage own, ProcessUsage others, long transactions) {
        Cost plus(Cost more) {
            return new Cost(own.plus(more.own), others.plus(more.others), transactions + more.transactions);
        }
    }

    private final Figures figures = new Figures(List.of("this build", "the other"));

    @Option(names = "--build", hidden = true, description = "The source tree of this build.")
    private Path build = Path.of("");

    @Parameters(index = "0", paramLabel = "DIR", description = "The source tree of the other build.")
    private Path other = Path.of("");

    @Parameters(
            index = "1..*",
            paramLabel = "ROW",
            description = "What to measure: ${COMPLETION-CANDIDATES}. Default: all.")
    private List<Comparison> rows = List.of(Comparison.values());

    @Option(
            names = "--keys",
            paramLabel = "N",
            description =
                    "Keys to write before OPERATIONS. Its runs add more, and are twice as long as others. Default: 2000000.")
    private long keys = 2_000_000;

    @Mixin
    private final RunOptions timing = new RunOptions(110, 15);

    private CompareBenchmark() {}

    public static void main(String[] arguments) {
        Commands.run(new CompareBenchmark(), arguments);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        String machine = Figures.machine();
        ClusterPlan plan = ClusterPlan.of(build, MeasuredCluster.CHAIN);
        try {
            if (rows.contains(Comparison.TRANSACTIONS) || rows.contains(Comparison.OPERATIONS)) {
                costs(plan.withBuilds(List.of(build, other, build, other)));
            }
            if (rows.contains(Comparison.LATENCY)) {
                latency(plan);
            }
        } finally {
            Commands.print(figures.table() + "\n" + machine);
        }
        return 0;
    }

    private void costs(ClusterPlan plan) throws IOException, InterruptedException {
        try (MeasuredCluster mixed = MeasuredCluster.of(plan)) {
            mixed.start();
            mixed.warmUp(timing.warmup(), rows.contains(Comparison.TRANSACTIONS) ? MANY_CLIENTS : NEW_KEYS);
            if (rows.contains(Comparison.TRANSACTIONS)) {
                for (int run = 0; run < timing.runs(); run++) {
                    manyClients(mixed);
                }
            }
            if (rows.contains(Comparison.OPERATIONS)) {
                fill(mixed);
                operations(mixed);
            }
        }
    }

    private void manyClients(MeasuredCluster mixed) throws IOException, InterruptedException {
        // These counts do not depend on the machine, so they are taken from this build only.
        double views = mixed.meanMetric(VIEWS, 0, 2);
        double reads = mixed.meanMetric(READS, 0, 2);
        Cost cost = measure(mixed, timing.duration(), MANY_CLIENTS);
        report("600 clients: CPU a transaction, us", cost, ProcessUsage::cpuMicros, 1);
        report("600 clients: replica's thread a transaction, us", cost, ProcessUsage::replicaMicros, 1);
        figures.add(
                "600 clients: RocksDB snapshots for 1,000 transactions",
                0,
                1e3 * (mixed.meanMetric(VIEWS, 0, 2) - views) / cost.transactions());
        figures.add(
                "600 clients: RocksDB reads for 1,000 transactions",
                0,
                1e3 * (mixed.meanMetric(READS, 0, 2) - reads) / cost.transactions());
    }

    /** With the load that is measured next, so that Java compiles its code meanwhile. */
    private void fill(MeasuredCluster mixed) throws IOException, InterruptedException {
        long seconds = 5;
        while (mixed.keys() < keys) {
            Load load = mixed.load(Duration.ZERO, Duration.ofSeconds(seconds), NEW_KEYS);
            progress(mixed, load);
            seconds = (long) Math.min(60, 1 + (keys - mixed.keys()) / load.operations());
        }
    }

    private void operations(MeasuredCluster mixed) throws IOException, InterruptedException {
        Cost total = new Cost(ProcessUsage.NONE, ProcessUsage.NONE, 0);
        for (int run = 0; run < timing.runs(); run++) {
            Cost cost = measure(mixed, timing.duration().multipliedBy(2), NEW_KEYS);
            reportOperations("16 operations", cost);
            total = total.plus(cost);
        }
        // Checkpoints and compactions are so rare that a median may miss them.
        reportOperations("16 operations, all runs together", total);
    }

    private void reportOperations(String name, Cost cost) {
        report(name + ": CPU an operation, us", cost, ProcessUsage::cpuMicros, OPERATIONS_PER_TRANSACTION);
        report(name + ": replica's thread a transaction, us", cost, ProcessUsage::replicaMicros, 1);
        report(name + ": bytes written an operation", cost, ProcessUsage::writtenBytes, OPERATIONS_PER_TRANSACTION);
    }

    /** The clients are spread evenly over the validators, whose builds alternate. */
    private static Cost measure(MeasuredCluster mixed, Duration time, String[] options)
            throws IOException, InterruptedException {
        mixed.awaitCaughtUp();
        ProcessUsage own = mixed.meanUsage(0, 2);
        ProcessUsage others = mixed.meanUsage(1, 3);
        Load load = mixed.load(Duration.ZERO, time, options);
        mixed.awaitCaughtUp();
        progress(mixed, load);
        return new Cost(mixed.meanUsage(0, 2).minus(own), mixed.meanUsage(1, 3).minus(others), load.finalized());
    }

    private void latency(ClusterPlan plan) throws IOException, InterruptedException {
        try (MeasuredCluster own = MeasuredCluster.of(plan);
                MeasuredCluster others =
                        MeasuredCluster.of(plan.withBuilds(Collections.nCopies(MeasuredCluster.SIZE, other)))) {
            for (MeasuredCluster cluster : List.of(own, others)) {
                cluster.start();
                cluster.warmUp(timing.warmup());
            }
            for (int run = 0; run < timing.runs(); run++) {
                others.awaitIdle();
                Load first = own.load(Row.WARMUP, timing.duration());
                own.awaitIdle();
                Load second = others.load(Row.WARMUP, timing.duration());
                report("one client: p50, ms", first.p50(), second.p50());
                report("one client: p99, ms", first.p99(), second.p99());
            }
        }
    }

    private static void progress(MeasuredCluster mixed, Load load) {
        System.err.println(String.format(
                Locale.ROOT,
                "%,.0f operations/s, %,d transactions failed; now %,d keys",
                load.operations(),
                load.lost(),
                mixed.keys()));
    }

    private void report(String figure, Cost cost, ToDoubleFunction<ProcessUsage> part, int unitsPerTransaction) {
        long units = cost.transactions() * unitsPerTransaction;
        report(
                figure,
                part.applyAsDouble(cost.own().per(units)),
                part.applyAsDouble(cost.others().per(units)));
    }

    private void report(String figure, double own, double others) {
        figures.add(figure, 0, own);
        figures.add(figure, 1, others);
        System.err.println(String.format(
                Locale.ROOT,
                "%s: %s against %s, ratio %.2f",
                figure,
                Figures.number(own),
                Figures.number(others),
                own / others));
    }
}
