package io.quorate.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.TransactionResult;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Calls signed by the node that fail because of the network, the ledger or the node itself. */
class SignedCallsTest {
    private static final RpcConfig TIMEOUT_20_MS =
            RpcHarness.defaults().withCalls(RpcHarness.withFinalityTimeout(Duration.ofMillis(20)));

    @TempDir
    Path directory;

    private static FakeNode.Fate full() {
        return new FakeNode.Fate.Rejected(new Rejection("MEMPOOL_FULL", "no room"));
    }

    @Test
    void theErrorForATransactionNotFinalInTimeHasItsId() {
        try (RpcHarness rpc = new RpcHarness(directory, TIMEOUT_20_MS)) {
            JsonNode error = rpc.error("kv.put", "['alice/k','v']");
            assertThat(error.get("code").intValue()).isEqualTo(-32002);
            assertThat(error.at("/data/txId").stringValue())
                    .isEqualTo(rpc.node.submitted().get(0).id().toString());
            assertThat(rpc.node.waiting()).isZero();
        }
    }

    /** rpc.md: 5 s, unless configured otherwise. */
    @Test
    void aCallWaitsFiveSecondsByDefault() {
        assertThat(RpcHarness.defaults().calls().finality()).isEqualTo(Duration.ofSeconds(5));
    }

    @Test
    void theErrorForAFailedTransactionHasTheLedgersCode() {
        try (RpcHarness rpc = new RpcHarness(directory)) {
            rpc.node.behave(transaction -> new FakeNode.Fate.Sealed(
                    new TransactionResult.Failed(transaction.id(), 0, "kv", "NOT_OWNER", new byte[0])));
            JsonNode error = rpc.error("kv.put", "['alice/k','v']");
            assertThat(error.get("code").intValue()).isEqualTo(-32000);
            assertThat(error.get("message").stringValue()).startsWith("the sender may not write this key");
            assertThat(error.at("/data/code").stringValue()).isEqualTo("NOT_OWNER");
            assertThat(error.at("/data/height").intValue()).isEqualTo(1);
        }
    }

    @Test
    void theErrorForARefusedTransactionHasTheMempoolsCode() {
        try (RpcHarness rpc = new RpcHarness(directory)) {
            rpc.node.behave(transaction -> full());
            JsonNode error = rpc.error("kv.put", "['alice/k','v']");
            assertThat(error.get("code").intValue()).isEqualTo(-32001);
            assertThat(error.at("/data/code").stringValue()).isEqualTo("MEMPOOL_FULL");
            assertThat(rpc.node.waiting()).isZero();
        }
    }

    @Test
    void waitingCallsAreLimitedAndBlockNoWorker() {
        RpcConfig.Calls calls = new RpcConfig.Calls(100, 2, 16, 3, Duration.ofMinutes(1), 10);
        try (RpcHarness rpc = new RpcHarness(directory, RpcHarness.defaults().withCalls(calls))) {
            String put = "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"kv.put\",\"params\":[\"alice/k\",\"v\"]}";
            List<CompletableFuture<JsonNode>> held = IntStream.range(0, 3)
                    .mapToObj(
                            i -> CompletableFuture.supplyAsync(() -> rpc.answer(put), task -> new Thread(task).start()))
                    .toList();
            while (rpc.node.waiting() < 3) {
                Thread.onSpinWait();
            }
            JsonNode refused = rpc.error("kv.put", "['alice/k','v']");
            assertThat(refused.get("code").intValue()).isEqualTo(-32005);
            assertThat(rpc.node.submitted()).hasSize(3);
            // Waiting calls occupy no worker, so other calls are still answered.
            assertThat(rpc.result("chain.head", "[]").get("height").intValue()).isZero();
            rpc.node
                    .submitted()
                    .forEach(transaction -> rpc.node.seal(
                            List.of(transaction),
                            List.of(new TransactionResult.Failed(
                                    transaction.id(), 0, "kv", "NOT_OWNER", new byte[0]))));
            held.forEach(
                    call -> assertThat(call.join().at("/error/code").intValue()).isEqualTo(-32000));
        }
    }

