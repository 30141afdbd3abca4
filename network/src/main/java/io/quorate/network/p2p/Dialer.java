package io.quorate.network.p2p;

import io.netty.channel.EventLoop;
import io.quorate.network.memory.BoundedMap;
import io.quorate.network.p2p.admission.AdmissionDecision;
import io.quorate.network.p2p.discovery.PeerBook;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.network.transport.AddressRange;
import io.quorate.protocol.types.PeerId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which peers to dial, and when to retry. It always dials the peers that the operator named and the validators
 * of the current set. It dials others while outbound slots are free: members' addresses on chain first, only a few in
 * one address range, and none that the admission policy refuses. Each peer has a retry delay that doubles, with jitter.
 * Runs on one event loop.
 */
final class Dialer {
    /** Opens a connection; reports the outcome once, on any thread. */
    interface Dial {
        void dial(PeerId peer, Multiaddr address, boolean announced, Handshake.Callback callback);
    }

    private static final Logger LOG = LoggerFactory.getLogger(Dialer.class);
    private static final int MAX_DOUBLINGS = 16;

    /** The maximum backoff between dials of a validator is this many times shorter than that for other peers. */
    private static final int VALIDATOR_BACKOFF_DIVISOR = 8;

    private static final int MAX_TARGETS = 4 * PeerBook.MAX_HEARD;
    private static final int DIALS_PER_TICK = 8;
    private static final int MAX_FIXED = 16;

    /** Number of sites whose failed dials are remembered. */
    private static final int MAX_FAILED_SITES = 1_024;

    private static final class Target {
        private final List<Multiaddr> fixed = new ArrayList<>();
        private int nextAddress;
        private int failures;
        private long notBefore;
        private boolean dialling;
        /** Whether the connection being dialled will take an outbound slot. */
        private boolean takesSlot;

        private boolean open;
        private long openedAt;
    }

    private final EventLoop loop;
    private final NetworkConfig config;
    private final PeerId own;
    private final PeerTable peerTable;
    private final PeerBook book;
    private final Random random;
    private final Dial dial;
    private final Map<PeerId, Target> targets = new LinkedHashMap<>();
    private final AtomicBoolean tickScheduled = new AtomicBoolean();
    private List<Multiaddr> reserved;
    /** The addresses that members have put on chain; computed once per tick. */
    private Map<PeerId, List<Multiaddr>> onChain = Map.of();

    private Future<?> next;
    /** Whether a wanted peer has yet to be dialled, or to answer. */
    private boolean dialsPending;
    /**
     * When dialling a site failed last. Anybody can make up peers at any site, so a node must not dial each of them
     * there.
     */
    private final Map<Site, Long> failedSites = BoundedMap.fifo(MAX_FAILED_SITES);

    /** An address without its peer id. Unlike a {@link Multiaddr} it checks nothing, so it is cheap to make. */
    private record Site(Multiaddr.Protocol protocol, String host, int port) implements Comparable<Site> {
        private static final Comparator<Site> ORDER =
                Comparator.comparing(Site::protocol).thenComparing(Site::host).thenComparingInt(Site::port);

        Site(Multiaddr address) {
            this(address.protocol(), address.host(), address.port());
        }

        @Override
        public int compareTo(Site other) {
            return ORDER.compare(this, other);
        }
    }

    private long candidatesDialled;

    /**
     * Whether an untrusted peer's host name was looked up in this round. Java keeps each answer for 30 s, however long
     * it is.
     */
    private boolean nameDialled;

    /** Address ranges that have no slot left for untrusted peers; computed once per tick. */
    private Set<AddressRange> fullRanges = Set.of();

    Dialer(
            EventLoop loop,
            NetworkConfig config,
            PeerId own,
            PeerTable peerTable,
            PeerBook book,
            Random random,
            Dial dial) {
        this.loop = loop;
        this.config = config;
        this.own = own;
        this.peerTable = peerTable;
        this.book = book;
        this.random = random;
        this.dial = dial;
        this.reserved = config.reserved();
        this.candidatesDialled =
                System.nanoTime() - config.times().initialBackoff().toNanos();
        this.next = loop.newSucceededFuture(null);
    }

    void start() {
        loop.execute(() -> {
            reserved.forEach(this::addFixed);
            if (!config.reservedOnly()) {
                config.bootnodes().forEach(this::addFixed);
            }
        });
        wake();
    }

    /**
     * Adds a peer to dial like a bootnode, until the node stops. Any thread.
     *
     * @return completes on the loop: false if the peer is this node, the address is known already, or a limit is
     *     reached
     */
    CompletableFuture<Boolean> add(Multiaddr address) {
        CompletableFuture<Boolean> added = new CompletableFuture<>();
        loop.execute(() -> {
            PeerId peer = address.peer().orElseThrow(() -> new IllegalStateException("checked by the caller"));
            Target known = targets.get(peer);
            boolean room = known == null ? targets.size() < MAX_TARGETS : known.fixed.size() < MAX_FIXED;
            boolean wanted = room && !peer.equals(own) && (known == null || !known.fixed.contains(address));
            if (wanted) {
                addFixed(address);
            }
            tick();
            added.complete(wanted);
        });
        return added;
    }

