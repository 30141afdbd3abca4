package io.quorate.node.rpc;

import io.quorate.api.application.Applications;
import io.quorate.api.version.BuildInfo;
import io.quorate.chain.Chain;
import io.quorate.chain.members.MemberFiles;
import io.quorate.chain.state.Space;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.network.p2p.PeerNetwork;
import io.quorate.network.p2p.ReceivedRefusals;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.network.transport.Clocks;
import io.quorate.node.config.Chains;
import io.quorate.node.config.ConsensusKeyring;
import io.quorate.node.config.ReaderKeySource;
import io.quorate.node.health.ChainHeadroom;
import io.quorate.node.health.DiskHealth;
import io.quorate.node.health.Finding;
import io.quorate.node.health.Headroom;
import io.quorate.node.health.NodeHealth;
import io.quorate.node.health.NodeSigning;
import io.quorate.node.health.OwnValidator;
import io.quorate.node.health.Participation;
import io.quorate.node.health.PeerSummary;
import io.quorate.node.health.Progress;
import io.quorate.node.health.RecentViews;
import io.quorate.node.health.RecentViews.Arrival;
import io.quorate.node.health.RecentViews.Entered;
import io.quorate.node.health.RecentViews.Finalized;
import io.quorate.node.health.RecentViews.LastVote;
import io.quorate.node.health.ValidatorHealth;
import io.quorate.node.health.ValidatorNames;
import io.quorate.node.health.VoteHistory;
import io.quorate.node.runtime.NodeService;
import io.quorate.node.runtime.NodeService.Removal;
import io.quorate.node.runtime.clients.BlockCache;
import io.quorate.node.runtime.clients.FinalTransaction;
import io.quorate.protocol.gossip.BanTarget;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.NodeSize;
import io.quorate.protocol.limits.Offenders;
import io.quorate.protocol.memory.MemoryState;
import io.quorate.protocol.mempool.Backlog;
import io.quorate.protocol.mempool.DivergenceIsolation.Isolated;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.port.Application.Event;
import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.port.Application.Outcome;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.BlockStore.Commit;
import io.quorate.protocol.port.BlockStore.EpochStart;
import io.quorate.protocol.port.BlockStore.Head;
import io.quorate.protocol.port.BlockStore.Location;
import io.quorate.protocol.port.EpochRules;
import io.quorate.protocol.port.IndexedTransaction;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.port.StateSnapshot;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.replica.Lag;
import io.quorate.protocol.replica.ReplicaSnapshot;
import io.quorate.protocol.sending.UplinkGauge;
import io.quorate.protocol.tree.TreeNode;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockLimits;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.ModuleSpec;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Phase;
import io.quorate.protocol.types.Receipt.Step;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.SigningState;
import io.quorate.protocol.types.Status.VoteHoldings;
import io.quorate.protocol.types.StorageBudget;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.ViewHoldings;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.protocol.types.VotingPower;
import io.quorate.protocol.types.Waiting;
import io.quorate.storage.snapshot.Snapshots;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/** A node without consensus. Its chain grows by {@link #seal}, and the test decides the outcome of each transaction. */
public final class FakeNode implements NodeService, BlockStore {
    /** Conflicting votes of bob in the first view. */
    static final Evidence EVIDENCE = Evidence.of(
                    new Vote(VoteSubject.nullify(Round.of(1, 1)), new ValidatorIndex(1), Signature.of(new byte[64])),
                    new Vote(
                            VoteSubject.finalize(Round.of(1, 1), View.ZERO, new BlockId(Sha256.hash(new byte[] {2}))),
                            new ValidatorIndex(1),
                            Signature.of(new byte[64])))
            .orElseThrow();

    public static final ChainId CHAIN = new ChainId(Sha256.hash("fake".getBytes(StandardCharsets.US_ASCII)));

    /** alice, bob and charlie with the development keys, and with a stake of 1 each. */
    private static final List<Genesis.Member> FOUNDERS = Chains.load("local").members().stream()
            .map(founder -> MemberFiles.founder(MemberFiles.of(founder).orElseThrow(), new VotingPower(1)))
            .toList();

