package io.quorate.simulator.cluster;

import io.quorate.protocol.replica.Replica;
import io.quorate.protocol.replica.ReplicaSnapshot;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Subject;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import io.quorate.simulator.check.Invariant;
import io.quorate.simulator.check.Violation;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Checks that a node sends messages again when it must: its votes when it starts or reaches their epoch, and its latest
 * finalization during a standstill. Statuses would compensate for either, so the other checks of a run would hardly
 * notice.
 */
final class ResendCheck {
    /** consensus.md, Standstill: after 10 s; one more second for the next tick */
    private static final long STANDSTILL_MICROS = 11_000_000;

    private static final long SECOND_MICROS = 1_000_000;
    private static final long BYTES_PER_SECOND = 16 * 1024;

    private final SimulatedJournal journal;
    /** The votes that the node sent in this step. */
    private final Set<Subject> votes = new LinkedHashSet<>();

    private Round finalized = Round.GENESIS;
    private long finalizedAt;
    private long certifiedAt;

    /** Maximum time between repetitions. One has up to three long certificates; the time of a fourth is the margin. */
    private long pauseMicros = SECOND_MICROS;

    ResendCheck(SimulatedJournal journal) {
        this.journal = journal;
    }

    /** The node starts. */
    void begin(long now) {
        step();
        finalizedAt = now;
    }

    /** A step begins. */
    void step() {
        votes.clear();
    }

    /** The node sends a message. */
    void sent(Message message, long now) {
        message.carriedVote().map(Vote::subject).ifPresent(votes::add);
        if (message instanceof Message.CertificateMessage certified) {
            pauseMicros = Math.max(
                    pauseMicros, 4 * SECOND_MICROS * certified.certificate().signatureBytes() / BYTES_PER_SECOND);
            if (certified.certificate().kind() == VoteKind.FINALIZE) {
                certifiedAt = now;
            }
        }
    }

    /**
     * Called after a step in which the node started or entered an epoch. Throws a {@link Violation} if it did not send
     * a vote of an undecided round that is on its disk.
     */
    void checkVotes(int node, Round decided) {
        // consensus.md, Persist before send: sends stored signatures again
        journal.durable().votes().stream()
                .filter(subject -> subject.round().epoch().equals(decided.epoch())
                        && subject.round().isAfter(decided)
                        && !votes.contains(subject))
                .findFirst()
                .ifPresent(vote -> {
                    throw new Violation(Invariant.RETRANSMISSION, "node " + node + " did not resend " + vote);
                });
    }

    /** Called at each tick. Throws a {@link Violation} if the node should have sent a message by now. */
    void onTick(int node, Replica replica, long now) {
        if (now - finalizedAt <= STANDSTILL_MICROS) {
            return;
        }
        ReplicaSnapshot snapshot = replica.snapshot();
        if (!snapshot.finalizedRound().equals(finalized)) {
            finalized = snapshot.finalizedRound();
            finalizedAt = now;
        }
        // network.md, Gossip: these times are multiplied by Delta in seconds, rounded up.
        long pace = (snapshot.rules().parameters().delta().toMillis() + 999) / 1_000;
        boolean due = now - finalizedAt > pace * STANDSTILL_MICROS
                && snapshot.finalizedRound().view().number() > 0;
        if (due && now - certifiedAt > pace * pauseMicros) {
            throw new Violation(Invariant.RETRANSMISSION, "node " + node + " did not resend its highest finalization");
        }
    }
}
