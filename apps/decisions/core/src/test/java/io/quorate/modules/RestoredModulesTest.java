package io.quorate.modules;

import io.quorate.chain.RestoredStateTest;
import org.junit.jupiter.api.Test;

/** network.md, Snapshots: the entries of the built-in modules are checked against the state root like all others. */
class RestoredModulesTest {
    @Test
    void everyChangedEntryIsRefused() {
        BuiltInTestChain chain = RandomChain.fresh();
        for (RandomChain.Step step : RandomChain.steps(3, 40)) {
            chain.block(step.time(), step.transactions());
        }
        RestoredStateTest.assertEveryChangedEntryIsRefused(chain);
    }
}
