package io.quorate.protocol.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.port.ExecutionTimer;
import org.junit.jupiter.api.Test;

/** Who is reported for calls that take longer than their work: ledger.md, Work. */
class SlowCallsTest {
    private static final long WORK = 2_000_000;
    private static final long SECOND = 1_000_000_000;

    private long idle;
    private long computed;
    private final LimitTree limits = new LimitTree(WorkClocks.of(() -> idle + computed, () -> computed));
    private final ExecutionTimer.Laps block = limits.executionTimer().start();

    private void execute(String member, int calls, long nanosEach) {
        for (int i = 0; i < calls; i++) {
            computed += nanosEach;
            block.executed(member, WORK);
        }
    }

    @Test
    void onlyTheMemberWhoseCallsTakeTenTimesTheirWorkIsReportedUntilItStops() {
        execute("mallory", 100_000, WORK);
        for (int i = 0; i < 1_000; i++) {
            execute("mallory", 1, 10 * WORK);
            execute("alice", 1, WORK);
        }
        assertThat(limits.offenders().recent()).singleElement().satisfies(offender -> {
            assertThat(offender.member()).isEqualTo("mallory");
            assertThat(offender.exceeded()).containsExactly("execution_time");
        });

        idle += Offenders.WINDOW.toNanos();
        execute("mallory", 1, 10 * WORK);
        assertThat(limits.offenders().recent()).isEmpty();
    }

    @Test
    void pausesOfTheThreadNameNobody() {
        for (int i = 0; i < 100; i++) {
            idle += 10 * SECOND;
            execute("alice", 1, WORK);
        }

        assertThat(limits.offenders().recent()).isEmpty();
    }

    @Test
    void aColdStartOnASlowMachineNamesNobody() {
        execute("alice", 1, 10 * SECOND);
        execute("alice", 40, 50 * WORK);
        execute("alice", 1_000, 4 * WORK);

        assertThat(limits.offenders().recent()).isEmpty();
    }

    @Test
    void rareSlowCallsDoNotAddUp() {
        for (int i = 0; i < 1_000; i++) {
            idle += 10 * SECOND;
            execute("alice", 1, 100 * WORK);
        }

        assertThat(limits.offenders().recent()).isEmpty();
    }
}
