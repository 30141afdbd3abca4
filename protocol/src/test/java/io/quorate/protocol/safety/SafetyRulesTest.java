package io.quorate.protocol.safety;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.Signature;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Checks which votes a replica refuses to sign: consensus.md, Persist before send and Evidence. */
class SafetyRulesTest {
    private static final BlockId RED = block("red");
    private static final BlockId BLUE = block("blue");
    private static final List<VoteSubject> ALL = all();

    @Test
    void aVoteIsRefusedExactlyIfTheSpecificationForbidsIt() {
        for (VoteSubject first : ALL) {
            for (VoteSubject second : ALL) {
                SafetyRules history = new SafetyRules();
                history.record(vote(first));
                assertThat(history.check(second).isPresent())
                        .as("%s after %s", second, first)
                        .isEqualTo(isRefusedAfter(first, second));
            }
        }
    }

    @Test
    void acceptedVotesNeverConflict() {
        for (long seed = 0; seed < 2_000; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            SafetyRules history = new SafetyRules();
            List<VoteSubject> signed = new ArrayList<>();
            for (int i = 0; i < 12; i++) {
                VoteSubject next = ALL.get(random.nextInt(ALL.size()));
                if (history.check(next).isEmpty()) {
                    history.record(vote(next));
                    signed.add(next);
                }
            }
            for (VoteSubject a : signed) {
                for (VoteSubject b : signed) {
                    assertThat(isInEvidenceTable(a, b))
                            .as("seed %s: %s and %s", seed, a, b)
                            .isFalse();
                }
            }
        }
    }

    @Test
    void subjectsConflictExactlyAsInTheEvidenceTable() {
        for (VoteSubject first : ALL) {
            for (VoteSubject second : ALL) {
                assertThat(first.contradicts(second))
                        .as("%s and %s", first, second)
                        .isEqualTo(isInEvidenceTable(first, second))
                        .isEqualTo(second.contradicts(first));
            }
        }
    }

    @Test
    void nothingIsSignedAtOrBelowTheFloor() {
        SafetyRules history = new SafetyRules();
        history.raiseFloor(Round.of(2, 3));

        assertThat(history.check(VoteSubject.nullify(Round.of(2, 3)))).isPresent();
        assertThat(history.check(VoteSubject.nullify(Round.of(1, 9)))).isPresent();
        assertThat(history.check(VoteSubject.nullify(Round.of(2, 4)))).isEmpty();
        assertThat(history.check(VoteSubject.nullify(Round.of(3, 1)))).isEmpty();
    }

    @Test
    void theFloorNeverGoesDown() {
        SafetyRules history = new SafetyRules();
        history.raiseFloor(Round.of(2, 3));
        history.raiseFloor(Round.of(1, 8));

        assertThat(history.floor()).isEqualTo(Round.of(2, 3));
    }

    @Test
    void raisingTheFloorForgetsOnlyVotesUpToIt() {
        SafetyRules history = new SafetyRules();
        Vote below = vote(VoteSubject.nullify(Round.of(1, 1)));
        Vote above = vote(VoteSubject.nullify(Round.of(1, 2)));
        history.record(below);
        history.record(above);

        history.raiseFloor(Round.of(1, 1));

        assertThat(history.votes()).containsExactly(above);
        assertThat(history.find(below.subject())).isEmpty();
        assertThat(history.find(above.subject())).contains(above);
    }

    /** An independent copy of the evidence table in consensus.md, row by row. */
    private static boolean isInEvidenceTable(VoteSubject a, VoteSubject b) {
        if (!a.round().equals(b.round())) {
            return false;
        }
        boolean conflictingNotarize = a.kind() == VoteKind.NOTARIZE && b.kind() == VoteKind.NOTARIZE && !a.equals(b);
        boolean conflictingFinalize = a.kind() == VoteKind.FINALIZE && b.kind() == VoteKind.FINALIZE && !a.equals(b);
        boolean nullifyAndFinalize = (a.kind() == VoteKind.NULLIFY && b.kind() == VoteKind.FINALIZE)
                || (a.kind() == VoteKind.FINALIZE && b.kind() == VoteKind.NULLIFY);
        return conflictingNotarize || conflictingFinalize || nullifyAndFinalize;
    }

    private static boolean isRefusedAfter(VoteSubject first, VoteSubject second) {
        boolean notarizeAfterNullify = first.round().equals(second.round())
                && first.kind() == VoteKind.NULLIFY
                && second.kind() == VoteKind.NOTARIZE;
        return isInEvidenceTable(first, second) || notarizeAfterNullify;
    }

    /** Subjects of every kind in neighbouring rounds of two epochs, with two parent views and two blocks. */
    private static List<VoteSubject> all() {
        List<VoteSubject> all = new ArrayList<>();
        for (Round round : List.of(Round.of(1, 2), Round.of(1, 3), Round.of(2, 2))) {
            all.add(VoteSubject.nullify(round));
            for (long parentView = 0; parentView < 2; parentView++) {
                for (BlockId block : List.of(RED, BLUE)) {
                    all.add(VoteSubject.notarize(round, new View(parentView), block));
                    all.add(VoteSubject.finalize(round, new View(parentView), block));
                }
            }
        }
        return all;
    }

    private static Vote vote(VoteSubject subject) {
        return new Vote(subject, new ValidatorIndex(0), Signature.of(new byte[64]));
    }

    private static BlockId block(String name) {
        return new BlockId(Sha256.hash(name.getBytes(StandardCharsets.UTF_8)));
    }
}