    @Test
    void aTransactionKeepsItsSlotUntilTheMempoolAnswersEvenAfterItsCallHasEnded() {
        RpcConfig.Calls calls = new RpcConfig.Calls(100, 2, 16, 1, Duration.ZERO, 10);
        try (RpcHarness rpc = new RpcHarness(directory, RpcHarness.defaults().withCalls(calls))) {
            CompletableFuture<Optional<Rejection>> mempool = new CompletableFuture<>();
            rpc.node.behave(transaction -> new FakeNode.Fate.Delayed(mempool));
            assertThat(rpc.error("kv.put", "['alice/k','v']").get("code").intValue())
                    .isEqualTo(-32002);
            String signed =
                    "['" + HexFormat.of().formatHex(rpc.node.submitted().get(0).bytes()) + "']";

            assertThat(rpc.error("kv.put", "['alice/k','v']").get("code").intValue())
                    .isEqualTo(-32005);
            assertThat(rpc.error("tx.submit", signed).get("code").intValue()).isEqualTo(-32005);
            assertThat(rpc.node.submitted()).hasSize(1);

            mempool.complete(Optional.empty());
            assertThat(rpc.result("tx.submit", signed).get("status").stringValue())
                    .isEqualTo("PENDING");
        }
    }

    @Test
    void theErrorForAFullQueueHasTheCallsId() {
        RpcConfig.Calls calls = new RpcConfig.Calls(100, 1, 1, 100, Duration.ofSeconds(5), 10);
        try (RpcHarness rpc = new RpcHarness(directory, RpcHarness.defaults().withCalls(calls))) {
            CompletableFuture<Void> release = new CompletableFuture<>();
            rpc.node.behave(transaction -> {
                release.join();
                return full();
            });
            String put = "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"kv.put\",\"params\":[\"alice/k\",\"v\"]}";
            CompletableFuture<JsonNode> running =
                    CompletableFuture.supplyAsync(() -> rpc.answer(put), task -> new Thread(task).start());
            while (rpc.node.submitted().isEmpty()) {
                Thread.onSpinWait();
            }
            List<CompletableFuture<JsonNode>> others = IntStream.range(0, 2)
                    .mapToObj(i -> CompletableFuture.supplyAsync(
                            () -> rpc.answer(put.replace("1", "7")), task -> new Thread(task).start()))
                    .toList();
            JsonNode refused = (JsonNode) CompletableFuture.anyOf(others.toArray(new CompletableFuture<?>[0]))
                    .join();
            JsonNode unread = rpc.answer(put + " ".repeat(10_000));
            assertThat(unread.at("/error/code").intValue()).isEqualTo(-32005);
            assertThat(unread.get("id").isNull()).isTrue();
            release.complete(null);
            assertThat(refused.at("/error/code").intValue()).isEqualTo(-32005);
            assertThat(refused.get("id").intValue()).isEqualTo(7);
            running.join();
            others.forEach(CompletableFuture::join);
        }
    }

    @Test
    void theCallsOfABatchWaitInParallel() {
        try (RpcHarness rpc = new RpcHarness(directory, TIMEOUT_20_MS)) {
            String put = "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"kv.put\",\"params\":[\"alice/k\",\"v\"]}";
            JsonNode answers = rpc.answer("[" + String.join(",", Collections.nCopies(100, put)) + "]");
            assertThat(answers).hasSize(100);
            assertThat(answers.findValuesAsString("code")).containsOnly("-32002");
        }
    }

    @Test
    void theNumberOfInstanceKeysIsLimited() {
        RpcConfig.Calls calls = new RpcConfig.Calls(100, 2, 16, 10, Duration.ofSeconds(5), 2);
        try (RpcHarness rpc = new RpcHarness(directory, RpcHarness.defaults().withCalls(calls)).withLedger()) {
            rpc.result("system.register", "['a']");
            rpc.result("system.register", "['b']");
            assertThat(rpc.error("system.register", "['c']").at("/data/code").stringValue())
                    .isEqualTo("TOO_MANY_INSTANCES");
            rpc.result("system.register", "['a']");
        }
    }
}
