package io.quorate.apps.log.simulation;

import io.quorate.chain.module.StateReader;
import io.quorate.modules.log.LogModule;
import io.quorate.modules.proto.LogProto.SharedLog;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.ModuleSpec;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.simulator.check.BlockCheck;
import io.quorate.simulator.module.ClientContext;
import io.quorate.simulator.module.SimulationPlugin;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.scenario.Scenario;
import io.quorate.simulator.scheme.MemberKeys;
import io.quorate.simulator.time.SeededRandom;
import java.util.List;
import java.util.stream.IntStream;

/** Adds writers of logs to some simulated runs, and checks their histories. */
public final class LogSimulation implements SimulationPlugin {
    /** The name of each member's own log and, after an {@code @}, of the shared one. */
    static final String NAME = "simulated";

    // Both are so small that a short run reaches them.
    static final long RETENTION_MILLIS = 500;
    static final long MAX_BYTES = 1_000;

    private static final int ROUNDS = 20;

    /**
     * Members append to their own logs and to a shared one, and trim them. The run has version 1 of the module.
     *
     * @param rounds the maximum number of times that they read the chain and send a few calls
     */
    public record Logs(long atMillis, int rounds) implements Fault.OfApplication {}

    /**
     * Members send the batches of producers out of order and again, and trim their logs. It does nothing in a run that has {@link Logs}.
     *
     * @param batches of each member
     */
    public record Batches(long atMillis, int batches) implements Fault.OfApplication {}

    @Override
    public BlockCheck newCheck(ChainId chain) {
        List<BlockCheck> checks = List.of(new LogHistoryCheck(), new ProducerCheck());
        return new BlockCheck() {
            @Override
            public void add(Block block, List<TransactionResult> results) {
                checks.forEach(check -> check.add(block, results));
            }

            @Override
            public void checkState(StateReader state) {
                checks.forEach(check -> check.checkState(state));
            }
        };
    }

    @Override
    public List<Fault.OfApplication> faults(long seed) {
        SeededRandom random = SeededRandom.of(seed, "logs");
        if (random.happens(0.25)) {
            return List.of(new Logs(0, ROUNDS));
        }
        return random.happens(0.25) ? List.of(new Batches(0, ROUNDS)) : List.of();
    }

    @Override
    public void begin(Fault.OfApplication fault, int number, ClientContext clients) {
        if (fault instanceof Logs logs) {
            new LogWriters(clients, number, logs.rounds()).start();
        } else if (fault instanceof Batches batches
                && clients.scenario().faults().stream().noneMatch(Logs.class::isInstance)) {
            new BatchWriter(clients, clients.steadyMember(), batches.batches()).start();
            MemberKeys last = clients.member(clients.scenario().nodes() - 1);
            if (!last.name().equals(clients.steadyMember().name())) {
                new BatchWriter(clients, last, batches.batches()).start();
            }
        }
    }

    @Override
    public ModuleSpec configure(Scenario scenario, ModuleSpec spec) {
        if (!spec.name().equals(LogModule.NAME) || scenario.faults().stream().noneMatch(Logs.class::isInstance)) {
            return spec;
        }
        SharedLog.Builder shared = SharedLog.newBuilder().setName("@" + NAME).setRetentionMillis(RETENTION_MILLIS);
        IntStream.range(0, scenario.nodes()).mapToObj(MemberKeys::nameOf).forEach(shared::addMembers);
        return LogModule.SCHEMA.spec(LogModule.SCHEMA.settings().toBuilder()
                .setMaxBytes(MAX_BYTES)
                .addShared(shared)
                .build());
    }
}
