package io.quorate.node.snapshot;

import io.quorate.api.module.LoadedChain;
import io.quorate.chain.snapshot.ChainSnapshots;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.network.p2p.PeerNetwork;
import io.quorate.node.health.SnapshotProgress;
import io.quorate.node.memory.MemoryBudget;
import io.quorate.protocol.ingress.Ingress;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.ingress.ResponseFilter;
import io.quorate.protocol.limits.Capacity;
import io.quorate.protocol.limits.Limit;
import io.quorate.protocol.limits.Resource;
import io.quorate.protocol.limits.ResourceScope.Level;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.EpochRules;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.sync.Restoration;
import io.quorate.protocol.sync.SnapshotPolicy;
import io.quorate.protocol.sync.SnapshotServer;
import io.quorate.protocol.sync.SnapshotSync;
import io.quorate.protocol.sync.SyncConfig;
import io.quorate.protocol.sync.SyncStatus;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message.SnapshotMessage;
import io.quorate.protocol.types.PeerId;
import io.quorate.storage.BasePath;
import io.quorate.storage.blocks.RocksBlockStore;
import io.quorate.storage.rocks.RocksLimits;
import io.quorate.storage.snapshot.StagingDirectory;
import io.quorate.storage.state.StateView;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs {@link SnapshotSync} and {@link SnapshotServer} on one thread, apart from the replica's, so that neither delays
 * a vote. Messages beyond the queue's budget are dropped, and requested again. Thread-safe.
 */
