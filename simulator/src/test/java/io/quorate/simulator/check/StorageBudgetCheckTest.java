package io.quorate.simulator.check;

import io.quorate.simulator.cluster.Cluster;
import io.quorate.simulator.scheme.MemberKeys;
import io.quorate.apps.approvals.simulation.SimulatedPolicy;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.module.Operation;
import io.quorate.modules.approvals.ApprovalsModule;
import io.quorate.modules.proto.ApprovalsProto.Call;
import io.quorate.modules.statements.VoterKey;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A call that is valid at any balance must not count against the budget, or the check would fail a correct chain. */
class StorageBudgetCheckTest {
    private final Cluster cluster = new Cluster(1, 1).startAll();
    private final MemberKeys member = cluster.world.keys().member(0);

    @Test
    void aPrepaidCallIsFreeOnlyIfItSucceeds() {
        SimulatedPolicy policy =
                new SimulatedPolicy(cluster.world.genesis().chain(), member.name("policy"), List.of(member.name()));
        Call revocation = policy.reportStolen(VoterKey.of(member.spare().publicKey()));

        assertThat(isCharged(revocation, true)).isFalse();
        assertThat(isCharged(revocation, false)).isTrue();
        assertThat(isCharged(policy.publish(), true)).isTrue();
    }

    private boolean isCharged(Call call, boolean succeeds) {
        Transaction transaction =
                cluster.world.clients().transaction(member.operator(), Operation.of(ApprovalsModule.NAME, call));
        TransactionResult result = succeeds
                ? new TransactionResult.Ok(transaction.id(), List.of())
                : new TransactionResult.Failed(
                        transaction.id(), 0, ApprovalsModule.NAME, "NO_SUCH_POLICY", new byte[0]);
        return StorageBudgetCheck.payer(cluster.node(0).store().state(), transaction, result)
                .isPresent();
    }
}
