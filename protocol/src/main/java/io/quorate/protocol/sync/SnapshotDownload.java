package io.quorate.protocol.sync;

import io.quorate.protocol.codec.SnapshotContent;
import io.quorate.protocol.codec.SnapshotContent.None;
import io.quorate.protocol.codec.SnapshotContent.Part;
import io.quorate.protocol.codec.SnapshotContent.Request;
import io.quorate.protocol.port.SnapshotLayout;
import io.quorate.protocol.port.StateEntry;
import io.quorate.protocol.port.StateRange;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Fetches one snapshot, with one request at a time to each server. At first the servers share one scan of the state. If
 * entries are missing after it, nobody knows who omitted them. Then each server gets a scan of its own: an honest one
 * completes the state, and one that ends its scan without doing so is at fault.
 */
final class SnapshotDownload {
    /** 5 s. */
    private static final int REQUEST_TIMEOUT_TICKS = 20;
    /** Consecutive timeouts after which a server is given up. */
    private static final int MAX_TIMEOUTS = 4;
    /** Separate scans fetch the same entries, so only the fastest few servers are asked at a time. */
    private static final int MAX_SEPARATE_REQUESTS = 3;
    /** Separate scans compare latencies in whole seconds. */
    private static final int LATENCY_STEP_TICKS = 4;

    private final SyncPeers peers;
    private final Restoration restoration;
    private final OfferRound.Candidate candidate;
    private final int partBytes;
    private final Map<PeerId, Server> servers = new TreeMap<>();
    private boolean separate;
    private long ticks;

    private static final class Server {
        private final PeerId id;
        private StateScan scan;
        private Optional<StateRange> requested = Optional.empty();
        private long requestedAt;
        private long latencyTicks;
        private int timeouts;
        /** Parts delivered for the current scan. */
        private long parts;

        Server(PeerId id, StateScan scan) {
            this.id = id;
            this.scan = scan;
        }
    }

    SnapshotDownload(
            SyncPeers peers,
            Restoration restoration,
            OfferRound.Candidate candidate,
            List<PeerId> from,
            int partBytes) {
        this.peers = peers;
        this.restoration = restoration;
        this.candidate = candidate;
        this.partBytes = partBytes;
        StateScan shared = new StateScan(restoration, true);
        from.forEach(peer -> servers.put(peer, new Server(peer, shared)));
    }

    OfferRound.Candidate candidate() {
        return candidate;
    }

    long ticks() {
        return ticks;
    }

    boolean hasServers() {
        return !servers.isEmpty();
    }

    /** Whether one of the remaining servers is certainly honest, so that this download will end. */
    boolean hasHonestServer() {
        return peers.includesHonest(candidate.offer().set(), servers.keySet());
    }

    void onTick() {
        ticks++;
        for (Server server : List.copyOf(servers.values())) {
            if (server.requested.isPresent() && ticks - server.requestedAt >= REQUEST_TIMEOUT_TICKS) {
                server.timeouts++;
                release(server, server.requested);
            }
            if (server.timeouts >= MAX_TIMEOUTS || !peers.has(server.id)) {
                drop(server);
            }
        }
        request();
    }

    /** Handles a server's reply. Late and repeated ones are ignored. */
    void onReply(PeerId from, SnapshotContent content) {
        Server server = servers.get(from);
        if (server == null) {
            return;
        }
        if (content instanceof None none && none.height().equals(candidate.height())) {
            drop(server);
        } else if (content instanceof Part part && part.height().equals(candidate.height())) {
            server.requested
                    .filter(range -> Arrays.equals(range.from(), part.from()))
                    .ifPresent(range -> onPart(server, range, part));
        }
        request();
    }

    private void onPart(Server server, StateRange range, Part part) {
        server.timeouts = 0;
        server.parts++;
        Optional<SnapshotLayout.Audit.Invalid> invalid =
                malformed(part, range).or(() -> restoration.add(part.entries()));

        if (invalid.isEmpty()) {
            release(server, part.last() ? Optional.empty() : Optional.of(new StateRange(part.next(), range.to())));
            if (server.scan.isDone() && !restoration.isComplete()) {
                onOmission(server);
            }
        } else if (invalid.get().treeIncomplete()) {
            onOmission(server);
        } else {
            reject(server, "it served a false state: " + invalid.get().reason());
        }
    }

    /** A part must answer the request, and be large enough to bring the transfer forward. */
    private Optional<SnapshotLayout.Audit.Invalid> malformed(Part part, StateRange range) {
        StateRange rest = range;
        for (StateEntry entry : part.entries()) {
            if (!rest.contains(entry.key())) {
                return Optional.of(
                        new SnapshotLayout.Audit.Invalid("the entry " + entry.key() + " was not requested", false));
            }
            rest = rest.after(entry.key());
        }
        return !part.last() && StateEntry.bytes(part.entries()) < partBytes
                ? Optional.of(new SnapshotLayout.Audit.Invalid("a part is too small", false))
                : Optional.empty();
    }

    private void onOmission(Server server) {
        if (separate) {
            reject(server, "it omitted entries of the state");
            return;
        }
        separate = true;
        for (Server each : servers.values()) {
            each.scan = new StateScan(restoration, false);
            each.parts = 0;
            each.requested = Optional.empty();
        }
    }

    /**
     * The fastest servers come first, so that a slow one does not get the last range. Among separate scans of similar
     * latency the furthest goes on: if jitter decided, all would advance alike, and the state would be fetched
     * once for each server.
     */
    private Comparator<Server> preference() {
        return separate
                ? Comparator.<Server>comparingLong(server -> server.latencyTicks / LATENCY_STEP_TICKS)
                        .thenComparingLong(server -> -server.parts)
                : Comparator.comparingLong(server -> server.latencyTicks);
    }

    private void request() {
        if (restoration.isComplete()) {
            return;
        }
        List<Server> idle = servers.values().stream()
                .filter(server -> server.requested.isEmpty())
                .sorted(preference())
                .toList();
        int free = separate ? MAX_SEPARATE_REQUESTS - (servers.size() - idle.size()) : idle.size();
        for (Server server : idle.subList(0, Math.min(free, idle.size()))) {
            server.requested = server.scan.take();
            server.requestedAt = ticks;
            server.requested.ifPresent(
                    range -> peers.send(server.id, new Request(candidate.height(), range.from(), range.to())));
        }
    }

    private void release(Server server, Optional<StateRange> rest) {
        server.latencyTicks = ticks - server.requestedAt;
        server.requested = Optional.empty();
        server.scan.release(rest);
    }

    private void reject(Server server, String reason) {
        drop(server);
        peers.reject(server.id, PeerFault.INVALID_BLOCK, reason);
    }

    private void drop(Server server) {
        if (server.requested.isPresent()) {
            release(server, server.requested);
        }
        servers.remove(server.id);
    }
}
