package io.quorate.node.runtime;

import io.quorate.api.module.LoadedChain;
import io.quorate.chain.Chain;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.network.p2p.PeerNetwork;
import io.quorate.network.p2p.ReceivedRefusals;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.network.transport.Clocks;
import io.quorate.node.config.Chains;
import io.quorate.node.config.ConsensusKeyring;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.health.DiskHealth;
import io.quorate.node.health.Finding;
import io.quorate.node.health.Headroom;
import io.quorate.node.health.NodeHealth;
import io.quorate.node.health.NodeSigning;
import io.quorate.node.health.Participation;
import io.quorate.node.health.PeerSummary;
import io.quorate.node.health.Progress;
import io.quorate.node.health.RecentViews;
import io.quorate.node.health.ValidatorNames;
import io.quorate.node.log.ModuleErrorLog;
import io.quorate.node.runtime.NodeService.Removal;
import io.quorate.node.runtime.clients.BlockCache;
import io.quorate.node.runtime.clients.FinalTransaction;
import io.quorate.node.runtime.clients.FinalityWaiters;
import io.quorate.protocol.gossip.BanTarget;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.Offenders;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.port.VotingKeys;
import io.quorate.protocol.replica.ReplicaSnapshot;
import io.quorate.protocol.sending.UplinkGauge;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.RejectionCode;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.storage.BasePath;
import io.quorate.storage.blocks.RocksBlockStore;
import io.quorate.storage.rocks.RocksLimits;
import io.quorate.storage.snapshot.Snapshots;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * The chain and the state that a stopped node left on its disk. Nothing is changed, and there are no peers.
 * Thread-safe.
 */
public final class StoppedNode implements NodeService, AutoCloseable {
    private static final String STOPPED = "this node " + NodeSigning.STOPPED.text();

    private final LimitTree limits = new LimitTree(Clocks.system());
    private final Genesis genesis;
    private final Chain chain;
    private final Resources resources;
    private final BasePath base;
    private final RocksBlockStore store;
    private final ReplicaSnapshot snapshot;
    private final BlockCache blockCache;
    private final FinalityWaiters finalityWaiters;
    private final ValidatorNames names;

    private StoppedNode(LoadedChain loaded, Path basePath, Resources resources) {
        this.genesis = loaded.genesis();
        this.chain = loaded.create(Chains.votes(genesis), new ModuleErrorLog(System::nanoTime));
        this.resources = resources;
        this.base = resources.add(BasePath.openReadOnly(basePath));
        this.store = resources.add(RocksBlockStore.openReadOnly(base, genesis.chain(), RocksLimits.DEFAULT));
        // This replica never takes a step. It gives the state in which a full node would start.
        this.snapshot =
                ScratchReplica.of(genesis, chain, store, VotingKeys.of()).snapshot();
        this.blockCache = new BlockCache(store, limits.size());
        this.finalityWaiters = new FinalityWaiters(store, blockCache, Runnable::run, Runnable::run);
        this.names =
                new ValidatorNames(genesis, epoch -> store.epoch(epoch).map(BlockStore.EpochStart::set), store::state);
    }

    /**
     * Opens a base path.
     *
     * @throws OperatorException if a node uses it, or it does not hold this chain
     */
    public static StoppedNode open(LoadedChain loaded, Path basePath) {
        if (!BasePath.isIn(basePath)) {
            throw OperatorException.failure(
                    basePath + " is not a node's base path: pass the --base-path of a stopped node");
        }
        return Resources.open(resources -> new StoppedNode(loaded, basePath, resources));
    }

    @Override
    public Chain chain() {
        return chain;
    }

    @Override
    public Genesis genesis() {
        return genesis;
    }

    /** The keystore stays closed. Any key will do, as every transaction is refused. */
    @Override
    public Signer nodeKey() {
        SignatureScheme scheme = SignatureSchemes.ed25519();
        return scheme.signer(scheme.generateSeed(new SecureRandom()));
    }

    @Override
    public ConsensusKeyring votingKeys() {
        return ConsensusKeyring.fixed(Optional.empty());
    }

    @Override
    public LimitTree limits() {
        return limits;
    }

    @Override
    public BlockStore blocks() {
        return store;
    }

    @Override
    public ReplicaSnapshot consensus() {
        return snapshot;
    }

    @Override
    public RecentViews recent(int rounds) {
        return new RecentViews(List.of(), List.of(), Map.of());
    }

    @Override
    public Participation participation() {
        return Participation.none();
    }

    @Override
    public List<PeerSummary> peers() {
        return List.of();
    }

    @Override
    public List<CompletableFuture<Optional<Rejection>>> submit(List<Transaction> transactions) {
        Rejection rejection = new Rejection(RejectionCode.STOPPED, STOPPED);
        return transactions.stream()
                .map(transaction -> CompletableFuture.completedFuture(Optional.of(rejection)))
                .toList();
    }

    @Override
    public CompletableFuture<FinalTransaction> whenFinal(TransactionId id) {
        return finalityWaiters.when(id);
    }

    @Override
    public List<Transaction> pending() {
        return List.of();
    }

    @Override
    public BlockCache blockCache() {
        return blockCache;
    }

    @Override
    public Optional<FinalTransaction> find(TransactionId id) {
        return finalityWaiters.find(id);
    }

    @Override
    public Height durable() {
        return finalityWaiters.durable();
    }

    /** No block will become final. */
    @Override
    public void onFinal(BooleanSupplier wanted, Runnable listener) {}

    @Override
    public CompletableFuture<Boolean> addPeer(Multiaddr address) {
        return CompletableFuture.completedFuture(false);
    }

    @Override
    public Optional<BanTarget> ban(BanTarget target, Duration time) {
        return Optional.empty();
    }

    @Override
    public List<BanTarget> unban(BanTarget target) {
        return List.of();
    }

    @Override
    public List<PeerNetwork.Ban> bans() {
        return List.of();
    }

    @Override
    public List<Snapshots.Copy> snapshots() {
        return Snapshots.list(base.root());
    }

    @Override
    public Optional<Height> offeredSnapshot() {
        return Optional.empty();
    }

    @Override
    public CompletableFuture<Snapshots.Taken> takeSnapshot() {
        return CompletableFuture.failedFuture(new StorageException(STOPPED));
    }

    @Override
    public CompletableFuture<Removal> removeOld(long keep) {
        return CompletableFuture.failedFuture(new StorageException(STOPPED));
    }

    @Override
    public NodeHealth health() {
        return NodeHealth.stopped(snapshot, names, new DiskHealth(Optional.empty(), store.damage()), STOPPED);
    }

    @Override
    public Optional<Duration> compilationTime() {
        return Optional.empty();
    }

    @Override
    public Progress progress() {
        return Progress.STOPPED;
    }

    @Override
    public boolean isOutdated(BlockHeader newest) {
        return true;
    }

    @Override
    public ValidatorNames names() {
        return names;
    }

    @Override
    public List<Headroom> headroom() {
        return List.of();
    }

    @Override
    public List<Finding> warnings() {
        return List.of();
    }

    @Override
    public List<Offenders.Offender> offenders() {
        return List.of();
    }

    @Override
    public Optional<UplinkGauge.Usage> uplink() {
        return Optional.empty();
    }

    @Override
    public Optional<UplinkGauge.Congestion> congestion() {
        return Optional.empty();
    }

    @Override
    public List<ReceivedRefusals.Refused> refusals() {
        return List.of();
    }

    @Override
    public Optional<PeerNetwork.Ban> banOf(PublicKey validator) {
        return Optional.empty();
    }

    @Override
    public void close() {
        resources.close();
    }
}
