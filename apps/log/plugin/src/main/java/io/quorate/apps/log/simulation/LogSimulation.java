package io.quorate.apps.log.simulation;

import io.quorate.modules.log.LogModule;
import io.quorate.modules.proto.LogProto.SharedLog;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.ModuleSpec;
import io.quorate.simulator.check.BlockCheck;
import io.quorate.simulator.module.ClientContext;
import io.quorate.simulator.module.SimulationPlugin;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.scenario.Scenario;
import io.quorate.simulator.scheme.MemberKeys;
import io.quorate.simulator.time.SeededRandom;
import java.util.List;
import java.util.stream.IntStream;

/** Adds writers of logs to some simulated runs, and checks their histories. These runs have version 1 of the module. */
public final class LogSimulation implements SimulationPlugin {
    /** The name of each member's own log and, after an {@code @}, of the shared one. */
    static final String NAME = "simulated";

    // Both are so small that a short run reaches them.
    static final long RETENTION_MILLIS = 500;
    static final long MAX_BYTES = 1_000;

    private static final int ROUNDS = 20;

    /**
     * Members append to their own logs and to a shared one, and trim them.
     *
     * @param rounds the maximum number of times that they read the chain and send a few calls
     */
    public record Logs(long atMillis, int rounds) implements Fault.OfApplication {}

    @Override
    public BlockCheck newCheck(ChainId chain) {
        return new LogHistoryCheck();
    }

    @Override
    public List<Fault.OfApplication> faults(long seed) {
        return SeededRandom.of(seed, "logs").happens(0.25) ? List.of(new Logs(0, ROUNDS)) : List.of();
    }

    @Override
    public void begin(Fault.OfApplication fault, int number, ClientContext clients) {
        if (fault instanceof Logs logs) {
            new LogWriters(clients, number, logs.rounds()).start();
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
