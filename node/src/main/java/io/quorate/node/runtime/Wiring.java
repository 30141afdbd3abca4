package io.quorate.node.runtime;

import io.quorate.api.module.LoadedChain;
import io.quorate.chain.Chain;
import io.quorate.chain.ChainQueries;
import io.quorate.chain.staking.ValidatorAccount;
import io.quorate.crypto.keystore.KeystoreException;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.node.config.Chains;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.NodeKeys;
import io.quorate.node.config.OperatorException;
import io.quorate.node.health.DiskMonitor;
import io.quorate.node.health.DiskReserve;
import io.quorate.node.health.KeyCheck;
import io.quorate.node.health.LeaderClocks;
import io.quorate.node.health.NotarizingActivity;
import io.quorate.node.health.PeerSummary;
import io.quorate.node.health.Progress;
import io.quorate.node.health.RecentObserver;
import io.quorate.node.health.SignatureLoad;
import io.quorate.node.health.StallDetector;
import io.quorate.node.health.ValidatorNames;
import io.quorate.node.health.VotingActivity;
import io.quorate.node.limits.LateBlocks;
import io.quorate.node.limits.LoadShedding;
import io.quorate.node.log.ClockLog;
import io.quorate.node.log.LogObserver;
import io.quorate.node.log.ModuleErrorLog;
import io.quorate.node.log.PeerLog;
import io.quorate.node.log.StartupLog;
import io.quorate.node.memory.UnverifiedMemory;
import io.quorate.node.memory.UnverifiedMemory.Holder;
import io.quorate.node.metrics.Instrumentation;
import io.quorate.node.metrics.Levels;
import io.quorate.node.p2p.NetworkConfig;
import io.quorate.node.p2p.PeerInfo;
import io.quorate.node.p2p.PeerNetwork;
import io.quorate.node.p2p.connection.MessageCodec;
import io.quorate.node.p2p.identity.Identity;
import io.quorate.node.p2p.identity.Multiaddr;
import io.quorate.node.p2p.identity.NodeKey;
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
import io.quorate.node.snapshot.SnapshotService;
import io.quorate.protocol.codec.Limits;
import io.quorate.protocol.ingress.EpochSets;
import io.quorate.protocol.ingress.Ingress;
import io.quorate.protocol.ingress.PeerRateLimiter;
import io.quorate.protocol.ingress.Verifier;
import io.quorate.protocol.mempool.MempoolConfig;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.Observer;
import io.quorate.protocol.replica.Replica;
import io.quorate.protocol.replica.ReplicaConfig;
import io.quorate.protocol.replica.ReplicaPorts;
import io.quorate.protocol.replica.ReplicaSnapshot;
import io.quorate.protocol.sync.Retention;
import io.quorate.protocol.sync.SyncConfig;
import io.quorate.protocol.sync.SyncStatus;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.storage.BasePath;
import io.quorate.storage.blocks.RocksBlockStore;
import io.quorate.storage.journal.FileSigningJournal;
import io.quorate.storage.journal.JournalLimits;
import io.quorate.storage.snapshot.Snapshots;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the parts of a node and connects them. Each part gets those that were created before it. The network and the
 * replica's thread start last, when everything that they call exists.
 */
final class Wiring {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.node");
    /** A few seconds of a typical network's throughput: more pending transactions would only wait longer. */
    static final MempoolConfig MEMPOOL = new MempoolConfig(10_000, 32L << 20, 4_000);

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
    final LoadShedding shedding;
    final StallDetector stallDetector;
    final KeyCheck keyCheck;
    final DiskReserve diskReserve;
    final DiskMonitor diskMonitor;
    private final SnapshotService snapshots;

    final ValidatorNames names;
    final VotingActivity votingActivity;
    private final NotarizingActivity notarizing;
    final LeaderClocks leaderClocks;
    final SignatureLoad signatureLoad;
    private final ClockLog clockLog;
    final RecentObserver recent = new RecentObserver(System::nanoTime, InstantSource.system());
    /** Completes with the reason if the node stops by itself. */
    final CompletableFuture<Throwable> failure = new CompletableFuture<>();
    /** Completes when the replica has halted at the configured height. */
    final CompletableFuture<Height> halted = new CompletableFuture<>();
    /** Completes when a snapshot is verified that the next start installs. */
    final CompletableFuture<Height> restored = new CompletableFuture<>();

    final Inbox inbox = new Inbox();
    final UnverifiedMemory unverified;
    private final PeerLog peerLog = new PeerLog(System::nanoTime);
    private final VerifierPool verifierPool;
    private final ValidatorSlots slots;
    private final ScheduledExecutorService events;

