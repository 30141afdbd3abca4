package io.quorate.simulator.check;

import io.quorate.chain.module.StateReader;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.TransactionResult;
import java.util.List;

/** A check of the final chain of one run. It may keep state, and is called on the thread of that run. */
@FunctionalInterface
public interface BlockCheck {
    /**
     * Takes the next final block, with one result for each of its transactions. Each height from 1 on comes once.
     *
     * @throws Violation if an invariant does not hold
     */
    void add(Block block, List<TransactionResult> results);

    /**
     * Takes an honest node's state after the block that was added last. A height may come several times, or not at all.
     *
     * @throws Violation if an invariant does not hold
     */
    default void checkState(StateReader state) {}
}
