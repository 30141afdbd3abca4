package io.quorate.protocol.limits;

import static io.quorate.protocol.limits.Hosts.host;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FairQueueTest {
    private static final ResourceScope BOB = host("bob", 0);
    private static final ResourceScope EVE = host("eve", 0);

    private final FairQueue<String> queue = new FairQueue<>();

    private void add(ResourceScope scope, String name, long cost, int times) {
        IntStream.range(0, times).forEach(i -> queue.add(scope, cost, name));
    }

    private List<String> next(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> queue.poll(item -> true).orElseThrow())
                .toList();
    }

    @Test
    void aSingleTaskWaitsOnlyForTheOneInProgress() {
        add(EVE, "eve", 500, 10);
        next(3);

        add(BOB, "bob", 5, 1);

        assertThat(next(1)).containsExactly("bob");
    }

    @Test
    void aScopeWithExpensiveTasksIsServedLessOften() {
        add(EVE, "eve", 30, 100);
        add(BOB, "bob", 10, 100);

        assertThat(next(80)).filteredOn("eve"::equals).hasSizeBetween(19, 21);
    }

    @Test
    void expensiveTasksGainNothingByComingOneAtATime() {
        add(BOB, "bob", 1, 1_000);
        add(EVE, "eve", 100, 1);
        int served = 0;
        for (int i = 0; i < 500; i++) {
            if (next(1).contains("eve")) {
                served++;
                add(EVE, "eve", 100, 1);
            }
        }

        assertThat(served).isBetween(3, 6);
    }

    /** Keys cost nothing, so a peer may send each of its tasks under a new one. */
    @Test
    void streamOfNewScopesDoesNotStarveAnExistingScope() {
        add(BOB, "bob", 10, 100);
        List<String> ran = new ArrayList<>();
        for (int i = 0; i < 60; i++) {
            add(host("new " + i, 0), "new", 30, 1);
            ran.addAll(next(1));
        }

        assertThat(ran).filteredOn("bob"::equals).hasSizeGreaterThan(6);
    }

    @Test
    void turnsAreSharedByNetworksThenHostsThenConnections() {
        add(host("one", 1).connection("a"), "a", 1, 200);
        add(host("one", 2).connection("b1"), "b1", 1, 200);
        add(host("one", 2).connection("b2"), "b2", 1, 200);
        add(host("two", 1).connection("c"), "c", 1, 200);

        assertThat(next(200).stream().collect(Collectors.groupingBy(name -> name, Collectors.counting())))
                .isEqualTo(Map.of("c", 100L, "a", 50L, "b1", 25L, "b2", 25L));
    }

    @Test
    void memberGetsOneShareOfTurnsAndItsValidatorHalfOfThatShare() {
        IntStream.range(0, 50).forEach(i -> add(ResourceScope.nodesOf("eve").connection("" + i), "node", 1, 10));
        add(ResourceScope.validatorOf("eve").connection("v"), "validator", 1, 100);
        add(ResourceScope.validatorOf("bob").connection("v"), "bob", 1, 100);

        assertThat(next(100).stream().collect(Collectors.groupingBy(name -> name, Collectors.counting())))
                .isEqualTo(Map.of("bob", 50L, "validator", 25L, "node", 25L));
    }

    @Test
    void aScopeThatHasToWaitIsPassedOverAndKeepsItsOrder() {
        queue.add(EVE, 1, "first");
        queue.add(EVE, 1, "second");
        queue.add(BOB, 1, "bob");

        assertThat(queue.poll("bob"::equals)).contains("bob");
        assertThat(queue.poll("bob"::equals)).isEmpty();
        assertThat(next(2)).containsExactly("first", "second");
    }

    @Test
    void scopesWithoutTasksAreForgotten() {
        IntStream.range(0, 50).forEach(i -> add(host("network " + i, 0), "task", 5, 1));
        queue.remove(host("network 7", 0), "task");

        next(49);

        assertThat(queue.isEmpty()).isTrue();

        for (int i = 50; i < 10_000; i++) {
            add(host("network " + i, 0), "task", 5, 1);
            next(1);
        }
        assertThat(queue.scopes()).as("a few idle networks, and their hosts").isLessThan(40);
    }

    @Test
    void aCostThatIsChargedAfterwardsCountsLikeOneThatWasKnown() {
        add(EVE, "eve", 1, 100);
        add(BOB, "bob", 1, 100);
        queue.charge(EVE, 20);

        assertThat(next(20)).containsOnly("bob");
        assertThat(next(2)).contains("eve");
    }

    @Test
    void aScopeThatWasHeldBackHasSavedUpNoTurns() {
        add(EVE, "eve", 1, 100);
        add(BOB, "bob", 1, 200);
        IntStream.range(0, 100).forEach(i -> queue.poll("bob"::equals));

        assertThat(next(3)).contains("bob");
    }
}
