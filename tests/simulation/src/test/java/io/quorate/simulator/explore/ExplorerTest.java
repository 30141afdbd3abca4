package io.quorate.simulator.explore;

import static io.quorate.simulator.explore.ExplorerBounds.Crash.AROUND_A_STEP;
import static io.quorate.simulator.explore.ExplorerBounds.Crash.AT_ANY_CALL;
import static io.quorate.simulator.explore.ExplorerBounds.Crash.DISK_LOST;
import static io.quorate.simulator.explore.ExplorerBounds.Crash.DISK_LOST_UNTOLD;
import static io.quorate.simulator.explore.ExplorerBounds.Detail.EACH_VOTE;
import static io.quorate.simulator.explore.ExplorerBounds.Detail.SETTLING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.simulator.SampleSize;
import io.quorate.simulator.explore.Explorer.Explored;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Explores every order of message delivery, loss, timeouts and one crash with the real replica and a Byzantine
 * leader. The full tier explores the smallest instance completely, and the nightly tier the others in part. {@code
 * -Dsweep.depth=1000000} explores them completely, {@code -Dexplore.only=TWO_VIEWS_AND_A_CRASH} runs one
 * instance, and {@code -Dexplore.audited=1} tries a second input sequence for every replica state that has one.
 */
@Tag("simulation")
@Tag("full")
class ExplorerTest {
    private static final long PLAYS = SampleSize.of(250);
    private static final long STATES = SampleSize.of(1_750);
    private static final int AUDITED = Integer.getInteger("explore.audited", 8);
    private static final String ONLY = System.getProperty("explore.only", "");

    /** The instances to explore. */
    enum Instance {
        ONE_VIEW(ExplorerBounds.views(1)),
        ONE_VIEW_AND_A_CRASH_AT_ANY_CALL(ExplorerBounds.views(1).crash(AT_ANY_CALL)),
        ONE_VIEW_VOTE_BY_VOTE(ExplorerBounds.views(1).byzantine(1, 1).detail(EACH_VOTE)),
        TWO_VIEWS(ExplorerBounds.views(2).detail(SETTLING)),
        TWO_VIEWS_AND_A_CRASH_OF_ONE_BLOCK(
                ExplorerBounds.views(2).byzantine(1, 1).crash(AROUND_A_STEP).detail(SETTLING)),
        TWO_VIEWS_AND_A_CRASH(ExplorerBounds.views(2).crash(AROUND_A_STEP).detail(SETTLING)),
        THREE_VIEWS_OF_ONE_BLOCK(ExplorerBounds.views(3).byzantine(1, 1).detail(SETTLING)),
        A_BYZANTINE_SECOND_LEADER(ExplorerBounds.views(2).byzantine(2, 1)),
        A_BYZANTINE_SECOND_LEADER_AND_A_CRASH(
                ExplorerBounds.views(2).byzantine(2, 1).crash(AROUND_A_STEP).detail(SETTLING)),
        THE_SECOND_LEADER_PROPOSES_TWICE(ExplorerBounds.views(2).byzantine(2, 2)),
        THE_SECOND_LEADER_NAMES_TWO_PARENTS(ExplorerBounds.views(2).byzantine(2, 3)),
        UNEQUAL_POWERS(ExplorerBounds.views(2).powers(3L, 1L, 1L, 2L).byzantine(2, 1)),
        UNEQUAL_POWERS_VOTE_BY_VOTE(
                ExplorerBounds.views(1).powers(3L, 1L, 1L, 2L).byzantine(2, 1).detail(EACH_VOTE)),
        UNEQUAL_POWERS_AND_A_CRASH(ExplorerBounds.views(2)
                .powers(3L, 1L, 1L, 2L)
                .byzantine(2, 1)
                .crash(AROUND_A_STEP)
                .detail(SETTLING)),
        THE_LAST_VIEW_OF_AN_EPOCH(ExplorerBounds.views(1).thenAnotherEpoch(1).detail(SETTLING)),
        THE_LAST_BLOCK_TWICE(
                ExplorerBounds.views(2).thenAnotherEpoch(1).byzantine(1, 1).detail(SETTLING)),
        THE_LAST_BLOCK_TWICE_AND_A_CRASH(ExplorerBounds.views(2)
                .thenAnotherEpoch(1)
                .byzantine(1, 1)
                .crash(AROUND_A_STEP)
                .detail(SETTLING)),
        A_RESTART_IN_THE_NEXT_EPOCH(ExplorerBounds.views(1)
                .thenAnotherEpoch(2)
                .byzantine(1, 1)
                .crash(AROUND_A_STEP)
                .detail(SETTLING)),
        A_LOST_DISK(ExplorerBounds.views(1).crash(DISK_LOST)),
        A_LOST_DISK_AND_AN_HONEST_LEADER(ExplorerBounds.views(1).byzantine(2, 1).crash(DISK_LOST)),
        A_LOST_DISK_IN_TWO_VIEWS(ExplorerBounds.views(2).byzantine(3, 1).crash(DISK_LOST)),
        MANGLED_BODIES(ExplorerBounds.views(2).byzantine(2, 1).withMangledBodies());

