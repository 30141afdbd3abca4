package io.quorate.protocol.limits;

import static io.quorate.protocol.limits.Hosts.host;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** limits.md, Limits: what is spent has a bounded sum, and only heavy users wait. */
class RateTest {
    private static final Duration STEP = Duration.ofMillis(10);
    private static final ResourceScope HEAVY = host("heavy", 0);
    private static final ResourceScope LIGHT = host("light", 0);

    /** A monotonic clock may start anywhere, and overflow. */
    private long nanos = Long.MAX_VALUE - 1_000;

    private long cpuNanos;
    private final LimitTree tree = new LimitTree(WorkClocks.of(() -> nanos, () -> cpuNanos));
    private final Rate calls = tree.rate(Resource.CALL_TIME);

    /** The seconds that each scope gets in 100 s, if all of them always ask for more, in an order of chance. */
    private Map<ResourceScope, Double> greedy(Rate rate, IntFunction<List<ResourceScope>> atStep) {
        Random random = new Random(1);
        Map<ResourceScope, Double> seconds = new HashMap<>();
        for (int step = 0; step < 10_000; step++) {
            List<ResourceScope> scopes = new ArrayList<>(atStep.apply(step));
            Collections.shuffle(scopes, random);
            for (ResourceScope scope : scopes) {
                if (rate.tryCharge(scope, STEP.toNanos())) {
                    seconds.merge(scope, 0.01, Double::sum);
                }
            }
            pass(STEP);
        }
        return seconds;
    }

    private static double sum(Map<ResourceScope, Double> seconds) {
        return seconds.values().stream().mapToDouble(each -> each).sum();
    }

    /** A fixed sum takes the place of a controller that shrinks the shares when blocks are late. */
    @Test
    void thePublicStaysUnderOneAndThreeQuarterCoresDespiteChangingAddresses() {
        double seconds = Stream.of(Resource.values())
                .filter(resource -> resource.label().endsWith("_time"))
                .mapToDouble(resource -> sum(greedy(tree.rate(resource), step -> List.of(host("network " + step, 0)))))
                .sum();

        assertThat(seconds).isBetween(168.0, 174.0);
    }

    @Test
    void oneHeavyUserGetsAllThatLightOnesLeave() {
        for (int i = 0; i < 20; i++) {
            calls.charge(host("light " + i, 0), 1);
        }

        assertThat(sum(greedy(calls, step -> List.of(HEAVY)))).isBetween(50.0, 52.0);
    }

    @Test
    void manyHostsOfOneNetworkGetNoMoreThanOneOfAnother() {
        List<ResourceScope> all = Stream.concat(
                        Stream.of(HEAVY), IntStream.range(0, 20).mapToObj(number -> host("many", number)))
                .toList();

        Map<ResourceScope, Double> seconds = greedy(calls, step -> all);

        assertThat(sum(seconds)).isBetween(50.0, 52.0);
        assertThat(seconds.get(HEAVY)).isGreaterThan(22);
    }

    @Test
    void aLightUserNeverWaitsAmongHeavyOnes() {
        List<ResourceScope> heavy =
                IntStream.range(0, 40).mapToObj(i -> host("heavy " + i, 0)).toList();

        greedy(calls, step -> {
            if (step % 10 == 0) {
                assertThat(calls.tryCharge(LIGHT, 100_000)).as("step %d", step).isTrue();
            }
            return heavy;
        });
    }

    @Test
    void noDebtOfThePublicOrOfOneTokenDelaysAnotherToken() {
        calls.charge(HEAVY, Duration.ofHours(1).toNanos());
        calls.charge(ResourceScope.client("ci"), Duration.ofHours(1).toNanos());

        assertThat(calls.waitNanos(ResourceScope.client("ci"))).isPositive();
        assertThat(calls.waitNanos(ResourceScope.LOCAL)).isZero();
    }

    @Test
    void theNodesOfAMemberShareOneRateThatDelaysNeitherItsValidatorNorAnotherMember() {
        Rate reading = tree.rate(Resource.PEER_READ_TIME);
        List<ResourceScope> nodes = IntStream.range(0, 16)
                .mapToObj(i -> ResourceScope.nodesOf("eve").connection("" + i))
                .toList();

        assertThat(sum(greedy(reading, step -> nodes))).isBetween(40.0, 41.0);

        assertThat(reading.charge(nodes.get(0), Duration.ofSeconds(9).toNanos()))
                .isPositive();
        assertThat(reading.waitNanos(ResourceScope.validatorOf("eve").connection("v")))
                .isZero();
        assertThat(reading.waitNanos(ResourceScope.nodesOf("bob").connection("0")))
                .isZero();
    }

    @Test
    void idleTimeAccumulatesAtMostOneBurst() {
        pass(Duration.ofDays(1));
        Rate bytes = tree.rate(Resource.TRANSACTION_BYTES);

        assertThat(IntStream.range(0, 10_000).filter(i -> bytes.tryCharge(HEAVY, 1_024)))
                .as("KiB for one host")
                .hasSize(1_025);
        assertThat(IntStream.range(0, 10_000).filter(i -> bytes.tryCharge(host("network " + i, 0), 1_024)))
                .as("KiB for all others")
                .hasSize(1_024);
    }

    @Test
    void aWaitIsLimited() {
        assertThat(calls.charge(HEAVY, Duration.ofHours(1).toNanos()))
                .isEqualTo(Duration.ofMinutes(1).toNanos());

        pass(Duration.ofMinutes(1));

        assertThat(calls.waitNanos(HEAVY)).isZero();
    }

    @Test
    void onABusyMachineThePublicPaysForTheTimeInWhichItsTaskWaitedForACore() {
        Runnable slowedDown = () -> {
            cpuNanos += Duration.ofSeconds(1).toNanos();
            pass(Duration.ofSeconds(5));
        };

        assertThat(calls.run(HEAVY, slowedDown)).isEqualTo(Duration.ofSeconds(8).toNanos());
        assertThat(calls.run(ResourceScope.LOCAL, slowedDown)).isZero();
    }

    @Test
    void scopesUseBoundedMemoryAndAreForgottenOnceOutOfDebt() {
        for (int i = 0; i < 3 * Rate.MAX_ACCOUNTS; i++) {
            calls.charge(host("network " + i, 0), 1_000_000);
        }
        assertThat(calls.accounts()).isEqualTo(Rate.MAX_ACCOUNTS);

        pass(Duration.ofMinutes(2));
        calls.charge(ResourceScope.LOCAL, 1);

        assertThat(calls.accounts()).isOne();
    }

    private void pass(Duration time) {
        nanos += time.toNanos();
    }
}