    private final BlockCache blockCache = new BlockCache(this, NodeSize.DEFAULT);
    private LimitTree limits = new LimitTree(Clocks.system());
    private final List<Block> chain = new ArrayList<>();
    private final List<List<TransactionResult>> resultsByHeight = new ArrayList<>();
    private final List<List<Event>> events = new ArrayList<>();
    private final Map<Long, Certificate> finalizations = new TreeMap<>();
    private final MemoryState state = new MemoryState();
    private final Map<TransactionId, CompletableFuture<FinalTransaction>> waiting = new TreeMap<>();
    private final List<Transaction> submitted = new ArrayList<>();
    private final List<List<Transaction>> batches = new ArrayList<>();
    private final List<Runnable> listeners = new ArrayList<>();
    private final List<String> operatorCalls = new ArrayList<>();
    private final List<PeerNetwork.Ban> bans = new ArrayList<>();
    private volatile Runnable onRead = () -> {};
    private Runnable onSnapshot = () -> {};
    private InstantSource clock = InstantSource.system();
    private long clockOffsetMillis;
    private long oldest;
    public volatile List<Transaction> pending = List.of();
    private StorageBudget budget = StorageBudget.UNLIMITED;
    private volatile List<ModuleSpec> modules = Applications.developmentModules(
            FOUNDERS.stream().map(Genesis.Member::name).toList());
    private final Signer nodeKey = DevelopmentKeys.BOB.node().signer();
    private boolean damaged;
    private Optional<Height> synced = Optional.empty();
    private NodeSigning signing = NodeSigning.SIGNING;
    private Optional<String> unhealthy = Optional.empty();
    private final Map<PublicKey, Duration> silence = new TreeMap<>();
    private Map<PublicKey, Duration> clocks = Map.of();
    private Duration ownClock = Duration.ZERO;
    private Optional<Long> syncTarget = Optional.empty();
    List<Isolated> isolated = List.of();
    private volatile Lag lag = Lag.NONE;
    private Optional<Long> credibleTarget = Optional.empty();
    private Behaviour behaviour = transaction -> new Fate.Silence();
    private Optional<ServedChain> served = Optional.empty();

    private record ServedChain(Genesis genesis, BlockStore blocks) {}

    /** The outcome of a submitted transaction. */
    public sealed interface Fate {
        record Rejected(Rejection rejection) implements Fate {}

        record Sealed(TransactionResult result, List<Event> events) implements Fate {
            Sealed(TransactionResult result) {
                this(result, List.of());
            }
        }

        record Silence() implements Fate {}

        /** The mempool answers when the test says so. */
        record Delayed(CompletableFuture<Optional<Rejection>> answer) implements Fate {}
    }

    public interface Behaviour {
        Fate of(Transaction transaction);
    }

    public FakeNode() {
        seal(List.of(), List.of());
    }

    @Override
    public Optional<ReaderKeySource> readerKey() {
        return Optional.of(ReaderKeySource.of(DevelopmentKeys.ALICE));
    }

    @Override
    public Signer nodeKey() {
        return nodeKey;
    }

    /** Gives the chain a budget. The node key is bob's, so bob pays for the node's own transactions. */
    public FakeNode withBudget(StorageBudget limit) {
        budget = limit;

        return this;
    }

    @Override
    public ConsensusKeyring votingKeys() {
        return ConsensusKeyring.fixed(Optional.of(DevelopmentKeys.BOB.consensus()));
    }

    /** A node that serves the blocks of another store. */
    public static FakeNode of(Genesis genesis, BlockStore blocks) {
        FakeNode node = new FakeNode();
        node.served = Optional.of(new ServedChain(genesis, blocks));
        return node;
    }

    public synchronized void behave(Behaviour next) {
        behaviour = next;
    }

    public synchronized Behaviour behaviour() {
        return behaviour;
    }

    public synchronized void becomeUnhealthy(String reason) {
        unhealthy = Optional.of(reason);
    }

    synchronized void becomeHealthy() {
        unhealthy = Optional.empty();
    }

    /** Enough validators report this height that one of them is honest. */
    synchronized void hearOf(long height) {
        credibleTarget = Optional.of(height);
        syncTarget = credibleTarget;
    }

