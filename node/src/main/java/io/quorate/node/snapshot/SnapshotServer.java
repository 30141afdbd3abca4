package io.quorate.node.snapshot;

import io.quorate.node.snapshot.SnapshotContent.None;
import io.quorate.node.snapshot.SnapshotContent.Offer;
import io.quorate.node.snapshot.SnapshotContent.Part;
import io.quorate.node.snapshot.SnapshotContent.Query;
import io.quorate.node.snapshot.SnapshotContent.Request;
import io.quorate.protocol.gossip.ServingQuota;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.BlockStore.Commit;
import io.quorate.protocol.port.BlockStore.EpochStart;
import io.quorate.protocol.port.Network;
import io.quorate.protocol.port.StateEntry;
import io.quorate.protocol.receipt.ReceiptBuilder;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message.SnapshotMessage;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import io.quorate.storage.RocksBlockStore;
import io.quorate.storage.StateView;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves snapshots of this node's state to peers. All nodes snapshot the same heights, so that a peer can fetch the parts
 * of one snapshot from several of them.
 *
 * <p>A snapshot is a view of the database: it is made in a moment, between two blocks, and costs only the space of the
 * values that have changed since. One thread reads them all. Requests that it has no time for are dropped, and peers
 * repeat them.
 */
public final class SnapshotServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.storage");

    /** Bytes of entries in a part; a single entry may be longer. */
    static final int PART_BYTES = 256 * 1024;

    /** The newest snapshots, which are always kept. */
    private static final int KEPT = 2;

    /** The maximum number of snapshots, with older ones that peers are fetching. */
    private static final int MOST = 4;

    private static final long USED_NANOS = Duration.ofMinutes(1).toNanos();
    private static final long LONGEST_NANOS = Duration.ofHours(1).toNanos();

    /** The smallest time between two snapshots, as differences of minutes of block time. */
    private static final long MINUTE_MILLIS = 60_000;

    /** The interval at which {@link ServingQuota} pays off debts. */
    private static final long TICK_NANOS = Duration.ofMillis(250).toNanos();

    private static final int QUEUED = 256;

    private static final int MAX_REQUEST_BYTES = 2 * 1024;

    /** The fixed cost of a request, expressed in bytes. */
    private static final int REQUEST_COST_BYTES = 16 * 1024;

    /** A short answer may be dear, if its range has many deleted entries. At this price strangers get a third of a core. */
    private static final long NANOS_A_BYTE = 20;

    private final RocksBlockStore store;
    private final ReceiptBuilder receipts;
    private final int interval;
    private final boolean restarted;
    private final Network network;
    private final Predicate<PeerId> connected;
    private final Predicate<PeerId> trusted;
    private final LongSupplier nanoTime;
    private final LongSupplier cpuNanos;
    private final ThreadPoolExecutor thread =
            new ThreadPoolExecutor(1, 1, 1, TimeUnit.MINUTES, new ArrayBlockingQueue<>(QUEUED), task -> {
                Thread worker = new Thread(task, "snapshots");
                worker.setDaemon(true);
                return worker;
            });

    /** Whether a snapshot is due. For the thread that commits. */
    private boolean due;

    /** The height of the newest snapshot. For the thread that commits. */
    private Height newest = Height.ZERO;

    // for the thread of this object
    private final Deque<Held> newestFirst = new ArrayDeque<>();
    private final ServingQuota quota = new ServingQuota();
    private long refilled;

    private static final class Held {
        private final StateView view;
        private final byte[] offer;
        private final long made;
        private long used;

        Held(StateView view, byte[] offer, long made) {
            this.view = view;
            this.offer = offer;
            this.made = made;
            this.used = made;
        }
    }

    /**
     * Serves to {@code network}. Must be closed before the store.
     *
     * @param interval number of heights between two snapshots
     * @param trusted whether a peer is a validator or reserved; all others share one quota
     * @param cpuNanos processor time of the calling thread
     */
    public SnapshotServer(
            RocksBlockStore store,
            Genesis genesis,
            int interval,
            Network network,
            Predicate<PeerId> connected,
            Predicate<PeerId> trusted,
            LongSupplier nanoTime,
            LongSupplier cpuNanos) {
        this.cpuNanos = cpuNanos;
        this.store = store;
        this.receipts = new ReceiptBuilder(store, genesis);
        this.interval = interval;
        this.restarted = genesis.restart().isPresent();
        this.network = network;
        this.connected = connected;
        this.trusted = trusted;
        this.nanoTime = nanoTime;
        this.refilled = nanoTime.getAsLong();
        thread.allowCoreThreadTimeOut(true);
    }

    /**
     * Makes a snapshot of the head, because those of the last process are gone and a halted chain brings no new one.
     * Call before the first commit.
     */
    public void start() {
        store.head().map(head -> head.block()).ifPresent(block -> {
            // Nobody can follow a restarted chain from its genesis file alone.
            due = block.height().number() >= interval || restarted;
            makeIfDue(block, store.finalization(block.height()).isPresent());
        });
    }

    /** Makes a snapshot, if one is due. Called after each commit by the thread that commits, before the next one. */
    public void committed(Commit commit) {
        due |= isDue(commit.block());
        makeIfDue(commit.block(), commit.finalization().isPresent());
    }

    private void makeIfDue(Block block, boolean certified) {
        // A snapshot is of no use without the blocks after it.
        due |= store.oldest().isAfter(newest);
        // Without a certificate of its own, the block could not be proven.
        if (due && certified) {
            due = false;
            newest = block.height();
            EpochStart epoch = store.head().orElseThrow().epoch();
            CompletableFuture<StateView> view = new CompletableFuture<>();
            store.snapshotOnDisk(view::complete);
            if (!run(() -> add(view, block, epoch))) {
                var unused = view.thenAccept(StateView::close);
            }
        }
    }

    /**
     * Every node comes to the same answer, as it depends only on the chain: the height is a multiple of the interval, and
     * not of the same minute as the multiple before. The first multiple is always due.
     */
    private boolean isDue(Block block) {
        long height = block.height().number();
        return height > 0
                && height % interval == 0
                && BlockStore.ifReadable(() -> store.header(new Height(height - interval)))
                        .filter(before -> height > interval)
                        .filter(before -> before.time().millis() / MINUTE_MILLIS
                                == block.header().time().millis() / MINUTE_MILLIS)
                        .isEmpty();
    }

    /** Answers a peer's request. Never blocks. */
    public void received(PeerId peer, SnapshotMessage message) {
        if (message.content().length > MAX_REQUEST_BYTES) {
            network.penalize(peer, PeerFault.UNREQUESTED, "a part of a snapshot that nobody asked for");
        } else if (thread.getQueue().size() < (trusted.test(peer) ? QUEUED - MOST : QUEUED / 2)) {
            // Strangers leave room for validators, and all leave room for new snapshots.
            run(() -> answer(peer, message));
        }
    }

    private boolean run(Runnable task) {
        try {
            thread.execute(() -> {
                try {
                    task.run();
                } catch (RuntimeException e) {
                    LOG.debug("no snapshot was served: {}", e.getMessage(), e);
                }
            });
            return true;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }

    private void add(CompletableFuture<StateView> written, Block block, EpochStart epoch) {
        StateView view;
        try {
            view = written.get();
        } catch (InterruptedException | ExecutionException e) {
            return; // the node stops
        }
        Optional<byte[]> offer = receipts.path(block.header(), epoch)
                .map(path -> SnapshotContent.encode(new Offer(path, block, epoch.set())))
                .filter(bytes -> bytes.length <= SnapshotMessage.MAX_BYTES);
        if (offer.isEmpty()) {
            view.close();
            return;
        }
        long now = nanoTime.getAsLong();
        newestFirst.addFirst(new Held(view, offer.get(), now));
        int place = 0;
        for (Iterator<Held> all = newestFirst.iterator(); all.hasNext(); place++) {
            Held held = all.next();
            boolean needed =
                    place < KEPT || (place < MOST && now - held.used < USED_NANOS && now - held.made < LONGEST_NANOS);
            if (!needed) {
                all.remove();
                held.view.close();
            }
        }
    }

    private void answer(PeerId peer, SnapshotMessage message) {
        for (; nanoTime.getAsLong() - refilled >= TICK_NANOS; refilled += TICK_NANOS) {
            quota.refill(connected);
        }
        boolean validator = trusted.test(peer);
        if (!quota.take(peer, validator, REQUEST_COST_BYTES)) {
            return;
        }
        SnapshotContent content;
        try {
            content = SnapshotContent.decode(message.content());
        } catch (IllegalArgumentException e) {
            network.penalize(peer, PeerFault.MALFORMED, String.valueOf(e.getMessage()));
            return;
        }
        if (content instanceof Request request && !new StateRange(request.from(), request.to()).isProvable()) {
            network.penalize(peer, PeerFault.MALFORMED, "a request for entries that cannot be proven");
            return;
        }
        long before = cpuNanos.getAsLong();
        Optional<byte[]> answer = Optional.empty();
        if (content instanceof Query query) {
            answer = newestFirst.stream()
                    .filter(held -> held.view.height().equals(query.height()))
                    .findFirst()
                    .or(() -> newestFirst.stream().findFirst())
                    .map(held -> held.offer)
                    .or(() -> Optional.of(SnapshotContent.encode(new None(Height.ZERO))));
        } else if (content instanceof Request request) {
            answer = Optional.of(SnapshotContent.encode(part(request)));
        }
        answer.ifPresent(bytes -> {
            quota.charge(peer, validator, Math.max(bytes.length, (cpuNanos.getAsLong() - before) / NANOS_A_BYTE));
            network.send(peer, new SnapshotMessage(bytes));
        });
    }

    private SnapshotContent part(Request request) {
        for (Held held : newestFirst) {
            if (held.view.height().equals(request.height())) {
                held.used = nanoTime.getAsLong();
                return part(held.view, request);
            }
        }
        return new None(request.height());
    }

    static Part part(StateView view, Request request) {
        List<StateEntry> entries = new ArrayList<>(view.entries(request.from(), request.to(), PART_BYTES));
        return new Part(request.height(), request.from(), StateView.bytes(entries) < PART_BYTES, entries);
    }

    /** Stops the thread. Views that are still open are closed with the store. */
    @Override
    public void close() {
        thread.shutdownNow();
    }
}
