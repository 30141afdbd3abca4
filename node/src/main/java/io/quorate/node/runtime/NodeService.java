package io.quorate.node.runtime;

import io.quorate.chain.Chain;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signer;
import io.quorate.network.p2p.PeerNetwork;
import io.quorate.network.p2p.ReceivedRefusals;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.node.config.ConsensusKeyring;
import io.quorate.node.config.ReaderKeySource;
import io.quorate.node.health.DiskSpace;
import io.quorate.node.health.Finding;
import io.quorate.node.health.Headroom;
import io.quorate.node.health.NodeHealth;
import io.quorate.node.health.Participation;
import io.quorate.node.health.PeerSummary;
import io.quorate.node.health.Progress;
import io.quorate.node.health.RecentViews;
import io.quorate.node.health.ValidatorNames;
import io.quorate.node.metrics.RpcMetrics;
import io.quorate.node.runtime.clients.BlockCache;
import io.quorate.node.runtime.clients.FinalTransaction;
import io.quorate.protocol.gossip.BanTarget;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.Offenders;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.replica.ReplicaSnapshot;
import io.quorate.protocol.sending.UplinkGauge;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.storage.snapshot.Snapshots;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** The interface of a running node to RPC and dashboard. Thread-safe; no method waits for the replica. */
public interface NodeService {
    /** The chain's genesis. */
    Genesis genesis();

    /** The chain with its modules, for their schemas and queries. */
    Chain chain();

    /** The keys that this node votes with. A rotation adds one. */
    ConsensusKeyring votingKeys();

    /**
     * The node key, which signs the transactions that need no other right than to be a member's: evidence, owner
     * requests and the empty one. A chain of members refuses them with {@code UNKNOWN_SENDER} unless the key is
     * registered.
     */
    Signer nodeKey();

    /** The key with which the node's member reads private logs; empty for a stopped node. */
    default Optional<ReaderKeySource> readerKey() {
        return Optional.empty();
    }

    /** Final blocks and the state after them; read only. */
    BlockStore blocks();

    /** The state of consensus after the replica's last step. */
    ReplicaSnapshot consensus();

    /**
     * Recent blocks, rounds and votes.
     *
     * @param rounds maximum number of rounds to return
     */
    RecentViews recent(int rounds);

    /** What the validators did in the last views. */
    Participation participation();

    /** The connected peers. */
    List<PeerSummary> peers();

    /**
     * Checks a transaction and adds it to the mempool. The future completes soon and never with an exception: with the
     * reason of a refusal, or empty if the transaction is pending or already final.
     */
    default CompletableFuture<Optional<Rejection>> submit(Transaction transaction) {
        return submit(List.of(transaction)).getFirst();
    }

    /**
     * Submits several transactions as a group. A block with room for all accepted ones contains all or none of them.
     * The results are in the same order as the transactions.
     */
    List<CompletableFuture<Optional<Rejection>>> submit(List<Transaction> transactions);

    /** How many transactions like this one the backlog has room for. It may be negative. */
    default int roomFor(Transaction transaction) {
        return Integer.MAX_VALUE;
    }

    /** The refusal that {@link #submit} would give because the backlog is full. This costs far less than submitting. */
    default Optional<Rejection> checkBacklog(Transaction transaction) {
        return Optional.empty();
    }

    /**
     * Completes when the transaction is final and durable. There is no timeout: the caller sets its own and cancels the
     * future, which frees its memory.
     */
    CompletableFuture<FinalTransaction> whenFinal(TransactionId id);

    /** The same for a transaction that is at hand, which a running node recognizes as new without reading its disk. */
    default CompletableFuture<FinalTransaction> whenFinal(Transaction transaction) {
        return whenFinal(transaction.id());
    }

    /** The oldest transactions of the mempool, at most 1,000, in the order of their arrival. */
    List<Transaction> pending();

    /** Reads final blocks with their results. */
    BlockCache blockCache();

    /** Finds a transaction that is final and durable. */
    Optional<FinalTransaction> find(TransactionId id);

    /**
     * The height up to which all blocks are final and durable. Higher blocks may be readable, but may still be lost.
     * After a power loss it may be lower until the last finalizations are obtained again: see consistency.md, Writes.
     */
    Height durable();