    public void lag(Lag now) {
        lag = now;
    }

    synchronized void startCatchUp(long target) {
        syncTarget = Optional.of(target);
    }

    public synchronized List<Transaction> submitted() {
        return List.copyOf(submitted);
    }

    /** The submitted transactions, grouped by call of {@link #submit(List)}. */
    public synchronized List<List<Transaction>> batches() {
        return List.copyOf(batches);
    }

    /** Replaces the machine's clock. */
    public synchronized FakeNode withClock(InstantSource other) {
        clock = other;
        return this;
    }

    public synchronized InstantSource clock() {
        return clock;
    }

    /** The time of the next block. */
    private synchronized BlockTime now() {
        return new BlockTime(clock.millis() + clockOffsetMillis);
    }

    /** Moves the block time forward and adds an empty block. */
    public synchronized void pass(Duration time) {
        clockOffsetMillis += time.toMillis();
        seal(List.of(), List.of());
    }

    public synchronized int waiting() {
        waiting.values().removeIf(CompletableFuture::isDone);
        return waiting.size();
    }

    /** Adds a final block without events. */
    public synchronized void seal(List<Transaction> transactions, List<TransactionResult> results) {
        seal(transactions, results, List.of());
    }

    /** Adds a final block. */
    public synchronized void seal(
            List<Transaction> transactions, List<TransactionResult> results, List<Event> happened) {
        long height = chain.size();
        BlockId parent = chain.isEmpty()
                ? new BlockId(Hash.ZERO)
                : chain.get(chain.size() - 1).id();
        Hash set = genesis().validators().hash();
        BlockHeader header = new BlockHeader(
                BlockHeader.VERSION,
                CHAIN,
                new Epoch(height == 0 ? 0 : 1),
                new Height(height),
                parent,
                new ValidatorIndex(0),
                height == 0 ? new BlockTime(0) : now(),
                transactions.size(),
                Block.operationCount(transactions),
                Block.bodySize(transactions),
                Hash.ZERO,
                Hash.ZERO,
                Hash.ZERO,
                set,
                set);
        Block block = Block.of(header, transactions);
        chain.add(block);
        resultsByHeight.add(List.copyOf(results));
        events.add(List.copyOf(happened));
        if (height % 2 == 0 && height > 0) {
            VoteSubject subject = VoteSubject.finalize(Round.of(1, height), new View(height - 1), block.id());
            Signers signers = Signers.none(3).with(new ValidatorIndex(0)).with(new ValidatorIndex(2));
            Signature signature = Signature.of(new byte[64]);
            finalizations.put(height, new Certificate(subject, signers, List.of(signature, signature)));
        }
        for (int i = 0; i < transactions.size(); i++) {
            CompletableFuture<FinalTransaction> future =
                    waiting.remove(transactions.get(i).id());
            if (future != null) {
                future.complete(new FinalTransaction(new Height(height), i, block, results.get(i)));
            }
        }
        listeners.forEach(Runnable::run);
    }

    @Override
    public Chain chain() {
        return Applications.modules().chain(genesis(), SignatureSchemes.ed25519(), SignatureSchemes.ed25519());
    }

    @Override
    public Genesis genesis() {
        return served.map(ServedChain::genesis).orElseGet(() -> ownGenesis().withStorageBudget(budget));
    }

    /** Replaces the modules, which are at first those of a development chain. Call it before the node is used. */
    public FakeNode withModules(List<ModuleSpec> modules) {
        this.modules = modules;
        return this;
    }

    private Genesis ownGenesis() {
        return new Genesis(
                        CHAIN,
                        "fake",
                        true,
                        new BlockTime(0),
                        "ed25519",
                        Duration.ofMillis(250),
                        Duration.ofSeconds(1),
                        Duration.ofSeconds(20),
                        new BlockLimits(1 << 20, 1_000),
                        FOUNDERS)
                .withModules(modules);
    }

    @Override
    public LimitTree limits() {
        return limits;
    }

    /** Lets debts follow other clocks. Call this before a server starts. */
    void limitBy(Clocks clocks) {
        limits = new LimitTree(clocks);
    }

    @Override
    public BlockStore blocks() {
        return served.map(ServedChain::blocks).orElse(this);
    }

