package io.quorate.protocol.gossip;

import io.quorate.protocol.limits.Party;
import io.quorate.protocol.limits.PeerLimits;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/**
 * Asks the peers that seem to be ahead for the certificates that they claim to hold (consensus.md, Resolver). Any claim may be false.
 * Times are counted in the ticks of {@link Repair}. Not thread-safe.
 */
final class ClaimedCertificates {
    /** The votes are probably on their way, so a claim waits for a whole tick. The first one may come at once. */
    private static final int WAIT_TICKS = 2;

    private final Peers peers;
    private final PeerLimits limits;
    private final BiConsumer<PeerId, Message> requests;

    /** The parties that seem to be ahead and have not been asked, in the order in which they showed it. */
    private final Map<Party, Claim> claims = new LinkedHashMap<>();

    private long tick;

    private record Claim(PeerId route, ShownProgress progress, long due) {}

    ClaimedCertificates(Peers peers, PeerLimits limits, BiConsumer<PeerId, Message> requests) {
        this.peers = peers;
        this.limits = limits;
        this.requests = requests;
    }

    /** Notes that a peer has sent a vote of its own or a status, which {@link Peers} has recorded. */
    void onShown(PeerId peer, ShownProgress own) {
        ShownProgress shown = peers.progress(peer);
        if (!shown.isAheadOf(own)) {
            return;
        }
        Party party = limits.party(peer);
        Claim earlier = claims.get(party);
        // A waiting claim keeps its time, or a replica would never ask while its peers advance quickly.
        if (earlier == null || !earlier.progress().isAheadOf(own)) {
            claims.remove(party);
            claims.put(party, new Claim(peer, shown, tick + WAIT_TICKS));
        }
    }

    /** Returns whether no claim waits for a tick. */
    boolean isIdle() {
        return claims.isEmpty();
    }

    /** Counts a tick, and sends the requests that are due. */
    void onTick(ShownProgress own) {
        tick++;
        // If this replica has reached a waiting claim, a later claim of that peer begins its own wait.
        List.copyOf(claims.values()).forEach(claim -> onShown(claim.route(), own));
        Set<Round> asked = new TreeSet<>();
        for (Iterator<Claim> waiting = claims.values().iterator(); waiting.hasNext(); ) {
            Claim claim = waiting.next();
            List<Round> missing = own.missingFrom(peers.progress(claim.route()));
            if (missing.isEmpty() || (claim.due() <= tick && Collections.disjoint(asked, missing))) {
                waiting.remove();
                asked.addAll(missing);
                missing.forEach(round -> requests.accept(claim.route(), new Message.VoteRequest(round)));
            }
        }
    }
}
