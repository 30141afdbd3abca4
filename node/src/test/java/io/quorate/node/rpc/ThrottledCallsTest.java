package io.quorate.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.transport.Clocks;
import io.quorate.node.transport.Origin;
import io.quorate.node.transport.WorkBudget;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ThrottledCallsTest {
    @Test
    void onlySoManyCallsWaitForTheDebtsOfTheirClients() {
        WorkBudget budget = new WorkBudget(new Clocks(InstantSource.system(), () -> 0, () -> 0));
        Origin remote = Origin.named("remote");
        budget.charge(remote, 10_000_000_000L);
        AtomicInteger refused = new AtomicInteger();
        try (Workers workers = new Workers(1, 10_000)) {
            ThrottledCalls calls = new ThrottledCalls(workers, budget);
            for (int i = 0; i < 2_000; i++) {
                calls.run(remote, () -> {}, refused::incrementAndGet);
            }
            CompletableFuture<Integer> afterAll = new CompletableFuture<>();
            workers.run(remote, () -> afterAll.complete(refused.get()), () -> afterAll.cancel(false));

            assertThat(afterAll.join()).isEqualTo(2_000 - 1_024);
        }
    }

    @Test
    void aCallThatWouldWaitForMinutesIsRefusedAtOnce() {
        WorkBudget budget = new WorkBudget(new Clocks(InstantSource.system(), () -> 0, () -> 0));
        Origin remote = Origin.named("remote");
        budget.charge(remote, 60_000_000_000L);
        CompletableFuture<String> outcome = new CompletableFuture<>();
        try (Workers workers = new Workers(1, 10)) {
            new ThrottledCalls(workers, budget)
                    .run(remote, () -> outcome.complete("ran"), () -> outcome.complete("refused"));
            workers.run(remote, () -> outcome.complete("delayed"), () -> outcome.cancel(false));

            assertThat(outcome.join()).isEqualTo("refused");
        }
    }

    @Test
    void aClientPaysForARefusal() {
        AtomicLong cpu = new AtomicLong();
        WorkBudget budget = new WorkBudget(new Clocks(InstantSource.system(), () -> 0, cpu::get));
        Origin remote = Origin.named("remote");
        Workers stopped = new Workers(1, 10);
        stopped.close();

        new ThrottledCalls(stopped, budget).run(remote, () -> {}, () -> cpu.addAndGet(1_000_000_000));

        assertThat(budget.waitNanos(remote)).isPositive();
    }
}