    @Override
    public synchronized ReplicaSnapshot consensus() {
        Block head = chain.get(chain.size() - 1);
        Round round = Round.of(1, chain.size());
        VoteSubject subject = VoteSubject.notarize(round, View.ZERO, new BlockId(Sha256.hash(new byte[] {1})));
        return new ReplicaSnapshot(
                Optional.of(new ValidatorIndex(1)),
                round,
                new ValidatorIndex(2),
                Phase.VOTING,
                epochStart(),
                head.header(),
                head.id(),
                Round.of(1, chain.size() - 1),
                List.of(new ViewHoldings(
                        round.view(),
                        false,
                        false,
                        false,
                        true,
                        List.of(new VoteHoldings(subject, Signers.none(3).with(new ValidatorIndex(2)))))),
                3,
                300,
                Backlog.EMPTY,
                Duration.ZERO,
                isolated,
                List.of(EVIDENCE),
                new Waiting.Votes(
                        VoteKind.NOTARIZE, List.of(new ValidatorIndex(0)), new VotingPower(1), new VotingPower(2)),
                SigningState.SIGNING,
                Duration.ofMillis(750),
                Optional.empty(),
                syncTarget,
                credibleTarget,
                lag,
                List.of(),
                List.of(),
                EpochRules.of(genesis()),
                Optional.empty());
    }

    private EpochStart epochStart() {
        Block first = chain.get(0);
        return new EpochStart(
                new Epoch(1),
                first.id(),
                first.height(),
                first.header().time(),
                Hash.ZERO,
                genesis().validators());
    }

    /** Only bob has voted in the views 7 and 8. */
    @Override
    public Participation participation() {
        ValidatorSet set = genesis().validators();
        VoteHistory history = new VoteHistory(epoch -> Optional.of(set), names()::of, () -> Duration.ZERO, () -> 0);
        for (Round round : List.of(Round.of(1, 7), Round.of(1, 8), Round.of(1, 9))) {
            history.entered(round, new ValidatorIndex(0), Optional.empty());
            history.counted(new Vote(VoteSubject.nullify(round), new ValidatorIndex(1), Signature.of(new byte[64])));
        }
        return history.participation();
    }

    @Override
    public List<PeerSummary> peers() {
        return List.of(new PeerSummary(
                new PeerId("12D3peer"),
                "127.0.0.1:30334",
                Optional.of(new BuildInfo("0.0.7", "04d68e57a1")),
                true,
                Optional.of("bob"),
                Optional.of(DevelopmentKeys.BOB.consensus().publicKey()),
                Duration.ofMillis(12),
                7,
                1_000,
                2_000,
                60,
                PeerSummary.Clones.NONE,
                Optional.of(Duration.ofMillis(31)),
                4_096));
    }

    /** The newest block had a latency of 21 ms. In the current round, charlie's vote arrived after 5 ms. */
    @Override
    public synchronized RecentViews recent(int rounds) {
        Round round = consensus().round();
        Height height = durable();
        Arrival vote = new Arrival(Optional.of(new ValidatorIndex(2)), VoteKind.NOTARIZE, Duration.ofMillis(5));
        Arrival quorum = new Arrival(Optional.empty(), VoteKind.NOTARIZE, Duration.ofNanos(6_500_999));
        Entered entered =
                new Entered(round, new ValidatorIndex(2), Optional.of(Duration.ofMillis(-1)), List.of(vote, quorum));
        return new RecentViews(
                List.of(
                        new Finalized(Height.ZERO, Round.GENESIS, 0, 1_000, Optional.empty()),
                        new Finalized(height, Round.of(1, 1), 2, 2_000, Optional.of(Duration.ofMillis(21)))),
                rounds == 0 ? List.of() : List.of(entered),
                Map.of(
                        new ValidatorIndex(1),
                        new LastVote(Round.GENESIS, VoteKind.NULLIFY, Duration.ofMillis(9)),
                        new ValidatorIndex(2),
                        new LastVote(round, VoteKind.NOTARIZE, Duration.ofMillis(7))));
    }

