package io.quorate.protocol.replica;

import io.quorate.protocol.gossip.Peers;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Status;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides a replica's {@link Lag}. What a peer reports can end a lag, but never begin one, or a liar could make nodes
 * refuse their clients. See consensus.md, Lag. Time is counted in the replica's ticks.
 */
final class LagDetector {
    /** So few blocks arrive with one request, and a client can wait for them. */
    private static final int NEAR_BLOCKS = 32;

    /** A start ends after this time without a new block or a waiting finalization: the chain may have halted. */
    private static final int MAX_IDLE_TICKS = 5 * Replica.TICKS_PER_SECOND;

    private static final int OVERDUE_DELTAS = 4;

    /** Where Delta is short, a node that is a few Delta late still answers long before its calls time out. */
    private static final int MIN_OVERDUE_TICKS = 2 * Replica.TICKS_PER_SECOND;

    private final Peers peers;

    /** The round of the highest finalization that was held at each of the last ticks, oldest first. */
    private final Deque<Round> held = new ArrayDeque<>();

    /** The height of the head at each of those ticks. */
    private final Deque<Height> heads = new ArrayDeque<>();

    /** The peers whose last status showed that they were behind. */
    private final Set<PeerId> behind = new TreeSet<>();

    private Round overdue = Round.GENESIS;
    private Height overdueHead = Height.ZERO;
    private boolean starting;
    private Height headAtTick;
    private int idleTicks;

    /** Creates the detector of a replica that starts with this head. */
    LagDetector(Peers peers, Height head, boolean quorumAlone) {
        this.peers = peers;
        this.headAtTick = head;
        // A chain may be new if there is no block, and cannot have gone on without a validator that is a quorum alone.
        this.starting = head.isAfter(Height.ZERO) && !quorumAlone;
    }

    /** Ends the start if this replica is near the height of any peer, and has applied what it held at the last tick. */
    void endStep(Height head, Round applied) {
        if (starting
                && isNearAnyPeer(head)
                && (held.isEmpty() || !held.getLast().isAfter(applied))) {
            starting = false;
        }
    }

    private boolean isNearAnyPeer(Height head) {
        return peers.all().stream()
                .flatMap(peer -> peers.status(peer).stream())
                .anyMatch(status -> status.finalizedHeight().number() - head.number() <= NEAR_BLOCKS);
    }

    /** Counts a tick, at which the highest verified finalization is of the round {@code highest}. */
    void onTick(Height head, Round applied, Round highest, Duration delta) {
        idleTicks = head.equals(headAtTick) && !highest.isAfter(applied) ? idleTicks + 1 : 0;
        headAtTick = head;
        starting &= idleTicks < MAX_IDLE_TICKS;

        long overdueTicks =
                Math.max(MIN_OVERDUE_TICKS, delta.multipliedBy(OVERDUE_DELTAS).dividedBy(Replica.TICK));
        held.addLast(highest);
        heads.addLast(head);
        while (held.size() > overdueTicks) {
            overdue = held.removeFirst();
            overdueHead = heads.removeFirst();
        }
    }

    /** A peer is behind if it lacks a block that this replica has had for as long as it may lack one itself. */
    void onStatus(PeerId from, Status status) {
        if (status.finalizedHeight().isBefore(overdueHead) && peers.has(from)) {
            behind.add(from);
        } else {
            behind.remove(from);
        }
    }

    void disconnected(PeerId peer) {
        behind.remove(peer);
    }

    /** Returns the connected validators that are behind. They still vote to end views, but can vote for no block. */
    List<ValidatorIndex> validatorsBehind(ValidatorSet set) {
        return behind.stream()
                .flatMap(peer -> peers.validator(peer, set).stream())
                .toList();
    }

    /** Returns the lag of a replica that has applied the finalizations up to this round. */
    Lag lag(Round applied) {
        if (starting) {
            return Lag.STARTING;
        }
        return overdue.isAfter(applied) ? Lag.BEHIND : Lag.NONE;
    }
}
