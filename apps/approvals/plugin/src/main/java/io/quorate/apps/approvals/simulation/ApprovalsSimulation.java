package io.quorate.apps.approvals.simulation;

import io.quorate.chain.module.Operation;
import io.quorate.modules.approvals.ApprovalsModule;
import io.quorate.modules.proto.ApprovalsProto.Call;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.ModuleSpec;
import io.quorate.simulator.check.BlockCheck;
import io.quorate.simulator.module.ClientContext;
import io.quorate.simulator.module.SimulationPlugin;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.scenario.Scenario;
import io.quorate.simulator.time.SeededRandom;
import java.util.List;

/** Adds the users of a policy to some simulated runs, and checks that a request's name stands for one artifact. */
public final class ApprovalsSimulation implements SimulationPlugin {
    private static final int ROUNDS = 30;

    /**
     * People request, vote and amend under a policy, and thieves steal their keys. They go on after the network has
     * healed, for as long as the other clients.
     *
     * @param rounds the maximum number of times that they read the chain and send a few calls
     */
    public record Approvals(long atMillis, int rounds) implements Fault.OfApplication {}

    @Override
    public BlockCheck newCheck(ChainId chain) {
        return new ArtifactCheck()::add;
    }

    /** Only a quarter of the seeds get approvals, because their signatures are real and take time to check. */
    @Override
    public List<Fault.OfApplication> faults(long seed) {
        return SeededRandom.of(seed, "policy").happens(0.25) ? List.of(new Approvals(0, ROUNDS)) : List.of();
    }

    @Override
    public void begin(Fault.OfApplication fault, int number, ClientContext clients) {
        if (fault instanceof Approvals approvals) {
            new ApprovalClients(clients, number, approvals.rounds()).start();
        }
    }

    /** In a scenario with approvals, an attempt can be pruned soon enough for a run to see it. */
    @Override
    public ModuleSpec configure(Scenario scenario, ModuleSpec spec) {
        if (!spec.name().equals(ApprovalsModule.NAME)
                || scenario.faults().stream().noneMatch(Approvals.class::isInstance)) {
            return spec;
        }
        return ApprovalsModule.SCHEMA.spec(ApprovalsModule.SCHEMA.settings().toBuilder()
                .setRetentionSeconds(ApprovalWorkload.RETENTION.toSeconds())
                .build());
    }

    /** approvals.md, Costs */
    @Override
    public boolean isPrepaid(byte[] operation) {
        if (!Operation.isFor(ApprovalsModule.NAME, operation)) {
            return false;
        }
        Call call = ArtifactCheck.call(operation);
        return call.hasOppose() || call.hasCancel() || call.hasRevoke();
    }
}
