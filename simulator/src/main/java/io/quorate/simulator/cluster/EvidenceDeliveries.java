package io.quorate.simulator.cluster;

import io.quorate.protocol.evidence.Offence;
import io.quorate.protocol.types.Message;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Records which evidence one node has exchanged with each peer. Without this check a run would hardly notice missing
 * gossip of evidence, since the chain spreads it in the end.
 */
final class EvidenceDeliveries {
    private final Map<Integer, Set<Offence>> shared = new TreeMap<>();
    private final BitSet expected = new BitSet();

    /** The replica has learned of a peer's connection, and owes it the evidence of all later steps. */
    void expect(int peer) {
        expected.set(peer);
    }

    /** A message was sent to or received from a peer. */
    void note(int peer, Message message) {
        if (message instanceof Message.EvidenceMessage evidenceMessage) {
            shared.computeIfAbsent(peer, unknown -> new LinkedHashSet<>())
                    .addAll(Offence.of(evidenceMessage.evidence()));
        }
    }

    /** The connection to a peer ended. */
    void forget(int peer) {
        shared.remove(peer);
        expected.clear(peer);
    }

    /** All connections ended. */
    void clear() {
        shared.clear();
        expected.clear();
    }

    /** A connected peer with which evidence of an offence was not exchanged, in either direction. */
    Optional<Integer> peerWithout(Offence offence, IntStream peers) {
        return peers.filter(expected::get)
                .filter(peer -> !offence.isIn(shared.getOrDefault(peer, Collections.emptySet())))
                .boxed()
                .findFirst();
    }
}
