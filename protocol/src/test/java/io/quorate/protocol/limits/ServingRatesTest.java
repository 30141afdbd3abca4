package io.quorate.protocol.limits;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Serving takes a quarter of the uplink, and greedy peers cannot keep others from being served (network.md, Serving). */
class ServingRatesTest {
    private static final int ANSWER = 512 * 1024;
    private static final int SECONDS = 100;
    private static final long BURST = 8 << 20;

    private long nanos;

    private ServingRates rates(int megabits) {
        return new ServingRates(new LimitTree(WorkClocks.of(() -> nanos), new NodeSize(2, 1, megabits)));
    }

    private static long takeAll(ServingRates rates, ResourceScope scope) {
        long served = 0;
        while (rates.waitNanos(scope) == 0) {
            rates.sent(scope, ANSWER);
            served += ANSWER;
        }
        return served;
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 100, 200})
    void aGreedyMemberGetsAQuarterOfTheUplinkAndAModestOneNeverWaits(int megabits) {
        ServingRates rates = rates(megabits);
        long served = 0;
        for (int tick = 0; tick < 10 * SECONDS; tick++) {
            nanos += 100_000_000;
            served += takeAll(rates, ResourceScope.validatorOf("eve")) + takeAll(rates, ResourceScope.nodesOf("eve"));
            assertThat(rates.waitNanos(ResourceScope.validatorOf("bob"))).isZero();
            rates.sent(ResourceScope.validatorOf("bob"), 1_000);
        }

        long quarter = SECONDS * megabits * 1_000_000L / 8 / 4;
        assertThat(served).isBetween(quarter, quarter + BURST);
    }

    @Test
    void manyPublicHostsGetNoMoreThanOneAndDelayNeitherMembersNorAnotherNetwork() {
        ServingRates rates = rates(100);
        long served = 0;
        for (int tick = 0; tick < 10 * SECONDS; tick++) {
            nanos += 100_000_000;
            served += takeAll(rates, ResourceScope.publicHost("greedy", "host " + tick));
            assertThat(rates.waitNanos(ResourceScope.validatorOf("bob"))).isZero();
            assertThat(rates.waitNanos(ResourceScope.publicHost("modest", "host")))
                    .isZero();
        }

        assertThat(served).isLessThanOrEqualTo(SECONDS * 3_125_000L + BURST);
    }

    @Test
    void waitingForTheDiskCountsAsWork() {
        ServingRates rates = rates(100);
        ResourceScope eve = ResourceScope.validatorOf("eve");

        rates.answer(eve, () -> nanos += 1_000_000_000);

        assertThat(rates.waitNanos(eve)).isPositive();
        assertThat(rates.waitNanos(ResourceScope.validatorOf("bob"))).isZero();
    }
}