    @Override
    public List<CompletableFuture<Optional<Rejection>>> submit(List<Transaction> transactions) {
        synchronized (this) {
            batches.add(transactions);
        }
        return transactions.stream().map(this::submitOrFail).toList();
    }

    private CompletableFuture<Optional<Rejection>> submitOrFail(Transaction transaction) {
        try {
            return submitOne(transaction);
        } catch (RuntimeException fault) {
            return CompletableFuture.failedFuture(fault);
        }
    }

    private CompletableFuture<Optional<Rejection>> submitOne(Transaction transaction) {
        Behaviour now;
        synchronized (this) {
            submitted.add(transaction);
            now = behaviour;
        }
        // Outside the lock, since a test may block here.
        Fate fate = now.of(transaction);
        if (fate instanceof Fate.Rejected refused) {
            return CompletableFuture.completedFuture(Optional.of(refused.rejection()));
        }
        if (fate instanceof Fate.Delayed delayed) {
            return delayed.answer();
        }
        if (fate instanceof Fate.Sealed result) {
            seal(List.of(transaction), List.of(result.result()), result.events());
        }
        return CompletableFuture.completedFuture(Optional.empty());
    }

    @Override
    public List<Transaction> pending() {
        return pending;
    }

    @Override
    public BlockCache blockCache() {
        return blockCache;
    }

    @Override
    public synchronized Optional<FinalTransaction> find(TransactionId id) {
        return locate(id).map(location -> {
            if (damaged) {
                throw new StorageException("checksum mismatch");
            }
            int height = (int) location.height().number();
            int index = location.index();
            return new FinalTransaction(
                    location.height(),
                    index,
                    chain.get(height),
                    resultsByHeight.get(height).get(index));
        });
    }

    @Override
    public synchronized CompletableFuture<FinalTransaction> whenFinal(TransactionId id) {
        Optional<FinalTransaction> found = find(id);
        if (found.isPresent()) {
            return CompletableFuture.completedFuture(found.get());
        }
        // A wait that has ended has cancelled its future.
        return waiting.compute(
                id, (same, other) -> other == null || other.isDone() ? new CompletableFuture<>() : other);
    }

    @Override
    public synchronized Height durable() {
        return synced.orElseGet(() -> blocks().head().orElseThrow().block().height());
    }

    /** Later blocks are readable, but not durable until {@link #resumeDisk}. */
    synchronized void blockDisk() {
        synced = Optional.of(durable());
    }

    synchronized void resumeDisk() {
        synced = Optional.empty();
        listeners.forEach(Runnable::run);
    }

    @Override
    public synchronized boolean isOutdated(BlockHeader newest) {
        return unhealthy.isPresent();
    }

    @Override
    public synchronized void onFinal(BooleanSupplier wanted, Runnable listener) {
        listeners.add(() -> {
            if (wanted.getAsBoolean()) {
                listener.run();
            }
        });
    }

    @Override
    public synchronized CompletableFuture<Boolean> addPeer(Multiaddr address) {
        boolean added = !operatorCalls.contains("dial " + address);
        operatorCalls.add("dial " + address);
        return CompletableFuture.completedFuture(added);
    }

    @Override
    public synchronized Optional<BanTarget> ban(BanTarget target, Duration time) {
        operatorCalls.add("ban " + target.text() + " " + time.toSeconds());
        bans.add(new PeerNetwork.Ban(target, time));
        return Optional.of(target);
    }

    @Override
    public synchronized List<BanTarget> unban(BanTarget target) {
        return bans.removeIf(ban -> ban.target().equals(target)) ? List.of(target) : List.of();
    }

    @Override
    public synchronized List<PeerNetwork.Ban> bans() {
        return List.copyOf(bans);
    }

    @Override
    public List<Snapshots.Copy> snapshots() {
        return List.of(new Snapshots.Copy(Path.of("/base/snapshots/1"), new Height(1), Instant.ofEpochSecond(60)));
    }

    @Override
    public Optional<Height> offeredSnapshot() {
        return head().map(head -> head.block().height());
    }

    @Override
    public CompletableFuture<Snapshots.Taken> takeSnapshot() {
        Block head = head().orElseThrow().block();
        return CompletableFuture.completedFuture(
                new Snapshots.Taken(Path.of("/base/snapshots/" + head.height()), head().orElseThrow()));
    }

