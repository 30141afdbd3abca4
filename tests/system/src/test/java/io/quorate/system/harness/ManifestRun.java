package io.quorate.system.harness;

import io.quorate.system.harness.FaultSchedule.Step;
import io.quorate.system.harness.NodeFault.Kind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Runs a manifest in this process: starts its network, takes it through the faults under load, and runs all checks. */
final class ManifestRun {
    private final Manifest manifest;
    private final Consumer<String> lines;
    private final long start = System.nanoTime();
    private final List<BurstLoad> loads = new ArrayList<>();
    private int bursts;

    /** @param lines receives the report, line by line and from any thread */
    ManifestRun(Manifest manifest, Consumer<String> lines) {
        this.manifest = manifest;
        this.lines = lines;
    }

    /**
     * @param directory an existing, empty directory for the plot, the samples, and the nodes' data and logs
     * @throws AssertionError if a check fails
     */
    void run(Path directory) throws Exception {
        try (TestNetwork network = new TestNetwork(manifest, directory);
                NetworkFaults faults = new NetworkFaults(network, this::report)) {
            // A paused node would not notice that this process has ended.
            Runtime.getRuntime().addShutdownHook(new Thread(network::close, "test-network-stop"));
            network.start();
            report("All nodes are ready: "
                    + network.nodes().stream()
                            .map(node -> node.name() + " on " + node.release().version())
                            .toList());
            try (ResourceSamples samples = new ResourceSamples(network);
                    AnsweredWrites puts = new AnsweredWrites(network, samples::addLatency)) {
                runLoads(network, faults, puts);
            } finally {
                loads.forEach(BurstLoad::close);
            }
            if (network.links().isPresent()) {
                report(network.links().get().check());
            }
            report(network.stopAndCheck());
        }
    }

    private void runLoads(TestNetwork network, NetworkFaults faults, AnsweredWrites puts) throws Exception {
        manifest.loads().forEach(load -> loads.add(load.apply(network)));
        for (BurstLoad load : loads) {
            load.prepare();
        }
        puts.awaitThrough(network.validators());
        network.checkRunning();

        FaultSchedule schedule = new FaultSchedule(manifest);
        for (Step step : schedule.nextRound()) {
            take(step, network, faults, puts);
        }
        for (String module : manifest.modules()) {
            try (ConcurrentClients burst = new ConcurrentClients()) {
                beginBurst(burst);
                network.upgradeModule(module);
                burst.awaitAll();
            }
            report("The chain runs " + module + ", and all nodes agree on block " + network.checkRunning() + ".");
        }
        Queue<Step> further = new ArrayDeque<>();
        while (elapsed().toMinutes() < manifest.minutes()) {
            if (further.isEmpty()) {
                further.addAll(schedule.nextRound());
            }
            take(further.remove(), network, faults, puts);
        }

        puts.finish();
        long height = network.checkRunning();
        report(puts.check(network.readers()));
        for (BurstLoad load : loads) {
            report(load.check(network.readers(), height));
        }
    }

    private void take(Step step, TestNetwork network, NetworkFaults faults, AnsweredWrites puts) throws Exception {
        report("Step " + (bursts + 1) + ": " + step + ".");
        try (ConcurrentClients burst = new ConcurrentClients()) {
            beginBurst(burst);
            TimeUnit.MILLISECONDS.sleep(step.leadMillis());
            for (NodeFault fault : step.faults()) {
                faults.begin(fault);
            }
            if (faults.attack().isPresent()) {
                report("  " + faults.attack().get().outlast(puts, step.seconds()));
            } else {
                outlast(step, network, puts);
            }
            long ended = System.nanoTime();
            for (int i = step.faults().size() - 1; i >= 0; i--) {
                faults.end(step.faults().get(i), step);
            }
            network.awaitReady();
            puts.awaitThrough(network.validators());
            long recovery = Duration.ofNanos(System.nanoTime() - ended).toSeconds();
            burst.awaitAll();
            report("  All nodes serve after " + recovery + " s, and agree on block " + network.checkRunning() + ".");
        }
        TimeUnit.SECONDS.sleep(manifest.restSeconds());
    }

    private void beginBurst(ConcurrentClients threads) {
        loads.forEach(load -> load.burst(bursts, threads));
        bursts++;
    }

    /** Waits until the faults are to end. If the other validators are a quorum, they must finalize writes meanwhile. */
    private void outlast(Step step, TestNetwork network, AnsweredWrites puts) throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(step.seconds());
        if (manifest.hasQuorumWithout(step.nodes())) {
            List<TestNode> voters = network.nodes(manifest.votersWithout(step.nodes()));
            try (ConcurrentClients probes = new ConcurrentClients()) {
                if (isolatesOneValidator(step)) {
                    TestNode isolated = network.nodes(step.nodes()).get(0);
                    loads.forEach(load -> load.whileIsolated(isolated, voters.get(0), probes));
                }
                puts.awaitThrough(voters);
                probes.awaitAll();
            }
        }
        TimeUnit.NANOSECONDS.sleep(end - System.nanoTime());
    }

    private static boolean isolatesOneValidator(Step step) {
        return step.faults().size() == 1
                && step.faults().get(0).kind() == Kind.PARTITION
                && step.nodes().size() == 1
                && step.nodes().get(0).isValidator();
    }

    private Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - start);
    }

    private void report(String event) {
        Duration time = elapsed();
        lines.accept(String.format(Locale.ROOT, "%3d:%02d  %s", time.toMinutes(), time.toSecondsPart(), event));
    }
}
