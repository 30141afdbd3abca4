package io.quorate.protocol.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.Samples;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.types.BlockTime;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** consensus.md, Timers. */
class ExecutionAllowanceTest {
    private static final Duration DELTA = Duration.ofMillis(250);
    private static final PublicKey MALLORY = PublicKey.of(new Samples(0).bytes(32));
    private static final PublicKey ALICE = PublicKey.of(new Samples(1).bytes(32));
    private static final PublicKey BOB = PublicKey.of(new Samples(2).bytes(32));

    private final ExecutionAllowance allowance = new ExecutionAllowance();

    @Test
    void theCostliestBlockGivesAllOtherLeadersFourDeltasEvenIfSmallBlocksFollow() {
        allowance.add(
                new ExecutionAllowance.Work(MALLORY, Duration.ZERO, Application.MAX_EXECUTION_WORK),
                DELTA,
                new BlockTime(5_000));
        allowance.add(new ExecutionAllowance.Work(ALICE, Duration.ZERO, 1_000_000), DELTA, new BlockTime(5_010));

        assertThat(allowance.endFor(BOB)).isEqualTo(new BlockTime(6_000));
        assertThat(allowance.endFor(MALLORY)).isEqualTo(new BlockTime(5_010));
    }

    @Test
    void aLeadersOwnLongAllowanceDoesNotHideAShorterOneThatAnotherHasCaused() {
        allowance.add(new ExecutionAllowance.Work(ALICE, Duration.ofSeconds(2), 0), DELTA, new BlockTime(5_000));
        allowance.add(new ExecutionAllowance.Work(MALLORY, Duration.ofSeconds(1), 0), DELTA, new BlockTime(5_500));

        assertThat(allowance.endFor(ALICE)).isEqualTo(new BlockTime(6_500));
        assertThat(allowance.endFor(BOB)).isEqualTo(new BlockTime(7_000));
    }

    @Test
    void noAllowanceExceedsTwelveDeltasEvenIfTheClockIsSetBack() {
        allowance.add(new ExecutionAllowance.Work(MALLORY, Duration.ZERO, Long.MAX_VALUE), DELTA, new BlockTime(5_000));
        assertThat(allowance.endFor(BOB)).isEqualTo(new BlockTime(8_000));

        allowance.add(new ExecutionAllowance.Work(ALICE, Duration.ZERO, 0), DELTA, new BlockTime(1_000));
        assertThat(allowance.endFor(BOB)).isEqualTo(new BlockTime(1_000));
    }
}