    /**
     * Starts a node.
     *
     * @param resources gets all that is opened; the caller closes it, also if this constructor fails
     */
    Wiring(NodeConfig config, Supplier<NodeKeys> keySource, Resources resources) {
        this.genesis = config.genesis();
        LoadedChain loaded = Chains.load(genesis, config.modules());
        this.unverified = new UnverifiedMemory(genesis.limits().bytes());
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
                keys.validator()::holds);
        this.store = resources.add(opener.open(sync, () -> network(config, scheme)));
        FileSigningJournal journal =
                resources.add(FileSigningJournal.open(base, genesis.chain(), JournalLimits.DEFAULT));
        this.events = timerThread("events", resources);
        this.names = new ValidatorNames(
                genesis,
                epoch -> BlockStore.ifReadable(() -> store.epoch(epoch)).map(BlockStore.EpochStart::set),
                store::state);
        this.votingActivity = new VotingActivity(names::set, genesis.blockInterval(), System::nanoTime);
        this.notarizing = new NotarizingActivity(names::set, System::nanoTime);
        this.leaderClocks = new LeaderClocks(names::set, keys.validator()::holds, InstantSource.system());
        this.clockLog = new ClockLog(names, System::nanoTime);
        this.instruments = resources.add(new Instrumentation(names, base.root()));
        SignatureScheme votes = instruments.counted(scheme);
        this.chain = loaded.create(votes, new ModuleErrorLog(System::nanoTime));
        this.network = network(config, votes);
        this.signatureLoad = new SignatureLoad(network::validator, names::of, System::nanoTime);
        this.slots = new ValidatorSlots(published::sets, network::validators);
        PeerHeights heights = new PeerHeights();
        this.peers = new ConnectedPeers(network, heights, names, published);
        this.unreachableBootnodes = UnreachableBootnodes.of(config.network(), network.id(), System::nanoTime);

        Verifier verifier = new Verifier(
                genesis.chain(),
                genesis.limits(),
                votes,
                instruments.counted(SignatureSchemes.ed25519()),
                new SeenTransactions(SeenTransactions.CAPACITY));

        this.diskReserve = DiskReserve.of(base.root(), store::stateBytes);
        this.diskMonitor = new DiskMonitor(store.pendingWrite()::current, store::damage);
        CertifiedSubjects certified = new CertifiedSubjects(published::position);
        BooleanSupplier isValidator = () -> published.snapshot().self().isPresent();
        LateBlocks lateBlocks = new LateBlocks(genesis.blockInterval(), System::nanoTime, System::currentTimeMillis);
        this.shedding = new LoadShedding(() -> lateBlocks.isLate() && isValidator.getAsBoolean(), System::nanoTime);
        this.verifierPool = resources.add(new VerifierPool(
                new Ingress(verifier, keys.validator()::holds, certified, unverified.of(Holder.NEXT_EPOCH)::resize),
                inbox,
                certified,
                network::stranger,
                network::validator,
                transaction -> diskReserve.isReached()
                        || chain.isFutile(transaction, new BlockTime(System.currentTimeMillis()))
                        || BlockStore.ifReadable(() -> store.locate(transaction.id()))
                                .isPresent(),
                isValidator,
                shedding::factor,
                Math.max(1, Math.min(4, Runtime.getRuntime().availableProcessors() / 2)),
                unverified,
                System::nanoTime));
        this.stallDetector = new StallDetector(
                names,
                genesis.blockInterval(),
                System::nanoTime,
                () -> System.currentTimeMillis() - leaderClocks.offsets().own().toMillis(),
                diskMonitor::health);
        BacklogLimit backlog = new BacklogLimit(
                MEMPOOL.transactions(), () -> published.snapshot().aheadOfClient(), System::nanoTime);
        this.transactionIntake = new TransactionIntake(
                verifier,
                inbox,
                events,
                backlog::isFull,
                () -> stallDetector.progress() == Progress.LEFT_BEHIND,
                id -> BlockStore.ifReadable(() -> store.locate(id)).isPresent());
        this.finalityWaiters = new FinalityWaiters(store, events);
        this.maintenance = resources.add(new Maintenance(
                store,
                new Snapshots(base, store, genesis.chain()),
                finalityWaiters::durable,
                genesis,
                config.storage()));
        PeerRateLimiter rateLimiter = new PeerRateLimiter(
                network,
                System::nanoTime,
                genesis.delta(),
                () -> published.snapshot().finalizedRound(),
                store.head().isPresent());
        this.keyCheck = new KeyCheck(
                keys.validator(),
                () -> new ChainQueries(store.state())
                        .validator(keys.account().publicKey().address())
                        .flatMap(ValidatorAccount::keys));
        StartupLog.write(
                config,
                store.head().map(head -> head.epoch().set()).orElseGet(genesis::validators),
                names,
                votes,
                keys.validator());

