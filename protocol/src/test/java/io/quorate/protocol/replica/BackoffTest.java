package io.quorate.protocol.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.consensus.LeaderSchedule;
import io.quorate.protocol.port.Heuristic;
import io.quorate.protocol.port.HeuristicFilter;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Message;
import java.time.Duration;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The length of the view timer: consensus.md, Timers. */
class BackoffTest {
    private static final Duration BASE = Solo.delta().multipliedBy(6);

    private TestChain chain;
    private Solo solo;
    private Block head;
    private long headView;

    /** The replica has the last index, and little power, so that it leads no view of a test. */
    private void start(long... powers) {
        chain = new TestChain(Duration.ofHours(1), powers);
        solo = new Solo(chain, powers.length - 1).start();
        head = chain.root;
    }

    private void startAmongFour() {
        start(1_000, 1_000, 1_000, 1_000, 1);
    }

    private int[] others() {
        return IntStream.range(0, solo.self).toArray();
    }

    private long view() {
        return solo.round().view().number();
    }

    /** Finalizes the views of some leaders, and nullifies the others. */
    private void run(int views, IntPredicate succeeds) {
        for (int count = 0; count < views; count++) {
            if (succeeds.test(chain.leader(view()))) {
                finalizeView();
            } else {
                loseAtHalfTime();
            }
        }
    }

    /** Others, whose timers are shorter or have started earlier, give up the view. */
    private void loseAtHalfTime() {
        long deltas = timer().dividedBy(Solo.delta());
        solo.fire(Timer.Idle.class).deltas((int) (deltas + 1) / 2).certify(Solo.nullifies(view()), others());
    }

    private void finalizeView() {
        long view = view();
        head = chain.block(head, view, 1_000 + view);
        solo.certify(Solo.finalizes(view, headView, head), others())
                .from(0, new Message.BlockResponse(head, Optional.empty(), true));
        headView = view;
    }

    private Duration timer() {
        return solo.replica().snapshot().viewTimer();
    }

    @Test
    void leadersWithAThirdOfThePowerCannotRaiseIt() {
        start(1_000, 1_000, 999, 1);

        for (int view = 0; view < 100; view++) {
            run(1, leader -> leader != 0);
            assertThat(timer()).isEqualTo(BASE);
        }
    }

    @Test
    void itDoublesWhenLeadersWithMoreThanAThirdOfThePowerHaveLostAView() {
        startAmongFour();

        run(4, leader -> leader < 2);
        assertThat(timer()).isEqualTo(BASE.multipliedBy(2));
        run(4, leader -> leader < 2);
        assertThat(timer()).isEqualTo(BASE.multipliedBy(4));
    }

    /** The others have skipped those leaders, or have much shorter timers. */
    @Test
    void viewsThatEndInTheFirstHalfOfTheTimerDoNotCount() {
        startAmongFour();

        for (int turn = 0; turn < 4; turn++) {
            solo.fire(Timer.Idle.class).deltas(2).certify(Solo.nullifies(view()), others());
            solo.fire(Timer.Idle.class).deltas(2).certify(Solo.nullifies(view()), others());
            finalizeView();
        }

        assertThat(timer()).isEqualTo(BASE);
    }

    @Test
    void aViewThatOnlyThisValidatorHasGivenUpCountsToo() {
        startAmongFour();

        solo.timeOut();
        finalizeView();
        solo.timeOut();
        finalizeView();

        assertThat(timer()).isEqualTo(BASE.multipliedBy(2));
    }

    @Test
    void aViewCountsOnceIfItsNullificationFollowsTheVoteThatHasRaisedIt() {
        startAmongFour();

        for (int view = 0; view < 3; view++) {
            solo.timeOut().certify(Solo.nullifies(view()), others());
        }

        assertThat(timer()).isEqualTo(BASE.multipliedBy(2));
    }

    /** A leader can hide its votes from one validator, and the others then count its views. */
    @Test
    void theViewOfASkippedLeaderCountsIfTheOthersWaitForIt() {
        chain = new TestChain(Duration.ofHours(1), 1_000, 1_000, 1_000, 1_000, 1);
        solo = new Solo(chain, 4);
        solo.filter = new HeuristicFilter() {
            @Override
            public boolean decide(Heuristic heuristic, boolean answer) {
                return answer || heuristic == Heuristic.SILENT_LEADERS;
            }
        };
        solo.start();
        head = chain.root;

        run(4, leader -> leader < 2);

        assertThat(timer()).isEqualTo(BASE.multipliedBy(2));
    }

    @Test
    void theBlocksOfOneLeaderDoNotKeepItFromRisingToTwoMinutes() {
        startAmongFour();

        run(100, leader -> leader == 0);

        assertThat(timer()).isEqualTo(Duration.ofMinutes(2));
    }

    @ParameterizedTest
    @CsvSource({"60, 30", "150, 60"})
    void itStaysSoShortThatByzantineLeadersCannotFillAnEpoch(long epochSeconds, long timerSeconds) {
        chain = new TestChain(Duration.ofSeconds(epochSeconds), 1_000, 1_000, 1_000, 1_000, 1);
        solo = new Solo(chain, 4).start();
        head = chain.root;

        run(100, leader -> leader == 0);

        assertThat(timer()).isEqualTo(Duration.ofSeconds(timerSeconds));
    }

    /** The schedule no longer knows who led that view. */
    @Test
    void theNullificationOfAViewOutsideTheWindowDoesNotCount() {
        startAmongFour();
        solo.certify(Solo.nullifies(2 * LeaderSchedule.WINDOW), others());

        for (int view = 1; view <= 4; view++) {
            solo.certify(Solo.nullifies(view), others());
        }
        finalizeView();

        assertThat(timer()).isEqualTo(BASE);
    }

    @Test
    void itHalvesAfterFourViewsForEachValidator() {
        startAmongFour();
        while (timer().compareTo(BASE.multipliedBy(4)) < 0) {
            run(1, leader -> leader < 2);
        }

        run(18, leader -> true);
        assertThat(timer()).isEqualTo(BASE.multipliedBy(4));
        run(1, leader -> true);
        assertThat(timer()).isEqualTo(BASE.multipliedBy(2));
        run(100, leader -> true);
        assertThat(timer()).isEqualTo(BASE);
    }

    @Test
    void itDoesNotFallWhileTheFinalBlocksMayAllBeByzantine() {
        startAmongFour();
        while (timer().equals(BASE)) {
            run(1, leader -> leader < 2);
        }

        // The other views are skipped, so they are neither lost nor final.
        for (int turn = 0; turn < 50; turn++) {
            long view = view() + 1;
            while (chain.leader(view) != 0) {
                view++;
            }
            head = chain.block(head, view, 1_000 + view);
            solo.certify(Solo.finalizes(view, headView, head), others())
                    .from(0, new Message.BlockResponse(head, Optional.empty(), true));
            headView = view;
        }

        assertThat(timer()).isEqualTo(BASE.multipliedBy(2));
    }

    @Test
    void aValidatorThatHasSkippedViewsShortensItsRunningTimerWhenItLearnsThatTheyWereFinal() {
        startAmongFour();
        solo.certify(Solo.nullifies(20), others()).fire(Timer.Idle.class).deltas(10);
        assertThat(timer()).isEqualTo(Duration.ofSeconds(30));
        assertThat(solo.cast()).isEmpty();

        solo.certify(Solo.finalizes(19, 0, chain.block(chain.root, 19, 1_000)), others())
                .deltas(2);

        assertThat(solo.cast()).containsExactly(Solo.nullifies(21));
    }
}
