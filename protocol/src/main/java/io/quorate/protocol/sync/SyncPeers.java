package io.quorate.protocol.sync;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.codec.SnapshotContent;
import io.quorate.protocol.port.Network;
import io.quorate.protocol.types.Message.SnapshotMessage;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The connected peers as snapshot sync knows them. A peer's record ends with its connection. */
final class SyncPeers {
    private final Network network;
    private final Predicate<PeerId> configured;
    private final Map<PeerId, Optional<PublicKey>> keys = new TreeMap<>();
    private final Map<PeerId, Integer> failures = new TreeMap<>();

    SyncPeers(Network network, Predicate<PeerId> configured) {
        this.network = network;
        this.configured = configured;
    }

    void connected(PeerId peer, Optional<PublicKey> validator) {
        keys.put(peer, validator);
    }

    void disconnected(PeerId peer) {
        keys.remove(peer);
        failures.remove(peer);
    }

    List<PeerId> all() {
        return List.copyOf(keys.keySet());
    }

    boolean has(PeerId peer) {
        return keys.containsKey(peer);
    }

    /** Whether the operator named the peer, as a bootnode or reserved node. */
    boolean isConfigured(PeerId peer) {
        return configured.test(peer);
    }

    Optional<ValidatorIndex> indexIn(ValidatorSet set, PeerId peer) {
        return keys.getOrDefault(peer, Optional.empty()).flatMap(set::indexOf);
    }

    /** Whether the peer is configured or a validator. Anybody can create any number of other peers. */
    boolean isKnown(ValidatorSet set, PeerId peer) {
        return isConfigured(peer) || indexIn(set, peer).isPresent();
    }

    /** The peer did not deliver a snapshot that it had offered. That may happen to an honest one. */
    void failed(PeerId peer) {
        if (has(peer)) {
            failures.merge(peer, 1, Integer::sum);
        }
    }

    int failures(PeerId peer) {
        return failures.getOrDefault(peer, 0);
    }

    /** Penalizes a provable fault, and ignores the peer for the rest of its connection. */
    void reject(PeerId peer, PeerFault fault, String reason) {
        disconnected(peer);
        network.penalize(peer, fault, reason);
    }

    void send(PeerId peer, SnapshotContent content) {
        network.send(peer, new SnapshotMessage(SnapshotContent.encode(content)));
    }
}
