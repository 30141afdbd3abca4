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
        Origin stranger = Origin.named("stranger");
        budget.charge(stranger, 10_000_000_000L);
        AtomicInteger refused = new AtomicInteger();
        try (Workers workers = new Workers(1, 10_000)) {
            ThrottledCalls calls = new ThrottledCalls(workers, budget);
            for (int i = 0; i < 2_000; i++) {
                calls.run(stranger, () -> {}, refused::incrementAndGet);
            }
            CompletableFuture<Integer> afterAll = new CompletableFuture<>();
            workers.run(stranger, () -> afterAll.complete(refused.get()), () -> afterAll.cancel(false));

            assertThat(afterAll.join()).isEqualTo(2_000 - 1_024);
        }
    }

    @Test
    void aCallThatWouldWaitForMinutesIsRefusedAtOnce() {
        WorkBudget budget = new WorkBudget(new Clocks(InstantSource.system(), () -> 0, () -> 0));
        Origin stranger = Origin.named("stranger");
        budget.charge(stranger, 60_000_000_000L);
        CompletableFuture<String> outcome = new CompletableFuture<>();
        try (Workers workers = new Workers(1, 10)) {
            new ThrottledCalls(workers, budget)
                    .run(stranger, () -> outcome.complete("ran"), () -> outcome.complete("refused"));
            workers.run(stranger, () -> outcome.complete("delayed"), () -> outcome.cancel(false));

            assertThat(outcome.join()).isEqualTo("refused");
        }
    }

    @Test
    void aClientPaysForARefusal() {
        AtomicLong cpu = new AtomicLong();
        WorkBudget budget = new WorkBudget(new Clocks(InstantSource.system(), () -> 0, cpu::get));
        Origin stranger = Origin.named("stranger");
        Workers stopped = new Workers(1, 10);
        stopped.close();

        new ThrottledCalls(stopped, budget).run(stranger, () -> {}, () -> cpu.addAndGet(1_000_000_000));

        assertThat(budget.waitNanos(stranger)).isPositive();
    }
}
