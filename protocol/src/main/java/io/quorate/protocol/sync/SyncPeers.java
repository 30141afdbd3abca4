package io.quorate.protocol.sync;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.codec.SnapshotContent;
import io.quorate.protocol.limits.Party;
import io.quorate.protocol.limits.PeerLimits;
import io.quorate.protocol.port.Network;
import io.quorate.protocol.types.Message.SnapshotMessage;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import java.util.Collection;
import java.util.Comparator;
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
    private final PeerLimits limits;
    private final ServerTally downloads;
    private final ServerTally falseOffers;

    SyncPeers(Network network, PeerLimits limits, Predicate<PeerId> configured) {
        this.network = network;
        this.limits = limits;
        this.configured = configured;
        this.downloads = new ServerTally(limits);
        this.falseOffers = new ServerTally(limits);
    }

    void connected(PeerId peer, Optional<PublicKey> validator) {
        keys.put(peer, validator);
        downloads.connected(peer);
        falseOffers.connected(peer);
    }

    void disconnected(PeerId peer) {
        keys.remove(peer);
        downloads.disconnected(peer);
        falseOffers.disconnected(peer);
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

    /** Whether these peers speak for most of the connected parties. Most of a party's routes speak for it. */
    boolean isMajority(Collection<PeerId> some) {
        Map<Party, Integer> margins = new TreeMap<>();
        all().forEach(peer -> margins.merge(limits.party(peer), some.contains(peer) ? 1 : -1, Integer::sum));
        return 2 * margins.values().stream().filter(margin -> margin > 0).count() > margins.size();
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
        downloads.add(servers.stream().map(peer -> server(set, peer)).toList());
    }

    /** How often a peer was tried, as {@link ServerTally} counts. */
    int attempts(ValidatorSet set, PeerId peer) {
        return downloads.of(server(set, peer));
    }

    /** Identifies a connected peer in a way that outlasts its connection. */
    ServerTally.Server server(ValidatorSet set, PeerId peer) {
        Optional<String> name = indexIn(set, peer)
                .map(index -> set.get(index).key().address().toString())
                .or(() -> Optional.of(peer).filter(configured).map(PeerId::text));
        return new ServerTally.Server(peer, name);
    }

    /** Penalizes the author of an offer that the state has refuted, and remembers that, since no member is banned. */
    void rejectOffer(ServerTally.Server author, String reason) {
        falseOffers.add(List.of(author));
        reject(author.route(), PeerFault.INVALID_CERTIFICATE, reason);
    }

    /** Orders the authors of offers, the most credible first. */
    Comparator<ServerTally.Server> byCredibility() {
        return Comparator.comparingInt(falseOffers::of)
                .thenComparing(author -> author.knownAs().isEmpty());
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
