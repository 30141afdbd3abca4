package io.quorate.simulator.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.merkle.MerkleTree;
import io.quorate.crypto.signature.Signature;
import io.quorate.protocol.evidence.Offence;
import io.quorate.protocol.memory.JournalIndex;
import io.quorate.protocol.memory.MemoryBlockStore;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockLimits;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Misbehaviour;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.protocol.types.VotingPower;
import io.quorate.simulator.cluster.VotePrerequisites;
import io.quorate.simulator.module.ModuleSetup;
import io.quorate.simulator.scheme.SimulatedScheme;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * The checker reports each broken invariant. Once agreement is lost it ignores only those that too many Byzantine
 * validators can break.
 */
class CheckerTest {
    private static final int BYZANTINE = 3;
    private static final ChainId CHAIN = new ChainId(Sha256.hash(new byte[] {7}));
    private static final Hash ROOT = MerkleTree.root(List.of());
    private static final ValidatorIndex INDEX = new ValidatorIndex(BYZANTINE);

    private final Checker checker = new Checker(
            genesis(), BYZANTINE + 1, node -> node != BYZANTINE, transaction -> true, transaction -> false, List.of());

    private static Genesis genesis() {
        SimulatedScheme scheme = new SimulatedScheme(1);
        return new Genesis(
                        CHAIN,
                        "test",
                        true,
                        new BlockTime(1_000),
                        scheme.id(),
                        Duration.ofMillis(250),
                        Duration.ofSeconds(1),
                        Duration.ofHours(1),
                        new BlockLimits(1 << 20, 1_000),
                        IntStream.rangeClosed(0, BYZANTINE)
                                .mapToObj(i -> new Genesis.Member(
                                        "node " + i,
                                        scheme.named("validator " + i).publicKey(),
                                        scheme.named("account " + i).publicKey(),
                                        new VotingPower(1)))
                                .toList())
                .withModules(ModuleSetup.PLATFORM.builtIn().specs());
    }

    private static BlockId id(int of) {
        return new BlockId(Sha256.hash(new byte[] {(byte) of}));
    }

    private static VoteSubject notarizes(long view, int block) {
        return VoteSubject.notarize(Round.of(1, view), View.ZERO, id(block));
    }

    private static VoteSubject finalizes(long view, int block) {
        return VoteSubject.finalize(Round.of(1, view), View.ZERO, id(block));
    }

    private static VoteSubject nullifies(long view) {
        return VoteSubject.nullify(Round.of(1, view));
    }

    private void certify(VoteSubject subject) {
        BitSet three = new BitSet();
        three.set(0, BYZANTINE);
        Signature none = Signature.of(new byte[64]);
        checker.certified(0, new Certificate(subject, Signers.of(BYZANTINE + 1, three), List.of(none, none, none)));
    }

    private static Block block(long height, BlockId parent, long time) {
        return Block.of(
                new BlockHeader(
                        BlockHeader.VERSION,
                        CHAIN,
                        Epoch.ZERO.next(),
                        new Height(height),
                        parent,
                        new ValidatorIndex(0),
                        new BlockTime(time),
                        0,
                        0,
                        0,
                        ROOT,
                        ROOT,
                        ROOT,
                        ROOT,
                        ROOT),
                List.of());
    }

    private static void assertBroken(Invariant invariant, Runnable by) {
        Violation found = catchThrowableOfType(Violation.class, by::run);
        assertThat(found).as("%s", invariant).isNotNull();
        assertThat(found.invariant()).isEqualTo(invariant);
    }

    // ---- contradictions

    @Test
    void eachContradictionIsReportedUnderItsHypothesis() {
        checker.sent(0, notarizes(5, 1), true);
        checker.sent(0, finalizes(5, 1), true);
        checker.sent(0, nullifies(6), true);

        assertBroken(Invariant.H1_ONE_NOTARIZE, () -> checker.sent(0, notarizes(5, 2), true));
        assertBroken(Invariant.H2_ONE_FINALIZE, () -> checker.sent(0, finalizes(5, 2), true));
        assertBroken(Invariant.H3_NULLIFY_OR_FINALIZE, () -> checker.sent(0, nullifies(5), true));
        assertBroken(Invariant.H3_NULLIFY_OR_FINALIZE, () -> checker.sent(0, finalizes(6, 1), true));
        assertBroken(Invariant.HONEST_SIGNING, () -> checker.sent(0, notarizes(6, 1), true));
    }

    @Test
    void aNotarizeMayBeFollowedByANullifyAndRepeated() {
        assertThatCode(() -> {
                    checker.sent(0, notarizes(5, 1), true);
                    checker.sent(0, nullifies(5), true);
                    checker.sent(0, notarizes(5, 1), true);
                })
                .doesNotThrowAnyException();
    }

