package io.quorate.simulator.cluster;

import io.quorate.chain.module.Operation;
import io.quorate.chain.module.StateReader;
import io.quorate.chain.store.TableReader;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.simulator.check.Invariant;
import io.quorate.simulator.check.Violation;
import io.quorate.simulator.module.ModuleSetup;
import io.quorate.simulator.module.ModuleWorkload;
import io.quorate.simulator.scheme.SimulatedScheme;
import io.quorate.simulator.time.SeededRandom;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Runs the workload of a user's modules, reports its outcomes, and checks their invariant. */
final class ModuleClients implements ModuleWorkload.Step {
    private static final long MEAN_INTERVAL_MICROS = 50_000;

    private final World world;
    private final ModuleSetup setup;
    private final SimulatedScheme scheme;
    private final SeededRandom random;
    private final Set<TransactionId> pending = new LinkedHashSet<>();
    private boolean stopped;

    ModuleClients(World world, ModuleSetup setup, SimulatedScheme scheme) {
        this.world = world;
        this.setup = setup;
        this.scheme = scheme;
        this.random = SeededRandom.of(world.scenario().seed(), "modules");
    }

    void start() {
        if (!setup.added().isEmpty() && !stopped) {
            setup.workload().step(this);
            world.queue().after(1 + random.below(2 * MEAN_INTERVAL_MICROS), this::start);
        }
    }

    void stop() {
        stopped = true;
    }

    @Override
    public int random(int bound) {
        return random.below(bound);
    }

    @Override
    public StateReader state() {
        List<SimulatedNode> running = world.honest().stream()
                .filter(SimulatedNode::isRunning)
                .filter(node -> node.store().head().isPresent())
                .toList();
        return new TableReader(
                running.isEmpty()
                        ? world.application().genesis(world.genesis()).changes().over(MerkleState.empty())
                        : random.pick(running).store().state());
    }

    @Override
    public BlockTime time() {
        return new BlockTime(world.clients().nowMillis());
    }

    @Override
    public void submit(String sender, Operation... operations) {
        Transaction transaction = world.clients().transaction(scheme.signerOf(sender), operations);
        pending.add(transaction.id());
        world.clients().submit(transaction, world.clients().randomNode());
    }

    void refused(TransactionId transaction, Rejection rejection) {
        if (pending.remove(transaction)) {
            setup.outcomes().accept(rejection.code());
        }
    }

    void finalized(SimulatedNode node, List<TransactionResult> results) {
        for (TransactionResult result : results) {
            if (pending.remove(result.transaction())) {
                setup.outcomes()
                        .accept(result instanceof TransactionResult.Failed failed ? failed.code() : ModuleSetup.OK);
            }
        }
        try {
            setup.invariant().accept(new TableReader(node.store().state()));
        } catch (AssertionError | RuntimeException e) {
            throw new Violation(
                    Invariant.MODULE_INVARIANT, "at height " + node.store().height() + ": " + e.getMessage(), e);
        }
    }
}
