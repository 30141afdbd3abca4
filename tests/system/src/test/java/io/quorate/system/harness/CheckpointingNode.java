package io.quorate.system.harness;

import io.quorate.cli.Program;
import io.quorate.cli.node.NodeRunner;
import io.quorate.cli.terminal.Terminal;
import io.quorate.node.cluster.TestKeyCost;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.daemon.Daemon;
import io.quorate.storage.rocks.RocksLimits;

/**
 * A node that writes checkpoints of its state all the time, so that crashes hit them: under load, each second or more
 * often.
 */
public final class CheckpointingNode {
    private static final long CHECKPOINT_BYTES = 64 << 10;

    private CheckpointingNode() {}

    public static void main(String[] arguments) {
        NodeRunner runner =
                (config, keys, reloadConfig) -> Daemon.run(withFrequentCheckpoints(config), keys, reloadConfig);
        System.exit(Program.run(arguments, Terminal.system(), runner, TestKeyCost.CHEAP));
    }

    private static NodeConfig withFrequentCheckpoints(NodeConfig usual) {
        RocksLimits limits = usual.storeLimits();
        return new NodeConfig(
                usual.genesis(),
                usual.modules(),
                usual.identity(),
                usual.storage(),
                usual.network(),
                usual.voting(),
                usual.rpc(),
                usual.metrics(),
                usual.settings(),
                usual.log(),
                usual.memory(),
                new RocksLimits(limits.cacheBytes(), limits.writeBufferBytes(), CHECKPOINT_BYTES, limits.openFiles()),
                usual.uplinkMegabits());
    }
}
