package io.quorate.protocol.sync;

import io.quorate.protocol.limits.Party;
import io.quorate.protocol.limits.PeerLimits;
import io.quorate.protocol.types.PeerId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Counts events that speak against servers of snapshots, so that no server lowers its count by reconnecting or by
 * changing its node key.
 *
 * <p>A validator counts by its consensus key, because a syncing node may not know its member yet, and a configured peer
 * counts by itself. Any other peer counts as its party, plus what its party had when the peer connected or was last
 * counted. So the routes of a party take turns, and a new one comes last.
 */
final class ServerTally {

    private final PeerLimits limits;
    private final Map<String, Integer> ofKnown = new TreeMap<>();
    private final Map<Party, Integer> ofParties = new TreeMap<>();
    private final Map<PeerId, Integer> ofRoutes = new TreeMap<>();

    /** A peer, with its name if it is a validator or configured. */
    record Server(PeerId route, Optional<String> knownAs) {}

    ServerTally(PeerLimits limits) {
        this.limits = limits;
    }

    void connected(PeerId peer) {
        ofRoutes.put(peer, ofParty(peer));
    }

    void disconnected(PeerId peer) {
        ofRoutes.remove(peer);
    }

    /** Counts one event in which all these servers took part. */
    void add(List<Server> servers) {
        Set<String> known = new TreeSet<>();
        Set<Party> parties = new TreeSet<>();
        for (Server server : servers) {
            server.knownAs().ifPresentOrElse(known::add, () -> parties.add(limits.party(server.route())));
        }
        known.forEach(name -> ofKnown.merge(name, 1, Integer::sum));
        parties.forEach(party -> ofParties.merge(party, 1, Integer::sum));
        servers.forEach(server -> ofRoutes.replace(server.route(), ofParty(server.route())));
    }

    int of(Server server) {
        int party = ofParty(server.route());
        return server.knownAs()
                .map(name -> ofKnown.getOrDefault(name, 0))
                .orElse(party + ofRoutes.getOrDefault(server.route(), party));
    }

    private int ofParty(PeerId peer) {
        return ofParties.getOrDefault(limits.party(peer), 0);
    }
}
