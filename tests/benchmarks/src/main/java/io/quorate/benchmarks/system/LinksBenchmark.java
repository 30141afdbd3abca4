package io.quorate.benchmarks.system;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code scripts/benchmark links}: how many link delays a client waits. */
@Command(
        name = "scripts/benchmark links",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        header = "Measure four validators whose links have a delay, with one client.",
        description = "The client reaches its validator without delay.")
public final class LinksBenchmark implements Callable<Integer> {

    @Option(names = "--build", hidden = true, description = "The source tree of this build.")
    private Path build = Path.of("");

    @Option(names = "--delay", paramLabel = "MILLISECONDS", description = "One-way delay of a link. Default: 50.")
    private int delayMillis = 50;

    @Mixin
    private final RunOptions timing = new RunOptions(60, 8);

    private LinksBenchmark() {}

    public static void main(String[] arguments) {
        Commands.run(new LinksBenchmark(), arguments);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (delayMillis < 1) {
            throw new IllegalArgumentException("--delay must be at least 1");
        }
        String machine = Figures.machine();
        Figures figures = new Figures(List.of("links of " + delayMillis + " ms"));
        Row.Sink sink = figures.sink(0);
        try (MeasuredCluster cluster = MeasuredCluster.of(
                ClusterPlan.of(build, MeasuredCluster.CHAIN).withLinkDelay(Duration.ofMillis(delayMillis)))) {
            cluster.start();
            // Slow links make too few blocks for Java to compile their code.
            cluster.setLinkDelay(Duration.ZERO);
            cluster.warmUp(timing.warmup());
            cluster.setLinkDelay(Duration.ofMillis(delayMillis));
            cluster.awaitProxiedLinks();
            for (int run = 0; run < timing.runs(); run++) {
                Load load = cluster.load(Duration.ofSeconds(1), timing.duration());
                cluster.awaitProxiedLinks();
                sink.add("one client: p50, ms", load.p50());
                sink.add("one client: p99, ms", load.p99());
                sink.add("one client: p50, link delays", load.p50() / delayMillis);
                sink.add("one client: p99, link delays", load.p99() / delayMillis);
            }
        }
        Commands.print(figures.table() + "\n" + machine);
        return 0;
    }
}
