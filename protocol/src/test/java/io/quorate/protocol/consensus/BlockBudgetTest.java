package io.quorate.protocol.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.protocol.port.HeuristicFilter;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockLimits;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.protocol.types.VotingPower;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The block size a leader aims for follows how quickly its earlier blocks were notarized. */
class BlockBudgetTest {
    private static final int DELTA = 200;
    private static final int MAX_TRANSACTIONS = 4_096;
    private static final ValidatorSet SET = ValidatorSet.of(IntStream.range(0, 4)
            .mapToObj(index -> new Validator(
                    PublicKey.of(Sha256.hash(new byte[] {(byte) index}).toBytes()), new VotingPower(1), 1))
            .toList());

    private final BlockBudget budget =
            new BlockBudget(Duration.ofMillis(DELTA), new BlockLimits(1 << 20, MAX_TRANSACTIONS), HeuristicFilter.NONE);
    private int view;
    private long work;
    private int askAfter;
    private int bodyBytes;
    private BlockTime now = new BlockTime(1_000);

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

    /** The link to each validator takes no time for an empty block. */
    @BeforeEach
    void proposeAnEmptyBlock() {
        propose(BlockBudget.StopReason.NEARLY_EMPTY, Outcome.NOTARIZED, 0);
    }

    private void propose(BlockBudget.StopReason end, Outcome outcome, int millis) {
        propose(end, outcome, millis, millis, millis);
    }

    /** The leader is validator 0, and the others vote after the given times. */
    private void propose(BlockBudget.StopReason end, Outcome outcome, int... millis) {
        view++;
        Round round = Round.of(1, view);
        budget.proposed(round, SET, new BlockTime(1_000), end, work, bodyBytes);
        budget.voted(round, new ValidatorIndex(0), new BlockTime(1_000));
        for (int voter = 1; voter <= millis.length; voter++) {
            if (askAfter > 0) {
                budget.asked(new ValidatorIndex(voter), new BlockTime(1_000L + askAfter));
            }
            budget.voted(round, new ValidatorIndex(voter), new BlockTime(1_000L + millis[voter - 1]));
        }
        VoteSubject subject = outcome == Outcome.NULLIFIED
                ? VoteSubject.nullify(round)
                : VoteSubject.notarize(round, new View(view - 1), new BlockId(Sha256.hash(new byte[] {1})));
        budget.certified(new Certificate(subject, Signers.none(4), List.of()), new BlockTime(1_000L + millis[0]));
        budget.learn(now);
    }

    /** Returns the factor by which a full block changes the budget. */
    private double growthAfter(int... millis) {
        int before = budget.bytes();
        propose(BlockBudget.StopReason.BUDGET, Outcome.NOTARIZED, millis);
        return (double) budget.bytes() / before;
    }

    @Test
    void aBlockIsJudgedByTheTimeThatItAddsToAnEmptyOne() {
        propose(BlockBudget.StopReason.NEARLY_EMPTY, Outcome.NOTARIZED, 2 * DELTA);
        assertThat(growthAfter(3 * DELTA, 3 * DELTA, 3 * DELTA)).isEqualTo(1.5);
        assertThat(growthAfter(4 * DELTA, 4 * DELTA, 4 * DELTA)).isEqualTo(0.5);
    }

    @Test
    void theRoundTripIsThatOfAQuorumAndTheLeastOfEight() {
        for (int block = 0; block < 7; block++) {
            assertThat(budget.roundTrip()).isEmpty();
            propose(BlockBudget.StopReason.NEARLY_EMPTY, Outcome.NOTARIZED, 10, 700, 5_000);
        }
        assertThat(budget.roundTrip()).as("one of the last eight was fast").contains(Duration.ZERO);
        propose(BlockBudget.StopReason.NEARLY_EMPTY, Outcome.NOTARIZED, 10, 700, 5_000);
        assertThat(budget.roundTrip()).contains(Duration.ofMillis(700));
    }

    @Test
    void aVoteThatGossipMakesFollowItsRequestAtOnceDoesNotShortenTheUsualTime() {
        propose(BlockBudget.StopReason.NEARLY_EMPTY, Outcome.NOTARIZED, 2 * DELTA);
        askAfter = 2 * DELTA;
        propose(BlockBudget.StopReason.NONE_PENDING, Outcome.NOTARIZED, 2 * DELTA + 5);
        askAfter = 0;
        assertThat(growthAfter(2 * DELTA, 2 * DELTA, 2 * DELTA)).isEqualTo(1.5);
    }

