package io.quorate.node.config;

import io.quorate.crypto.keystore.ScryptCost;
import io.quorate.node.errors.Problems;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Gives a starting node its keys. {@link #get} may generate some, so it is called only once the base path is locked.
 */
@FunctionalInterface
public interface KeySource extends Supplier<NodeKeys> {
    /** Adds the problems that {@link #get} would meet, as far as they can be found without writing. */
    default void check(Problems problems) {}

    /**
     * The keys in the node's keystore, or the development keys that its settings name. New keys are encrypted at this
     * cost.
     */
    static KeySource of(NodeConfig config, Map<String, String> environment, ScryptCost cost) {
        return new KeySource() {
            @Override
            public NodeKeys get() {
                return NodeKeys.load(config, environment, cost);
            }

            @Override
            public void check(Problems problems) {
                NodeKeys.check(config, environment, problems);
            }
        };
    }
}
