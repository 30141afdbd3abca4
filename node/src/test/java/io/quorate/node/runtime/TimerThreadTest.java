package io.quorate.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.quorate.network.LogCapture;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TimerThreadTest {
    private final TimerThread thread = TimerThread.named("test");
    private final AtomicInteger runs = new AtomicInteger();
    private final Runnable request = thread.onRequest(Duration.ZERO, runs::incrementAndGet);

    @AfterEach
    void close() {
        thread.close();
    }

    private int runsSoFar() {
        return CompletableFuture.supplyAsync(runs::get, thread.executor()).join();
    }

    @Test
    void aTaskRunsOnlyOnRequest() {
        assertThat(runsSoFar()).isZero();
        request.run();
        assertThat(runsSoFar()).isOne();
        request.run();
        assertThat(runsSoFar()).isEqualTo(2);
    }

    @Test
    void requestsBeforeARunShareIt() {
        CompletableFuture<Void> busy = new CompletableFuture<>();
        thread.executor().execute(busy::join);
        request.run();
        request.run();
        busy.complete(null);
        assertThat(runsSoFar()).isOne();
    }

    @Test
    void aTaskThatFailsIsLoggedUnlessTheNodeIsStopping() throws InterruptedException {
        try (LogCapture log = new LogCapture("quorate.node")) {
            thread.delayed(Duration.ZERO).execute(() -> {
                throw new IllegalStateException("a defect");
            });
            thread.delayed(Duration.ZERO).execute(() -> {
                thread.close();
                throw new IllegalStateException("the database is closed");
            });

            assertThat(thread.executor().awaitTermination(1, TimeUnit.MINUTES)).isTrue();
            assertThat(log.lines()).singleElement().asString().contains("a defect");
        }
    }

    /** The replica's thread may report a last block while the node stops. */
    @Test
    void aRequestToAClosedThreadIsIgnored() {
        thread.close();
        assertThatCode(request::run).doesNotThrowAnyException();
    }
}
