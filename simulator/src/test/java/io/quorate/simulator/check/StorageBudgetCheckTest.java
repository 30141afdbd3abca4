package io.quorate.simulator.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.port.BlockStore.Commit;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.simulator.Simulation;
import io.quorate.simulator.cluster.RunObserver;
import io.quorate.simulator.scenario.ChainSettings;
import io.quorate.simulator.scenario.ClientLoad;
import io.quorate.simulator.scenario.Conditions;
import io.quorate.simulator.scenario.Delays;
import io.quorate.simulator.scenario.Scenario;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A call that is valid at any balance must not count against the budget, or the check would fail a correct chain. */
class StorageBudgetCheckTest implements RunObserver {
    private boolean checked;

    @Test
    void aPrepaidCallIsFreeOnlyIfItSucceeds() {
        Scenario writes = new Scenario(
                1,
                List.of(1L),
                List.of(),
                Conditions.healthy(Delays.LAN),
                List.of(),
                new ChainSettings(250, 1_000, 20_000),
                ClientLoad.DEMO,
                5);

        assertThat(Simulation.run(writes, this).violation()).isEmpty();
        assertThat(checked).isTrue();
    }

    @Override
    public void committed(Commit commit, ReadableState state) {
        for (Transaction write : commit.block().transactions()) {
            TransactionResult ok = new TransactionResult.Ok(write.id(), List.of());
            TransactionResult failed = new TransactionResult.Failed(write.id(), 0, "kv", "REFUSED", new byte[0]);
            assertThat(StorageBudgetCheck.payer(state, write, ok, call -> true)).isEmpty();
            assertThat(StorageBudgetCheck.payer(state, write, failed, call -> true))
                    .isPresent();
            assertThat(StorageBudgetCheck.payer(state, write, ok, call -> false))
                    .isPresent();
            checked = true;
        }
    }

    @Override
    public boolean hasSeenEnough() {
        return checked;
    }
}