    // ---- forgotten votes

    @Test
    void forgettingAVoteThatOthersKnewIsAViolation() {
        assertBroken(Invariant.HONEST_SIGNING, () -> checker.forgot(0, nullifies(5), true));
    }

    @Test
    void aVoteThatNobodyKnewExcusesOnlyItsRoundAndNode() {
        for (int node = 0; node < 2; node++) {
            checker.sent(node, nullifies(5), true);
            checker.sent(node, nullifies(6), true);
        }
        checker.forgot(0, nullifies(5), false);

        assertThatCode(() -> {
                    checker.sent(0, finalizes(5, 1), true);
                    checker.accused(1, 0, Round.of(1, 5), "nullify and finalize");
                })
                .doesNotThrowAnyException();
        assertBroken(Invariant.H3_NULLIFY_OR_FINALIZE, () -> checker.sent(0, finalizes(6, 1), true));
        assertBroken(Invariant.H3_NULLIFY_OR_FINALIZE, () -> checker.sent(1, finalizes(5, 1), true));
        assertBroken(Invariant.HONEST_ACCUSED, () -> checker.accused(1, 0, Round.of(1, 6), "nullify and finalize"));
        assertBroken(Invariant.HONEST_ACCUSED, () -> checker.accused(0, 1, Round.of(1, 5), "nullify and finalize"));
    }

    // ---- agreement

    @Test
    void twoBlocksAtOneHeightBreakAgreement() {
        Block one = block(1, id(0), 2_000);
        checker.finalized(0, one, List.of());
        checker.finalized(1, one, List.of());
        assertBroken(Invariant.AGREEMENT, () -> checker.finalized(2, block(1, id(0), 2_001), List.of()));
    }

    @Test
    void twoNotarizationsOfAViewBreakExclusion() {
        certify(notarizes(5, 1));
        certify(notarizes(5, 1));
        assertBroken(Invariant.EXCLUSION, () -> certify(notarizes(5, 2)));
    }

    @Test
    void aFinalizationAndANotarizationOfAnotherBlockBreakExclusion() {
        certify(notarizes(5, 1));
        assertBroken(Invariant.EXCLUSION, () -> certify(finalizes(5, 2)));
        certify(finalizes(6, 1));
        assertBroken(Invariant.EXCLUSION, () -> certify(notarizes(6, 2)));
        certify(finalizes(7, 1));
        assertThatCode(() -> certify(notarizes(7, 1))).doesNotThrowAnyException();
    }

    @Test
    void aFinalizedAndNullifiedViewBreaksExclusion() {
        certify(finalizes(5, 1));
        assertBroken(Invariant.EXCLUSION, () -> certify(nullifies(5)));
        certify(nullifies(6));
        assertBroken(Invariant.EXCLUSION, () -> certify(finalizes(6, 1)));
    }

    @Test
    void onceAgreementIsLostItsConsequencesAreIgnored() {
        checker.finalized(0, block(1, id(0), 2_000), List.of());
        checker.agreementIsLost();
        Block other = block(1, id(0), 2_001);
        assertThatCode(() -> {
                    certify(notarizes(5, 1));
                    certify(notarizes(5, 2));
                    certify(finalizes(5, 1));
                    certify(nullifies(5));
                    checker.finalized(1, other, List.of());
                    checker.finalized(1, block(2, other.id(), 2_002), List.of());
                    checker.stopped(2, new IllegalStateException("this contradicts what is final"));
                    checker.penalized(0, 1, "a signature of a validator of another chain's set");
                    checker.led(Round.of(2, 1), 0);
                    checker.invalid(1, Round.of(2, 1), other, "somebody else leads");
                })
                .doesNotThrowAnyException();
    }

    @Test
    void onceAgreementIsLostOtherInvariantsAreStillChecked() {
        checker.agreementIsLost();
        assertBroken(Invariant.HONEST_ACCUSED, () -> checker.accused(0, 1, "a fault"));
        assertBroken(Invariant.PERSIST_BEFORE_SEND, () -> checker.sent(0, nullifies(3), false));
        checker.sent(1, finalizes(3, 1), true);
        assertBroken(Invariant.H3_NULLIFY_OR_FINALIZE, () -> checker.sent(1, nullifies(3), true));
        assertBroken(
                Invariant.DURABLE_PREREQUISITES,
                () -> new VotePrerequisites(JournalIndex::new, new MemoryBlockStore()).checkVote(1, nullifies(3)));
        assertBroken(Invariant.RUNNING, () -> checker.stopped(0, new IndexOutOfBoundsException("a bug")));
        checker.finalized(2, block(1, id(0), 2_000), List.of());
        checker.restarting(2, Height.ZERO);
        assertBroken(Invariant.DURABILITY, () -> checker.restarted(2, Height.ZERO));
        checker.entered(2, Round.of(1, 9));
        assertBroken(Invariant.MONOTONICITY, () -> checker.entered(2, Round.of(1, 9)));
    }