public final class SnapshotService implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.sync");
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(1);
    /** A message is charged at least this much, which bounds the length of the queue. */
    private static final int MIN_MESSAGE_BYTES = 64 * 1024;

    private static final int MAX_OFFER_ATTEMPTS = 5;
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(10);

    private final SyncConfig config;
    private final ChainSnapshots layout;
    private final PeerNetwork network;
    private final SnapshotSync sync;
    private final SnapshotServer server;
    private final Capacity queue;
    private final ScheduledThreadPoolExecutor thread = new ScheduledThreadPoolExecutor(
            1,
            task -> {
                Thread worker = new Thread(task, "snapshots");
                worker.setDaemon(true);
                return worker;
            },
            new ThreadPoolExecutor.DiscardPolicy());

    private final Consumer<SyncStatus> onStatus;
    private final Consumer<Throwable> onFatal;
    private final SnapshotProgress progress;
    private long loggedNanos;
    private Map<PeerId, Optional<PublicKey>> peers = Map.of();

    /** The ticks that the thread sleeps through, if it has started. */
    private Optional<Sleep> sleep = Optional.empty();

    private volatile Optional<Height> oldest = Optional.empty();
    private volatile Optional<Height> offered = Optional.empty();
    private volatile boolean stopped;

    private record Sleep(int ticks, ScheduledFuture<?> end) {}

    /**
     * What snapshot sync needs of a node besides its store and network.
     *
     * @param own whether a consensus key is this node's
     * @param progress is kept up to date while a snapshot is fetched
     */
    public record Setup(
            SyncConfig config,
            SignatureScheme votes,
            LoadedChain chain,
            BasePath base,
            MemoryBudget memory,
            Predicate<PublicKey> own,
            SnapshotProgress progress) {}

    /**
     * Creates the service. It must be closed before the store.
     *
     * @param rules returns those of the current epoch
     * @param outbound sends through {@code network}, and admits the replies
     * @param onStatus called with each new status, on the service's thread
     * @param onFatal called when the service fails; the node must stop too
     */
    public SnapshotService(
            Setup setup,
            Supplier<EpochRules> rules,
            BlockStore store,
            PeerNetwork network,
            ResponseFilter outbound,
            Consumer<SyncStatus> onStatus,
            Consumer<Throwable> onFatal) {
        this.config = setup.config();
        this.layout = setup.chain().snapshots();
        thread.setRemoveOnCancelPolicy(true);
        thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        this.network = network;
        long bytes = 2L * SnapshotMessage.MAX_BYTES;
        // Each member has its own share of this queue, so that one that floods the node with requests cannot keep out
        // the snapshot parts that another serves.
        this.queue = network.limits()
                .capacity(
                        Resource.SNAPSHOT_QUEUE,
                        Limit.of(Level.MEMBERS, 2 * bytes)
                                .and(Level.MEMBER, bytes)
                                .and(Level.PUBLIC, bytes));
        this.onStatus = onStatus;
        this.onFatal = onFatal;
        this.progress = setup.progress();
        Restoration restoration = restoration(setup.chain(), setup.base(), setup.memory());
        restoration.observe(this::onStaged);
        this.sync = new SnapshotSync(
                config,
                rules,
                setup.votes(),
                store,
                restoration,
                outbound,
                network.peerLimits(),
                network::isNamed,
                setup.own());
        this.server = new SnapshotServer(config, store, layout, outbound, network.peerLimits());
    }

    /** Restores the chain's state in the staging directory of a base path, with the memory of a command. */
    static Restoration restoration(LoadedChain chain, BasePath base) {
        return restoration(chain, base, MemoryBudget.FULL_QUEUES);
    }

    /** The same within the memory of a node. */
    static Restoration restoration(LoadedChain chain, BasePath base, MemoryBudget memory) {
        RocksLimits limits = RocksLimits.forRestoring(memory.restorer());
        return new Restoration(
                chain::genesisBlock,
                chain.snapshots(),
                new StagingDirectory(base, chain.genesis().chain(), limits));
    }

    /**
     * Takes snapshots of the store from now on, as {@link SnapshotPolicy} decides. Call this before the replica starts.
     */
    public void serve(RocksBlockStore store, int interval, Duration spacing) {
        if (sync.status() instanceof SyncStatus.Discovering) {
            throw new IllegalStateException("snapshot sync was created before the genesis block, and would bootstrap");
        }
        SnapshotPolicy policy = new SnapshotPolicy(store, config.genesis(), interval, spacing);
        Runnable take = () -> policy.take()
                .ifPresent(head -> store.snapshotOnDisk(view -> thread.execute(() ->
                        serving(() -> server.add(head.block(), layout.carried(view, view), store.stateBytes())))));
        take.run();
        store.onCommit(commit -> take.run());
    }

    /**
     * Offers the newest state to peers, outside the schedule. Blocks until {@link #offered} shows the outcome, which
     * takes up to a few seconds. The state of genesis is not offered, because every node can compute it.
     *
     * @throws StorageException if the state cannot be written
     */
    public void offerNewest(RocksBlockStore store) {
        Height head = store.head().orElseThrow().block().height();
        // A block without its own finalization cannot be proven, but one that has it normally follows at once.
        for (int i = 0; i < MAX_OFFER_ATTEMPTS && head.isAfter(offered.orElse(Height.ZERO)); i++) {
            store.writeState(view -> thread.execute(() -> serving(() -> addIfProvable(store, view))));
            awaitQueuedTasks();
        }
    }

    private void addIfProvable(RocksBlockStore store, StateView view) {
        BlockStore.ifReadable(() -> store.finalization(view.height()).flatMap(any -> store.block(view.height())))
                .ifPresentOrElse(
                        block -> server.add(block, layout.carried(view, view), store.stateBytes()), view::close);
    }

    private void awaitQueuedTasks() {
        CountDownLatch done = new CountDownLatch(1);
        thread.execute(done::countDown);
        try {
            done.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StorageException("the node stopped before it offered the snapshot", e);
        }
    }

    /** See {@link SnapshotServer#offered}. */
    public Optional<Height> offered() {
        return offered;
    }

    /** See {@link SnapshotServer#dropSuperseded}. Never blocks. */
    public void dropOlderOffers() {
        if (!oldest.equals(offered)) {
            thread.execute(() -> serving(server::dropSuperseded));
        }
    }

    /** Starts the ticks. Call this when the network has started. */
    public void start() {
        thread.execute(() -> tick(1));
    }

    /** See {@link SnapshotServer#oldest}. */
    public Optional<Height> oldest() {
        return oldest;
    }

    /** Queues a message that the response filter has admitted. Never blocks. */
    public void received(PeerId peer, SnapshotMessage message) {

        int bytes = Math.max(MIN_MESSAGE_BYTES, message.content().length);
        queue.reserve(network.scope(peer), bytes)
                .ifPresent(lease -> thread.execute(() -> {
                    lease.close();
                    wake();
                    step(Ingress.snapshot(peer, message));
                }));
    }

    /** Passes the ticks that are due, and sleeps until snapshot sync has something to do. */
    private void tick(int due) {
        passTicks(due);
        int ticks = server.hasWaitingRequests() ? 1 : sync.ticksToNextAction();
        sleep(ticks, ticks * config.tick().toNanos());
    }

    /**
     * Ends a long sleep, because a reply needs its connection to be known, and a request may have to wait for a tick.
     */
    private void wake() {
        sleep.filter(current -> current.ticks() > 1).ifPresent(current -> {
            long left = Math.max(0, current.end().getDelay(TimeUnit.NANOSECONDS));
            long tick = config.tick().toNanos();
            current.end().cancel(false);
            passTicks(current.ticks() - 1 - (int) (left / tick));
            sleep(1, left % tick);
        });
    }

    private void sleep(int ticks, long nanos) {
        sleep = Optional.of(new Sleep(ticks, thread.schedule(() -> tick(ticks), nanos, TimeUnit.NANOSECONDS)));
    }

    private void passTicks(int count) {
        readConnections();
        for (int i = 0; i < count; i++) {
            step(new Input.Fired(new Timer.Tick()));
        }
    }

    /** The connections are read when they are needed, so that their changes need no queue while a step takes long. */
    private void readConnections() {
        Map<PeerId, Optional<PublicKey>> connected = new TreeMap<>();
        network.peers().forEach(peer -> connected.put(peer.id(), peer.validator()));
        peers.keySet().stream()
                .filter(peer -> !connected.containsKey(peer))
                .forEach(peer -> step(new Input.Disconnected(peer)));
        connected.forEach((peer, key) -> {
            if (!key.equals(peers.get(peer))) {
                step(new Input.Connected(peer, key));
            }
        });
        peers = connected;
    }

    private void step(Input input) {
        if (stopped) {
            return;
        }
        try {
            serving(() -> server.step(input));
            SyncStatus before = sync.status();
            sync.step(new BlockTime(System.currentTimeMillis()), input);
            if (!sync.status().equals(before)) {
                if (!(sync.status() instanceof SyncStatus.Restored)) {
                    progress.reset();
                }
                loggedNanos = System.nanoTime();
                log(sync.status());
                onStatus.accept(sync.status());
            }
        } catch (RuntimeException | Error e) {
            if (!stopped) {
                stopped = true;
                onFatal.accept(e);
            }
        }
    }

    /** The server only reads, so its errors are not fatal: otherwise a peer could stop the node. */
    private void serving(Runnable action) {
        try {
            action.run();
        } catch (RuntimeException e) {
            LOG.debug("could not serve a snapshot: {}", e.getMessage(), e);
        }
        oldest = server.oldest();
        offered = server.offered();
    }

    private void onStaged(double share) {
        progress.staged(share);
        if (share == 1) {
            LOG.info("all entries have arrived: building the state tree{}", progress.suffix());
        } else if (System.nanoTime() - loggedNanos >= PROGRESS_INTERVAL.toNanos()) {
            loggedNanos = System.nanoTime();
            LOG.info("fetching the snapshot{}", progress.suffix());
        }
    }

    private static void log(SyncStatus status) {
        if (status instanceof SyncStatus.Downloading download) {
            LOG.info(
                    "fetching the state of block {} from {} {}",
                    download.snapshot(),
                    download.peers(),
                    download.peers() == 1 ? "peer" : "peers");
        } else if (status instanceof SyncStatus.Restored restored) {
            LOG.info("the state of block {} is complete and matches its root", restored.snapshot());
        }
    }

    /** Stops after the current step. Snapshots that are still open are closed with the store. */
    @Override
    public void close() {
        stopped = true;
        thread.execute(sync::close);
        thread.shutdown();
        try {
            if (!thread.awaitTermination(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                LOG.debug("stopping during a step of snapshot sync; the next start repeats it");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
