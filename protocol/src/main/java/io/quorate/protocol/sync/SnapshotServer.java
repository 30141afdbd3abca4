package io.quorate.protocol.sync;

import io.quorate.protocol.codec.SnapshotContent;
import io.quorate.protocol.codec.SnapshotContent.None;
import io.quorate.protocol.codec.SnapshotContent.Offer;
import io.quorate.protocol.codec.SnapshotContent.Part;
import io.quorate.protocol.codec.SnapshotContent.Query;
import io.quorate.protocol.codec.SnapshotContent.Reply;
import io.quorate.protocol.codec.SnapshotContent.Request;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.limits.PeerLimits;
import io.quorate.protocol.limits.PeerMemory;
import io.quorate.protocol.limits.Resource;
import io.quorate.protocol.limits.Scheduler;
import io.quorate.protocol.limits.ServingTime;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.Network;
import io.quorate.protocol.port.SnapshotLayout;
import io.quorate.protocol.port.SortedState;
import io.quorate.protocol.port.StateRange;
import io.quorate.protocol.port.TrafficClass;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message.SnapshotMessage;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Serves snapshots to peers, within the share of each. It holds the newest snapshot, and older ones under a lease that
 * each request renews. {@link Retention} keeps the blocks after all of them.
 *
 * <p>A deterministic step machine, owned by one thread. Damaged data fails only the request that reads it.
 */
public final class SnapshotServer implements AutoCloseable {
    /** Time for a peer to install a snapshot and fetch the blocks after it: 60 s. */
    private static final int LEASE_TICKS = 240;
    /** No lease holds a snapshot for longer after a newer one was taken: an hour. */
    private static final int MAX_LEASE_TICKS = 60 * LEASE_TICKS;

    /** A large state takes long to install, so its lease is a second longer for every 10 MB. */
    private static final long INSTALLED_BYTES_PER_TICK = 2_500_000;

    /** It also takes long to fetch, so it may be held for 4 s longer for every MB. A slow node verifies 1.7 MB a second. */
    private static final long FETCHED_BYTES_PER_TICK = 62_500;
    /** Beyond this number the snapshot whose lease ends first is dropped, if possible one that no trusted peer has leased. */
    private static final int MAX_SNAPSHOTS = 4;

    /** A part grows if the previous one has taken less, so that it stays well within the peer's timeout. */
    private static final long PROMPT_NANOS = 1_000_000_000;

    private static final int MAX_PACED_PEERS = 256;

    private final BlockStore store;
    private final SnapshotProver prover;
    private final SnapshotLayout layout;
    private final int partBytes;
    private final Network network;
    private final PeerLimits limits;
    private final ServingTime time;
    private final Scheduler<Asked> requests;
    private final TreeMap<Height, Held> snapshots = new TreeMap<>();

    private final PeerMemory<LastPart> lastParts = new PeerMemory<>(MAX_PACED_PEERS);
    private Height newest = Height.ZERO;
    private long ticks;

    private record LastPart(long sentAt, int factor) {}

    private record Asked(PeerId peer, Supplier<SnapshotContent> reply) {}

    private static final class Held {
        private final Offer offer;
        private final boolean fromGenesis;
        private final SortedState state;
        private final long bytes;
        private long supersededAt;
        private long leasedUntil;
        private long leasedByTrustedUntil;

        Held(SnapshotProver.Prepared prepared, SortedState state, long bytes) {
            this.bytes = bytes;
            this.offer = prepared.offer();
            this.fromGenesis = prepared.fromGenesis();
            this.state = state;
        }
    }

    /** Creates a server without snapshots. */
    public SnapshotServer(
            SyncConfig config, BlockStore store, SnapshotLayout layout, Network network, PeerLimits limits) {
        this.store = store;
        this.prover = new SnapshotProver(store, config.genesis());
        this.layout = layout;
        this.partBytes = config.partBytes();
        this.network = network;
        this.limits = limits;
        this.time = new ServingTime(limits.tree());
        this.requests = new Scheduler<>(scope -> time.waitNanos(scope.parent()));
    }

    /**
     * Takes over the state after a block that has its own finalization, and closes it in the end. The blocks must come
     * in the order of their heights. A second state of one block is closed at once.
     *
     * @param bytes the size of the state on the disk
     */
    public void add(Block block, SortedState state, long bytes) {
        if (snapshots.containsKey(block.height())) {
            state.close();
            return;
        }
        Optional.ofNullable(snapshots.get(newest)).ifPresent(held -> held.supersededAt = ticks);
        newest = block.height();
        try {
            BlockStore.ifReadable(() -> Optional.of(prover.prepare(block)))
                    .ifPresent(prepared -> snapshots.put(newest, new Held(prepared, state, bytes)));
        } finally {
            if (!snapshots.containsKey(newest)) {
                state.close();
            }
        }
        expire();
        if (snapshots.size() > MAX_SNAPSHOTS) {
            superseded().stream()
                    .min(Comparator.<Held, Boolean>comparing(held -> held.leasedByTrustedUntil > ticks)
                            .thenComparingLong(held -> held.leasedUntil))
                    .ifPresent(this::drop);
        }
    }

    /** Ends the leases of all but the newest snapshot, because they keep old data on a disk that is nearly full. */
    public void dropSuperseded() {
        superseded().forEach(this::drop);
    }

    /** The height of the oldest snapshot that is served. */
    public Optional<Height> oldest() {
        return snapshots.keySet().stream().findFirst();
    }

    /** The height of the snapshot that is offered to a peer which has not begun a download. */
    public Optional<Height> offered() {
        return Optional.of(newest).filter(snapshots::containsKey);
    }