        @SuppressWarnings("ImmutableEnumChecker") // a record of numbers
        private final ExplorerBounds explorerBounds;

        Instance(ExplorerBounds explorerBounds) {
            this.explorerBounds = explorerBounds;
        }

        Explorer explorer(long plays, long states) {
            return new Explorer(explorerBounds, new Explorer.SearchLimits(plays, states), AUDITED);
        }
    }

    static void print(Explored soFar) {
        System.out.println("explorer: " + soFar);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("nightly-searches")
    void noOrderOfEventsBreaksAnInvariant(Instance instance) {
        if (!ONLY.isEmpty() && !List.of(ONLY.split(",")).contains(instance.name())) {
            return;
        }
        long start = System.nanoTime();
        Explored explored = instance.explorer(PLAYS, STATES).explore(ExplorerTest::print);
        System.out.printf("%s: %s in %d s%n", instance, explored, (System.nanoTime() - start) / 1_000_000_000);
        assertThat(explored.complete() || explored.plays() >= PLAYS || explored.states() >= STATES)
                .isTrue();
        if (explored.complete()) {
            // In these instances each epoch ends with its first block, which may be proposed again if there is a
            // second view.
            assertThat(explored.reproposed())
                    .isEqualTo(instance.explorerBounds.endsAnEpoch()
                            && (instance.explorerBounds.views() > 1 || instance.explorerBounds.viewsAfter() > 1));
            assertThat(explored.nextEpoch()).isEqualTo(instance.explorerBounds.endsAnEpoch());
            assertThat(explored.returned())
                    .isEqualTo(instance.explorerBounds.endsAnEpoch() && instance.explorerBounds.crashes());
        }
    }

    @Test
    void oneViewIsExploredCompletely() {
        assertThat(Instance.ONE_VIEW
                        .explorer(Long.MAX_VALUE, Long.MAX_VALUE)
                        .explore(ExplorerTest::print)
                        .complete())
                .isTrue();
    }

    /** This search reaches a parent block that arrives after a timeout, and arms the timers of the view again. */
    @Test
    void aTimerThatIsArmedAfterItsTimeoutDoesNotDistinguishStates() {
        Explored explored = Instance.THE_SECOND_LEADER_PROPOSES_TWICE
                .explorer(3_000, 20_000)
                .explore(ExplorerTest::print);

        assertThat(explored.audits()).isPositive();
    }

    /** docs/spec/consensus.md, What remains possible. */
    @Test
    void lostVoteThatNoPeerReportsMayBeContradicted() {
        ExplorerBounds untold = ExplorerBounds.views(1).byzantine(2, 1).crash(DISK_LOST_UNTOLD);
        Explorer explorer = new Explorer(untold, new Explorer.SearchLimits(50_000, Long.MAX_VALUE), AUDITED);

        assertThatThrownBy(() -> explorer.explore(ExplorerTest::print))
                .hasMessageContainingAll("LoseDisk", "Answered", " and then ");
    }
}
