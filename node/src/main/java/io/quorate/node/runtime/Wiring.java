package io.quorate.node.runtime;

import io.quorate.api.module.LoadedChain;
import io.quorate.api.rpc.GovernanceAnswers.Upgrade;
import io.quorate.chain.Chain;
import io.quorate.chain.ChainQueries;
import io.quorate.chain.staking.ValidatorAccount;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.network.limits.DiskReserve;
import io.quorate.network.limits.LimitTree;
import io.quorate.network.limits.Resource;
import io.quorate.network.limits.ResourceScope;
import io.quorate.network.memory.FullCollections;
import io.quorate.network.memory.MemoryBudget;
import io.quorate.network.p2p.PeerNetwork;
import io.quorate.network.p2p.identity.NodeKey;
import io.quorate.network.transport.Clocks;
import io.quorate.node.config.Chains;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.NodeKeys;
import io.quorate.node.health.DiskMonitor;
import io.quorate.node.health.HealthMonitor;
import io.quorate.node.health.MemberProblem;
import io.quorate.node.health.NodeHealth;
import io.quorate.node.health.Progress;
import io.quorate.node.health.RecentObserver;
import io.quorate.node.health.UpgradeStatus;
import io.quorate.node.health.ValidatorActivity;
import io.quorate.node.health.ValidatorNames;
import io.quorate.node.log.DiskLog;
import io.quorate.node.log.HealthLog;
import io.quorate.node.log.LogObserver;
import io.quorate.node.log.ModuleErrorLog;
import io.quorate.node.log.PeerLog;
import io.quorate.node.log.StartupLog;
import io.quorate.node.log.UpgradeLog;
import io.quorate.node.metrics.Instrumentation;
import io.quorate.node.runtime.clients.BacklogLimit;
import io.quorate.node.runtime.clients.FinalityWaiters;
import io.quorate.node.runtime.clients.TransactionIntake;
import io.quorate.node.runtime.core.CertifiedSubjects;
import io.quorate.node.runtime.core.Inbox;
import io.quorate.node.runtime.core.Published;
import io.quorate.node.runtime.core.ReplicaThread;
import io.quorate.node.runtime.core.SeenTransactions;
import io.quorate.node.runtime.core.TimerQueue;
import io.quorate.node.runtime.core.VerifierPool;
import io.quorate.node.signer.SignerClient;
import io.quorate.node.snapshot.SnapshotService;
import io.quorate.protocol.consensus.GuardedApplication;
import io.quorate.protocol.ingress.Ingress;
import io.quorate.protocol.ingress.ResponseFilter;
import io.quorate.protocol.ingress.Verifier;
import io.quorate.protocol.mempool.MempoolConfig;
import io.quorate.protocol.mempool.TransactionFilter;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.Observer;
import io.quorate.protocol.port.StateSnapshot;
import io.quorate.protocol.replica.Replica;
import io.quorate.protocol.replica.ReplicaConfig;
import io.quorate.protocol.replica.ReplicaPorts;
import io.quorate.protocol.replica.ReplicaSnapshot;
import io.quorate.protocol.sync.Retention;
import io.quorate.protocol.sync.SyncConfig;
import io.quorate.protocol.sync.SyncStatus;
import io.quorate.protocol.sync.ValidatorLag;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Parameters;
import io.quorate.protocol.types.SigningState;
import io.quorate.storage.BasePath;
import io.quorate.storage.blocks.RocksBlockStore;
import io.quorate.storage.journal.FileSigningJournal;
import io.quorate.storage.journal.JournalLimits;
import io.quorate.storage.snapshot.Snapshots;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Creates the parts of a node and connects them. Each part gets those that were created before it. The network and the
 * replica's thread start last, when everything that they call exists.
 */
final class Wiring {
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    final Genesis genesis;
    final Chain chain;
    final NodeKeys keys;
    final RocksBlockStore store;
    final Published published = new Published();
    final PeerNetwork network;
    final ConnectedPeers peers;
    final UnreachableBootnodes unreachableBootnodes;
    final TransactionIntake transactionIntake;
    final FinalityWaiters finalityWaiters;
    final Maintenance maintenance;
    final Instrumentation instruments;