    /**
     * Registers a listener that runs soon after blocks became final; several blocks may share one run. It runs on a
     * thread of the node and must not block. Listeners are never removed, so there may be only a few.
     *
     * @param wanted whether the listener needs to run; called for each block by the replica's thread
     */
    void onFinal(BooleanSupplier wanted, Runnable listener);

    /**
     * Adds a peer that the node dials whenever it is not connected, until the node stops. Completes soon, on a thread
     * of the network: false if the peer is this node, the address is known already, or a limit is reached.
     */
    CompletableFuture<Boolean> addPeer(Multiaddr address);

    /** Bans a member or a peer for a time, as {@link PeerNetwork#ban} does. */
    Optional<BanTarget> ban(BanTarget target, Duration time);

    /** Lifts a ban, as {@link PeerNetwork#unban} does. */
    List<BanTarget> unban(BanTarget target);

    /** The operator's bans that are in force. */
    List<PeerNetwork.Ban> bans();

    /**
     * Offers the newest state to peers, and copies the store on disk. Completes on a thread of the node; with
     * {@link io.quorate.protocol.port.StorageException} if the snapshot fails, or with {@link
     * java.util.concurrent.RejectedExecutionException} if too many maintenance tasks are queued.
     */
    CompletableFuture<Snapshots.Taken> takeSnapshot();

    /** The snapshots in the base path: see {@link Snapshots#list}. Reads the disk, so it is not for event loops. */
    List<Snapshots.Copy> snapshots();

    /** The size of the database on its disk; empty unless the node is running. */
    default Optional<Long> databaseBytes() {
        return Optional.empty();
    }

    /** The height of the state that the node offers to peers, if it offers one. */
    Optional<Height> offeredSnapshot();

    /**
     * Prunes a batch of old blocks, but never the newest {@code keep}. Completes like {@link #takeSnapshot}.
     *
     * @param keep at least 1
     */
    CompletableFuture<Removal> removeOld(long keep);

    /**
     * The oldest block that will be left when the pruning that is under way has ended. This is the height to tell
     * clients: the store's own oldest block may be gone a moment later.
     */
    default Height oldestKept() {
        return blocks().oldest();
    }

    /** Assesses the node's health now. May read the state, so it is not for event loops. */
    NodeHealth health();

    /** What is left now of everything that runs out. Reads the state, so it is not for event loops. */
    List<Headroom> headroom();

    /** The space on the disk at the last check, which runs about once a second; empty for a stopped node. Cheap. */
    default Optional<DiskSpace> diskSpace() {
        return Optional.empty();
    }

    /** The progress at the last health check, which runs about once a second. Cheap. */
    Progress progress();

    /** Whether a node that follows a live chain would have a newer final block than this one by now. */
    boolean isOutdated(BlockHeader newest);

    /** The tree of limits, in which callers have their scopes too. */
    LimitTree limits();

    /** Where the RPC server records its calls. */
    default RpcMetrics rpcMetrics() {
        return RpcMetrics.NONE;
    }

    /** The names of validators. */
    ValidatorNames names();

    /** The members that have recently exceeded their share of this node, or committed a fault. */
    List<Offenders.Offender> offenders();

    /** Why the leaders leave out a transaction that is not final, if this node has seen them do so. */
    default Optional<String> whyLeftOut(TransactionId id) {
        return Optional.empty();
    }

    /** What the applications and the node's monitors warn of now. */
    List<Finding> warnings();

    /** The elapsed time that Java's compiler threads have spent in this process; empty if Java does not report it. */
    Optional<Duration> compilationTime();

    /** The members and configured peers that have lately refused this node. */
    List<ReceivedRefusals.Refused> refusals();

    /** How fast the node has sent lately, if its link to its peers is full. */
    Optional<UplinkGauge.Congestion> congestion();

    /** How fast the node has sent to its peers lately, once that is measured. */
    Optional<UplinkGauge.Usage> uplink();

    /** The exact commands that make this node a member's, if it has development keys. */
    default Optional<String> admissionRemedy() {
        return Optional.empty();
    }

    /** The operator's ban that separates this node from a validator, if there is one. */
    Optional<PeerNetwork.Ban> banOf(PublicKey validator);

    /**
     * Result of removing old blocks.
     *
     * @param oldest the lowest height that is still stored
     * @param more whether there are more old blocks to remove
     */
    record Removal(Height oldest, int removed, boolean more) {}
}
