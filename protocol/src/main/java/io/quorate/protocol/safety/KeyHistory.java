package io.quorate.protocol.safety;

import io.quorate.crypto.signature.Signature;
import io.quorate.protocol.port.SigningJournal;
import io.quorate.protocol.port.SigningJournal.Entry;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.SignerReply;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * What one key of a signer has signed, in a journal of bounded size. It keeps the votes of the highest rounds, and
 * never signs again in a round whose votes it has dropped. See consensus.md, Signers.
 *
 * <p>Every change is durable when its method returns. After an exception of the journal, the object must not be used.
 * Not thread-safe.
 */
public final class KeyHistory {
    /** Above this number the lowest closed epoch is forgotten. The floor can then never be lowered to it. */
    static final int MAX_CLOSED_EPOCHS = 1_024;

    private static final ValidatorIndex NO_INDEX = new ValidatorIndex(0);

    private final SigningJournal journal;

    /** The epochs in which votes were dropped, besides that of the floor. Nothing is known of those below the first. */
    private final TreeSet<Epoch> closed = new TreeSet<>();

    private SafetyRules rules = new SafetyRules();
    private boolean hasFloor;

    private KeyHistory(SigningJournal journal) {
        this.journal = journal;
    }

    /** Begins a history in an empty journal. The key must never have signed above {@code floor}. */
    public static void begin(SigningJournal journal, Round floor) {
        journal.replace(List.of(new Entry.Floor(floor)));
    }

    /**
     * Reads a history. Empty if none was {@linkplain #begin begun} in this journal: what the key signed is then
     * unknown.
     */
    public static Optional<KeyHistory> recover(SigningJournal journal) {
        KeyHistory history = new KeyHistory(journal);
        journal.recover(history::restore);
        if (!history.hasFloor) {
            return Optional.empty();
        }
        // A process that was killed may have left a vote that it never synced, and this one hands it out.
        history.compact();
        return Optional.of(history);
    }

    private void restore(Entry entry) {
        switch (entry) {
            case Entry.Floor floor -> {
                hasFloor = true;
                rules.raiseFloor(floor.round());
            }
            case Entry.Silenced silenced -> closed.add(silenced.epoch());
            case Entry.Signed signed -> record(signed.vote());
            default -> {}
        }
    }

    /** Signs a vote if that is safe. A stored vote is returned instead of signing anew. */
    SignerReply sign(VoteSubject subject, Supplier<Signature> signing) {
        Optional<Vote> before = rules.find(subject);
        if (before.isPresent()) {
            return new SignerReply.Signed(before.get().signature());
        }
        if (closed.contains(subject.round().epoch())) {
            return new SignerReply.NotSigned(SignerReply.Cause.CLOSED_ROUND, subject + ": its epoch is closed");
        }
        Optional<Rejection> rejection = rules.check(subject);
        if (rejection.isPresent()) {
            return new SignerReply.NotSigned(
                    rejection.get().is(SafetyRules.UnsafeVote.NOT_ABOVE_FLOOR)
                            ? SignerReply.Cause.CLOSED_ROUND
                            : SignerReply.Cause.CONFLICT,
                    subject + ": " + rejection.get().message());
        }
        Vote vote = new Vote(subject, NO_INDEX, signing.get());
        journal.append(new Entry.Signed(vote));
        journal.sync();
        record(vote);
        if (journal.isFull()) {
            compact();
        }
        return new SignerReply.Signed(vote.signature());
    }

    /** The floor follows from the order of the votes, so a restart finds the same one. */
    private void record(Vote vote) {
        rules.record(vote);
        List<Vote> votes = votes();
        if (votes.size() > SignerReply.MAX_VOTES) {
            Round lowest = votes.getFirst().subject().round();
            if (lowest.epoch().isAfter(floor().epoch())) {
                closed.add(floor().epoch());
                if (closed.size() > MAX_CLOSED_EPOCHS) {
                    closed.pollFirst();
                }
            }
            rules.raiseFloor(lowest);
        }
    }

    /**
     * Moves the floor to the start of an epoch, and closes every epoch in which the key has signed. So this never
     * allows a conflicting vote.
     *
     * @return the closed epochs from that one on
     * @throws IllegalArgumentException if it is unknown in which of those epochs the key has signed, or it would gain
     *     none
     */
    public List<Epoch> lowerFloor(Epoch epoch) {
        Epoch unknownUpTo = closed.isEmpty() ? floor().epoch() : closed.first();
        if (!epoch.isAfter(unknownUpTo)) {
            throw new IllegalArgumentException("it is unknown what this key signed up to epoch " + unknownUpTo
                    + ": name a later epoch, or rotate to a new key");
        }
        Round highest = votes().stream().map(vote -> vote.subject().round()).reduce(floor(), (earlier, later) -> later);
        if (highest.epoch().equals(epoch)) {
            throw new IllegalArgumentException("this key has signed nothing after epoch " + epoch
                    + ", so lowering the floor would only silence it for the rest of that epoch");
        }
        closed.add(floor().epoch());
        votes().forEach(vote -> closed.add(vote.subject().round().epoch()));
        rules = new SafetyRules();
        rules.raiseFloor(new Round(epoch, View.ZERO));
        compact();
        return List.copyOf(closed.tailSet(epoch));
    }

    /**
     * Forgets the stored votes of a round at the operator's request, and returns them. The key may then contradict
     * them.
     */
    public List<Vote> resume(Round round) {
        List<Vote> forgotten = votes().stream()
                .filter(vote -> vote.subject().round().equals(round))
                .toList();
        rules.forget(round);
        compact();
        return forgotten;
    }

    private void compact() {
        List<Entry> live = new ArrayList<>();
        live.add(new Entry.Floor(floor()));
        closed.forEach(epoch -> live.add(new Entry.Silenced(epoch)));
        votes().forEach(vote -> live.add(new Entry.Signed(vote)));
        journal.replace(live);
    }

    /** The stored votes, lowest round first. */
    public List<Vote> votes() {
        return List.copyOf(rules.votes());
    }

    /** Nothing is signed in this round or below. */
    public Round floor() {
        return rules.floor();
    }
}
