package io.quorate.node.snapshot;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.ledger.state.StateAudit;
import io.quorate.node.p2p.FailedConnection;
import io.quorate.node.p2p.PeerInfo;
import io.quorate.node.p2p.PeerNetwork;
import io.quorate.node.snapshot.SnapshotContent.None;
import io.quorate.node.snapshot.SnapshotContent.Offer;
import io.quorate.node.snapshot.SnapshotContent.Part;
import io.quorate.node.snapshot.SnapshotContent.Query;
import io.quorate.node.snapshot.SnapshotContent.Request;
import io.quorate.protocol.port.Network;
import io.quorate.protocol.port.StateEntry;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Message.SnapshotMessage;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import io.quorate.storage.BasePath;
import io.quorate.storage.StateView;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches the newest snapshot from peers, before the node's replica starts. Several peers send parts of it at a time. An
 * interrupted transfer goes on after a restart, as long as peers still have the snapshot. Used once.
 */
public final class SnapshotSync {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.sync");

    /** Time to look for peers with a snapshot. After it, the node executes all blocks instead. */
    private static final Duration SEARCH = Duration.ofSeconds(30);

    /** Time to wait for a second peer with the same snapshot, or for any if all peers so far have none. */
    private static final Duration SECOND = Duration.ofSeconds(3);

    /** Time after which a request is repeated, with another peer if there is one. */
    private static final Duration ANSWER = Duration.ofSeconds(5);

    private static final Duration QUERY_INTERVAL = Duration.ofMillis(500);

    /** Number of snapshots to try. After them, the node executes all blocks instead. */
    private static final int ROUNDS = 25;

    /** Maximum number and bytes of answers that wait to be read. */
    private static final int RECEIVED = 64;

    private static final int RECEIVED_BYTES = 4 * SnapshotMessage.MAX_BYTES;
    private static final Semaphore NOTHING = new Semaphore(0);

    private final Restoration restoration;
    private final Network network;
    private final Supplier<List<PeerId>> peers;
    private final Predicate<PeerId> named;
    private final Function<PeerId, Optional<PublicKey>> validatorKey;
    private final BlockingQueue<Received> received = new ArrayBlockingQueue<>(RECEIVED);
    private final Semaphore space = new Semaphore(RECEIVED_BYTES);

    /** The number of answers that each peer may still send. */
    private final Map<PeerId, Semaphore> expected = new ConcurrentHashMap<>();

    /** The peers that sent something false or left something out. They are not asked again. */
    private final Set<PeerId> failed = new HashSet<>();

    /** The peers that did not send what they had offered. Others are preferred. */
    private final Set<PeerId> unreliable = new HashSet<>();

    /** The snapshots that could not be fetched. Others are preferred. */
    private final Set<BlockHeader> tried = new HashSet<>();

    /** The peers that offered the chosen snapshot and still have it. */
    private final Set<PeerId> servers = new HashSet<>();

    /** Whether one peer sends the whole state, from its beginning. Then all that is missing is that peer's fault. */
    private boolean alone;

    /** Whether somebody left out a page, so that the entries below it cannot be checked. */
    private boolean gap;

    private record Received(PeerId peer, SnapshotMessage message) {}

    /** A snapshot as one peer offered it, and all peers that offer one of the same block. */
    private record Candidate(Offer offer, PeerId author, Set<PeerId> peers) {}

    /** A range that is being fetched. The next key to ask for is {@code from}. */
    private record Asked(StateRange range, long since) {}

    /**
     * Fetches from a network.
     *
     * @param peers returns the connected peers that serve snapshots
     * @param named whether the operator named a peer, as a bootnode or reserved. Anybody can create other peers
     * @param validatorKey returns the key that a peer has proven to hold
     */
    SnapshotSync(
            Restoration restoration,
            Network network,
            Supplier<List<PeerId>> peers,
            Predicate<PeerId> named,
            Function<PeerId, Optional<PublicKey>> validatorKey) {
        this.validatorKey = validatorKey;
        this.named = named;
        this.restoration = restoration;
        this.network = network;
        this.peers = peers;
    }

    /**
     * Fetches a snapshot, and makes it the store of a base path that has no block after genesis.
     *
     * @param network not started yet; closed at the end
     * @return whether a peer had a snapshot
     * @throws IOException with a line for the operator, if the node can't listen
     */
    public static boolean run(Genesis genesis, SignatureScheme votes, BasePath base, PeerNetwork network)
            throws IOException, InterruptedException {
        try (network;
                Restoration restoration = Restoration.open(genesis, votes, base)) {
            SnapshotSync sync = new SnapshotSync(
                    restoration,
                    network,
                    () -> servers(network),
                    network::isNamed,
                    peer -> network.peer(peer).flatMap(PeerInfo::validator));
            network.start(sync.new Listener());
            if (sync.run()) {
                return true;
            }
            if (genesis.restart().isEmpty()) {
                LOG.warn("fetching all blocks instead of a snapshot");
            }
            restoration.discard();
            return false;
        }
    }

