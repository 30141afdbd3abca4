package io.quorate.node.health;

import io.quorate.api.rpc.GovernanceAnswers.ModuleLine;
import io.quorate.api.rpc.GovernanceAnswers.Upgrade;
import io.quorate.chain.Chain;
import io.quorate.chain.governance.Configuration;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.proto.GovernanceProto;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.ValidatorSet;
import java.util.Optional;

/** Derives the one record of a scheduled upgrade that RPC, the log and the metrics present. */
public final class UpgradeStatus {
    private UpgradeStatus() {}

    /** The upgrade that is scheduled in a state, and who of a validator set is ready for it. */
    public static Optional<Upgrade> of(Chain chain, ReadableState state, ValidatorSet set) {
        return Configuration.upgrade(state)
                .map(plan -> new Upgrade(
                        plan.getUpgrade().getName(),
                        Proposals.id(plan.getProposal()),
                        plan.getUpgrade().getTime(),
                        plan.getUpgrade().getProtocolVersion(),
                        plan.getUpgrade().getModulesList().stream()
                                .map(UpgradeStatus::module)
                                .toList(),
                        Governors.of(state, set).tally(plan.getReadyList()),
                        chain.unsupported(state, plan.getUpgrade()).map(Rejection::message)));
    }

    private static ModuleLine module(GovernanceProto.Module module) {
        return new ModuleLine(
                module.getName(),
                module.getVersion(),
                Optional.of(module.getJarSha256())
                        .filter(hash -> !hash.isEmpty())
                        .map(Proposals::id),
                Optional.empty());
    }
}
