package io.quorate.protocol.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockLimits;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VoteSubject;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The block size a leader aims for follows how quickly its earlier blocks were notarized. */
class BlockBudgetTest {
    private static final int DELTA = 200;
    private static final int MAX_TRANSACTIONS = 4_096;

    private final BlockBudget budget =
            new BlockBudget(Duration.ofMillis(DELTA), new BlockLimits(1 << 20, MAX_TRANSACTIONS));
    private int view;
    private long work;

    private void proposeFull(Outcome outcome, int millis) {
        propose(true, outcome, millis);
    }

    private enum Outcome {
        NOTARIZED,
        NULLIFIED
    }

    private void propose(boolean full, Outcome outcome, int millis) {
        propose(full ? BlockBudget.StopReason.BUDGET : BlockBudget.StopReason.NONE_PENDING, outcome, millis);
    }

    private void propose(BlockBudget.StopReason end, Outcome outcome, int millis) {
        view++;
        Round round = Round.of(1, view);
        budget.proposed(round, new BlockTime(1_000), end, work);
        VoteSubject subject = outcome == Outcome.NULLIFIED
                ? VoteSubject.nullify(round)
                : VoteSubject.notarize(round, new View(view - 1), new BlockId(Sha256.hash(new byte[] {1})));
        budget.certified(new Certificate(subject, Signers.none(4), List.of()), new BlockTime(1_000L + millis));
    }

    @Test
    void fullBlocksNotarizedWithinDeltaRaiseTheBudgetToTheLimit() {
        int before = budget.transactions();
        proposeFull(Outcome.NOTARIZED, DELTA);
        assertThat(budget.transactions()).isGreaterThan(before);

        for (int i = 0; i < 20; i++) {
            proposeFull(Outcome.NOTARIZED, DELTA);
        }
        assertThat(budget.transactions()).isEqualTo(MAX_TRANSACTIONS);
        assertThat(budget.bytes()).isEqualTo(1 << 20);
    }

    @Test
    void transactionsOfOneMemberThatAreOmittedDoNotKeepTheBudgetFromGrowing() {
        List<Transaction> chosen =
                IntStream.range(0, 100).mapToObj(BlockBudgetTest::transaction).toList();
        List<Transaction> everySecond =
                IntStream.range(0, 50).mapToObj(i -> chosen.get(2 * i)).toList();
        int before = budget.transactions();

        propose(BlockBudget.StopReason.of(chosen, chosen.subList(0, 30), true), Outcome.NOTARIZED, 1);
        assertThat(budget.transactions())
                .as("after a block that the work limit ended")
                .isEqualTo(before);

        propose(BlockBudget.StopReason.of(chosen, everySecond, true), Outcome.NOTARIZED, 1);
        assertThat(budget.transactions()).isGreaterThan(before);
    }

    private static Transaction transaction(int salt) {
        return new Transaction.Draft(
                        new ChainId(Hash.ZERO),
                        PublicKey.of(new byte[32]),
                        new Transaction.Salt(0, salt),
                        new BlockTime(1),
                        List.of())
                .signed(Signature.of(new byte[64]));
    }

    @Test
    void blocksThatAreNotFullLeaveTheBudgetUnchanged() {
        int before = budget.transactions();
        propose(false, Outcome.NOTARIZED, 1);
        propose(false, Outcome.NOTARIZED, 10 * DELTA);
        propose(false, Outcome.NULLIFIED, 0);
        assertThat(budget.transactions()).isEqualTo(before);
    }

    @Test
    void slowOrNullifiedBlocksHalveTheBudgetDownToAMinimum() {
        int before = budget.transactions();
        proposeFull(Outcome.NOTARIZED, 2 * DELTA);
        assertThat(budget.transactions()).isEqualTo(before / 2);
        for (int i = 0; i < 20; i++) {
            proposeFull(Outcome.NULLIFIED, 0);
        }
        assertThat(budget.transactions()).isEqualTo(MAX_TRANSACTIONS / 16);
    }

    @Test
    void otherLeadersCertificatesAndRepeatedOnesChangeNothing() {
        propose(true, Outcome.NOTARIZED, DELTA);
        int after = budget.transactions();
        budget.certified(
                new Certificate(VoteSubject.nullify(Round.of(1, view)), Signers.none(4), List.of()),
                new BlockTime(1_001));
        budget.certified(
                new Certificate(VoteSubject.nullify(Round.of(1, 77)), Signers.none(4), List.of()),
                new BlockTime(1_001));
        assertThat(budget.transactions()).isEqualTo(after);
    }

    @Test
    void aBlockThatTheApplicationEndedCanOnlyLowerTheBudget() {
        int first = budget.transactions();

        propose(BlockBudget.StopReason.APPLICATION, Outcome.NOTARIZED, 1);
        assertThat(budget.transactions()).isEqualTo(first);
        propose(BlockBudget.StopReason.APPLICATION, Outcome.NULLIFIED, 1);
        assertThat(budget.transactions()).isEqualTo(first / 2);
    }

    @Test
    void blocksShrinkWhileViewsDoNotBecomeFinalAndAreAsBeforeAfterwards() {
        int usual = budget.bytes();
        budget.setOpenViews(2);
        assertThat(budget.bytes()).as("one leader may be down").isEqualTo(usual);
        budget.setOpenViews(3);
        assertThat(budget.bytes()).isEqualTo(usual / 4);
        budget.setOpenViews(1_000);
        assertThat(budget.bytes()).isEqualTo(usual / 64);
        proposeFull(Outcome.NOTARIZED, 1);

        budget.setOpenViews(0);
        assertThat(budget.bytes()).isEqualTo(usual);
    }

    @Test
    void aShrunkBlockThatFailsHalvesTheBudget() {
        int usual = budget.bytes();
        budget.setOpenViews(3);
        proposeFull(Outcome.NULLIFIED, 1);

        budget.setOpenViews(0);
        assertThat(budget.bytes()).isEqualTo(usual / 2);
    }

    @Test
    void theWorkOfASourceFollowsWhatWasNotarizedInTimeWhateverTheSize() {
        proposeFull(Outcome.NOTARIZED, 1);
        assertThat(budget.workPerSource()).isEqualTo(25_000_000);

        work = 100_000_000;
        propose(false, Outcome.NOTARIZED, DELTA);
        assertThat(budget.workPerSource()).isEqualTo(150_000_000);

        propose(false, Outcome.NULLIFIED, 1);
        assertThat(budget.workPerSource()).isEqualTo(50_000_000);
    }
}
