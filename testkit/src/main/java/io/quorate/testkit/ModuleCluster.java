package io.quorate.testkit;

import com.google.protobuf.Message;
import io.quorate.api.application.Applications;
import io.quorate.api.module.ClassPathModules;
import io.quorate.chain.ModuleErrors;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.module.StateReader;
import io.quorate.protocol.sync.SyncStatus;
import io.quorate.protocol.types.ModuleSpec;
import io.quorate.simulator.Simulation;
import io.quorate.simulator.cluster.RunObserver;
import io.quorate.simulator.cluster.RunResult;
import io.quorate.simulator.fleet.RandomMix;
import io.quorate.simulator.module.ModuleSetup;
import io.quorate.simulator.module.ModuleWorkload;
import io.quorate.simulator.module.RandomCalls;
import io.quorate.simulator.module.SimulationPlugin;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.scenario.Scenario;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/**
 * Runs a module on a simulated cluster of real replicas, in virtual time. Every scenario has a Byzantine validator, a
 * crash and a node that is to be restored from a snapshot, among other faults. A run takes a few seconds.
 *
 * <pre><code>
 * &#64;TestFactory
 * Stream&lt;DynamicTest&gt; survivesFaults() {
 *     return ModuleCluster.of(new Counter())
 *             .workload(step -&gt; step.submit("alice", Operation.of("counter", StringValue.of("visits"))))
 *             .seeds(3);
 * }
 * </code></pre>
 *
 * <p>The module is checked and metered as by {@link ModuleTester}.
 *
 * <p>A sender is a member, such as {@code alice}, or an instance, such as {@code alice/ci}. The cluster admits or
 * registers it before its first transaction.
 *
 * <p>A run fails if two executions of a block differ, the module throws an unexpected exception, an invariant of the
 * module or of consensus does not hold, or no transaction of the workload succeeds. A cluster is immutable, and
 * runs one version of the module.
 */
public final class ModuleCluster {
    private static final long VIEWS = 100;
    private static final int MAX_NODES = 5;
    private static final int MAX_SCENARIOS = 5;
    private static final List<SimulationPlugin> PLUGINS = Applications.all(SimulationPlugin.class);

    private final ChainModule<?, ?, ?, ?> module;
    private final ModuleSpec spec;
    private final ModuleWorkload workload;
    private final Consumer<StateReader> invariant;

    /**
     * What happened in a run.
     *
     * @param outcomes the number of the workload's transactions by their failure code, or {@code OK}
     * @param blocks the height that the chain reached
     * @param byzantine the number of Byzantine validators
     * @param crashes how often a node stopped
     * @param restores how often a node was restored from a snapshot
     */
    public record Report(SortedMap<String, Long> outcomes, long blocks, int byzantine, long crashes, long restores) {}

    private ModuleCluster(
            ChainModule<?, ?, ?, ?> module, ModuleSpec spec, ModuleWorkload workload, Consumer<StateReader> invariant) {
        this.module = module;
        this.spec = spec;
        this.workload = workload;
        this.invariant = invariant;
    }

    /** A cluster with the module's default settings, and calls with random fields. */
    public static <S extends Message> ModuleCluster of(ChainModule<S, ?, ?, ?> module) {
        return of(module, module.schema().settings());
    }

    /** A cluster with these settings, and calls with random fields. */
    public static <S extends Message> ModuleCluster of(ChainModule<S, ?, ?, ?> module, S settings) {
        return new ModuleCluster(
                ClassPathModules.metered(module),
                module.schema().spec(settings),
                new RandomCalls(List.of(module.schema())),
                state -> {});
    }

    /** The same with this workload in place of the previous one. */
    public ModuleCluster workload(ModuleWorkload calls) {
        return new ModuleCluster(module, spec, calls, invariant);
    }

    /** The same with one more assertion about the final states of honest nodes. */
    public ModuleCluster invariant(Consumer<StateReader> assertion) {
        return new ModuleCluster(module, spec, workload, invariant.andThen(assertion));
    }

    /** A test for each seed from 1 to {@code count}, to return from a {@code @TestFactory}. */
    public Stream<DynamicTest> seeds(int count) {
        return LongStream.rangeClosed(1, count)
                .mapToObj(seed -> DynamicTest.dynamicTest("seed " + seed, () -> run(seed)));
    }

    /**
     * Runs the scenario of a seed. Its node may join before there is any snapshot, and in that case further scenarios
     * follow, up to five in all. The report is that of the last one. Equal seeds give equal runs.
     */
    public Report run(long seed) {
        Iterator<Scenario> scenarios = scenarios(seed).limit(MAX_SCENARIOS).iterator();
        Report report;
        do {
            report = run(seed, scenarios.next());
        } while (report.restores() == 0 && scenarios.hasNext());
        return report;
    }

    private Report run(long seed, Scenario scenario) {
        SortedMap<String, Long> outcomes = new TreeMap<>();
        Recording recording = new Recording();
        List<ModuleSpec> specs = Stream.concat(Applications.modules().specs().stream(), Stream.of(spec))
                .toList();
        RunResult result = Simulation.run(
                scenario,
                List.of(recording),
                new ModuleSetup(
                        Applications.modules(),
                        PLUGINS,
                        specs,
                        List.of(module),
                        workload,
                        invariant,
                        outcome -> outcomes.merge(outcome, 1L, Long::sum),
                        recording));
        result.violation().ifPresent(violation -> {
            throw new AssertionError(
                    "seed " + seed + ": " + violation.invariant().text() + ": " + violation.getMessage(), violation);
        });
        recording.exception.ifPresent(exception -> {
            throw new AssertionError("seed " + seed + ": the module threw " + exception, exception);
        });
        if (!outcomes.containsKey(ModuleSetup.OK)) {
            throw new AssertionError(
                    "seed " + seed + ": no transaction succeeded, so give a workload with valid calls: " + outcomes);
        }
        return new Report(
                outcomes, result.height(), result.scenario().faulty().size(), result.crashes(), recording.restores);
    }

    /** The simulator's own scenarios, from a point that the seed chooses, that have all three faults. */
    private static Stream<Scenario> scenarios(long seed) {
        return LongStream.iterate(seed * 1_000_003, next -> next + 1)
                .mapToObj(next -> RandomMix.of(next, VIEWS, PLUGINS))
                .filter(each -> each.allNodes() <= MAX_NODES
                        && !each.faulty().isEmpty()
                        && each.pruning().isPresent())
                // A random attack on the protocol may flood, which takes long and shows nothing about a module.
                .filter(each -> each.faults().stream().noneMatch(Fault.Move.class::isInstance))
                .filter(each -> each.faults().stream().anyMatch(Fault.Crash.class::isInstance))
                .filter(each -> each.faults().stream().anyMatch(Fault.SnapshotJoin.class::isInstance));
    }

    private static final class Recording implements RunObserver, ModuleErrors {
        private Optional<Throwable> exception = Optional.empty();
        private long restores;

        @Override
        public void onException(String name, String method, Throwable thrown) {
            exception = exception.or(() -> Optional.of(thrown));
        }

        @Override
        public boolean hasSeenEnough() {
            return exception.isPresent();
        }

        @Override
        public void syncing(long now, int machine, SyncStatus status) {
            restores += status instanceof SyncStatus.Restored ? 1 : 0;
        }
    }
}