    private static List<PeerId> servers(PeerNetwork network) {
        return network.peers().stream()
                .filter(PeerInfo::servesSnapshots)
                .map(PeerInfo::id)
                .toList();
    }

    /** Fetches a snapshot and finishes the restoration; false if there is none. */
    boolean run() throws InterruptedException {
        restoration
                .current()
                .ifPresent(begun -> LOG.info(
                        "a part of the state of block {} is here from the last start; it is kept if that snapshot is chosen again",
                        begun.header().height()));
        for (int round = 0; round < ROUNDS; round++) {
            Optional<Candidate> chosen = choose();
            if (chosen.isEmpty()) {
                break;
            }
            BlockHeader header = chosen.get().offer().header();
            LOG.info(
                    "fetching the state of block {} from {} {}",
                    header.height(),
                    servers.size(),
                    servers.size() == 1 ? "peer" : "peers");
            gap = false;
            fetch(servers);
            // A stranger that is asked alone can take minutes to fail, and there may be any number of them.
            for (PeerId peer : servers.stream()
                    .sorted(Comparator.comparing(peer -> !named.test(peer)))
                    .toList()) {
                if (!restoration.isComplete() && peers().contains(peer)) {
                    fetchAlone(peer);
                }
            }
            if (!restoration.isComplete()) {
                tried.add(header);
                LOG.warn("no peer sends the whole state of block {}: looking for another snapshot", header.height());
            } else if (finish(chosen.get())) {
                return true;
            }
        }
        LOG.warn("no peer offers a whole snapshot");
        return false;
    }

    /** False if the offer was false. The state stays, for the offer of another peer. */
    private boolean finish(Candidate chosen) {
        expected.clear();
        for (Received late = received.poll(); late != null; late = received.poll()) {
            space.release(late.message().content().length);
        }
        try {
            restoration.finish();
            LOG.info(
                    "the state of block {} is complete and matches its root",
                    chosen.offer().header().height());
            return true;
        } catch (IllegalArgumentException e) {
            LOG.warn(
                    "{}: asking other peers than {}",
                    e.getMessage(),
                    chosen.author().shortText());
            failed.add(chosen.author());
            return false;
        }
    }

    /** Fetches all from one peer. So it is known who left out entries, while an honest peer completes the state. */
    private void fetchAlone(PeerId peer) throws InterruptedException {
        alone = true;
        gap = false;
        if (fetch(new HashSet<>(Set.of(peer))) && !restoration.isComplete()) {
            fail(peer, PeerFault.INVALID_BLOCK, "it left out entries of the state");
        }
        alone = false;
    }

    private void fail(PeerId peer, PeerFault peerFault, String reason) {
        failed.add(peer);
        servers.remove(peer);
        network.penalize(peer, peerFault, reason);
    }

    // ---- the choice of a snapshot

    /**
     * Asks all peers for their newest snapshots, and chooses one: if possible one that is here, one that was not tried, of a peer that the
     * operator named, of a peer that has kept its word, and the newest.
     */
    private Optional<Candidate> choose() throws InterruptedException {
        long end = System.nanoTime() + SEARCH.toNanos();
        long decide = end;
        long query = System.nanoTime();
        Height wanted =
                restoration.current().map(offer -> offer.header().height()).orElse(Height.ZERO);
        Map<BlockHeader, Candidate> candidates = new HashMap<>();
        Set<PeerId> without = new HashSet<>();
        Set<PeerId> answered = new HashSet<>();
        while (System.nanoTime() - end < 0) {
            if (System.nanoTime() - query >= 0) {
                query += QUERY_INTERVAL.toNanos();
                peers().forEach(peer -> send(peer, new Query(wanted)));
            }
            Received next = next();
            SnapshotContent content = next == null ? new None(Height.ZERO) : read(next);
            if (next != null) {
                answered.add(next.peer());
            }
            if (next != null && content instanceof None) {
                decide = without.isEmpty() ? System.nanoTime() + SECOND.toNanos() : decide;
                without.add(next.peer());
            } else if (next != null && content instanceof Offer offer && isProven(next.peer(), offer)) {
                decide = candidates.isEmpty() ? System.nanoTime() + SECOND.toNanos() : decide;
                // Parts of an offer are checked only against the whole state. So that of a named peer is preferred.
                candidates
                        .merge(
                                offer.header(),
                                new Candidate(offer, next.peer(), new HashSet<>()),
                                (first, later) -> named.test(later.author())
                                        ? new Candidate(later.offer(), later.author(), first.peers())
                                        : first)
                        .peers()
                        .add(next.peer());
            }
            // Strangers can keep a bootnode from answering a newcomer for some seconds, and would then choose the
            // snapshot.
            boolean waitsForNamed = System.nanoTime() - (end - SEARCH.toNanos() / 2) < 0
                    && !answered.containsAll(peers().stream().filter(named).toList());
            boolean late = System.nanoTime() - decide >= 0 && !waitsForNamed;
            Optional<Candidate> best = candidates.values().stream()
                    .filter(each -> late
                            || (each.peers().size() > 1
                                    && each.peers().containsAll(peers())
                                    && each.peers().stream().anyMatch(named)))
                    .max(Comparator.comparing((Candidate each) ->
                                    restoration.hasAllOf(each.offer().header()))
                            .thenComparing(each -> !tried.contains(each.offer().header()))
                            .thenComparing(each -> each.peers().stream().anyMatch(named))
                            .thenComparing(each -> !unreliable.containsAll(each.peers()))
                            .thenComparing(each -> each.offer().header().height()));
            if (best.isEmpty() && late && without.containsAll(peers())) {
                return Optional.empty();
            }
            if (best.isPresent()) {
                servers.clear();
                servers.addAll(serversOf(best.get()));
                restoration.choose(best.get().offer());
                return best;
            }
        }
        return Optional.empty();
    }

