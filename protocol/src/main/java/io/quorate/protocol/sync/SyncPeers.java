package io.quorate.protocol.sync;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.codec.SnapshotContent;
import io.quorate.protocol.port.Network;
import io.quorate.protocol.types.Message.SnapshotMessage;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The connected peers as snapshot sync knows them.  */
final class SyncPeers {
    private final Network network;
    private final Predicate<PeerId> configured;
    private final Map<PeerId, Optional<PublicKey>> keys = new TreeMap<>();
    /** Downloads that were begun with each connection. */
    private final Map<PeerId, Integer> byConnection = new TreeMap<>();
    /** The same by {@link #identity}, which reconnecting does not reset. */
    private final Map<String, Integer> byIdentity = new TreeMap<>();

    SyncPeers(Network network, Predicate<PeerId> configured) {
        this.network = network;
        this.configured = configured;
    }

    void connected(PeerId peer, Optional<PublicKey> validator) {
        keys.put(peer, validator);
    }

    void disconnected(PeerId peer) {
        keys.remove(peer);
        byConnection.remove(peer);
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

    /** Whether these peers have more of the set's power than may be Byzantine. */
    boolean includesHonest(ValidatorSet set, Collection<PeerId> some) {
        return set.powerOf(signers(set, some)).compareTo(set.total().toleratedByzantine()) > 0;
    }

    /** The validators among these peers. */
    Signers signers(ValidatorSet set, Collection<PeerId> some) {
        Signers signers = Signers.none(set.size());
        for (PeerId peer : some) {
            signers = indexIn(set, peer).map(signers::with).orElse(signers);
        }
        return signers;
    }

    /** A download from these peers begins. If another one is needed, they have not delivered, perhaps without fault. */
    void attempt(ValidatorSet set, List<PeerId> servers) {
        servers.forEach(peer -> byConnection.merge(peer, 1, Integer::sum));
        servers.stream()
                .map(peer -> identity(set, peer))
                .distinct()
                .forEach(identity -> byIdentity.merge(identity, 1, Integer::sum));
    }

    /** How often a peer was tried. Untrusted peers are also charged with the attempts of one another. */
    int attempts(ValidatorSet set, PeerId peer) {
        return byIdentity.getOrDefault(identity(set, peer), 0)
                + (isKnown(set, peer) ? 0 : byConnection.getOrDefault(peer, 0));
    }

    private String identity(ValidatorSet set, PeerId peer) {
        return indexIn(set, peer)
                .map(index -> set.get(index).key().address().toString())
                .orElse(isConfigured(peer) ? peer.text() : "untrusted");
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
