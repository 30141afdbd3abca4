package io.quorate.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** upgrade.md, Restart without a failed request. */
class DrainTest {
    private static final Duration LONG = Duration.ofMinutes(1);

    @TempDir
    Path directory;

    private static CompletableFuture<Integer> drain(RpcHarness rpc, Duration notice, Duration answers) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return rpc.server.drain(notice, answers);
                    } catch (InterruptedException e) {
                        throw new IllegalStateException(e);
                    }
                },
                task -> new Thread(task).start());
    }

    /** Without a pause, since /ready answers 503 as soon as the stop has begun. */
    private static HttpResponse<String> untilNotReady(RpcHarness rpc) {
        HttpResponse<String> ready = rpc.get("/ready");
        while (ready.statusCode() == 200) {
            ready = rpc.get("/ready");
        }
        return ready;
    }

    @Test
    void aLoadBalancerLearnsOfTheStopWhileTheServerStillAnswers() {
        try (RpcHarness rpc = new RpcHarness(directory)) {
            assertThat(rpc.get("/ready").statusCode()).isEqualTo(200);
            CompletableFuture<Integer> drained = drain(rpc, LONG, LONG);
            HttpResponse<String> ready = untilNotReady(rpc);
            assertThat(ready.statusCode()).isEqualTo(503);
            assertThat(ready.body()).contains("the node is stopping");
            assertThat(ready.headers().firstValue("Connection")).hasValue("close");
            assertThat(rpc.result("chain.head", "[]").has("height")).isTrue();
            assertThat(rpc.get("/health").statusCode()).isEqualTo(200);
            assertThat(drained).isNotDone();
        }
    }

    @Test
    void callsInProgressAreAnsweredAndNewConnectionsRefused() throws InterruptedException {
        CountDownLatch called = new CountDownLatch(2);
        CountDownLatch read = new CountDownLatch(1);
        try (RpcHarness rpc = new RpcHarness(directory);
                TestSocket socket = new TestSocket(rpc.server.address())) {
            rpc.node.onRead(() -> {
                called.countDown();
                await(read);
            });
            CompletableFuture<JsonNode> overHttp = CompletableFuture.supplyAsync(
                    () -> rpc.result("chain.block", "[0]"), task -> new Thread(task).start());
            CompletableFuture<JsonNode> overSocket = CompletableFuture.supplyAsync(
                    () -> socket.call("chain.block", "[0]"), task -> new Thread(task).start());
            called.await();

            assertThat(drain(rpc, LONG, Duration.ZERO).join())
                    .as("calls without an answer; nobody watches /ready, so there is no notice")
                    .isEqualTo(2);
            assertThatThrownBy(() -> rpc.get("/health")).isInstanceOf(UncheckedIOException.class);
            CompletableFuture<Integer> drained = drain(rpc, LONG, LONG);
            assertThat(drained).isNotDone();

            read.countDown();
            assertThat(drained.join()).isZero();
            assertThat(overHttp.join().has("id")).isTrue();
            assertThat(overSocket.join().at("/result").has("id")).isTrue();
        }
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
