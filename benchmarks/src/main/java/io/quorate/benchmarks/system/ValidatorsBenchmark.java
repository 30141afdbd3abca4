package io.quorate.benchmarks.system;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code scripts/benchmark validators}: how latency and the cost of a block grow with the validator set. */
@Command(
        name = "scripts/benchmark validators",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        header = "Measure networks of several sizes on this machine, with one client.",
        description = "Each validator is a process with 512 MB, and without the optimizing compiler.")
public final class ValidatorsBenchmark implements Callable<Integer> {

    private static final String LATENCY = "one client: p50, ms";
    private static final String CPU = "CPU a block and validator, ms";
    private static final String SENT = "bytes sent a block and validator";

    /**
     * In a large network the optimizing compilers would not finish, and their time would count as that of blocks.
     * It also makes so few blocks that their code must be compiled early.
     */
    private static final Map<String, String> ENVIRONMENT = Map.of(
            "QUORATE_JAVA_OPTS", "-XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=0.1", "QUORATE_MEMORY", "512MB");

    @Option(names = "--build", hidden = true, description = "The source tree of this build.")
    private Path build = Path.of("");

    @Option(names = "--validators", split = ",", paramLabel = "N", description = "The sizes. Default: 4,7,10,25.")
    private List<Integer> sizes = List.of(4, 7, 10, 25);

    @Option(names = "--plot", paramLabel = "FILE", description = "Also draw the medians into this SVG file.")
    private Optional<Path> plotFile = Optional.empty();

    @Mixin
    private final RunOptions timing = new RunOptions(15, 8);

    private ValidatorsBenchmark() {}

    public static void main(String[] arguments) {
        Commands.run(new ValidatorsBenchmark(), arguments);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        String machine = Figures.machine();
        Figures figures =
                new Figures(sizes.stream().map(size -> size + " validators").toList());
        Plot plot = new Plot("validators", Plot.Scale.LINEAR);
        try {
            for (int column = 0; column < sizes.size(); column++) {
                measure(sizes.get(column), figures.sink(column));
                for (String figure : List.of(LATENCY, CPU, SENT)) {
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
        ClusterPlan plan = ClusterPlan.of(build, MeasuredCluster.GENERATED)
                .withBuilds(Collections.nCopies(size, build))
                .withEnvironment(ENVIRONMENT);
        int[] all = IntStream.range(0, size).toArray();
        try (MeasuredCluster cluster = MeasuredCluster.of(plan)) {
            cluster.start();
            cluster.warmUp(timing.warmup(), "--timeout", "60s");
            for (int run = 0; run < timing.runs(); run++) {
                double sentBefore = cluster.meanSentBytes();
                long from = cluster.height(0);
                ProcessUsage before = cluster.meanUsage(all);
                Load load = cluster.load(Duration.ofSeconds(1), timing.duration());
                long blocks = cluster.height(0) - from;
                double cpu = cluster.meanUsage(all).minus(before).per(blocks).cpuMicros();
                double sent = (cluster.meanSentBytes() - sentBefore) / blocks;
                sink.add(LATENCY, load.p50());
                sink.add("one client: p99, ms", load.p99());
                sink.add(CPU, cpu / 1e3);
                sink.add(SENT, sent);
                // These stay level unless a validator's cost grows faster than the set.
                sink.add("CPU a block, validator and peer, us", cpu / (size - 1));
                sink.add("bytes sent a block, validator and peer", sent / (size - 1));
            }
        }
    }
}