    final HealthMonitor health;
    final DiskReserve diskReserve;
    final DiskMonitor diskMonitor;
    private final SnapshotService snapshots;

    final ValidatorNames names;
    final ReportQueue reports;
    final RecentObserver recent;
    final Termination termination = new Termination();
    final Inbox inbox = new Inbox();

    final LimitTree limits;
    private final PeerLog peerLog = new PeerLog(System::nanoTime);
    private final VerifierPool verifierPool;
    private final HealthLog healthLog = new HealthLog(System::nanoTime);
    private final UpgradeLog upgradeLog = new UpgradeLog();
    private final ValidatorLag lag;
    private final TimerThread events;

    /**
     * Starts a node.
     *
     * @param resources collects everything that is opened; the caller closes it, also if this constructor fails
     */
    Wiring(NodeConfig config, Supplier<NodeKeys> keySource, Resources resources) {
        this.genesis = config.genesis();
        this.limits = new LimitTree(Clocks.system(), config.memory());
        MempoolConfig mempool = mempool(config.memory());
        LoadedChain loaded = Chains.load(genesis, config.modules());

        BasePath base = resources.add(BasePath.lock(config.storage().basePath()));
        StoreOpener opener = resources.add(new StoreOpener(config, base));
        opener.check();
        this.keys = keySource.get(); // the last check, and the first write
        SignatureScheme scheme = Chains.votes(genesis);
        SnapshotService.Setup sync = new SnapshotService.Setup(
                new SyncConfig(
                        genesis,
                        config.storage().history(),
                        config.storage().trusted(),
                        config.voting().haltHeight()),
                scheme,
                loaded,
                base,
                config.memory(),
                keys.consensus()::holds);
        this.store = resources.add(opener.open(sync, () -> PeerNetworks.create(config, keys, scheme, limits)));
        FileSigningJournal journal =
                resources.add(FileSigningJournal.open(base, genesis.chain(), JournalLimits.DEFAULT));
        // Dialled early, so that the first handshakes with peers usually prove the key already.
        Optional<SignerClient> signer = config.voting()
                .signer()
                .map(address -> resources.add(SignerClient.start(
                        address,
                        NodeKey.of(keys.node().seed()),
                        genesis.chain(),
                        scheme,
                        keys.consensus(),
                        inbox::offer)));
        this.events = resources.add(TimerThread.named("events"));
        this.reports = new ReportQueue(
                resources.add(TimerThread.named("reports")).delayed(ReportQueue.DELAY),
                System::nanoTime,
                InstantSource.system());
        this.recent = new RecentObserver(reports::nanos, reports::instant);
        this.names = new ValidatorNames(
                genesis,
                epoch -> BlockStore.ifReadable(() -> store.epoch(epoch)).map(BlockStore.EpochStart::set),
                store::state);
        ValidatorActivity activity = new ValidatorActivity(
                names, keys.consensus()::holds, this::blockInterval, reports::nanos, reports::instant);
        this.lag = new ValidatorLag(names::set, ValidatorLag.THRESHOLD, reports::nanos);
        this.instruments = resources.add(new Instrumentation(names, base.root()));
        SignatureScheme votes = instruments.counted(scheme);
        this.chain = loaded.create(votes, new ModuleErrorLog(System::nanoTime));
        this.network = PeerNetworks.create(config, keys, votes, limits);
        PeerHeights heights = new PeerHeights();
        this.peers = new ConnectedPeers(network, heights, names, published);
        this.unreachableBootnodes = UnreachableBootnodes.of(config.network(), network.id(), System::nanoTime);

        Verifier verifier = new Verifier(
                genesis.chain(),
                votes,
                instruments.counted(SignatureSchemes.ed25519()),
                new SeenTransactions(SeenTransactions.CAPACITY));

        this.diskReserve = DiskReserve.of(base.root(), store::stateBytes);
        this.diskMonitor = new DiskMonitor(store.pendingWrite()::current, store::damage);
        CertifiedSubjects certified = new CertifiedSubjects(published::position);
        BooleanSupplier isValidator = () -> published.snapshot().self().isPresent();

        TransactionFilter filter = new TransactionFilter(new GuardedApplication(chain), store, diskReserve::isReached);
        this.verifierPool = resources.add(new VerifierPool(
                new Ingress(
                        verifier,
                        keys.consensus()::holds,
                        certified,
                        filter,
                        limits.capacity(Resource.NEXT_EPOCH).open(ResourceScope.NODE, 0)::resize),
                inbox,
                network::scope,
                isValidator,
                Math.max(1, Math.min(4, Runtime.getRuntime().availableProcessors() / 2)),
                limits));
        // On a development chain the node's own operator key may be the owner.
        List<PublicKey> owners = Stream.concat(
                        config.identity().owners().stream(),
                        Stream.of(keys.operator().publicKey().address()))
                .toList();
        this.health = new HealthMonitor(
                activity,
                keys.consensus(),
                () -> signer.flatMap(SignerClient::problem),
                this::ownConsensusKeys,
                () -> MemberProblem.find(
                        store.state(), keys.consensus().held(), keys.operator().publicKey(), owners),
                diskMonitor::health,
                this::blockInterval,
                System::nanoTime,
                InstantSource.system());
        BacklogLimit backlog = new BacklogLimit(
                mempool.transactions(), () -> published.snapshot().backlog().longest(), System::nanoTime);
        this.transactionIntake = new TransactionIntake(
                verifier,
                inbox,
                events.executor(),
                transaction -> backlog.isFull(() -> chain.share(store.state(), transaction)
                        .map(share -> published.snapshot().backlog().aheadOf(share, transaction.sender()))
                        .orElse(0)),
                transaction -> filter.checkInclusion(transaction, new BlockTime(System.currentTimeMillis())),
                filter::checkAdmission,
                () -> health.progress() == Progress.LEFT_BEHIND,
                filter::isFinalized);
        this.finalityWaiters = new FinalityWaiters(store, events.executor());
        this.maintenance = resources.add(new Maintenance(
                store,
                new Snapshots(base, store, genesis.chain()),
                finalityWaiters::durable,
                this::blockInterval,
                config.storage()));
        ResponseFilter responses = new ResponseFilter(network);
        StartupLog.write(
                config,
                store.head().map(head -> head.epoch().set()).orElseGet(genesis::validators),
                names,
                votes,
                keys.consensus());

        TimerQueue timers = new TimerQueue(System::nanoTime);
        Observer observer = new Observers(
                resources.add(reports),
                List.of(instruments.observer(reports::nanos), new LogObserver(names), recent, activity, lag),
                List.of(certified, verifierPool, transactionIntake, backlog, finalityWaiters, termination));
        ReplicaConfig replicaConfig = new ReplicaConfig(genesis, mempool)
                .withDoppelgangerCheck(config.voting().doppelgangerCheck())
                .withBlockMemory(config.memory().blocks())
                .haltingAt(config.voting().haltHeight());
        ReplicaPorts replicaPorts = new ReplicaPorts(
                responses,
                timers,
                store,
                instruments.timed(journal, store.pendingWrite()),
                chain,
                keys.consensus(),
                Optional.of(keys.node().signer()),
                observer);
        Replica replica = new Replica(replicaConfig, replicaPorts, verifier);
        EpochEvents epochs =
                new EpochEvents(published, network, verifierPool, instruments, keys.consensus(), events.executor());
        ReplicaThread replicaThread = new ReplicaThread(
                replica, published, inbox, timers, System::currentTimeMillis, epochs::onNextEpoch, termination::fail);
        this.snapshots = resources.add(new SnapshotService(
                sync,
                () -> published.snapshot().rules(),
                store,
                network,
                responses,
                this::onSyncStatus,
                termination::fail));
        snapshots.serve(store, config.storage().servedSnapshotInterval());
        resources.add(replicaThread::stop);

        instruments.metrics().show(new NodeLevels(published, network, store, limits, inbox).levels());
        instruments.metrics().showDisk(diskMonitor::health);
        epochs.onStart();
        PeerAdmission admission = new PeerAdmission(config, network, store, published::sets, health::isOutdated);
        admission.refresh();
        resources.add(network);
        PeerNetworks.start(
                network,
                new PeerEvents(
                        responses,
                        verifierPool,
                        activity,
                        network,
                        inbox,
                        published,
                        heights,
                        unreachableBootnodes,
                        snapshots,
                        peerLog,
                        instruments.metrics()),
                config);
        signer.ifPresent(client -> resources.add(client.watchKeys(epochs::onSignerKeys)));
        replicaThread.start();
        snapshots.start();
        resources.add(TimerThread.named("admission")).every(CHECK_INTERVAL, admission::refresh);
        schedule(resources);
    }

