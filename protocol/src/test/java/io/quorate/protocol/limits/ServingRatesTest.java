package io.quorate.protocol.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.types.Parameters;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Serving takes a quarter of the uplink, and greedy peers cannot keep others from being served (network.md, Serving).
 */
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

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 33})
    void membersThatRequestTheLargestBlocksLeaveAnotherItsShare(int greedy) {
        ServingRates rates = rates(100);
        int block = Parameters.MAX_LIMITS.bytes();
        long[] served = new long[greedy + 1];
        int seconds = 10 * SECONDS;
        for (int tick = 0; tick < 10 * seconds; tick++) {
            nanos += 100_000_000;
            // The last member asks only once a second, and always just after the others.
            for (int member = 0; member < (tick % 10 == 0 ? greedy + 1 : greedy); member++) {
                ResourceScope scope = ResourceScope.validatorOf("member " + member);
                if (rates.waitNanos(scope) == 0) {
                    rates.sent(scope, block);
                    served[member] += block;
                }
            }
        }

        long quarter = seconds * 3_125_000L;
        assertThat(served[greedy]).isGreaterThan(quarter / (greedy + 1) * 9 / 10);
        assertThat(LongStream.of(served).sum()).isLessThan(quarter * 3 / 2);
    }
}
