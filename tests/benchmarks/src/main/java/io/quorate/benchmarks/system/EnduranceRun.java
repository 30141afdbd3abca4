package io.quorate.benchmarks.system;

import io.quorate.benchmarks.system.EnduranceFault.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code scripts/benchmark endurance}: whether a network loses writes or leaks resources under lasting faults. */
@Command(
        name = "scripts/benchmark endurance",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        header = "Upgrade four validators and a sentry, and keep them under load and faults.",
        description = {
            "The nodes begin on the previous release. They are killed, paused and partitioned, and lose their databases. "
                    + "The run fails if a node does not recover within ten minutes, if the nodes disagree, or if an acknowledged write is missing at the end.",
            "It needs Linux and the whole history of the repository, but no privileges."
        })
public final class EnduranceRun implements Callable<Integer> {
    @Option(names = "--build", hidden = true, description = "The source tree of this build.")
    private Path build = Path.of("");

    @Option(
            names = "--minutes",
            paramLabel = "N",
            description = "Start no further fault after this time. The upgrade is always completed. Default: 60.")
    private int minutes = 60;

    @Option(names = "--seed", paramLabel = "N", description = "Chooses the sequence of faults. Default: the time.")
    private long seed = Instant.now().getEpochSecond();

    @Option(
            names = "--rate",
            paramLabel = "N",
            description = "The most writes a second, half of them appends. Default: 20.")
    private int rate = 20;

    @Option(
            names = "--rest",
            paramLabel = "SECONDS",
            description = "Time between a recovery and the next fault. Default: 30.")
    private int restSeconds = 30;

    @Option(
            names = "--memory",
            paramLabel = "SIZE",
            description = "The memory of each node. With little, its caches fill early. Default: 512MB.")
    private String memory = "512MB";

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description =
                    "A new directory for the plot, the samples, and the nodes' data and logs. Default: target/endurance/SEED.")
    private Optional<Path> out = Optional.empty();

    private final Map<Kind, Integer> faults = new EnumMap<>(Kind.class);
    private long start;

    private EnduranceRun() {}

    public static void main(String[] arguments) {
        Commands.run(new EnduranceRun(), arguments);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Path directory = out.orElse(build.resolve("target/endurance/" + seed)).toAbsolutePath();
        if (minutes < 1 || rate < 1 || restSeconds < 0) {
            System.err.println("--minutes and --rate must be positive, and --rest must not be negative.");
            return 2;
        }
        if (Files.exists(directory)) {
            System.err.println(directory + " exists. Remove it, or name a new directory with --out.");
            return 2;
        }
        Files.createDirectories(directory);
        Commands.print("The seed is " + seed + ", and the results go to " + directory + ".\n" + Figures.machine());
        try (EnduranceNetwork network = new EnduranceNetwork(build, directory.resolve("network"))) {
            Commands.print("The upgrade leads from " + network.releases() + ".");
            network.start(memory);
            AcknowledgedWrites writes = new AcknowledgedWrites();
            try (EnduranceSamples samples = new EnduranceSamples(network.nodes(), directory);
                    EnduranceLoad load = new EnduranceLoad(network.validators(), rate, writes, samples::addLatency)) {
                start = System.nanoTime();
                samples.start();
                endure(network, load);
                load.finish();
                report("The faults were " + faults + ". " + load.failedCalls() + " calls failed and were repeated.");
            }
            long height = network.checkAgreement();
            for (EnduranceNode node : network.nodes()) {
                writes.check(node::read, node.toString(), height);
            }
            report("All nodes agree on block " + height + ", and have all " + writes + " that were acknowledged.");
            network.stopAndVerify();
            report("All nodes have stopped cleanly, and quorate verify accepts their disks.");
        }
        return 0;
    }

    private void endure(EnduranceNetwork network, EnduranceLoad load) throws IOException, InterruptedException {
        Random random = new Random(seed);
        load.startPuts();
        recover(network, load);
        // These faults hit the network while both releases run. A lost database needs a snapshot, and comes later.
        Queue<EnduranceFault> next =
                new ArrayDeque<>(EnduranceFault.round(random, Kind.KILL, Kind.PAUSE, Kind.PARTITION));
        for (EnduranceNode node : network.nodes()) {
            report("Upgrading " + node + ".");
            network.upgrade(node);
            recover(network, load);
            if (!next.isEmpty()) {
                suffer(next.remove(), network, load);
            }
        }
        report("Creating the shared log.");
        network.shareLog(AcknowledgedWrites.LOG);
        load.startAppends();
        recover(network, load);
        while (elapsed().toMinutes() < minutes) {
            if (next.isEmpty()) {
                next.addAll(EnduranceFault.round(random, Kind.values()));
            }
            suffer(next.remove(), network, load);
        }
    }

    private void suffer(EnduranceFault fault, EnduranceNetwork network, EnduranceLoad load)
            throws IOException, InterruptedException {
        report(fault.kind() + " of "
                + fault.nodes().stream().map(network.nodes()::get).toList() + " for "
                + fault.duration().toSeconds() + " s.");
        faults.merge(fault.kind(), 1, Integer::sum);
        network.suffer(fault);
        recover(network, load);
    }

    private void recover(EnduranceNetwork network, EnduranceLoad load) throws IOException, InterruptedException {
        Duration before = elapsed();
        load.awaitWrites();
        network.awaitReady();
        long seconds = elapsed().minus(before).toSeconds();
        report("  All nodes serve after " + seconds + " s, and agree on block " + network.checkAgreement() + ".");
        TimeUnit.SECONDS.sleep(restSeconds);
    }

    private Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - start);
    }

    private void report(String event) {
        Duration time = elapsed();
        Commands.print(String.format(Locale.ROOT, "%3d:%02d  %s", time.toMinutes(), time.toSecondsPart(), event));
    }
}
