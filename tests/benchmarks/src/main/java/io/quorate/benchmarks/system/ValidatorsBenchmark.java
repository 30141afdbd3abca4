package io.quorate.benchmarks.system;

import io.quorate.protocol.types.Parameters;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code scripts/benchmark validators}: how latency and the cost of a block grow with the validator set. */
@Command(
        name = "scripts/benchmark validators",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        header = "Measure networks of several sizes in this process, with one client.",
        description = "Each validator has its own sockets, TLS, signature checks and store. "
                + "The warm-up of a network ends early when Java's compilers are quiet.")
public final class ValidatorsBenchmark implements Callable<Integer> {
    /**
     * All validators share the processors, so a vote waits longer in a larger set, above all before the code is
     * compiled.
     */
    private static final Duration DELTA_PER_VALIDATOR = Duration.ofMillis(100);

    private static final Duration WARMUP_STEP = Duration.ofSeconds(10);

    /** The compilers are quiet when they have work for less than this part of one step. */
    private static final double QUIET_PERCENT = 10;

    @Option(names = "--build", hidden = true, description = "The source tree of this build.")
    private Path build = Path.of("");

    @Option(names = "--validators", split = ",", paramLabel = "N", description = "The sizes. Default: 4,10,25,100.")
    private List<Integer> sizes = List.of(4, 10, 25, 100);

    @Option(names = "--plot", paramLabel = "FILE", description = "Also draw the medians into this SVG file.")
    private Optional<Path> plotFile = Optional.empty();

    @Mixin
    private final RunOptions timing = new RunOptions(70, 10);

    private ValidatorsBenchmark() {}

    public static void main(String[] arguments) {
        Commands.run(new ValidatorsBenchmark(), arguments);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (Collections.min(sizes) < 1) {
            throw new IllegalArgumentException("--validators: give sizes of at least 1");
        }
        EmbeddedValidator.checkOpenFiles(Collections.max(sizes));
        String machine = Figures.machine();
        Figures figures =
                new Figures(sizes.stream().map(size -> size + " validators").toList());
        Plot plot = new Plot("validators", Plot.Scale.LINEAR);
        try {
            for (int column = 0; column < sizes.size(); column++) {
                measure(sizes.get(column), figures.sink(column));
                for (String figure : List.of(BlockCost.LATENCY, BlockCost.CPU, BlockCost.SENT)) {
                    plot.add(figure, sizes.get(column), figures.medianOf(figure, column));
                }
                plot.write(plotFile);
            }
        } finally {
            Commands.print(figures.table() + "\n" + machine);
        }
        return 0;
    }

    private void measure(int size, Row.Sink sink) throws IOException, InterruptedException {
        Duration delta = Collections.min(List.of(Parameters.MAX_DELTA, DELTA_PER_VALIDATOR.multipliedBy(size)));
        sink.add("Delta, ms", (double) delta.toMillis());
        try (MeasuredCluster network =
                MeasuredCluster.of(ClusterPlan.inThisProcess(ClusterPlan.launcher(build), size, delta))) {
            long start = System.nanoTime();
            network.start();
            sink.add("start until all are connected and sign, s", (System.nanoTime() - start) / 1e9);
            sink.add("warm-up, s", warmUp(network).toMillis() / 1e3);
            for (int run = 0; run < timing.runs(); run++) {
                BlockCost.measure(network, timing.duration(), sink);
            }
        }
    }

    /** Loads the network until the compilers are quiet or the time is up, and returns how long that took. */
    private Duration warmUp(MeasuredCluster network) throws IOException, InterruptedException {
        long start = System.nanoTime();
        boolean quiet = false;
        while (!quiet && System.nanoTime() - start < timing.warmup().toNanos()) {
            long stepStart = System.nanoTime();
            ThreadTimes before = ThreadTimes.now();
            var unused = BlockCost.load(network, WARMUP_STEP);
            quiet = ThreadTimes.now().minus(before).compilersBusyPercent(System.nanoTime() - stepStart) < QUIET_PERCENT;
        }
        return Duration.ofNanos(System.nanoTime() - start);
    }
}
