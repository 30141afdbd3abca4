package io.quorate.protocol.gossip;

import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Status;
import io.quorate.protocol.types.ValidatorSet;
import java.util.Optional;

/**
 * Decides which peers get a periodic status. While all validators vote in every view, their votes tell each other
 * what a status would, and most periods pass without one. See network.md, Gossip.
 */
public final class StatusSchedule {
    /** Every peer gets a status at least once in this many periods. */
    private static final int MAX_PERIODS = 4;

    /** A replica lags if its view is further than this above its finality. */
    private static final int MAX_OPEN_VIEWS = 3;

    private final Peers peers;
    private Optional<Status> previous = Optional.empty();
    private int periods;

    /** Creates the schedule of a replica with these peers. */
    public StatusSchedule(Peers peers) {
        this.peers = peers;
    }

    /**
     * Counts a period, and returns whether all peers get this status.
     *
     * @param steady whether all validators, this replica among them, have voted for the recent finalizations
     */
    public boolean isDueForAll(Status status, boolean steady) {
        periods++;
        boolean due = !steady
                || periods >= MAX_PERIODS
                || previous.map(before -> tellsSomething(status, before)).orElse(true);
        previous = Optional.of(status);
        if (due) {
            periods = 0;
        }
        return due;
    }

    private static boolean tellsSomething(Status status, Status before) {
        boolean stalled = status.finalizedRound().equals(before.finalizedRound())
                && (status.round().view().isAfter(status.finalizedRound().view().next())
                        || status.views().stream()
                                .anyMatch(view -> !view.votes().isEmpty()));
        return stalled
                || lags(status)
                || !status.dissent().isEmpty()
                || !status.connected().equals(before.connected())
                || !status.round().epoch().equals(before.round().epoch());
    }

    /** Returns whether a peer gets a status in every period, because it casts no votes or may have to catch up. */
    public boolean isAlwaysDue(PeerId peer, ValidatorSet set) {
        return peers.validator(peer, set).isEmpty()
                || peers.status(peer).map(StatusSchedule::lags).orElse(true);
    }

    private static boolean lags(Status status) {
        return status.round().view().number() - status.finalizedRound().view().number() > MAX_OPEN_VIEWS;
    }
}
