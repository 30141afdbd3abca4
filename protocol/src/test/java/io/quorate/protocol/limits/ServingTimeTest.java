package io.quorate.protocol.limits;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** network.md, Serving. */
class ServingTimeTest {
    private long nanos;

    @Test
    void waitingForTheDiskCountsAsWork() {
        ServingTime time = new ServingTime(new LimitTree(WorkClocks.of(() -> nanos)));
        ResourceScope eve = ResourceScope.validatorOf("eve");

        time.answer(eve, () -> nanos += 1_000_000_000);

        assertThat(time.waitNanos(eve)).isPositive();
        assertThat(time.waitNanos(ResourceScope.validatorOf("bob"))).isZero();
    }
}
