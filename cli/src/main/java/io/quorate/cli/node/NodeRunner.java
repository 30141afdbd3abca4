package io.quorate.cli.node;

import io.quorate.node.config.KeySource;
import io.quorate.node.config.NodeConfig;
import java.util.function.Supplier;

/** Runs a node until it stops. */
@FunctionalInterface
public interface NodeRunner {
    /**
     * Runs a node, and returns when it has stopped cleanly.
     *
     * @param keys reads or generates the keys; may be called only after the base path is locked
     * @param reloadConfig reads the settings again
     * @throws io.quorate.node.errors.OperatorException if the node cannot start
     */
    void run(NodeConfig config, KeySource keys, Supplier<NodeConfig> reloadConfig) throws InterruptedException;
}