    /** Strangers could serve just in time until honest peers have dropped the snapshot, and then as slowly as they like. */
    private List<PeerId> serversOf(Candidate chosen) {
        return chosen.peers().stream()
                .filter(peer -> !named.test(chosen.author())
                        || named.test(peer)
                        || validatorKey
                                .apply(peer)
                                .flatMap(chosen.offer().set()::indexOf)
                                .isPresent())
                .toList();
    }

    private boolean isProven(PeerId peer, Offer offer) {
        Optional<String> problem = restoration.problem(offer);
        problem.ifPresent(reason -> fail(peer, PeerFault.INVALID_CERTIFICATE, reason));
        return problem.isEmpty() && !failed.contains(peer);
    }

    private List<PeerId> peers() {
        return peers.get().stream().filter(peer -> !failed.contains(peer)).toList();
    }

    // ---- the transfer

    /** Fetches the whole state from some peers. Removes those that fail. Returns whether all ranges were answered. */
    private boolean fetch(Set<PeerId> from) throws InterruptedException {
        for (int level = 0; level < StateRange.levels(); level++) {
            if (!fetch(from, StateRange.partsOf(level))) {
                return false;
            }
            if (restoration.last(StateRange.level(level)).isEmpty()) {
                break; // no page has another one below it
            }
        }
        return fetch(from, StateRange.proven());
    }

    private boolean fetch(Set<PeerId> from, List<StateRange> ranges) throws InterruptedException {
        Height height = restoration.current().orElseThrow().header().height();
        Deque<StateRange> waiting = new ArrayDeque<>();
        ranges.forEach(range -> waiting.add(rest(range)));
        Map<PeerId, Asked> asked = new HashMap<>();
        Map<PeerId, Long> answerNanos = new HashMap<>();
        long progress = System.nanoTime();
        while (!(waiting.isEmpty() && asked.isEmpty())) {
            from.removeAll(failed);
            if (from.isEmpty() || gap || System.nanoTime() - progress > SEARCH.toNanos()) {
                return false;
            }
            // The quickest peers come first, so that a slow one does not keep the last range.
            List<PeerId> quickestFirst = new ArrayList<>(from);
            quickestFirst.sort(Comparator.comparingLong(peer -> answerNanos.getOrDefault(peer, 0L)));
            for (PeerId peer : quickestFirst) {
                StateRange range = asked.containsKey(peer) ? null : waiting.poll();
                if (range != null) {
                    asked.put(peer, new Asked(range, System.nanoTime()));
                    send(peer, new Request(height, range.from(), range.to()));
                }
            }
            Received next = next();
            Asked answered = next == null ? null : asked.get(next.peer());
            if (next != null && take(next, height, from, asked, waiting) && answered != null) {
                progress = System.nanoTime();
                answerNanos.put(next.peer(), progress - answered.since());
            }
            for (Map.Entry<PeerId, Asked> open : List.copyOf(asked.entrySet())) {
                if (System.nanoTime() - open.getValue().since() > ANSWER.toNanos()) {
                    asked.remove(open.getKey());
                    waiting.addFirst(open.getValue().range());
                    // A stranger that is asked alone gets no second try while others wait for their turn.
                    if (from.size() > 1 || (alone && servers.size() > 1 && !named.test(open.getKey()))) {
                        remove(open.getKey(), from);
                    }
                }
            }
        }
        return true;
    }

