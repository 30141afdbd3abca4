package io.quorate.simulator.check;

import io.quorate.protocol.memory.JournalIndex;
import io.quorate.protocol.replica.Replica;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Checks that a node sends messages again when it must: its votes when it starts or reaches their epoch, and its
 * nullify vote while the view does not end. The requests of peers would compensate for either, so the other checks of a
 * run would hardly notice.
 */
public final class ResendCheck {
    /** The time by which a slow disk or busy processors may delay a rebroadcast. */
    private static final long SLACK_MICROS = 10_000_000;

    private final Supplier<JournalIndex> durable;
    /** The votes that the node sent in this step. */
    private final Set<VoteSubject> votes = new LinkedHashSet<>();

    /** The round of the last nullify vote that the node sent, and when it did. */
    private Optional<Round> nullified = Optional.empty();

    private long nullifiedAt;

    /** @param durable gives the entries of the journal that are synced at the moment */
    public ResendCheck(Supplier<JournalIndex> durable) {
        this.durable = durable;
    }

    /** The node starts. It may have lost its disk, so only the votes that it sends from now on count. */
    public void begin() {
        step();
        nullified = Optional.empty();
    }

    /** A step begins. */
    public void step() {
        votes.clear();
    }

    /** The node sends a vote to all its peers. */
    public void sent(VoteSubject vote, long now) {
        votes.add(vote);
        if (vote.kind() == VoteKind.NULLIFY && durable.get().isDurable(vote)) {
            nullified = Optional.of(vote.round());
            nullifiedAt = now;
        }
    }

    /**
     * Called after a step in which the node started or entered an epoch. Throws a {@link Violation} if it did not send
     * a vote of an undecided round that is on its disk.
     */
    public void checkVotes(int node, Round decided) {
        // consensus.md, Persist before send: sends stored signatures again
        durable.get().votes().stream()
                .filter(subject -> subject.round().epoch().equals(decided.epoch())
                        && subject.round().isAfter(decided)
                        && !votes.contains(subject))
                .findFirst()
                .ifPresent(vote -> {
                    throw new Violation(Invariant.RETRANSMISSION, "node " + node + " did not resend " + vote);
                });
    }

    /** Called at each tick. Throws a {@link Violation} if the node should have sent a message by now. */
    public void onTick(int node, Replica replica, long now) {
        if (now - nullifiedAt <= SLACK_MICROS || !nullified.equals(Optional.of(replica.round()))) {
            return;
        }
        // consensus.md, Rebroadcast: every Delta. A finalization that arrives meanwhile begins that wait again.
        long delta = 1_000 * replica.snapshot().rules().parameters().delta().toMillis();
        if (now - nullifiedAt > SLACK_MICROS + 2 * delta) {
            throw new Violation(
                    Invariant.RETRANSMISSION,
                    "node " + node + " did not resend " + VoteSubject.nullify(replica.round()));
        }
    }
}