    /** A few seconds of a typical network's throughput: more pending transactions would only wait longer. At least one block. */
    static MempoolConfig mempool(MemoryBudget memory) {
        return new MempoolConfig(10_000, memory.scale(32L << 20, Parameters.MAX_LIMITS.bytes()), 4_000);
    }

    private void schedule(Resources resources) {
        events.every(CHECK_INTERVAL, FullCollections.check());
        events.every(CHECK_INTERVAL, this::report);
        events.every(CHECK_INTERVAL, this::reportUpgrade);
        events.every(CHECK_INTERVAL, peerLog::summarize);
        events.every(CHECK_INTERVAL, diskReserve::check);
        events.every(CHECK_INTERVAL, () -> maintenance.startDue(retentionDemand()));
        events.every(
                CHECK_INTERVAL,
                () -> unreachableBootnodes
                        .fatalError(genesis, published.snapshot().head().height(), network.known())
                        .ifPresent(termination::misconfigured));
        UpgradeReadiness readiness = new UpgradeReadiness(
                genesis.chain(),
                chain,
                keys.operator().signer(),
                transaction -> transactionIntake.submit(List.of(transaction)));
        resources.add(TimerThread.named("upgrade")).every(CHECK_INTERVAL, () -> {
            ReplicaSnapshot replica = published.snapshot();
            try (StateSnapshot state = store.snapshot()) {
                readiness.check(state, replica.head().time(), replica.signing() == SigningState.SIGNING);
            }
        });
        DiskLog diskLog = new DiskLog();
        resources
                .add(TimerThread.named("disk-monitor"))
                .every(DiskMonitor.INTERVAL, () -> diskLog.report(diskMonitor.sample()));
    }

