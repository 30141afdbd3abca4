package io.quorate.protocol.fetch;

import io.quorate.protocol.consensus.Need;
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
 * Validators and other peers are searched side by side, so that neither kind delays the other. A search uses nothing that peers claim or send. Not thread-safe.
 */
final class Search {
    private final PeerLimits limits;
    private final Network network;
    private final RoundRobin validatorTurns;
    private final RoundRobin otherTurns;
    private final Set<Party> asked = new TreeSet<>();
    private int width = 1;

    /** The first tick may come at once, and does not count. */
    private long ticksLeft = Timer.Repair.TICKS_PER_DELTA + 1;

    Search(PeerLimits limits, Network network) {
        this.limits = limits;
        this.network = network;
        this.validatorTurns = new RoundRobin(limits);
        this.otherTurns = new RoundRobin(limits);
    }

    /** Counts a tick, and makes the next attempt if that is due. */
    void onTick(Need need, List<PeerId> validators, List<PeerId> others, Duration delta, int setSize) {
        if (--ticksLeft > 0) {
            return;
        }
        int parties = Math.max(attempt(validatorTurns, validators, need), attempt(otherTurns, others, need));
        width = (int) Math.min(Integer.MAX_VALUE, 2L * width);
        // An answer about a round has a vote of each validator, which takes up to a millisecond to send and verify.
        Duration pause = need instanceof Need.OfBlock
                ? delta.plus(delta.multipliedBy(parties).dividedBy(2))
                : delta.plusMillis((long) parties * setSize);
        ticksLeft = pause.multipliedBy(Timer.Repair.TICKS_PER_DELTA).dividedBy(delta);
    }

    /** Asks the parties whose turn it is, and returns their number. */
    private int attempt(RoundRobin turns, List<PeerId> candidates, Need need) {
        List<PeerId> routes = turns.next(width, candidates);
        routes.forEach(route -> ask(route, need));
        return routes.size();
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