    @Override
    public synchronized CompletableFuture<Removal> removeOld(long keep) {
        operatorCalls.add("keep " + keep);
        if (keep == 7_777) {
            return CompletableFuture.failedFuture(
                    new CompletionException(new StorageException("the disk is full: free space")));
        }
        if (keep == 8_888) {
            return CompletableFuture.failedFuture(new RejectedExecutionException());
        }
        return CompletableFuture.completedFuture(new Removal(new Height(5), 4, true));
    }

    /** The operator's calls so far: dialled and banned peers, and pruning. */
    synchronized List<String> operatorCalls() {
        return List.copyOf(operatorCalls);
    }

    synchronized void signing(NodeSigning state) {
        signing = state;
    }

    @Override
    public Optional<Duration> compilationTime() {
        return Optional.of(Duration.ofMillis(1_234));
    }

    @Override
    public synchronized NodeHealth health() {
        ReplicaSnapshot replica = consensus();
        ValidatorSet set = replica.epoch().set();
        List<ValidatorHealth> validators = new ArrayList<>();
        for (ValidatorIndex index : set.indexes()) {
            PublicKey key = set.get(index).key();
            boolean connected = replica.self().equals(Optional.of(index))
                    || peers().get(0).key().equals(Optional.of(key));
            validators.add(new ValidatorHealth(
                    index,
                    names().of(key),
                    set.get(index).power(),
                    connected ? ValidatorHealth.Connection.CONNECTED : ValidatorHealth.Connection.DISCONNECTED,
                    connected,
                    Optional.ofNullable(silence.get(key)),
                    Optional.ofNullable(clocks.get(key)),
                    Optional.empty()));
        }
        return new NodeHealth(
                replica,
                peers(),
                progress(),
                unhealthy,
                Optional.empty(),
                unhealthy.isPresent(),
                signing,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                OwnValidator.NONE,
                ownClock,
                validators,
                DiskHealth.GOOD);
    }

    @Override
    public synchronized Progress progress() {
        if (unhealthy.isPresent()) {
            return Progress.STALLED;
        }
        return syncTarget.isEmpty() ? Progress.FINALIZING : Progress.CATCHING_UP;
    }

    @Override
    public ValidatorNames names() {
        return new ValidatorNames(genesis(), epoch -> epoch(epoch).map(EpochStart::set), () -> blocks().state());
    }

    /** Where the pruning that is under way will end. */
    volatile long pruningTarget;

    @Override
    public synchronized Height oldestKept() {
        return new Height(Math.max(oldest, pruningTarget));
    }

