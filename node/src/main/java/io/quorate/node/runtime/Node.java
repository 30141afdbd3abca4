package io.quorate.node.runtime;

import io.quorate.chain.Chain;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signer;
import io.quorate.network.p2p.PeerNetwork;
import io.quorate.network.p2p.ReceivedRefusals;
import io.quorate.network.p2p.connection.Traffic;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.node.config.ConsensusKeyring;
import io.quorate.node.config.DevelopmentAdmission;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.NodeKeys;
import io.quorate.node.config.ReaderKeySource;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.errors.Problems;
import io.quorate.node.health.CertificateStatus;
import io.quorate.node.health.DiskSpace;
import io.quorate.node.health.Finding;
import io.quorate.node.health.FindingCode;
import io.quorate.node.health.Headroom;
import io.quorate.node.health.NodeHealth;
import io.quorate.node.health.Participation;
import io.quorate.node.health.PeerSummary;
import io.quorate.node.health.Progress;
import io.quorate.node.health.RecentViews;
import io.quorate.node.health.SnapshotProgress;
import io.quorate.node.health.ValidatorNames;
import io.quorate.node.metrics.NodeMetrics;
import io.quorate.node.metrics.RpcMetrics;
import io.quorate.node.runtime.NodeService.Removal;
import io.quorate.node.runtime.clients.BlockCache;
import io.quorate.node.runtime.clients.FinalTransaction;
import io.quorate.protocol.gossip.BanTarget;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.Offenders;
import io.quorate.protocol.mempool.Backlog;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.replica.ReplicaSnapshot;
import io.quorate.protocol.sending.UplinkGauge;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.storage.BasePath;
import io.quorate.storage.journal.FileSigningJournal;
import io.quorate.storage.snapshot.Snapshots;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running node. {@link #start} returns once the node listens; {@link #close} stops it cleanly within seconds. {@link
 * #failure} completes with the reason if the node stops by itself, because the disk or an internal check failed.
 */
public final class Node implements NodeService, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.node");

    final Wiring parts;
    private final Resources resources;

    private Node(Wiring parts, Resources resources) {
        this.parts = parts;
        this.resources = resources;
    }

    /**
     * Opens the store, joins the network and starts to vote.
     *
     * @param keys called after the base path is locked, so that two nodes that start at once cannot both create keys
     * @throws OperatorException with one line for the operator, if the node cannot start
     */
    public static Node start(NodeConfig config, Supplier<NodeKeys> keys) {
        return start(config, keys, Runnable::run, (step, progress) -> {});
    }

    /**
     * Starts a node that connects to its peers at once, and takes part in consensus when the caller lets it. Many nodes
     * in one process need that: the messages of those that wait for a quorum would leave no time for the handshakes.
     *
     * @param consensusStart is given the task that starts consensus, and must run it at most once, before
     *     {@link #close}
     * @param onLongStep is told on this thread of each step whose length depends on the size of the state, such as
     *     "fetching a snapshot"
     */
    public static Node start(
            NodeConfig config,
            Supplier<NodeKeys> keys,
            Executor consensusStart,
            BiConsumer<String, SnapshotProgress> onLongStep) {
        return Resources.open(
                resources -> new Node(new Wiring(config, keys, consensusStart, onLongStep, resources), resources));
    }

    /** Checks the base path as {@link #start} would, if it exists, and adds its problems. Changes no data. */
    public static void checkStorage(NodeConfig config, Problems problems) {
        Path root = config.storage().basePath();
        if (!problems.attempt(() -> FileErrors.exists(root)).orElse(false)) {
            return;
        }
        problems.check(() -> Resources.open(resources -> {
                    BasePath base = resources.add(BasePath.lock(root));
                    try {
                        FileSigningJournal.verify(base, config.genesis().chain());
                    } catch (StorageException e) {
                        problems.add(OperatorException.failure(String.valueOf(e.getMessage()), e));
                    }
                    resources.add(new StoreOpener(config, base)).check();
                    return resources;
                })
                .close());
    }

    /** Completes with the reason if the node stops by itself. */
    public CompletableFuture<Throwable> failure() {
        return parts.node.termination.failure();
    }

    /** Completes with the halt height when the replica has halted there; the node may then be closed. */
    public CompletableFuture<Height> halted() {
        return parts.node.termination.halted();
    }

    /**
     * Completes with the height of a verified snapshot, after the node was left behind. Close the node and start it
     * again: the snapshot then replaces its database.
     */
    public CompletableFuture<Height> restored() {
        return parts.node.termination.restored();
    }

    /** The node's metrics in Prometheus' text format. */
    public String scrape() {
        parts.monitoring.reports.flush();
        return parts.monitoring.instruments.metrics().scrape();
    }

    /** The node's metrics, to which applications add their own. */
    public NodeMetrics metrics() {
        return parts.monitoring.instruments.metrics();
    }

    /**
     * Runs a reader of the final state on a new thread of this name: once, and then after final blocks, at most once a
     * second, until the node is closed. Its exceptions are logged. Call this from the thread that started the node.
     *
     * @return an action with which any thread can request a further run
     */
    public Runnable followState(String thread, Runnable reader) {
        return parts.followState(resources.add(TimerThread.named(thread)), reader);
    }

    /** Closes a resource with the node, the latest first. Call this from the thread that started the node. */
    public void closeOnStop(AutoCloseable resource) {
        resources.add(resource);
    }

    /**
     * Adds a kind of {@linkplain Finding#warning warning} to the node's findings, and to the metric that counts them.
     *
     * @param source returns the current warnings with this label; it must be thread-safe, and must not block
     */
    public void reportWarnings(String label, Supplier<List<Finding>> source) {
        parts.monitoring.warningSources.add(source);
        metrics().showFindings(FindingCode.APPLICATION, label);
    }

    @Override
    public Optional<String> whyLeftOut(TransactionId id) {
        return parts.monitoring.leftOut.explain(id);
    }

    @Override
    public List<Finding> warnings() {
        return parts.monitoring.warnings();
    }

    /**
     * Announces more things that run out, besides the node's disk and the limits of the chain.
     *
     * @param source must be thread-safe, and may read the state
     */
    public void reportHeadroom(Supplier<List<Headroom>> source) {
        parts.monitoring.headroom.add(source);
    }

    @Override
    public List<Headroom> headroom() {
        return parts.monitoring.headroom.read();
    }

    @Override
    public Optional<DiskSpace> diskSpace() {
        return Optional.of(parts.storage.diskReserve.space());
    }

    @Override
    public RpcMetrics rpcMetrics() {
        return parts.monitoring.instruments.metrics().rpc();
    }

    /** Shows the state of the RPC port's certificate in the metrics. Call it at most once. */
    public void reportCertificate(Supplier<CertificateStatus> source) {
        parts.monitoring.instruments.metrics().showCertificate(source);
        parts.monitoring.certificate = Optional.of(source);
    }

    /**
     * Runs a task on a new thread of this name, until the node is closed. Call it from the thread that started the
     * node.
     */
    public void everySecond(String thread, Runnable task) {
        resources.add(TimerThread.named(thread)).every(Duration.ofSeconds(1), task);
    }

    /** Has the store write what it holds in memory, and drop its buffers. A failure is logged. */
    public Future<?> releaseStoreMemory() {
        return parts.maintenance.releaseMemory();
    }

    /** The node's peer id. */
    public PeerId peerId() {
        return parts.peers.network.id();
    }

    @Override
    public Optional<ReaderKeySource> readerKey() {
        return Optional.of(ReaderKeySource.of(keys(), parts.node.config));
    }

    /** The node's keys. */
    public NodeKeys keys() {
        return parts.storage.keys;
    }

    /** Replaces the reserved nodes, given as multiaddresses with peer ids. */
    public void reserve(List<String> nodes) {
        if (!nodes.isEmpty()) {
            parts.peers.unreachableBootnodes.endCheck();
        }
        parts.peers.network.reserve(PeerNetworks.addresses(nodes));
        parts.requestAdmissionRefresh.run();
    }

    /** The bytes that the node has exchanged with its peers. Unlike the metrics, these counters are never behind. */
    public Traffic traffic() {
        return parts.peers.network.traffic();
    }

    /** The port on which the node accepts peers. */
    public int port() {
        return parts.peers.network.port();
    }

    @Override
    public Chain chain() {
        return parts.execution.chain;
    }

    @Override
    public Genesis genesis() {
        return parts.node.genesis;
    }

    @Override
    public ConsensusKeyring votingKeys() {
        return parts.storage.keys.consensus();
    }

    @Override
    public Signer nodeKey() {
        return parts.storage.keys.node().signer();
    }

    @Override
    public LimitTree limits() {
        return parts.node.limits;
    }

    @Override
    public BlockStore blocks() {
        return parts.storage.store;
    }

    @Override
    public ReplicaSnapshot consensus() {
        return parts.node.published.snapshot();
    }

    @Override
    public RecentViews recent(int rounds) {
        parts.monitoring.reports.flush();
        return parts.monitoring.recent.recent(rounds);
    }

    @Override
    public Participation participation() {
        parts.monitoring.reports.flush();
        return parts.monitoring.votes.participation();
    }

    @Override
    public List<PeerSummary> peers() {
        return parts.peers.connected.get();
    }

    @Override
    public List<CompletableFuture<Optional<Rejection>>> submit(List<Transaction> transactions) {
        return parts.clients.intake.submit(transactions);
    }

    @Override
    public int roomFor(Transaction transaction) {
        return parts.clients.backlog.room(transaction, parts.clients.intake.queuedBefore(transaction))
                / Backlog.weight(transaction);
    }

    @Override
    public Optional<Rejection> checkBacklog(Transaction transaction) {
        return parts.clients
                .intake
                .checkBacklog(transaction)
                .filter(any -> !blocks().state().hasExecuted(transaction));
    }

    @Override
    public CompletableFuture<FinalTransaction> whenFinal(TransactionId id) {
        return parts.clients.finalityWaiters.when(id);
    }

    @Override
    public CompletableFuture<FinalTransaction> whenFinal(Transaction transaction) {
        return parts.clients.finalityWaiters.when(transaction);
    }

    @Override
    public List<Transaction> pending() {
        return parts.node.published.pending();
    }

    @Override
    public BlockCache blockCache() {
        return parts.clients.blockCache;
    }

    @Override
    public Optional<FinalTransaction> find(TransactionId id) {
        return parts.clients.finalityWaiters.find(id);
    }

    @Override
    public Height durable() {
        return parts.clients.finalityWaiters.durable();
    }

    @Override
    public void onFinal(BooleanSupplier wanted, Runnable listener) {
        parts.clients.finalityWaiters.listen(wanted, listener);
    }

    @Override
    public CompletableFuture<Boolean> addPeer(Multiaddr address) {
        parts.peers.unreachableBootnodes.endCheck();
        CompletableFuture<Boolean> added = parts.peers.network.add(address);
        parts.requestAdmissionRefresh.run();
        return added;
    }

    @Override
    public Optional<BanTarget> ban(BanTarget target, Duration time) {
        Optional<BanTarget> banned = parts.peers.network.ban(target, time);
        if (banned.isPresent()) {
            LOG.warn(
                    "banned {} for {} s at the operator's request", banned.get().text(), time.toSeconds());
        }
        return banned;
    }

    @Override
    public List<BanTarget> unban(BanTarget target) {
        List<BanTarget> lifted = parts.peers.network.unban(target);
        lifted.forEach(one -> LOG.info("lifted the ban of {} at the operator's request", one.text()));
        return lifted;
    }

    @Override
    public List<PeerNetwork.Ban> bans() {
        return parts.peers.network.bans();
    }

    @Override
    public Optional<Long> databaseBytes() {
        return Optional.of(parts.storage.store.sizeOnDisk());
    }

    @Override
    public List<Snapshots.Copy> snapshots() {
        return Snapshots.list(parts.storage.base.root());
    }

    @Override
    public Optional<Height> offeredSnapshot() {
        return parts.snapshots.offered();
    }

    @Override
    public CompletableFuture<Snapshots.Taken> takeSnapshot() {
        return parts.maintenance.takeSnapshot(() -> parts.snapshots.offerNewest(parts.storage.store));
    }

    @Override
    public CompletableFuture<Removal> removeOld(long keep) {
        return parts.maintenance.removeOld(keep);
    }

    @Override
    public Height oldestKept() {
        return parts.maintenance.oldestKept();
    }

    @Override
    public NodeHealth health() {
        return parts.node.termination.failure().isDone()
                ? NodeHealth.stopped(consensus(), names(), parts.storage.diskMonitor.health(), "it has stopped")
                : parts.monitoring.health.check(consensus(), peers());
    }

    @Override
    public Optional<Duration> compilationTime() {
        return Optional.ofNullable(ManagementFactory.getCompilationMXBean())
                .filter(CompilationMXBean::isCompilationTimeMonitoringSupported)
                .map(compilers -> Duration.ofMillis(compilers.getTotalCompilationTime()));
    }

    @Override
    public Progress progress() {
        return parts.monitoring.health.progress();
    }

    @Override
    public boolean isOutdated(BlockHeader newest) {
        return parts.monitoring.health.isOutdated(newest);
    }

    @Override
    public ValidatorNames names() {
        return parts.monitoring.names;
    }

    @Override
    public List<Offenders.Offender> offenders() {
        return parts.node.limits.offenders().recent();
    }

    @Override
    public Optional<UplinkGauge.Usage> uplink() {
        return parts.peers.network.uplink();
    }

    @Override
    public Optional<UplinkGauge.Congestion> congestion() {
        return parts.peers.network.congestion();
    }

    @Override
    public List<ReceivedRefusals.Refused> refusals() {
        return parts.peers.network.refusals();
    }

    @Override
    public Optional<String> admissionRemedy() {
        return DevelopmentAdmission.remedy(parts.node.config);
    }

    @Override
    public Optional<PeerNetwork.Ban> banOf(PublicKey validator) {
        return parts.peers.network.banOf(validator);
    }

    /** Stops the node cleanly. */
    @Override
    public void close() {
        // After a failure the disk may be full or damaged, and the next start replays what is missing.
        if (!failure().isDone()) {
            parts.storage.flushOnClose();
        }
        resources.close();
    }
}
