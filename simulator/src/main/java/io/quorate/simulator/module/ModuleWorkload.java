package io.quorate.simulator.module;

import io.quorate.chain.module.Operation;
import io.quorate.chain.module.StateReader;
import io.quorate.protocol.types.BlockTime;
import java.util.List;

/**
 * The calls that simulated clients send, usually written as a lambda. It must draw all randomness from the step, so
 * that a seed repeats a run.
 */
@FunctionalInterface
public interface ModuleWorkload {
    /** Submits some transactions, or none. Called about twenty times a second of virtual time. */
    void step(Step step);

    /** What a client can do at one moment. */
    interface Step {
        /** A random number from 0 to {@code bound - 1}. */
        int random(int bound);

        /** A random one of the options. */
        default <T> T pick(List<T> options) {
            return options.get(random(options.size()));
        }

        /** The final state of one honest node, which may be behind the others. */
        StateReader state();

        /** The client's clock. */
        BlockTime time();

        /**
         * Sends a transaction to a random node. It may fail, or be lost.
         *
         * @param sender a member such as {@code acme}, whose operator key signs, or an instance such as
         *     {@code acme/ci}. The key is {@code SimulatedScheme.account(sender)}. A new sender is first admitted as
         *     a member or registered as an instance, and its transactions wait for that
         */
        void submit(String sender, Operation... operations);
    }
}
