package io.quorate.simulator.check;

import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import java.util.Collection;
import java.util.Optional;

/**
 * Decides which invariant two votes of one validator break. It does not use {@link VoteSubject#contradicts}, which is
 * code under test. See consensus.md, Safety.
 */
public final class Contradictions {
    private Contradictions() {}

    /**
     * Checks a vote against those that its signer has signed in the same round before.
     *
     * @param signer names the signer in the report
     * @throws Violation if the vote contradicts one of them
     */
    public static void check(String signer, Collection<VoteSubject> earlier, VoteSubject vote) {
        if (earlier.contains(vote)) {
            return;
        }
        for (VoteSubject other : earlier) {
            Optional<Invariant> broken = brokenBy(other.kind(), vote.kind());
            if (broken.isPresent()) {
                throw new Violation(broken.get(), signer + " signed " + other + " and then " + vote);
            }
        }
    }

    /** The invariant that two different subjects of these kinds break. */
    private static Optional<Invariant> brokenBy(VoteKind earlier, VoteKind later) {
        if (earlier == later) {
            // A round has only one nullify subject.
            return Optional.of(later == VoteKind.NOTARIZE ? Invariant.H1_ONE_NOTARIZE : Invariant.H2_ONE_FINALIZE);
        }
        if (earlier != VoteKind.NOTARIZE && later != VoteKind.NOTARIZE) {
            return Optional.of(Invariant.H3_NULLIFY_OR_FINALIZE);
        }
        // consensus.md, Notarize: the rules forbid a notarize after a nullify, although the proof does not need that
        return earlier == VoteKind.NULLIFY ? Optional.of(Invariant.HONEST_SIGNING) : Optional.empty();
    }
}
