package io.quorate.node.runtime;

import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.NodeKeys;
import io.quorate.node.runtime.core.ReplicaThread;
import io.quorate.node.runtime.core.TimerQueue;
import io.quorate.protocol.port.Observer;
import io.quorate.protocol.replica.Replica;
import io.quorate.protocol.replica.ReplicaConfig;
import io.quorate.protocol.replica.ReplicaPorts;
import java.util.List;
import java.util.Optional;

/** Creates the replica with the node's implementations of its ports, and the thread that runs it. */
final class ReplicaWiring {
    final EpochEvents epochs;
    final ReplicaThread thread;

    ReplicaWiring(
            NodeContext node,
            StorageWiring storage,
            MonitoringWiring monitoring,
            ChainWiring execution,
            PeerWiring peers,
            ClientWiring clients,
            TimerThread events,
            Resources resources) {
        NodeConfig config = node.config;
        NodeKeys keys = storage.keys;
        TimerQueue timers = new TimerQueue(System::nanoTime);
        Observer observer = new Observers(
                resources.add(monitoring.reports),
                monitoring.observers(),
                List.of(
                        peers.certified,
                        peers.verifierPool,
                        clients.intake,
                        clients.backlog,
                        clients.finalityWaiters,
                        node.termination));
        ReplicaConfig replicaConfig = new ReplicaConfig(node.genesis, node.mempool)
                .withDoppelgangerCheck(config.voting().doppelgangerCheck())
                .withBlockMemory(config.memory().blocks())
                .openingWith(new DevelopmentUpgrade(node.genesis)::transactions)
                .haltingAt(config.voting().haltHeight());
        ReplicaPorts ports = new ReplicaPorts(
                peers.responses,
                peers.network.peerLimits(),
                peers.verifierPool.queues(),
                timers,
                storage.store,
                monitoring.instruments.timed(storage.journal, storage.store.pendingWrite()),
                execution.chain,
                keys.consensus(),
                Optional.of(keys.node().signer()),
                observer);
        Replica replica = new Replica(replicaConfig, ports, execution.verifier);
        this.epochs = new EpochEvents(
                node.published,
                peers.network,
                peers.verifierPool,
                monitoring.instruments,
                keys.consensus(),
                events.executor());
        this.thread = new ReplicaThread(
                replica,
                node.published,
                node.inbox,
                timers,
                System::currentTimeMillis,
                epochs::onNextEpoch,
                node.termination::fail);
    }
}