    @Test
    void aSlowBlockThatWasMoreThanHalfFullHalvesTheBudget() {
        int before = budget.bytes();
        bodyBytes = before * 3 / 4;
        propose(false, Outcome.NOTARIZED, 2 * DELTA);
        assertThat(budget.bytes()).isEqualTo(before / 2);
    }

    @Test
    void afterALostViewWhoseTransactionsWereRequestedBlocksStayAtHalfItsLengthForTenMinutes() {
        bodyBytes = 900_000;
        askAfter = 10;
        proposeFull(Outcome.NULLIFIED, 10 * DELTA);
        askAfter = 0;
        for (int block = 0; block < 20; block++) {
            proposeFull(Outcome.NOTARIZED, 1);
        }
        assertThat(budget.bytes()).isEqualTo(450_000);

        now = now.plus(Duration.ofMinutes(11));
        proposeFull(Outcome.NOTARIZED, 1);
        assertThat(budget.bytes()).isEqualTo(1 << 20);
    }

    @Test
    void aNearValidatorThatVotesLateOnlyForFullBlocksDoesNotKeepThemSmall() {
        propose(BlockBudget.StopReason.NEARLY_EMPTY, Outcome.NOTARIZED, 10, 10, 2 * DELTA);
        assertThat(growthAfter(20, 2 * DELTA, 2 * DELTA + 10)).isEqualTo(1.5);
    }

    @Test
    void aValidatorThatVotesLateForEmptyBlocksDoesNotMakeSlowOnesGrow() {
        propose(BlockBudget.StopReason.NEARLY_EMPTY, Outcome.NOTARIZED, 10, 10, 2 * DELTA);
        assertThat(growthAfter(2 * DELTA, 2 * DELTA, 2 * DELTA)).isEqualTo(0.5);
    }

    /** A slow disk or busy processors delay every block alike, and small blocks would then only lower the rate. */
    @Test
    void aDelayThatTheSmallestBlockHasTooIsNotHeldAgainstLargerOnes() {
        propose(BlockBudget.StopReason.NEARLY_EMPTY, Outcome.NOTARIZED, 10 * DELTA);
        assertThat(growthAfter(10 * DELTA, 10 * DELTA, 10 * DELTA)).isEqualTo(1.5);
    }

    @Test
    void theRoundTripOfARequestForTransactionsIsNotHeldAgainstTheBlock() {
        propose(BlockBudget.StopReason.NEARLY_EMPTY, Outcome.NOTARIZED, 2 * DELTA);
        askAfter = 2 * DELTA;
        assertThat(growthAfter(4 * DELTA, 4 * DELTA, 4 * DELTA)).isEqualTo(1.5);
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
        budget.learn(now);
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
    void theWorkOfASourceFollowsWhatWasNotarizedInTimeWhateverTheSize() {
        proposeFull(Outcome.NOTARIZED, 1);
        assertThat(budget.workPerSource(() -> 0).getAsLong()).isEqualTo(25_000_000);

        work = 100_000_000;
        propose(false, Outcome.NOTARIZED, DELTA);
        assertThat(budget.workPerSource(() -> 0).getAsLong()).isEqualTo(150_000_000);

        propose(false, Outcome.NULLIFIED, 1);
        assertThat(budget.workPerSource(() -> 0).getAsLong()).isEqualTo(50_000_000);
    }

    /** A member can raise the limit with work that is fast for its units, and then send work that is slow. */
    @Test
    void theWorkOfASourceReturnsToItsFloorWhenTheBlockHasTakenHalfADelta() {
        work = 100_000_000;
        propose(false, Outcome.NOTARIZED, DELTA);
        AtomicLong nanos = new AtomicLong(7);
        LongSupplier limit = budget.workPerSource(nanos::get);

        nanos.addAndGet(Duration.ofMillis(DELTA / 2).toNanos());
        assertThat(limit.getAsLong()).isEqualTo(150_000_000);

        nanos.incrementAndGet();
        assertThat(limit.getAsLong()).isEqualTo(25_000_000);
    }
}
