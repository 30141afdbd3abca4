package io.quorate.simulator.cluster;

import io.quorate.protocol.replica.Replica;
import io.quorate.protocol.replica.ReplicaSnapshot;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Subject;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import java.util.LinkedHashSet;
import java.util.Optional;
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
     * Called after a step in which the node started or entered an epoch. Returns a vote of an undecided round that is
     * on its disk and that it did not send.
     */
    Optional<String> missing(Round decided) {
        // consensus.md, Persist before send: sends stored signatures again
        return journal.durable().votes().stream()
                .filter(subject -> subject.round().epoch().equals(decided.epoch())
                        && subject.round().isAfter(decided)
                        && !votes.contains(subject))
                .map(Subject::toString)
                .findFirst();
    }

    /** Called at each tick. Describes a message that the node should have sent by now, if there is one. */
    Optional<String> onTick(Replica replica, long now) {
        if (now - finalizedAt <= STANDSTILL_MICROS) {
            return Optional.empty();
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
        return due && now - certifiedAt > pace * pauseMicros
                ? Optional.of("its highest finalization")
                : Optional.empty();
    }
}