    /** What is missing of a range, if a part of it is there from before. */
    private StateRange rest(StateRange range) {
        Optional<StateKey> last = alone ? Optional.empty() : restoration.last(range);
        return last.map(key -> new StateRange(StateView.after(key), range.to())).orElse(range);
    }

    /** Keeps the entries of an answer; false if it has none that were asked for. */
    private boolean take(
            Received next, Height height, Set<PeerId> from, Map<PeerId, Asked> asked, Deque<StateRange> waiting) {
        PeerId peer = next.peer();
        SnapshotContent content = read(next);
        if (content instanceof None none && none.height().equals(height)) {
            remove(peer, from);
            Optional.ofNullable(asked.remove(peer)).ifPresent(open -> waiting.addFirst(open.range()));
        }
        Asked open = asked.get(peer);
        if (open == null
                || !(content instanceof Part part)
                || !part.height().equals(height)
                || !Arrays.equals(part.from(), open.range().from())) {
            return false; // late, or not asked for
        }
        asked.remove(peer);
        try {
            checkKeys(part, open.range());
            restoration.add(part.entries());
            if (!part.last()) {
                waiting.addFirst(new StateRange(part.next(), open.range().to()));
            }
            return true;
        } catch (IllegalArgumentException e) {
            waiting.addFirst(open.range());
            if (e instanceof StateAudit.PageMissingException && !alone) {
                gap = true; // perhaps another peer left out the page
            } else {
                from.remove(peer);
                fail(peer, PeerFault.INVALID_BLOCK, "it served a false state: " + e.getMessage());
            }
            return false;
        }
    }

    /** Checks that a part brings the transfer forward: it answers the request, and is not smaller than it must be. */
    private static void checkKeys(Part part, StateRange range) {
        StateRange left = range;
        for (StateEntry entry : part.entries()) {
            if (!left.contains(entry.key())) {
                throw new IllegalArgumentException("the entry " + entry.key() + " was not asked for");
            }
            left = new StateRange(StateView.after(entry.key()), range.to());
        }
        if (!part.last() && StateView.bytes(part.entries()) < SnapshotServer.PART_BYTES) {
            throw new IllegalArgumentException("a part is too small");
        }
    }

    private void remove(PeerId peer, Set<PeerId> from) {
        unreliable.add(peer);
        from.remove(peer);
        servers.remove(peer);
    }

    private SnapshotContent read(Received next) {
        try {
            return SnapshotContent.decode(next.message().content());
        } catch (IllegalArgumentException e) {
            fail(next.peer(), PeerFault.MALFORMED, String.valueOf(e.getMessage()));
            return new None(Height.ZERO);
        }
    }

    /** Waits a moment for the next answer. */
    private @Nullable Received next() throws InterruptedException {
        Received next = received.poll(QUERY_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        if (next != null) {
            space.release(next.message().content().length);
        }
        return next;
    }

    /** Keeps an answer until it is read. Drops what was not asked for: anybody can send it. */
    void received(PeerId peer, SnapshotMessage message) {
        if (SnapshotContent.isQuery(message.content())) {
            // In a new network, all nodes may be looking for a snapshot.
            network.send(peer, new SnapshotMessage(SnapshotContent.encode(new None(Height.ZERO))));
            return;
        }
        int bytes = message.content().length;
        if (expected.getOrDefault(peer, NOTHING).tryAcquire()
                && space.tryAcquire(bytes)
                && !received.offer(new Received(peer, message))) {
            space.release(bytes);
        }
    }

    private void send(PeerId peer, SnapshotContent content) {
        expected.computeIfAbsent(peer, id -> new Semaphore(0)).release();
        network.send(peer, new SnapshotMessage(SnapshotContent.encode(content)));
    }

    /** Passes on answers, and ignores all that is meant for a replica. */
    private final class Listener implements PeerNetwork.Listener {
        @Override
        public void connected(PeerId peer, PeerInfo info) {}

        @Override
        public void disconnected(PeerId peer, PeerInfo info) {}

        @Override
        public void received(PeerId peer, Message message, int bytes) {
            if (message instanceof SnapshotMessage snapshot) {
                SnapshotSync.this.received(peer, snapshot);
            }
        }

        @Override
        public void refused(FailedConnection connection) {
            LOG.debug("no connection with {}: {}", connection.address(), connection.reason());
        }

        @Override
        public void banned(PeerId peer, PeerFault peerFault, String reason, Duration time) {
            LOG.warn("banned {}: {}", peer.shortText(), reason);
        }
    }
}
