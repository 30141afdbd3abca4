package io.quorate.protocol.fetch;

import io.quorate.protocol.consensus.Need;
import io.quorate.protocol.consensus.SearchTimes;
import io.quorate.protocol.limits.Party;
import io.quorate.protocol.limits.PeerLimits;
import io.quorate.protocol.limits.RoundRobin;
import io.quorate.protocol.port.Network;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The rule that carries liveness (consensus.md, Search): an item that has been needed for Delta is requested from one
 * party, then from two, four and so on, and from all for as long as the need lasts. Every request is for the whole item.
 * A search uses nothing that peers claim or send. Not thread-safe.
 */
final class Search {
    private final PeerLimits limits;
    private final Network network;
    private final RoundRobin turns;
    private final Set<Party> asked = new TreeSet<>();
    private int width = 1;

    /** The first tick may come at once, and does not count. */
    private long ticksLeft = Timer.Repair.TICKS_PER_DELTA + 1;

    Search(PeerLimits limits, Network network) {
        this.limits = limits;
        this.network = network;
        this.turns = new RoundRobin(limits);
    }

    /** Counts a tick, and makes the next attempt if that is due. */
    void onTick(Need need, List<PeerId> peers, Duration delta, int validators) {
        if (--ticksLeft > 0) {
            return;
        }
        List<PeerId> routes = turns.next(width, peers);
        routes.forEach(route -> ask(route, need));
        width = (int) Math.min(Integer.MAX_VALUE, 2L * width);
        // An answer about a round has a vote of each validator, which takes up to a millisecond to send and verify.
        Duration pause = need instanceof Need.OfBlock
                ? SearchTimes.pause(delta, routes.size())
                : delta.plusMillis((long) routes.size() * validators);
        ticksLeft = pause.multipliedBy(Timer.Repair.TICKS_PER_DELTA).dividedBy(delta);
    }

    private void ask(PeerId route, Need need) {
        if (need instanceof Need.OfBlock block) {
            // With the certificate, a peer that lacks the block needs it too, and so fetches it for this replica.
            block.certificate().ifPresent(held -> network.send(route, new Message.CertificateMessage(held)));
        }
        network.send(route, need.request());
        asked.add(limits.party(route));
    }

    /** Returns whether the item has been needed for Delta. */
    boolean hasBegun() {
        return width > 1;
    }

    Set<Party> asked() {
        return asked;
    }
}
