package io.quorate.protocol.gossip;

import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import java.util.ArrayList;
import java.util.List;

/**
 * How far a node has come, measured by the certificates that it holds. For a peer this is an unproven claim, which each
 * of its own votes and statuses makes. See consensus.md, What peers have shown.
 *
 * @param ended the highest round of which it holds a certificate, or view 0 at the start of an epoch
 * @param finalized the highest round of which it holds the finalization
 */
record ShownProgress(Round ended, Round finalized) {
    static final ShownProgress NONE = new ShownProgress(Round.GENESIS, Round.GENESIS);

    /** Returns the progress of a node that is in the round {@code current}. */
    static ShownProgress in(Round current, Round finalized) {
        View ended = current.view().isAfter(View.ZERO) ? current.view().plus(-1) : View.ZERO;
        return new ShownProgress(new Round(current.epoch(), ended), finalized);
    }

    /**
     * Returns what a vote shows of its author: the notarization that a finalize needs, or else the entry certificate.
     */
    static ShownProgress shownBy(VoteSubject vote) {
        return vote.kind() == VoteKind.FINALIZE
                ? new ShownProgress(vote.round(), Round.GENESIS)
                : in(vote.round(), Round.GENESIS);
    }

    ShownProgress max(ShownProgress other) {
        return new ShownProgress(
                other.ended.isAfter(ended) ? other.ended : ended,
                other.finalized.isAfter(finalized) ? other.finalized : finalized);
    }

    boolean isAheadOf(ShownProgress other) {
        return ended.isAfter(other.ended) || finalized.isAfter(other.finalized);
    }

    /** Returns the rounds for which a node with this progress asks a peer with the other. */
    List<Round> missingFrom(ShownProgress peer) {
        if (peer.ended.epoch().isAfter(ended.epoch())) {
            // The peer answers a request for any round of an earlier epoch with the finalization that ended it.
            return List.of(ended);
        }
        List<Round> missing = new ArrayList<>(2);
        if (peer.finalized.isAfter(finalized)) {
            missing.add(peer.finalized);
        }
        if (peer.ended.isAfter(ended) && !missing.contains(peer.ended)) {
            missing.add(peer.ended);
        }
        return missing;
    }
}
