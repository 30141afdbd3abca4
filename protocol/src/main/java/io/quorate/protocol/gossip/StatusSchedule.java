package io.quorate.protocol.gossip;

import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Status;
import io.quorate.protocol.types.ValidatorSet;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Decides when this replica sends its periodic status, and to which peers. Validators that keep up learn nearly the
 * same from each other's votes, so they get few statuses. See network.md, Status. Not thread-safe.
 */
public final class StatusSchedule {
    /** Every peer gets a status at least once in this many periods. */
    private static final int MAX_PERIODS = 4;

    /** A replica lags if its view is further than this above its finality. */
    private static final int MAX_OPEN_VIEWS = 3;

    private final Peers peers;
    private Optional<Status> previous = Optional.empty();
    private int ticksLeft;
    private int periods;

    /** Creates the schedule of a replica with these peers. */
    public StatusSchedule(Peers peers) {
        this.peers = peers;
    }

    /** Returns the length of a period in ticks of 250 ms. It is half a second for each started second of Delta. */
    public static int periodTicks(Duration delta) {
        return 2 * (int) (delta.minusNanos(1).toSeconds() + 1);
    }

    /** Counts a tick, and returns whether it ends a period. */
    public boolean onTick(Duration delta) {
        ticksLeft = Math.min(ticksLeft, periodTicks(delta)) - 1;
        if (ticksLeft > 0) {
            return false;
        }
        ticksLeft = periodTicks(delta);
        return true;
    }

    /** Returns the peers that get this status at the end of a period. */
    public List<PeerId> receivers(Status status, ValidatorSet set) {
        Optional<Status> before = previous;
        previous = Optional.of(status);
        periods++;
        if (before.isEmpty() || periods >= MAX_PERIODS || tellsMoreThanVotes(status, before.get())) {
            periods = 0;
            return peers.all();
        }
        ShownProgress lastPeriod = ShownProgress.in(before.get().round(), Round.GENESIS);
        return peers.all().stream()
                .filter(peer -> peers.validator(peer, set).isEmpty()
                        || lastPeriod.isAheadOf(peers.progress(peer))
                        || peers.status(peer).map(StatusSchedule::lags).orElse(true))
                .toList();
    }

    private static boolean tellsMoreThanVotes(Status status, Status before) {
        return lags(status)
                || !status.minorityVotes().isEmpty()
                || !status.connected().equals(before.connected());
    }

    private static boolean lags(Status status) {
        return status.round().view().number() - status.finalizedRound().view().number() > MAX_OPEN_VIEWS;
    }
}
