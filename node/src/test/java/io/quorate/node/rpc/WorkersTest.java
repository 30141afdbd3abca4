package io.quorate.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.network.limits.TestClocks;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.Rate;
import io.quorate.protocol.limits.Resource;
import io.quorate.protocol.limits.ResourceScope;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class WorkersTest {
    private static final ResourceScope EVE = TestClocks.host("eve", 0);

    private final TestClocks time = new TestClocks();
    private final LimitTree limits = new LimitTree(time.clocks());
    private final Rate rate = limits.rate(Resource.CALL_TIME);
    private final Workers workers = new Workers(1, 1_000, limits);

    @AfterEach
    void close() {
        workers.close();
    }

    private CompletableFuture<String> call(ResourceScope from) {
        CompletableFuture<String> outcome = new CompletableFuture<>();
        workers.run(from, () -> outcome.complete("ran"), () -> outcome.complete("refused"));
        return outcome;
    }

    @Test
    void throttledPublicCallsAreBoundedAndDoNotDelayTheOperator() {
        rate.charge(EVE, Duration.ofSeconds(10).toNanos());

        List<CompletableFuture<String>> calls =
                IntStream.range(0, 2_000).mapToObj(i -> call(EVE)).toList();

        assertThat(call(ResourceScope.client("ci")).join()).isEqualTo("ran");
        assertThat(calls).filteredOn(call -> !call.isDone()).hasSize(900);
    }

    @Test
    void aCallThatWouldWaitForAMinuteIsRefusedAtOnce() {
        rate.charge(EVE, Duration.ofSeconds(60).toNanos());

        assertThat(call(EVE)).isCompletedWithValue("refused");
    }

    @Test
    void aCallThatHasWaitedTooLongIsNotRun() {
        rate.charge(EVE, Duration.ofMillis(1_010).toNanos());
        CompletableFuture<String> delayed = call(EVE);

        time.pass(Duration.ofSeconds(31));

        assertThat(delayed.join()).isEqualTo("refused");
    }

    @Test
    void aLongQueueOfRequestsIsShedAfterASecondAndAShortOneIsNot() {
        CompletableFuture<Boolean> end = new CompletableFuture<>();
        Semaphore begun = new Semaphore(0);
        workers.run(
                EVE,
                () -> {
                    begun.release();
                    end.join();
                },
                () -> {});
        begun.acquireUninterruptibly();
        List<CompletableFuture<String>> flood = requests(ResourceScope.client("flood"), 300);
        List<CompletableFuture<String>> few = requests(ResourceScope.client("ci"), Workers.LONG_QUEUE);

        time.pass(Workers.MAX_DELAY_UNDER_LOAD.plusMillis(1));
        end.complete(true);

        assertThat(flood).map(CompletableFuture::join).filteredOn("ran"::equals).hasSize(Workers.LONG_QUEUE);
        assertThat(few).map(CompletableFuture::join).containsOnly("ran");
        assertThat(limits.exceeded())
                .containsExactly(new LimitTree.Exceeded(
                        Resource.QUEUED_CALLS, ResourceScope.Level.OPERATOR, 300 - Workers.LONG_QUEUE));
    }

    private List<CompletableFuture<String>> requests(ResourceScope from, int count) {
        List<CompletableFuture<String>> outcomes = IntStream.range(0, count)
                .mapToObj(i -> new CompletableFuture<String>())
                .toList();
        outcomes.forEach(
                outcome -> workers.admit(from, () -> outcome.complete("ran"), () -> outcome.complete("refused")));
        return outcomes;
    }

    @Test
    void refusedCallIsChargedToTheClient() {
        workers.close();

        workers.run(EVE, () -> {}, () -> time.compute(Duration.ofSeconds(2)));

        assertThat(rate.waitNanos(EVE)).isPositive();
    }

    @Test
    void longCallsOfOneTokenLeaveAThreadToTheOthers() {
        CompletableFuture<Boolean> end = new CompletableFuture<>();
        Semaphore begun = new Semaphore(0);
        try (Workers three = new Workers(3, 10, limits)) {
            for (int call = 0; call < 3; call++) {
                three.run(
                        ResourceScope.client("greedy"),
                        () -> {
                            begun.release();
                            end.join();
                        },
                        () -> {});
            }
            begun.acquireUninterruptibly(2);
            CompletableFuture<Integer> furtherCalls = new CompletableFuture<>();

            three.run(ResourceScope.client("ci"), () -> furtherCalls.complete(begun.availablePermits()), () -> {});

            assertThat(furtherCalls.join()).isZero();
            end.complete(true);
            begun.acquireUninterruptibly();
        }
    }

    @Test
    void theStepOfACallThatWasAnsweredLeavesTheQueue() {
        rate.charge(EVE, Duration.ofSeconds(10).toNanos());
        CompletableFuture<String> answer = new CompletableFuture<>();
        CompletableFuture<String> step = new CompletableFuture<>();
        workers.runUntil(answer, EVE, () -> step.complete("ran"), () -> step.complete("dropped"));

        answer.complete("timed out");

        assertThat(step).isCompletedWithValue("dropped");
    }
}
