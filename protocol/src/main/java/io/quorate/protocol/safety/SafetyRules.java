package io.quorate.protocol.safety;

import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Remembers what this validator signed, and decides what it may still sign. This class alone prevents the validator
 * from equivocating. It is rebuilt from the signing journal at each start. See consensus.md, Persist before send.
 */
public final class SafetyRules {
    private final TreeMap<VoteSubject, Vote> signed = new TreeMap<>();
    /** Rounds whose votes were forgotten at the operator's request. */
    private final TreeSet<Round> resumed = new TreeSet<>();

    private Round floor = Round.GENESIS;

    /** The ways in which a vote can be unsafe to sign. */
    public enum UnsafeVote implements Rejection.Code {
        /** What was signed in the vote's round is no longer known. */
        NOT_ABOVE_FLOOR,
        /** Together with an earlier vote, the vote would be evidence of equivocation. */
        CONTRADICTS_EARLIER_VOTE,
        /** The vote is a notarize vote in a round that this validator has voted to nullify. */
        NOTARIZE_AFTER_NULLIFY
    }

    /**
     * Checks that this subject may be signed. It is rejected if
     *
     * <ol>
     *   <li>its round is at or below the floor;
     *   <li>it contradicts a signed subject, which would be evidence of equivocation;
     *   <li>it is a notarize after a nullify of the same round.
     * </ol>
     */
    public Optional<Rejection> check(VoteSubject subject) {
        if (!subject.round().isAfter(floor)) {
            return Rejection.because(
                    UnsafeVote.NOT_ABOVE_FLOOR, "round " + subject.round() + " is not above the floor " + floor);
        }
        for (VoteSubject held : ofRound(subject.round())) {
            if (held.contradicts(subject)) {
                return Rejection.because(
                        UnsafeVote.CONTRADICTS_EARLIER_VOTE, "it contradicts the " + held + " signed before");
            }
            if (held.kind() == VoteKind.NULLIFY && subject.kind() == VoteKind.NOTARIZE) {
                return Rejection.because(
                        UnsafeVote.NOTARIZE_AFTER_NULLIFY, "round " + subject.round() + " was nullified before");
            }
        }
        return Optional.empty();
    }

    /** Records a signed vote. */
    public void record(Vote vote) {
        signed.put(vote.subject(), vote);
    }

    /** Records a vote of this key that was received from others; false if it is known or not relevant any more. */
    public boolean adopt(Vote vote) {
        boolean isNew = lacks(vote.subject());
        if (isNew) {
            record(vote);
        }
        return isNew;
    }

    /** Whether no vote with this subject is recorded, although it would still be relevant. */
    public boolean lacks(VoteSubject subject) {
        return subject.round().isAfter(floor) && !resumed.contains(subject.round()) && !signed.containsKey(subject);
    }

    /**
     * Forgets the votes of a round at the operator's request. Votes of this round that others still hold are ignored.
     */
    public void forget(Round round) {
        ofRound(round).forEach(signed::remove);
        if (round.isAfter(floor)) {
            resumed.add(round);
        }
    }

    /** The rounds above the floor that were {@linkplain #forget resumed}. */
    public List<Round> resumed() {
        return List.copyOf(resumed);
    }

    /** Whether there is no record that anything was ever signed. */
    public boolean isEmpty() {
        return signed.isEmpty() && floor.equals(Round.GENESIS);
    }

    /** The vote that was signed for a subject. It is sent again instead of signing anew. */
    public Optional<Vote> find(VoteSubject subject) {
        return Optional.ofNullable(signed.get(subject));
    }

    /** All votes above the floor, in the order of their rounds. */
    public Collection<Vote> votes() {
        return List.copyOf(signed.values());
    }

    /** Raises the floor, and forgets all votes up to it. Nothing is signed at or below the floor. Never lowers it. */
    public void raiseFloor(Round round) {
        if (round.isAfter(floor)) {
            floor = round;
            while (!signed.isEmpty() && !signed.firstKey().round().isAfter(floor)) {
                signed.pollFirstEntry();
            }
            resumed.headSet(floor, true).clear();
        }
    }

    /** The highest round in which nothing may be signed any more. */
    public Round floor() {
        return floor;
    }

    private List<VoteSubject> ofRound(Round round) {
        // The map is sorted by round first, but there is no least subject of a round to search for. So this scans
        // downwards until it has passed the round.
        List<VoteSubject> subjects = new ArrayList<>();
        for (VoteSubject subject : signed.descendingKeySet()) {
            if (round.isAfter(subject.round())) {
                break;
            }
            if (subject.round().equals(round)) {
                subjects.add(subject);
            }
        }
        return subjects;
    }
}