        TimerQueue timers = new TimerQueue(System::nanoTime);
        Observer observer = new Observers(
                List.of(
                        instruments.observer(),
                        new LogObserver(names),
                        recent,
                        votingActivity,
                        notarizing,
                        lateBlocks,
                        signatureLoad,
                        leaderClocks),
                List.of(
                        certified,
                        verifierPool,
                        transactionIntake,
                        backlog,
                        finalityWaiters,
                        new HaltObserver(halted)));
        ReplicaConfig replicaConfig = new ReplicaConfig(genesis, MEMPOOL)
                .withDoppelgangerCheck(config.voting().doppelgangerCheck())
                .haltingAt(config.voting().haltHeight());
        ReplicaPorts replicaPorts = new ReplicaPorts(
                rateLimiter,
                timers,
                store,
                instruments.timed(journal, store.pendingWrite()),
                chain,
                keys.validator(),
                Optional.of(keys.account().signer()),
                observer);
        Replica replica = new Replica(replicaConfig, replicaPorts, verifier);
        ReplicaThread replicaThread = new ReplicaThread(
                replica, published, inbox, timers, System::currentTimeMillis, this::onNextEpoch, this::fail);
        this.snapshots =
                resources.add(new SnapshotService(sync, store, network, rateLimiter, this::onSyncStatus, this::fail));
        snapshots.serve(store, config.storage().servedSnapshotInterval());
        resources.add(replicaThread::stop);

        instruments.metrics().show(levels());
        instruments.metrics().showDisk(diskMonitor::health);
        onEpoch();
        var unusedAtStart = chooseVotingKey();
        resources.add(network);
        start(
                new PeerEvents(
                        rateLimiter,
                        verifierPool,
                        signatureLoad,
                        inbox,
                        published,
                        heights,
                        unreachableBootnodes,
                        snapshots,
                        shedding,
                        peer -> network.stranger(peer).isPresent(),
                        peerLog,
                        instruments.metrics()),
                config);
        replicaThread.start();
        snapshots.start();
        var unused = events.scheduleWithFixedDelay(
                this::check, CHECK_INTERVAL.toMillis(), CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        long diskInterval = DiskMonitor.INTERVAL.toMillis();
        var unusedForDisk = timerThread("disk-monitor", resources)
                .scheduleWithFixedDelay(diskMonitor::sample, 0, diskInterval, TimeUnit.MILLISECONDS);
        long pause = LoadShedding.INTERVAL.toMillis();
        var unusedToo = timerThread("load", resources)
                .scheduleWithFixedDelay(shedding::sample, pause, pause, TimeUnit.MILLISECONDS);
    }

