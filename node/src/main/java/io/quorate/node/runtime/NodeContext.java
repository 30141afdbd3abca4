package io.quorate.node.runtime;

import io.quorate.network.transport.Clocks;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.memory.MemoryBudget;
import io.quorate.node.runtime.core.Published;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.mempool.MempoolConfig;
import io.quorate.protocol.scheduling.Inbox;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Parameters;
import java.time.Duration;

/**
 * What all subsystems of a node share: the configuration, the limits, and the ways to and from the replica's thread.
 */
final class NodeContext {
    final NodeConfig config;
    final Genesis genesis;
    final LimitTree limits;
    final MempoolConfig mempool;
    final Inbox inbox;
    final Published published = new Published();
    final Termination termination = new Termination();

    NodeContext(NodeConfig config) {
        this.config = config;
        this.genesis = config.genesis();
        this.limits = new LimitTree(Clocks.system(), config.memory().nodeSize(config.uplinkMegabits()));
        this.inbox = new Inbox(limits);
        this.mempool = mempool(config.memory());
    }

    /**
     * Returns the limits of the mempool. It holds a few seconds of a typical network's throughput, because more pending
     * transactions would only wait longer, and at least one block.
     */
    static MempoolConfig mempool(MemoryBudget memory) {
        return new MempoolConfig(10_000, memory.scale(32L << 20, Parameters.MAX_LIMITS.bytes()), 4_000);
    }

    /** Returns the block interval of the current epoch. */
    Duration blockInterval() {
        return published.snapshot().rules().parameters().blockInterval();
    }

    /** Returns the Delta of the current epoch. */
    Duration delta() {
        return published.snapshot().rules().parameters().delta();
    }
}
