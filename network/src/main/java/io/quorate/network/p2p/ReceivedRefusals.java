package io.quorate.network.p2p;

import io.quorate.network.memory.BoundedMap;
import io.quorate.network.p2p.admission.Principal;
import io.quorate.network.p2p.identity.ConnectionRefusal;
import io.quorate.protocol.types.PeerId;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Remembers why known peers have lately refused this node, so that it can tell its operator. A member has one entry,
 * however many nodes it runs. Thread-safe.
 */
public final class ReceivedRefusals {
    private static final int MAX_ENTRIES = 64;

    private final Duration lifetime;
    private final LongSupplier nanos;
    private final Map<String, Received> byName = BoundedMap.fifo(MAX_ENTRIES);

    /**
     * What a peer has claimed, which need not be true.
     *
     * @param by the name of its member, or else its peer id; never an address
     */
    public record Refused(String by, ConnectionRefusal refusal) {}

    private record Received(PeerId peer, Refused refused, long nanos) {}

    ReceivedRefusals(Duration lifetime, LongSupplier nanos) {
        this.lifetime = lifetime;
        this.nanos = nanos;
    }

    /** Ignores the public, because anybody can run a node that refuses everybody. */
    synchronized void add(PeerId peer, Principal principal, ConnectionRefusal refusal) {
        if (!principal.equals(Principal.PUBLIC)) {
            String name = principal.member().orElse("peer " + peer.text());
            byName.put(name, new Received(peer, new Refused(name, refusal), nanos.getAsLong()));
        }
    }

    synchronized void connected(PeerId peer) {
        byName.values().removeIf(received -> received.peer().equals(peer));
    }

    synchronized List<Refused> recent() {
        long now = nanos.getAsLong();
        byName.values().removeIf(received -> now - received.nanos() > lifetime.toNanos());
        return byName.values().stream()
                .map(Received::refused)
                .sorted(Comparator.comparing(Refused::by))
                .toList();
    }
}
