package io.quorate.node.rpc.methods;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.config.Chains;
import io.quorate.node.runtime.core.StrangerPace;
import io.quorate.node.transport.Origin;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.ValidatorSet;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SubmissionPaceTest {
    private static final ValidatorSet SET = Chains.load("local4").validators();
    private static final long PRICE = 512;

    private final SubmissionPace pace = new SubmissionPace(() -> 0);

    /** How many of 10,000 transactions are admitted, each at the final height that its number maps to. */
    private long admitted(Origin from, LongUnaryOperator head) {
        return LongStream.range(0, 10_000)
                .filter(number -> pace.admit(from, PRICE, new Height(head.applyAsLong(number)), SET))
                .count();
    }

    @Test
    void aNetworkGetsHalfOfTheBurstAndThisMachineIsNotLimited() {
        assertThat(admitted(Origin.named("eve"), number -> 1))
                .isEqualTo((StrangerPace.BURST / 2 - StrangerPace.blockBytes(SET)) / PRICE);
        assertThat(admitted(Origin.named("frank"), number -> 1)).isPositive();
        assertThat(admitted(Origin.LOOPBACK, number -> 1)).isEqualTo(10_000);
    }

    @Test
    void transactionsThatEachCauseABlockPayForIt() {
        assertThat(admitted(Origin.named("eve"), number -> number))
                .isEqualTo(StrangerPace.BURST / 2 / (PRICE + StrangerPace.blockBytes(SET)));
    }
}
