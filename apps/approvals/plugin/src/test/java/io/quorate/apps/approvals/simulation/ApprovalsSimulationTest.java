package io.quorate.apps.approvals.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.application.Applications;
import io.quorate.chain.module.Operation;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.modules.approvals.ApprovalsModule;
import io.quorate.modules.proto.ApprovalsProto.Call;
import io.quorate.modules.statements.VoterKey;
import io.quorate.protocol.types.ChainId;
import io.quorate.simulator.module.ModuleSetup;
import io.quorate.simulator.module.SimulationPlugin;
import io.quorate.simulator.scheme.NamedKeys;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A call that is valid at any balance must not count against the budget, or the check would fail a correct chain. */
class ApprovalsSimulationTest {
    private final ModuleSetup setup = ModuleSetup.of(Applications.modules(), Applications.all(SimulationPlugin.class));

    @Test
    void aRevocationIsPrepaidAndAPublicationIsNot() {
        SimulatedPolicy policy = new SimulatedPolicy(new ChainId(Hash.ZERO), "acme/policy", List.of("acme"));
        VoterKey key = VoterKey.of(
                NamedKeys.signer(SignatureSchemes.ed25519(), "stolen").publicKey());

        assertThat(isPrepaid(ApprovalsModule.NAME, policy.reportStolen(key))).isTrue();
        assertThat(isPrepaid(ApprovalsModule.NAME, policy.publish())).isFalse();
        assertThat(isPrepaid("other", policy.reportStolen(key))).isFalse();
    }

    private boolean isPrepaid(String module, Call call) {
        return setup.isPrepaid(Operation.of(module, call).encode());
    }
}