    private static ScheduledExecutorService timerThread(String name, Resources resources) {
        ScheduledExecutorService timers = Executors.newSingleThreadScheduledExecutor(task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        });
        resources.add(timers::shutdownNow);
        return timers;
    }

    private void onSyncStatus(SyncStatus status) {
        stallDetector.onSyncStatus(status);
        if (status instanceof SyncStatus.Restored verified) {
            restored.complete(verified.snapshot());
        } else if (status instanceof SyncStatus.Forked fork) {
            failure.complete(StoreOpener.forked(fork.trusted(), fork.found()));
        }
    }

    private PeerNetwork network(NodeConfig config, SignatureScheme scheme) {
        try {
            NetworkConfig settings = NetworkConfig.listeningOn(config.network().listen())
                    .withAnnounced(addresses(config.network().announced()).stream()
                            .map(Multiaddr::site)
                            .toList())
                    .withBootnodes(addresses(config.network().bootnodes()))
                    .withReserved(
                            addresses(config.network().reserved()),
                            config.network().reservedOnly())
                    .withMdns(config.network().mdns())
                    .withNames(config.identity().name(), "quorate")
                    .withDirectory(config.storage().basePath().resolve("net"));
            return new PeerNetwork(
                    new Identity(NodeKey.of(keys.node().seed()), genesis.chain(), scheme, keys.validator()::shown),
                    settings,
                    MessageCodec.within(Limits.of(genesis, scheme)),
                    unverified.of(Holder.PARTIAL_MESSAGES));
        } catch (IllegalArgumentException e) {
            throw OperatorException.failure(String.valueOf(e.getMessage()), e);
        }
    }

    static List<Multiaddr> addresses(List<String> texts) {
        List<Multiaddr> addresses = new ArrayList<>();
        for (String text : texts) {
            addresses.add(Multiaddr.parse(text));
        }
        return addresses;
    }

    private void start(PeerEvents peerEvents, NodeConfig config) {
        try {
            network.start(peerEvents);
        } catch (IOException e) {
            throw OperatorException.failure(String.valueOf(e.getMessage()), e);
        }
        Multiaddr address = Multiaddr.of(config.network().listen().getAddress(), network.port());
        LOG.info("listening on {}", address.withPeer(network.id()));
    }

    private Levels levels() {
        Runtime runtime = Runtime.getRuntime();
        return new Levels(
                () -> published.snapshot().head().height().number(),
                () -> published.snapshot().round().epoch().number(),
                () -> published.snapshot().round().view().number(),
                () -> published.snapshot().epoch().set().quorumSize(),
                () -> published.snapshot().epoch().set().total().leastQuorum().units(),
                this::inactiveValidators,
                () -> published.snapshot().pendingTransactions(),
                () -> published.snapshot().pendingBytes(),
                () -> network.peers().stream().filter(PeerInfo::inbound).count(),
                () -> network.peers().stream().filter(peer -> !peer.inbound()).count(),
                () -> runtime.totalMemory() - runtime.freeMemory(),
                unverified::used);
    }

    private long inactiveValidators() {
        ChainQueries queries = new ChainQueries(store.state());
        return published.snapshot().epoch().set().validators().stream()
                .filter(validator -> queries.validatorOf(validator.key())
                        .filter(account -> account.score().isInactive())
                        .isPresent())
                .count();
    }

    /** Tells the parts the validators of the current set. Called when an epoch begins, and once at the start. */
    private void onEpoch() {
        slots.onEpoch();
        EpochSets sets = published.sets();
        sets.get(sets.latest()).ifPresent(instruments::validatorsChanged);
        verifierPool.onEpoch(); // last, as it depends on who is trusted
    }

    private void onNextEpoch() {
        onEpoch();
        events.execute(this::followRotation);
    }

    /** Whether the node votes with another key than in the last epoch. */
    private boolean chooseVotingKey() {
        EpochSets sets = published.sets();
        try {
            return keys.validator().begin(sets.get(sets.latest()).orElseThrow());
        } catch (KeystoreException e) {
            LOG.warn("the new validator key votes, and its file keeps its name: {}", e.getMessage());
            return true;
        }
    }

    private void followRotation() {
        if (chooseVotingKey()) {
            LOG.info(
                    "votes with the new validator key {} from this epoch on",
                    keys.validator().shown().orElseThrow().publicKey());
            network.reintroduce();
        }
    }

    private void fail(Throwable cause) {
        LOG.error("the node stops: {}", cause.getMessage(), cause);
        failure.complete(cause);
    }

    /** Runs about once a second. */
    private void check() {
        try {
            ReplicaSnapshot snapshot = published.snapshot();
            List<PeerSummary> connected = peers.get();
            stallDetector.check(snapshot, connected);
            keyCheck.check(snapshot, connected, stallDetector.isFinalizing());
            votingActivity.connected(
                    connected,
                    snapshot.self().map(self -> snapshot.epoch().set().get(self).key()),
                    stallDetector.progress());
            signatureLoad.check(snapshot.epoch().set().size());
            peerLog.summarize();
            diskReserve.check();
            maintenance.startDue(new Retention.Demand(
                    finalityWaiters.durable(),
                    snapshots.oldest(),
                    snapshot.self().isPresent()
                            && !notarizing.allKeepUp(snapshot.epoch().set()),
                    diskReserve.isReached()));
            instruments.report(network.traffic());
            instruments.report(keyCheck.signing(snapshot.signing()));
            instruments.report(snapshot.epoch().set(), votingActivity);
            instruments.report(leaderClocks.offsets());
            clockLog.check(leaderClocks.offsets());
            instruments.reportDropped(verifierPool.dropped(), inbox.dropped());
            instruments.reportRepeated(verifierPool.repeated());
            if (isNew()) {
                unreachableBootnodes.reason().ifPresent(this::giveUp);
            }
        } catch (RuntimeException e) {
            LOG.error("the periodic check failed: {}", e.getMessage(), e);
        }
    }

    /** Whether the node knows neither a block nor a peer. */
    private boolean isNew() {
        return published.snapshot().head().height().equals(Height.ZERO) && network.known() == 0;
    }

    private void giveUp(String reason) {
        OperatorException cause = OperatorException.failure("no bootnode leads to chain " + genesis.name() + " ("
                + genesis.chain().shortHex() + "): correct --bootnodes or --chain; " + reason);
        if (failure.complete(cause)) {
            LOG.error("the node stops: {}", cause.getMessage());
        }
    }
}
