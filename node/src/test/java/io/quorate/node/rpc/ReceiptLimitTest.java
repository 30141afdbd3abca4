package io.quorate.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.port.BlockStore;
import java.lang.reflect.Proxy;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Receipts have no limit besides the workers, at which callers take turns. */
class ReceiptLimitTest {
    private static final String CALL =
            "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"chain.receipt\",\"params\":{\"key\":\"alice/k\"}}";

    @TempDir
    private Path directory = Path.of("");

    @Test
    void slowReceiptsOfOneCallerDoNotMakeTheNodeRefuseAnotherCaller() throws Exception {
        FakeNode chain = new FakeNode();
        CountDownLatch started = new CountDownLatch(3);
        CountDownLatch release = new CountDownLatch(1);
        BlockStore slow = (BlockStore) Proxy.newProxyInstance(
                BlockStore.class.getClassLoader(), new Class<?>[] {BlockStore.class}, (proxy, method, arguments) -> {
                    if (method.getName().startsWith("finalization") && started.getCount() > 0) {
                        started.countDown();
                        release.await();
                    }
                    return method.invoke(chain, arguments);
                });
        FakeNode node = FakeNode.of(chain.genesis(), slow);
        RpcConfig open =
                RpcHarness.defaults().withAccess(RpcHarness.requiring("secret").asPublic());
        try (RpcHarness rpc = new RpcHarness(directory, open, node)) {
            List<CompletableFuture<JsonNode>> running = IntStream.range(0, 3)
                    .mapToObj(i ->
                            CompletableFuture.supplyAsync(() -> rpc.answer(CALL), task -> new Thread(task).start()))
                    .toList();
            started.await();

            HttpRequest withToken = rpc.request("/")
                    .header("Authorization", "Bearer secret")
                    .POST(HttpRequest.BodyPublishers.ofString(CALL))
                    .build();
            assertThat(RpcHarness.parse(rpc.send(withToken).body())
                            .at("/error/code")
                            .asInt())
                    .isNotEqualTo(-32005);

            release.countDown();
            running.forEach(call -> assertThat(call.join().at("/error/code").asInt())
                    .as("fails only because the fake's blocks have no certificates")
                    .isNotEqualTo(-32005));
        }
    }
}