    @Override
    public List<Headroom> headroom() {
        return read(state ->
                ChainHeadroom.of(chain().balances(state), nodeKey().publicKey(), new BlockTime(clock().millis())));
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
        return Optional.of(new UplinkGauge.Usage(12.5, OptionalInt.of(50)));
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

    /** A validator has not voted for this time. */
    synchronized void silence(PublicKey validator, Duration time) {
        silence.put(validator, time);
    }

    synchronized void measure(Duration own, Map<PublicKey, Duration> measured) {
        ownClock = own;
        clocks = measured;
    }

    @Override
    public synchronized Optional<Head> head() {
        return Optional.of(new Head(chain.get(chain.size() - 1), epochStart()));
    }

    /** From now on, the index finds transactions, but their blocks cannot be read. */
    synchronized void damageBlocks() {
        damaged = true;
    }

    /** Removes the blocks below a height, except genesis. */
    synchronized void prune(long below) {
        oldest = below;
        // As a real store does, it drops the expired transactions of these blocks from the index.
        BlockTime last = head().orElseThrow().block().header().time();
        Map<StateKey, Optional<byte[]>> dropped = new TreeMap<>();
        state.entries().forEach((key, value) -> {
            if (Space.KNOWN_TRANSACTION.isOf(key)) {
                IndexedTransaction entry = IndexedTransaction.fromBytes(value);
                if (last.isAfter(entry.expiry())
                        && entry.location().orElseThrow().height().number() < below) {
                    dropped.put(key, Optional.empty());
                }
            }
        });
        state.apply(new StateChanges(dropped));
    }

    @Override
    public synchronized Height oldest() {
        return new Height(oldest);
    }

    /** Sets a callback that runs whenever a block is read by its height. */
    void onRead(Runnable next) {
        onRead = next;
    }

    @Override
    public Optional<Block> block(Height height) {
        onRead.run();
        return at(height);
    }

    @Override
    public Optional<BlockHeader> header(Height height) {
        return at(height).map(Block::header);
    }

    private synchronized Optional<Block> at(Height height) {
        boolean here = height.number() == 0 || height.number() >= oldest;
        return here && height.number() < chain.size()
                ? Optional.of(chain.get((int) height.number()))
                : Optional.empty();
    }

    @Override
    public synchronized Optional<Block> block(BlockId id) {
        return chain.stream().filter(block -> block.id().equals(id)).findFirst();
    }

    @Override
    public synchronized Optional<List<TransactionResult>> results(Height height) {
        return height.number() < resultsByHeight.size()
                ? Optional.of(resultsByHeight.get((int) height.number()))
                : Optional.empty();
    }

    @Override
    public synchronized List<Event> events(Height height) {
        return height.number() < events.size() ? events.get((int) height.number()) : List.of();
    }

    @Override
    public synchronized Optional<Certificate> finalization(Height height) {
        return Optional.ofNullable(finalizations.get(height.number()));
    }

    @Override
    public synchronized Optional<Location> locate(TransactionId id) {
        for (Block block : chain) {
            for (int i = 0; i < block.transactions().size(); i++) {
                if (block.height().number() >= oldest
                        && block.transactions().get(i).id().equals(id)) {
                    return Optional.of(new Location(block.height(), i));
                }
            }
        }
        return Optional.empty();
    }

    @Override
    public Optional<EpochStart> epoch(Epoch epoch) {
        return epoch.number() == 1 ? Optional.of(epochStart()) : Optional.empty();
    }

    @Override
    public synchronized StateSnapshot snapshot() {
        onSnapshot.run();
        return state.snapshot(new Height(chain.size() - 1L));
    }

    @Override
    public <T> T read(Function<ReadableState, T> reader) {
        return reader.apply(snapshot());
    }

    /** Sets a callback that runs whenever a snapshot of the state is taken. */
    public synchronized void onSnapshot(Runnable next) {
        onSnapshot = next;
    }

    @Override
    public MerkleState state() {
        return new MerkleState() {
            @Override
            public Optional<byte[]> get(StateKey key) {
                synchronized (FakeNode.this) {
                    return state.get(key);
                }
            }

            @Override
            public <T> T readTree(Function<TreeNode, T> reader) {
                synchronized (FakeNode.this) {
                    return state.readTree(reader);
                }
            }
        };
    }

    /** From now on, a real ledger executes each transaction in its own block. */
    public void execute(Chain ledger) {
        state.apply(ledger.genesis(genesis()).changes());
        // Several RPC workers submit at once, but a state has only one writer.
        Object execution = new Object();
        behave(transaction -> {
            synchronized (execution) {
                BlockContext context = new BlockContext(
                        consensus().head().height().next(),
                        new Epoch(1),
                        now(),
                        genesis().validators(),
                        new ValidatorIndex(0),
                        false);
                Outcome outcome = ledger.execute(state(), context, List.of(transaction));
                if (outcome instanceof Outcome.Invalid invalid) {
                    return new Fate.Rejected(invalid.rejection());
                }
                Execution done = (Execution) outcome;
                state.apply(done.changes());
                return new Fate.Sealed(done.results().get(0), done.events());
            }
        });
    }

    @Override
    public List<Certificate> certificates(Round from, int limit) {
        return List.of();
    }

    @Override
    public void commit(Commit commit) {
        throw new IllegalStateException("the RPC never writes");
    }

    @Override
    public Optional<Step> epochProof(Epoch epoch) {
        return Optional.empty();
    }

    @Override
    public void putEpochProof(Step proof) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void sync() {
        throw new IllegalStateException("the RPC never writes");
    }

    @Override
    public void archive(List<Certificate> certificates, List<Block> unfinal) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void unfinal(Consumer<Block> reader) {}
}