    /** Replaces the reserved nodes. Any thread. */
    void reserve(List<Multiaddr> addresses) {
        loop.execute(() -> {
            @SuppressWarnings("HashKeys") // the operator configures these addresses
            Set<Multiaddr> wanted = new LinkedHashSet<>(addresses);
            if (!config.reservedOnly()) {
                wanted.addAll(config.bootnodes());
            }
            reserved.stream().filter(address -> !wanted.contains(address)).forEach(this::removeFixed);
            addresses.stream().filter(address -> !reserved.contains(address)).forEach(this::addFixed);
            reserved = List.copyOf(addresses);
            tick();
        });
    }

    private void removeFixed(Multiaddr address) {
        PeerId peer = address.peer().orElseThrow(() -> new IllegalStateException("checked by the configuration"));
        Target target = targets.get(peer);
        if (target != null && target.fixed.remove(address)) {
            peerTable.setNamed(peer, !target.fixed.isEmpty());
        }
    }

    /**
     * Schedules a tick, because there may be a new or lost peer to dial. Calls before the tick runs are merged. Any
     * thread.
     */
    void wake() {
        if (tickScheduled.getAndSet(true)) {
            return;
        }
        unlessClosed(() -> {
            tickScheduled.set(false);
            tick();
        });
    }

    /** Passes a task to the loop from a thread that may outlast it. */
    private void unlessClosed(Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException e) {
            LOG.debug("the network is closed: no more dialling");
        }
    }

    private void addFixed(Multiaddr address) {
        PeerId peer = address.peer().orElseThrow(() -> new IllegalStateException("checked by the configuration"));
        if (peer.equals(own)) {
            return;
        }
        peerTable.setNamed(peer, true);
        Target target = targets.computeIfAbsent(peer, unknown -> new Target());
        if (!target.fixed.contains(address)) {
            target.fixed.add(address);
            target.notBefore = System.nanoTime(); // a new address deserves an immediate attempt
        }
    }

    private void tick() {
        next.cancel(false);
        try {
            dialDuePeers();
        } catch (RuntimeException e) {
            LOG.error("internal error while choosing peers to dial", e);
        }
        NetworkConfig.Times times = config.times();
        long busy = Math.max(10, Math.min(250, times.initialBackoff().toMillis() / 2));
        // A lost peer triggers a tick at once, so an idle node with all its peers ticks rarely.
        next = loop.schedule(this::tick, dialsPending ? busy : times.peerCheck().toMillis(), TimeUnit.MILLISECONDS);
    }

    private void dialDuePeers() {
        long now = System.nanoTime();
        targets.forEach((peer, target) -> noticeLoss(peer, target, now));
        dialsPending = false;
        onChain = peerTable.policy().roster().addresses().stream()
                .filter(address -> !address.peer().equals(Optional.of(own)))
                .collect(Collectors.groupingBy(address -> address.peer().orElseThrow()));
        targets.forEach((peer, target) -> {
            if (!target.fixed.isEmpty()) {
                tryDial(peer, target, false, now);
            }
        });
        if (config.reservedOnly()) {
            return;
        }
        // Validators do not count against the outbound slots.
        dial(book.validators(), DIALS_PER_TICK, false, now);
        long free = config.limits().outbound()
                - peerTable.slotsTaken(false)
                - targets.values().stream()
                        .filter(target -> target.dialling && target.takesSlot)
                        .count();
        fullRanges = peerTable.fullRanges();
        // Every new peer record triggers a tick, so the rate of ticks bounds neither the dials nor the scans of the
        // address book. This check bounds both.
        if (now - candidatesDialled < config.times().initialBackoff().toNanos() / 2) {
            dialsPending = true;
            return;
        }
        candidatesDialled = now;
        nameDialled = false;
        List<PeerId> candidates = new ArrayList<>(onChain.keySet());
        candidates.addAll(book.candidates());
        dial(candidates, Math.min(DIALS_PER_TICK, free), true, now);
    }

    /** Dials up to {@code limit} of the peers. */
    private void dial(List<PeerId> peers, long limit, boolean takesSlot, long now) {
        long started = 0;
        for (PeerId peer : peers) {
            if (started >= limit) {
                break;
            }
            if (!targets.containsKey(peer) && targets.size() >= MAX_TARGETS) {
                targets.values().removeIf(old -> old.fixed.isEmpty() && !old.dialling && !old.open);
            }
            if (tryDial(peer, targets.computeIfAbsent(peer, unknown -> new Target()), takesSlot, now)) {
                started++;
            }
        }
    }

    /** Resets the retry delay after a connection that lasted, and increases it after one that broke at once. */
    private void noticeLoss(PeerId peer, Target target, long now) {
        if (!target.open || peerTable.isConnected(peer)) {
            return;
        }
        target.open = false;
        boolean lasted = now - target.openedAt > config.times().maxBackoff().toNanos();
        target.failures = lasted ? 0 : target.failures + 1;
        target.notBefore = now + delay(peer, target.failures - 1);
    }

    private boolean tryDial(PeerId peer, Target target, boolean takesSlot, long now) {
        if (target.dialling || now - target.notBefore < 0) {
            dialsPending = true;
            return false;
        }
        if (peerTable.find(peer).filter(open -> !open.provesOldKey()).isPresent() || isBanned(peer)) {
            return false;
        }
        if (isRefused(peer, target)) {
            return false;
        }
        List<Multiaddr> addresses = new ArrayList<>(target.fixed);
        if (!config.reservedOnly()) {
            addresses.addAll(onChain.getOrDefault(peer, List.of()));
        }
        book.record(peer)
                .ifPresent(record -> record.addresses().stream()
                        .filter(address -> !addresses.contains(address))
                        .filter(address -> !takesSlot || !(isInFullRange(address) || hasFailed(address, now)))
                        .filter(address -> !(takesSlot && nameDialled && address.isName()))
                        .forEach(addresses::add));
        if (addresses.isEmpty()) {
            return false;
        }
        dialsPending = true;
        Multiaddr address = addresses.get(Math.floorMod(target.nextAddress++, addresses.size()));
        nameDialled |= takesSlot && address.isName();
        target.dialling = true;
        target.takesSlot = takesSlot;
        // log an unreachable bootnode once, not for every attempt
        boolean announced = !target.fixed.isEmpty() && target.failures == 0;
        dial.dial(peer, address, announced, outcome -> unlessClosed(() -> ended(peer, target, address, outcome)));
        return true;
    }

    /**
     * Whether this node would refuse the peer. One that the operator named is dialled even with a revoked node key, as
     * it may prove a consensus key.
     */
    private boolean isRefused(PeerId peer, Target target) {
        return target.fixed.isEmpty()
                && peerTable.decide(peer, book.consensusKey(peer)) instanceof AdmissionDecision.Denied;
    }

    private boolean isBanned(PeerId peer) {
        return peerTable.banned(peer, book.consensusKey(peer)).isPresent();
    }

    private boolean hasFailed(Multiaddr address, long now) {
        Long failed = failedSites.get(new Site(address));
        return failed != null && now - failed < config.times().maxBackoff().toNanos();
    }

    /**
     * Whether the address is in a full range. False for a host name: the peer table checks again once the name is
     * resolved.
     */
    private boolean isInFullRange(Multiaddr address) {
        return address.ipAddress()
                .map(AddressRange::network)
                .filter(fullRanges::contains)
                .isPresent();
    }

    private void ended(PeerId peer, Target target, Multiaddr address, Handshake.Outcome outcome) {
        long now = System.nanoTime();
        target.dialling = false;
        if (outcome == Handshake.Outcome.FAILED || outcome == Handshake.Outcome.INCOMPATIBLE) {
            failedSites.remove(new Site(address)); // the map drops the entries inserted first
            failedSites.put(new Site(address), now);
        }
        switch (outcome) {
            case OPEN -> {
                target.open = true;
                target.openedAt = now;
                peerTable
                        .find(peer)
                        .ifPresent(opened -> book.reached(
                                new PeerBook.Reached(peer, opened.origin().network())));
            }
            case DUPLICATE -> target.notBefore = now + delay(peer, 0);
            case FAILED -> {
                target.notBefore = now + delay(peer, target.failures++);
                book.failed(peer);
            }
            // A peer that has refused this node is retried at the ordinary rate, even if it is a validator. Every
            // follower of an open node learns the validators' addresses, and would otherwise keep dialling them.
            case NOT_ADMITTED -> target.notBefore = now + jittered(backOff(config.times(), target.failures++, false));
            case INCOMPATIBLE -> {
                target.failures++;
                target.notBefore = now + jittered(config.times().maxBackoff());
            }
        }
    }

    private long delay(PeerId peer, int failures) {
        return jittered(backOff(config.times(), failures, book.validators().contains(peer)));
    }

    /**
     * The backoff after failed dials, without jitter. A validator is dialled more often: one that starts from an old
     * copy of its disk may wait only 10 s for others (consensus.md, Before the first vote of a process).
     */
    static Duration backOff(NetworkConfig.Times times, int failures, boolean validator) {
        long longest = times.maxBackoff().toMillis() / (validator ? VALIDATOR_BACKOFF_DIVISOR : 1);
        long doubled = times.initialBackoff().toMillis() << Math.max(0, Math.min(failures, MAX_DOUBLINGS));
        return Duration.ofMillis(Math.max(1, Math.min(longest, doubled)));
    }

    /** Multiplies a delay by a random factor of 0.5 to 1.5, so that nodes do not dial in step. */
    private long jittered(Duration delay) {
        return (long) (delay.toNanos() * (0.5 + random.nextDouble()));
    }
}