    private Duration blockInterval() {
        return published.snapshot().rules().parameters().blockInterval();
    }

    private Optional<ValidatorAccount.Keys> ownConsensusKeys() {
        ChainQueries queries = new ChainQueries(store.state());
        return queries.validator(queries.accountOf(keys.operator().publicKey())).flatMap(ValidatorAccount::keys);
    }

    private void reportUpgrade() {
        Optional<Upgrade> upgrade = UpgradeStatus.of(
                chain, store.state(), published.snapshot().epoch().set());
        upgradeLog.report(upgrade);
        instruments.metrics().upgrade(upgrade);
    }

    private void report() {
        NodeHealth current = health.check(published.snapshot(), peers.get());
        healthLog.report(current);
        peerLog.throttled(limits.offenders().recent());
        instruments.report(current);
        instruments.report(network.traffic());
        instruments.reportDropped(verifierPool.dropped(), inbox.dropped());
        instruments.report(limits);
        instruments.reportDuplicates(verifierPool.repeated());
    }

    private Retention.Demand retentionDemand() {
        ReplicaSnapshot replica = published.snapshot();
        return new Retention.Demand(
                finalityWaiters.durable(),
                snapshots.oldest(),
                lag.delaysPruning(replica.epoch().set(), replica.self()),
                diskReserve.isReached());
    }

    private void onSyncStatus(SyncStatus status) {
        health.onSyncStatus(status);
        termination.onSyncStatus(status);
    }
}
