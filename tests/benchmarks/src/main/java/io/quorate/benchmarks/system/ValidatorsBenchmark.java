package io.quorate.benchmarks.system;

import io.quorate.protocol.types.Parameters;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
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

    @Option(
            names = "--warmup",
            paramLabel = "SECONDS",
            description = "The longest load on each new network before it is measured. Default: ${DEFAULT-VALUE}.")
    private long warmupSeconds = 70;

    @Option(names = "--duration", paramLabel = "SECONDS", description = "Length of a run. Default: ${DEFAULT-VALUE}.")
    private long durationSeconds = 10;

    @Option(names = "--runs", paramLabel = "N", description = "Runs of each measurement. Default: ${DEFAULT-VALUE}.")
    private int runs = 3;

    private ValidatorsBenchmark() {}

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new ValidatorsBenchmark())
                .setExecutionExceptionHandler((exception, line, result) -> {
                    System.err.println("scripts/benchmark: " + exception);
                    return 1;
                })
                .execute(arguments));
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
            new PrintStream(System.out, true, StandardCharsets.UTF_8).println(figures.table() + "\n" + machine);
        }
        return 0;
    }

    private void measure(int size, Figures.Sink sink) throws IOException, InterruptedException {
        Duration delta = Collections.min(List.of(Parameters.MAX_DELTA, DELTA_PER_VALIDATOR.multipliedBy(size)));
        sink.add("Delta, ms", (double) delta.toMillis());
        try (MeasuredCluster network =
                new MeasuredCluster(List.of(build.resolve("scripts/quorate").toString()))) {
            long start = System.nanoTime();
            network.start(size, delta);
            sink.add("start until all are connected and sign, s", (System.nanoTime() - start) / 1e9);
            sink.add("warm-up, s", warmUp(network).toMillis() / 1e3);
            for (int run = 0; run < runs; run++) {
                BlockCost.measure(network, Duration.ofSeconds(durationSeconds), sink);
            }
        }
    }

    /** Loads the network until the compilers are quiet or the time is up, and returns how long that took. */
    private Duration warmUp(MeasuredCluster network) throws IOException, InterruptedException {
        long start = System.nanoTime();
        boolean quiet = false;
        while (!quiet
                && System.nanoTime() - start < Duration.ofSeconds(warmupSeconds).toNanos()) {
            long stepStart = System.nanoTime();
            ThreadTimes before = ThreadTimes.now();
            var _ = network.load(WARMUP_STEP);
            quiet = ThreadTimes.now().minus(before).compilersBusyPercent(System.nanoTime() - stepStart) < QUIET_PERCENT;
        }
        return Duration.ofNanos(System.nanoTime() - start);
    }
}
