package io.quorate.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.port.Application;
import io.quorate.protocol.replica.Replica;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.simulator.module.ModuleSetup;
import io.quorate.simulator.scenario.ChainSettings;
import io.quorate.simulator.scenario.ClientLoad;
import io.quorate.simulator.scenario.Conditions;
import io.quorate.simulator.scenario.Delays;
import io.quorate.simulator.scenario.Scenario;
import io.quorate.simulator.scheme.SimulatedScheme;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A simulated cluster that a test controls: the test starts and stops nodes, cuts links and submits transactions. All
 * invariants of {@link io.quorate.simulator.check.Checker} are checked meanwhile.
 */
final class Cluster implements RunObserver {
    private static final Duration FOREVER = Duration.ofDays(1_000);

    final World world;
    /** The nodes that may stop at their halt height, in order. */
    final List<Integer> halted = new ArrayList<>();
    /** The nodes that hold evidence against a validator. */
    final Set<Integer> evidenceHolders = new TreeSet<>();
    /** The node at which the last message arrived. */
    int lastReceiver;

    /** A healthy cluster with delays of 1 to 5 ms and epochs of 20 s. */
    Cluster(long seed, long... powers) {
        this(scenario(seed, "1..5ms", 0, 20_000, powers));
    }

    Cluster(Scenario scenario) {
        this(scenario, ledger -> ledger);
    }

    Cluster(Scenario scenario, UnaryOperator<Application> application) {
        this(scenario, application, ModuleSetup.PLATFORM);
    }

    private Cluster(Scenario scenario, UnaryOperator<Application> application, ModuleSetup modules) {
        this.world = new World(scenario, List.of(this), application, Optional.empty(), modules);
    }

    /** A cluster that goes on when its modules give different results, as real nodes do. */
    static Cluster withoutDeterminismCheck(Scenario scenario, ModuleSetup modules) {
        Genesis genesis = new Cluster(scenario, checked -> checked, modules).world.genesis();
        SimulatedScheme scheme = new SimulatedScheme(scenario.seed());
        Cluster cluster = new Cluster(scenario, checked -> modules.chain(genesis, scheme, scheme), modules);
        cluster.world.checker().expectDifferentResults();
        return cluster;
    }

    static Scenario scenario(long seed, String delays, double loss, long epochMillis, long... powers) {
        return new Scenario(
                seed,
                Arrays.stream(powers).boxed().toList(),
                List.of(),
                new Conditions(Delays.parse(delays), loss, 0, 0),
                List.of(),
                new ChainSettings(250, 1_000, epochMillis),
                new ClientLoad(false, 0),
                0);
    }

    @Override
    public void delivered(long now, int from, int to, Message message) {
        lastReceiver = to;
    }

    @Override
    public void halted(long now, int machine, Height height) {
        halted.add(machine);
    }

    @Override
    public void evidenceFound(long now, int machine, Evidence evidence) {
        evidenceHolders.add(machine);
    }

    SimulatedNode node(int number) {
        return world.machine(number);
    }

    Replica replica(int node) {
        return node(node).replica().orElseThrow();
    }

    Cluster startAll() {
        world.machines().forEach(SimulatedNode::start);
        return this;
    }

    Cluster start(int... nodes) {
        Arrays.stream(nodes).forEach(node -> node(node).start());
        return this;
    }

    /** Kills nodes, which stay down until the test starts them. */
    void stop(int... nodes) {
        Arrays.stream(nodes).forEach(node -> node(node).kill(false, FOREVER, "is stopped"));
    }

    void runFor(Duration time) {
        boolean[] over = {false};
        world.queue().after(time.toMillis() * 1_000, () -> over[0] = true);
        while (!over[0]) {
            world.queue().step();
        }
    }

    /** Runs until the condition holds. Fails if it does not within this virtual time. */
    void runUntil(Duration atMost, BooleanSupplier condition) {
        long end = world.queue().now() + atMost.toMillis() * 1_000;
        while (!condition.getAsBoolean()) {
            assertThat(world.queue().next())
                    .as(() -> "seed %s: not within %s; %s"
                            .formatted(world.scenario().seed(), atMost, describe()))
                    .isLessThanOrEqualTo(end);
            world.queue().step();
        }
    }

    private String describe() {
        return running()
                .map(node -> "node " + node.number() + ": "
                        + node.replica().orElseThrow().snapshot())
                .collect(Collectors.joining("\n"));
    }

    private Stream<SimulatedNode> running() {
        return world.machines().stream().filter(SimulatedNode::isRunning);
    }

    long height(int node) {
        return node(node).store().height().number();
    }

    /** The lowest height of the running nodes. */
    long lowestHeight() {
        return running().mapToLong(node -> node.store().height().number()).min().orElseThrow();
    }

    /** The lowest epoch of the running nodes. */
    long lowestEpoch() {
        return running()
                .mapToLong(node ->
                        node.replica().orElseThrow().epochSets().latest().number())
                .min()
                .orElseThrow();
    }

    /** A client submits a transaction to a node. */
    TransactionId submit(int node) {
        return world.clients().submitMarkers(List.of(node(node))).get(0);
    }

    /** Whether a transaction is final on all running nodes. */
    boolean isFinal(TransactionId transaction) {
        return running().allMatch(node -> node.store().locate(transaction).isPresent());
    }

    /** The votes that a node sent, without repetitions. */
    List<VoteSubject> votes(int node) {
        return world.checker().sentBy(node);
    }

    /** Loses all messages between these nodes and the others, until the network heals. */
    void separate(Integer... nodes) {
        List<Integer> side = List.of(nodes);
        for (SimulatedNode one : world.machines()) {
            for (SimulatedNode other : world.machines()) {
                if (side.contains(one.number()) != side.contains(other.number())) {
                    world.network().cut(one.number(), other.number());
                }
            }
        }
    }
}
