package io.quorate.node.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.InstantSource;
import org.junit.jupiter.api.Test;

/** operations.md, HTTP: only clients that use much processor time have to wait. */
class WorkBudgetTest {
    private static final long SECOND = 1_000_000_000;
    private static final long MILLISECOND = 1_000_000;
    private static final Origin HEAVY = Origin.named("greedy");
    private static final Origin LIGHT = Origin.named("modest");

    private long nanos = -5;
    private long cpuNanos;
    private int shedding = 1;
    private final WorkBudget budget =
            new WorkBudget(new Clocks(InstantSource.system(), () -> nanos, () -> cpuNanos), () -> shedding);

    private void work(Origin from, long time) {
        budget.run(from, 1, () -> cpuNanos += time);
    }

    /** Processor time per minute that clients get together if they always ask for more. */
    private long timePerMinute(int clients, Origin from) {
        long taken = 0;
        for (long end = nanos + 60 * SECOND; nanos < end; nanos += 10 * MILLISECOND) {
            for (int i = 0; i < clients; i++) {
                Origin client = clients == 1 ? from : Origin.named("greedy" + i);
                if (budget.waitNanos(client) == 0) {
                    work(client, 10 * MILLISECOND);
                    taken += 10 * MILLISECOND;
                }
            }
        }
        return taken;
    }

    @Test
    void otherMachinesTogetherGetHalfACore() {
        assertThat(timePerMinute(1, HEAVY)).isBetween(30 * SECOND, 31 * SECOND);
        assertThat(timePerMinute(40, HEAVY)).isBetween(25 * SECOND, 35 * SECOND);
    }

    @Test
    void thisMachineGetsOneCore() {
        assertThat(timePerMinute(1, Origin.LOOPBACK)).isEqualTo(60 * SECOND);
    }

    @Test
    void aHeavyClientDoesNotDelayALightOne() {
        work(HEAVY, 10 * SECOND);
        assertThat(budget.waitNanos(HEAVY)).isPositive();
        for (int i = 0; i < 100; i++) {
            assertThat(budget.waitNanos(LIGHT)).isZero();
            work(LIGHT, MILLISECOND);
            nanos += 10 * MILLISECOND;
        }
    }

    @Test
    void theDebtOfAClientIsLimited() {
        work(HEAVY, 1_000 * SECOND);
        nanos += 200 * SECOND;
        assertThat(budget.waitNanos(HEAVY)).isZero();
    }

    @Test
    void manyClientsPayInFullForASecondOfWorkEach() {
        for (int i = 0; i < 100; i++) {
            work(Origin.named("greedy" + i), SECOND);
        }
        assertThat(budget.waitNanos(Origin.named("greedy99"))).isEqualTo(199 * SECOND);
    }

    @Test
    void newClientsCannotAllSpendTheirBurstsAtOnce() {
        int served = 0;
        while (served < 100 && budget.waitNanos(Origin.named("greedy" + served)) == 0) {
            work(Origin.named("greedy" + served++), SECOND);
        }
        assertThat(served).isEqualTo(2);
        assertThat(budget.waitNanos(Origin.LOOPBACK)).isZero();
    }

    @Test
    void anotherMachinePaysForTheTimeInWhichItsTaskWaitedForACore() {
        Runnable slowedDown = () -> {
            cpuNanos += SECOND / 4;
            nanos += SECOND;
        };
        budget.run(HEAVY, 1, slowedDown);
        assertThat(budget.waitNanos(HEAVY)).isEqualTo(SECOND);

        budget.run(Origin.LOOPBACK, 2, slowedDown);
        assertThat(budget.waitNanos(Origin.LOOPBACK)).isZero();
    }

    @Test
    void whileTheNodeShedsLoadOnlyOtherMachinesGetLess() {
        shedding = 20;

        assertThat(timePerMinute(40, HEAVY)).isBetween(1_000 * MILLISECOND, 1_600 * MILLISECOND);
        assertThat(timePerMinute(1, Origin.LOOPBACK)).isEqualTo(60 * SECOND);
    }

    @Test
    void onlyHeavyClientsOfOtherMachinesAreShedAndOnlyWhileTheNodeShedsLoad() {
        work(HEAVY, 10 * SECOND);
        work(Origin.LOOPBACK, 10 * SECOND);
        work(LIGHT, MILLISECOND);
        assertThat(budget.isShed(HEAVY)).isFalse();

        shedding = 2;
        assertThat(budget.isShed(HEAVY)).isTrue();
        assertThat(budget.isShed(LIGHT)).isFalse();
        assertThat(budget.isShed(Origin.LOOPBACK)).isFalse();
    }

    @Test
    void debtsShrinkWhenTheSheddingEnds() {
        shedding = 32;
        work(HEAVY, SECOND);
        assertThat(budget.waitNanos(HEAVY)).isEqualTo(63 * SECOND);

        shedding = 1;
        assertThat(budget.waitNanos(HEAVY)).isEqualTo(SECOND);
    }

    @Test
    void aLightClientHasNoWaitOfItsOwnAmongAHundredHeavyOnes() {
        shedding = 32;
        for (int i = 0; i < 100; i++) {
            work(Origin.named("greedy" + i), SECOND);
        }
        work(LIGHT, MILLISECOND / 10);

        assertThat(budget.ownWaitNanos(LIGHT)).isZero();
    }

    @Test
    void longTasksFromEverNewAddressesDoNotEscapeTheShedding() {
        shedding = 32;
        work(HEAVY, 3 * SECOND);

        assertThat(budget.waitNanos(Origin.named("the next address"))).isEqualTo(61 * SECOND);
    }
}
