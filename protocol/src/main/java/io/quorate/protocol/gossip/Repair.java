package io.quorate.protocol.gossip;

import io.quorate.protocol.consensus.Consensus;
import io.quorate.protocol.consensus.ConsensusState;
import io.quorate.protocol.fetch.Fetcher;
import io.quorate.protocol.limits.PeerLimits;
import io.quorate.protocol.port.Heuristic;
import io.quorate.protocol.port.HeuristicFilter;
import io.quorate.protocol.port.Network;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.port.Timers;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Status;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import java.time.Duration;
import java.util.List;

/**
 * Runs the one timer of repair. On its ticks this replica shows its peers a new view, lets the {@link Fetcher}
 * request what is missing, and rebroadcasts while nothing moves. See consensus.md, Repair. The timer
 * is stopped while none of these has work, so that it does not wake an idle node. Not thread-safe.
 */
public final class Repair {
    private static final int TICKS_PER_DELTA = Timer.Repair.TICKS_PER_DELTA;

    private final Peers peers;
    private final Fetcher fetcher;
    private final ClaimedCertificates claims;
    private final RequestServer server;
    private final Consensus consensus;
    private final Network network;
    private final Timers timers;
    private final HeuristicFilter filter;

    private boolean armed;
    private boolean hasLostValidator;

    // The round and the own votes without a certificate at the last tick, and for how many ticks they have not changed.
    private Round round = Round.GENESIS;
    private List<Vote> openVotes = List.of();
    private long unchangedTicks;

    /** Creates the repair of one replica. */
    public Repair(
            Peers peers,
            PeerLimits limits,
            Fetcher fetcher,
            RequestServer server,
            Consensus consensus,
            Network network,
            Timers timers,
            HeuristicFilter filter) {
        this.peers = peers;
        this.fetcher = fetcher;
        this.claims = new ClaimedCertificates(
                peers, limits, (peer, request) -> filter.route(peer).ifPresent(route -> network.send(route, request)));
        this.server = server;
        this.consensus = consensus;
        this.network = network;
        this.timers = timers;
        this.filter = filter;
    }

    /** Records a vote that came from its author's own node. A relayed vote shows nothing of the peer that sent it. */
    public void onVote(PeerId author, VoteSubject vote) {
        peers.record(author, vote);
        claims.onShown(author, progress());
    }

    /** Records a peer's status. */
    public void onStatus(PeerId peer, Status status) {
        peers.record(peer, status);
        if (consensus.state().isSupported()) {
            claims.onShown(peer, progress());
        }
    }

    /** Tells the peers at the next tick that a connection has closed, so that they relay or stop waiting. */
    public void onValidatorDisconnected() {
        hasLostValidator = true;
    }

    private ShownProgress progress() {
        Round current = consensus.state().round();
        return ShownProgress.in(
                current, new Round(current.epoch(), consensus.state().highestFinalization()));
    }

    /** Returns this replica's status, with the given votes for subjects that got no quorum. */
    public Status status(List<Status.VoteHoldings> minorityVotes) {
        ConsensusState state = consensus.state();
        return new Status(
                state.round(),
                state.head().height(),
                state.finalized(),
                peers.connected(state.epoch().set(), state.self()),
                minorityVotes);
    }

    /** Arms the timer if there is work for it. The replica calls this at the end of each step. */
    public void endStep(Duration delta) {
        if (!armed && hasWork()) {
            armed = true;
            timers.arm(new Timer.Repair(), Duration.ofNanos(delta.toNanos() / TICKS_PER_DELTA));
        }
    }

    private boolean hasWork() {
        ConsensusState state = consensus.state();
        return hasLostValidator
                || server.hasDue()
                || !claims.isIdle()
                || !state.round().equals(round)
                || unchangedTicks < TICKS_PER_DELTA
                || !state.openVotes().isEmpty()
                || !fetcher.isIdle();
    }

    /** Does the work of one tick. The replica calls this when the timer fires. */
    public void onTimer() {
        armed = false;
        claims.onTick(progress());
        ConsensusState state = consensus.state();
        fetcher.onTick();
        boolean entered = !state.round().equals(round);
        // A peer of an earlier epoch cannot verify this replica's votes, so they show it nothing.
        boolean shown = state.round().epoch().equals(round.epoch()) && state.hasShownViewByVote();
        if (hasLostValidator || (entered && !shown)) {
            hasLostValidator = false;
            // The minority votes are left to the periodic status, because each peer searches its votes for every entry.
            network.broadcast(new Message.StatusMessage(status(List.of())));
        }
        List<Vote> votes = state.openVotes();
        unchangedTicks = entered || !votes.equals(openVotes) ? 0 : unchangedTicks + 1;
        round = state.round();
        openVotes = votes;
        if (filter.decide(Heuristic.REBROADCAST, unchangedTicks > 0 && unchangedTicks % TICKS_PER_DELTA == 0)) {
            rebroadcast(state);
        }
    }

    private void rebroadcast(ConsensusState state) {
        // consensus.md, Rebroadcast: a view cannot end while votes are lost, and a peer that has missed the entry
        // certificate has not even entered it.
        ShownProgress entered = ShownProgress.in(round, Round.GENESIS);
        for (PeerId peer : peers.all()) {
            if (entered.isAheadOf(peers.progress(peer))) {
                state.entry().ifPresent(entry -> server.offer(peer, entry));
            }
        }
        openVotes.forEach(vote -> network.broadcast(new Message.VoteMessage(vote)));
    }
}
