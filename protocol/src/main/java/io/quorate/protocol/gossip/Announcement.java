package io.quorate.protocol.gossip;

import io.quorate.protocol.consensus.ConsensusState;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Status;
import io.quorate.protocol.types.Status.ViewHoldings;
import io.quorate.protocol.types.Subject;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VoteKind;
import java.util.List;

/**
 * A validator's unproven claim to hold a certificate, which each of its votes and statuses makes. See consensus.md,
 * Relay.
 *
 * @param round the round of the certificate
 * @param finalization whether it is the finalization. Otherwise it is any certificate that ends the view
 */
public record Announcement(Round round, boolean finalization) {
    /** Returns what a vote announces: the notarization that a finalize vote needs, or else the entry certificate. */
    public static Announcement of(Subject vote) {
        return vote.kind() == VoteKind.FINALIZE ? new Announcement(vote.round(), false) : entryOf(vote.round());
    }

    /** Returns what a status announces: its sender's entry certificate and highest finalization. */
    public static List<Announcement> of(Status status) {
        Round finalized = status.finalizedRound();
        for (ViewHoldings held : status.views()) {
            if (held.finalized()) {
                finalized = new Round(status.round().epoch(), held.view());
            }
        }
        return List.of(entryOf(status.round()), new Announcement(finalized, true));
    }

    private static Announcement entryOf(Round round) {
        View view = round.view().isAfter(View.ZERO) ? round.view().plus(-1) : View.ZERO;
        return new Announcement(new Round(round.epoch(), view), false);
    }

    /** Returns whether the certificate is of a replica's epoch and would take that replica further. */
    public boolean isMissingIn(ConsensusState state) {
        Round current = state.round();
        if (!round.epoch().equals(current.epoch())) {
            return false;
        }
        if (!finalization) {
            return !current.isAfter(round);
        }
        return round.isAfter(state.finalized())
                && state.certificates(round.view()).stream().noneMatch(held -> held.kind() == VoteKind.FINALIZE);
    }
}
