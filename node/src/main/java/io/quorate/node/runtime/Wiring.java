package io.quorate.node.runtime;

import io.quorate.api.module.LoadedChain;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.network.p2p.identity.NodeKey;
import io.quorate.node.config.Chains;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.NodeKeys;
import io.quorate.node.health.SnapshotProgress;
import io.quorate.node.log.StartupLog;
import io.quorate.node.metrics.SnapshotMetrics;
import io.quorate.node.signer.SignerClient;
import io.quorate.node.snapshot.SnapshotService;
import io.quorate.protocol.sync.SyncStatus;
import io.quorate.protocol.types.Height;
import io.quorate.storage.snapshot.Snapshots;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Creates the subsystems of a node in order, and starts them. Each subsystem gets those that were created before it.
 * The network and the replica's thread start last, when everything that they call exists. The node closes its resources
 * in the opposite order.
 */
final class Wiring {
    final NodeContext node;
    final StorageWiring storage;
    final Optional<SignerClient> signer;
    final MonitoringWiring monitoring;
    final ChainWiring execution;
    final PeerWiring peers;
    final ClientWiring clients;
    final Maintenance maintenance;
    final SnapshotService snapshots;
    final PeerAdmission admission;

    /** Makes the node read its admission policy again soon. Final blocks do so by themselves. */
    final Runnable requestAdmissionRefresh;

    /**
     * Starts a node.
     *
     * @param consensusStart runs the task that starts the replica and snapshot sync
     * @param resources collects everything that is opened; the caller closes it, also if this constructor fails
     */
    Wiring(
            NodeConfig config,
            Supplier<NodeKeys> keySource,
            Executor consensusStart,
            BiConsumer<String, SnapshotProgress> onLongStep,
            Resources resources) {
        this.node = new NodeContext(config);
        LoadedChain loaded = Chains.load(node.genesis, config.modules());
        SignatureScheme scheme = Chains.votes(node.genesis);
        this.storage = new StorageWiring(node, loaded, scheme, keySource, onLongStep, resources);
        // The signer is dialled early, so that the first handshakes with peers usually prove the consensus key already.
        this.signer = dialSigner(scheme).map(resources::add);
        TimerThread events = resources.add(TimerThread.named("events"));
        this.monitoring = new MonitoringWiring(node, storage, signer, resources);
        this.execution = new ChainWiring(node, loaded, scheme, storage, monitoring);
        this.peers = new PeerWiring(node, storage.keys, storage.store, execution, monitoring.names, resources);
        this.clients = new ClientWiring(node, storage.store, execution, monitoring.health, events);
        this.maintenance = resources.add(createMaintenance());
        logStart();
        ReplicaWiring replica =
                new ReplicaWiring(node, storage, monitoring, execution, peers, clients, events, resources);
        this.snapshots = resources.add(createSnapshotService());
        this.admission = new PeerAdmission(
                node.config, peers.network, storage.store, node.published::sets, monitoring.health::isOutdated);
        start(replica, consensusStart, resources);
        this.requestAdmissionRefresh = followState(resources.add(TimerThread.named("admission")), admission::refresh);
        new PeriodicChecks(this).start(events, resources);
        // Added again, so that the checks end before the parts that they watch, and do not take the stop for a fault.
        resources.add(events);
    }

    /**
     * Runs a reader of the final state once, and then after final blocks, at most once in
     * {@link PeriodicChecks#INTERVAL}.
     *
     * @return an action that requests a further run
     */
    Runnable followState(TimerThread thread, Runnable reader) {
        Runnable request = thread.onRequest(PeriodicChecks.INTERVAL, reader);
        clients.finalityWaiters.onDurable(request);
        request.run();
        return request;
    }

    private Optional<SignerClient> dialSigner(SignatureScheme scheme) {
        return node.config
                .voting()
                .signer()
                .map(address -> SignerClient.start(
                        address,
                        NodeKey.of(storage.keys.node().seed()),
                        node.genesis.chain(),
                        scheme,
                        storage.keys.consensus(),
                        node.inbox::offer));
    }

    private Maintenance createMaintenance() {
        return new Maintenance(
                storage.store,
                new Snapshots(storage.base, storage.store, node.genesis.chain()),
                clients.finalityWaiters::durable,
                node::blockInterval,
                node.config.storage(),
                ThreadLocalRandom.current().nextDouble());
    }

    private void logStart() {
        StartupLog.write(
                node.config,
                storage.store.head().map(head -> head.epoch().set()).orElseGet(node.genesis::validators),
                monitoring.names,
                execution.votes,
                storage.keys.consensus());
    }

    private SnapshotService createSnapshotService() {
        return new SnapshotService(
                storage.sync,
                () -> node.published.snapshot().rules(),
                storage.store,
                peers.network,
                peers.responses,
                this::onSyncStatus,
                node.termination::fail);
    }

    private void onSyncStatus(SyncStatus status) {
        monitoring.health.onSyncStatus(status, storage.sync.progress());
        node.termination.onSyncStatus(status);
    }

    private void start(ReplicaWiring replica, Executor consensusStart, Resources resources) {
        snapshots.serve(
                storage.store,
                node.config.storage().servedSnapshotInterval(),
                node.config.storage().snapshotSpacing());
        resources.add(replica.thread::stop);

        monitoring
                .instruments
                .metrics()
                .show(new NodeLevels(node.published, peers.network, storage.store, node.limits, node.inbox).levels());
        monitoring
                .instruments
                .metrics()
                .showOverdue(() ->
                        monitoring.health.isOutdated(node.published.snapshot().head()));
        monitoring.instruments.metrics().showDisk(storage.diskMonitor::health);
        monitoring.instruments.metrics().showDatabase(storage.store::reads, storage.store::snapshots);
        monitoring
                .instruments
                .metrics()
                .showSnapshots(
                        maintenance::savedSnapshots,
                        maintenance::failedSnapshots,
                        () -> snapshots.offered().orElse(Height.ZERO).number());
        SnapshotMetrics.show(
                storage.sync.progress(), monitoring.instruments.metrics().registry());
        replica.epochs.onStart();
        // The members' keys are read before the port opens, so that the first handshakes are judged by them.
        admission.refresh();
        peers.start(node, monitoring, snapshots, resources);
        signer.ifPresent(client -> resources.add(client.watchKeys(replica.epochs::onSignerKeys)));
        consensusStart.execute(() -> {
            replica.thread.start();
            snapshots.start();
        });
    }
}