    /** Takes one input: a snapshot message from {@code Ingress}, or a tick. Ignores all others. */
    public void step(Input input) {
        if (input instanceof Input.Fired) {
            ticks++;

            expire();
        } else if (input instanceof Input.Received received
                && received.content() instanceof Input.Content.Snapshot snapshot) {
            onMessage(received.from(), snapshot.content());
        }
        answerDue();
    }

    private List<Held> superseded() {
        return List.copyOf(snapshots.headMap(newest).values());
    }

    private void expire() {
        for (Held held : superseded()) {
            boolean blocksPruned =
                    store.oldest().isAfter(held.offer.header().height().next());
            long latest = held.supersededAt + MAX_LEASE_TICKS + held.bytes / FETCHED_BYTES_PER_TICK;
            if (blocksPruned || ticks >= Math.min(held.leasedUntil, latest)) {
                drop(held);
            }
        }
    }

    private void drop(Held held) {
        snapshots.remove(held.offer.header().height());
        held.state.close();
    }

    private void onMessage(PeerId from, SnapshotContent content) {
        if (content instanceof Query query) {
            serve(from, () -> reply(from, query));
        } else if (content instanceof Request request) {
            if (layout.isProvable(new StateRange(request.from(), request.to()))) {
                serve(from, () -> part(from, request));
            } else {
                network.penalize(from, PeerFault.MALFORMED, "a request for entries that cannot be proven");
            }
        }
    }

    /**
     * A request waits until its connection has room and its peer has time left. If too many wait, it is dropped, and the peer retries.
     */
    private void serve(PeerId peer, Supplier<SnapshotContent> reply) {
        requests.add(new Scheduler.Task<>(
                limits.connection(peer),
                limits.tree().capacity(Resource.QUEUED_REQUESTS),
                1,
                new Asked(peer, reply),
                () -> {}));
    }

    private void answerDue() {
        Predicate<Scheduler.Task<Asked>> hasRoom =
                task -> network.hasRoom(task.work().peer(), TrafficClass.CATCH_UP);
        for (var next = requests.poll(hasRoom); next.isPresent(); next = requests.poll(hasRoom)) {
            Asked asked = next.get().work();
            time.answer(next.get().scope().parent(), () -> answer(asked.peer(), asked.reply()));
        }
    }

    private void answer(PeerId peer, Supplier<SnapshotContent> reply) {
        // The store reports any damage, and the peer turns to another server.
        Optional<byte[]> bytes = BlockStore.ifReadable(() -> Optional.of(SnapshotContent.encode(reply.get())));
        if (bytes.isPresent() && bytes.get().length <= SnapshotMessage.MAX_BYTES) {
            network.send(peer, new SnapshotMessage(bytes.get()));
        }
    }

    /** Returns whether requests are waiting, so that the next tick must not be left out. */
    public boolean hasWaitingRequests() {
        return !requests.isEmpty();
    }

    private Reply reply(PeerId peer, Query query) {
        Height oldest = store.oldest();
        Height head = store.head().map(last -> last.block().height()).orElse(Height.ZERO);
        boolean needed = query.bootstrap() || oldest.number() - 1 > query.head().number();
        boolean trustsGenesisOnly =
                query.head().equals(Height.ZERO) && query.trusted().equals(Height.ZERO);
        Optional<Offer> offer = Stream.of(query.staged(), newest)
                .filter(height -> needed && height.isAfter(query.head()))
                .flatMap(height -> Stream.ofNullable(snapshots.get(height)))
                .filter(held -> held.fromGenesis || !trustsGenesisOnly)
                .findFirst()
                .flatMap(held -> lease(peer, held.offer.header().height()))
                .map(held -> held.offer);
        if (offer.isEmpty() || trustsGenesisOnly) {
            return new Reply(oldest, head, offer, Optional.empty(), List.of());
        }
        return query.trusted().equals(Height.ZERO)
                ? prover.prove(offer.get(), query.epoch())
                : prover.prove(offer.get(), Optional.of(query.trusted()));
    }

    private SnapshotContent part(PeerId peer, Request request) {
        return lease(peer, request.height())
                .<SnapshotContent>map(held -> partFor(peer, held.state, request))
                .orElseGet(() -> new None(request.height()));
    }

    /**
     * network.md, Snapshots: a peer learns from each part where the next begins, so it cannot request that earlier. Longer parts fill
     * a long link instead.
     */
    private Part partFor(PeerId peer, SortedState state, Request request) {
        long now = limits.tree().nanos();
        int factor = lastParts
                .get(peer)
                .filter(last -> now - last.sentAt() < PROMPT_NANOS)
                .map(last -> Math.min(SnapshotContent.MAX_PART_FACTOR, 2 * last.factor()))
                .orElse(1);
        Part part = Part.read(state, request, factor * partBytes);
        // The last part of a range may be short, and then says nothing about the link.
        lastParts.put(peer, limits.connection(peer), new LastPart(now, part.last() ? Math.max(1, factor / 2) : factor));
        return part;
    }

    private Optional<Held> lease(PeerId peer, Height height) {
        Optional<Held> found = Optional.ofNullable(snapshots.get(height));
        found.ifPresent(held -> {
            held.leasedUntil = ticks + LEASE_TICKS + held.bytes / INSTALLED_BYTES_PER_TICK;
            if (limits.connection(peer).isValidator()) {
                held.leasedByTrustedUntil = held.leasedUntil;
            }
        });
        return found;
    }

    /** Closes all snapshots. */
    @Override
    public void close() {
        List.copyOf(snapshots.values()).forEach(this::drop);
    }
}
