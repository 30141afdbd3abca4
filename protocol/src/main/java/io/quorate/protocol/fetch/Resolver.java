package io.quorate.protocol.fetch;

import io.quorate.protocol.consensus.Need;
import io.quorate.protocol.limits.Party;
import io.quorate.protocol.limits.PeerLimits;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.ValidatorIndex;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Says whom to ask for one item before its search begins (consensus.md, Resolver). Any of its guesses may be wrong. Not
 * thread-safe.
 */
final class Resolver {
    /** The wait for something that is probably on its way. */
    private static final int GRACE_TICKS = 1;

    /** The time that is allowed for an answer, and for the votes that finalize a notarized block. */
    private static final int ANSWER_TICKS = Timer.Repair.TICKS_PER_DELTA / 2;

    private final PeerLimits limits;

    /** A request stands at the party that got it, so each is asked once. */
    private final Set<Party> asked = new TreeSet<>();

    private int ticks;
    private int askedAt;

    Resolver(PeerLimits limits) {
        this.limits = limits;
    }

    void onTick() {
        ticks++;
    }

    /** Returns whether a peer should be asked now. */
    boolean isDue(Need need) {
        if (need.holders().count() == 0) {
            return false;
        }
        // The first tick may come at once, and does not count.
        if (need instanceof Need.OfRound round && round.part() == Need.Part.FINALIZATION) {
            // There may be none, so one peer is asked.
            return asked.isEmpty() && ticks > ANSWER_TICKS;
        }
        if (!asked.isEmpty()) {
            return ticks >= askedAt + ANSWER_TICKS;
        }
        // A proposal is usually on its way, and without this wait every large block would be transferred twice.
        return ticks > GRACE_TICKS || (need instanceof Need.OfRound round && round.part() != Need.Part.VOTES);
    }

    /**
     * Returns the first of the peers whose party was not asked yet. It prefers the validators that probably hold the item,
     * and then the other validators.
     */
    Optional<PeerId> choose(Need need, List<PeerId> peers, Function<PeerId, Optional<ValidatorIndex>> validator) {
        return peers.stream()
                .filter(peer -> !hasAsked(peer))
                .min(Comparator.comparingInt(peer -> validator
                        .apply(peer)
                        .map(index -> need.holders().contains(index) ? 0 : 1)
                        .orElse(2)));
    }

    void onAsked(PeerId peer) {
        asked.add(limits.party(peer));
        askedAt = ticks;
    }

    boolean hasAsked(PeerId peer) {
        return asked.contains(limits.party(peer));
    }

    boolean hasAskedAnybody() {
        return !asked.isEmpty();
    }
}