    // ---- pace

    @Test
    void nullifyingAViewOnAFastHonestNetworkIsAViolation() {
        assertThatCode(() -> checker.nullified(0, nullifies(3), false)).doesNotThrowAnyException();
        assertBroken(Invariant.NO_SPURIOUS_TIMEOUT, () -> checker.nullified(0, nullifies(3), true));
    }

    /** Soak seed 1000106: the leader had listened until the view before. */
    @Test
    void skippingALeaderThatHasJustComeBackIsNoViolation() {
        checker.led(Round.of(1, 14), 2);
        checker.sent(2, nullifies(13), true);
        assertThatCode(() -> checker.nullified(0, nullifies(14), true)).doesNotThrowAnyException();

        checker.sent(2, nullifies(5), true);
        assertBroken(Invariant.NO_SPURIOUS_TIMEOUT, () -> checker.nullified(0, nullifies(14), true));
    }

    /** Seed 194 of the corpus: the leader's first votes came at the end of the previous epoch. */
    @Test
    void theSilenceOfALeaderCarriesOverIntoLaterEpochs() {
        checker.led(Round.of(1, 8), 0);
        checker.led(Round.of(2, 6), 0);
        checker.led(Round.of(3, 2), 2);
        VoteSubject skip = VoteSubject.nullify(Round.of(3, 2));
        checker.sent(2, nullifies(3), true);
        checker.sent(2, VoteSubject.nullify(Round.of(2, 3)), true);
        assertThatCode(() -> checker.nullified(0, skip, true)).doesNotThrowAnyException();

        checker.sent(2, nullifies(4), true);
        assertBroken(Invariant.NO_SPURIOUS_TIMEOUT, () -> checker.nullified(0, skip, true));
    }

    @Test
    void theCheckerKnowsWhichVotesANodeRepeats() {
        checker.sent(0, nullifies(3), true);
        assertThat(checker.hasSent(0, nullifies(3))).isTrue();
        assertThat(checker.hasSent(0, nullifies(4))).isFalse();
        assertThat(checker.hasSent(1, nullifies(3))).isFalse();
    }

    // ---- evidence a node must have

    private Optional<Offence> firstMissing() {
        return checker.firstNotHeld(offence -> false);
    }

    private void heard(VoteSubject subject) {
        checker.received(0, subject, INDEX);
        checker.stepped(0);
    }

    @Test
    void conflictingVotesRequireEvidence() {
        checker.entered(0, Round.of(1, 5));
        heard(notarizes(5, 1));
        heard(nullifies(5));
        heard(finalizes(4, 1));
        heard(finalizes(4, 1));
        assertThat(firstMissing()).isEmpty();

        heard(notarizes(5, 2));
        assertThat(firstMissing()).contains(new Offence(Epoch.ZERO.next(), INDEX, Misbehaviour.EQUIVOCATION));
        assertThat(checker.firstNotHeld(offence -> true)).isEmpty();
    }

    @Test
    void aNullifyAndAFinalizeVoteOfOneViewRequireEvidence() {
        checker.entered(0, Round.of(1, 5));
        heard(nullifies(5));
        heard(finalizes(5, 1));
        assertThat(firstMissing()).isPresent();
    }

    @Test
    void conflictsInLaterViewsRequireEvidenceOnceTheViewOrEpochIsReached() {
        checker.entered(0, Round.of(1, 5));
        heard(nullifies(7));
        heard(finalizes(7, 1));
        assertThat(firstMissing()).isEmpty();
        checker.entered(0, Round.of(2, 1));
        checker.stepped(0);
        assertThat(firstMissing()).isPresent();
    }

    @Test
    void aRestartedNodeForgetsReceivedVotes() {
        checker.entered(0, Round.of(1, 5));
        heard(nullifies(5));
        checker.restarting(0, Height.ZERO);
        checker.entered(0, Round.of(1, 5));
        heard(finalizes(5, 1));
        assertThat(firstMissing()).isEmpty();
    }

    @Test
    void onlyVotesWithinTheWindowMustBeHandled() {
        checker.entered(0, Round.of(1, 5));
        assertThat(checker.mustAccept(0, Round.of(1, 60))).isTrue();
        assertThat(checker.mustAccept(0, Round.of(1, 70))).isFalse();
        assertThat(checker.mustAccept(0, Round.of(2, 5))).isFalse();
        checker.entered(0, Round.of(2, 1));
        assertThat(checker.mustAccept(0, Round.of(1, 6))).isTrue();
        checker.entered(0, Round.of(3, 1));
        assertThat(checker.mustAccept(0, Round.of(1, 6))).isFalse();
    }
}
