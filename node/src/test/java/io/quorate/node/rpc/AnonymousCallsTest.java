package io.quorate.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.rpc.ErrorCode;
import io.quorate.chain.module.Operation;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.values.KvCalls;
import io.quorate.network.transport.Clocks;
import io.quorate.network.transport.Origin;
import io.quorate.node.rpc.access.Rights;
import io.quorate.protocol.limits.Capacity;
import io.quorate.protocol.limits.Limit;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** What callers from other machines can make a node hold and store. */
class AnonymousCallsTest {
    @TempDir
    Path directory;

    @Test
    void callsForAFinalTransactionDoNotQueueUpWithItsBlock() {
        try (RpcHarness rpc = new RpcHarness(directory).withLedger();
                Workers workers = new Workers(1, 1, new LimitTree(Clocks.system()))) {
            Transaction done = transaction(rpc, 0);
            assertThat(rpc.answer(submit(done, 30_000)).at("/result/height").isNumber())
                    .isTrue();
            JsonRpc calls = MethodsFixture.jsonRpc(rpc.node, directory, workers);
            CompletableFuture<Boolean> busy = new CompletableFuture<>();
            workers.finish(busy::join);
            Caller caller = Caller.overHttp(
                    Origin.named("far").publicScope(),
                    Rights.DEVELOPER,
                    new Capacity(Limit.NONE).open(ResourceScope.LOCAL, 0));

            for (String call :
                    List.of(submit(done, 30_000), call("tx.wait", done.id().toString(), 30_000))) {
                assertThat(calls.answer(call.getBytes(StandardCharsets.UTF_8), caller))
                        .isCompleted();
            }
            busy.complete(true);
        }
    }

    @Test
    void waitForFinalityStartsAtSubmissionNotOnTheBatchThread() {
        try (RpcHarness rpc = new RpcHarness(directory);
                Workers workers = new Workers(1, 1, new LimitTree(Clocks.system()))) {
            Transaction pending = transaction(rpc, 0);
            JsonRpc calls = MethodsFixture.jsonRpc(rpc.node, directory, workers);
            CompletableFuture<Boolean> busy = new CompletableFuture<>();
            workers.finish(busy::join);

            CompletableFuture<Optional<byte[]>> answer = calls.answer(
                    submit(pending, 30_000).getBytes(StandardCharsets.UTF_8),
                    Caller.overHttp(
                            Origin.named("far").publicScope(),
                            Rights.DEVELOPER,
                            new Capacity(Limit.NONE).open(ResourceScope.LOCAL, 0)));

            int waiting = rpc.node.waiting();
            rpc.node.seal(List.of(pending), List.of(new TransactionResult.Ok(pending.id(), List.of())));
            busy.complete(true);
            assertThat(waiting)
                    .as("else that thread would read the block for each call")
                    .isOne();
            assertThat(new String(answer.join().orElseThrow(), StandardCharsets.UTF_8))
                    .contains("\"height\"");
        }
    }

    @Test
    void callersWithoutATokenAddToTheChainWithinThePublicRate() {
        RpcConfig open =
                RpcHarness.defaults().withAccess(RpcHarness.requiring("secret").asPublic());
        try (RpcHarness rpc = new RpcHarness(directory, open).withLedger()) {
            assertThat(taken(rpc, 60, i -> "10.0.0." + i))
                    .as("the hosts of one network: three quarters of the burst")
                    .isEqualTo(48);
            assertThat(taken(rpc, 40, i -> "11." + i + ".0.1"))
                    .as("all others: the rest")
                    .isEqualTo(16);
            assertThat(rpc.answer(submit(transaction(rpc, 0), 0)).has("result"))
                    .as("this machine, without a token")
                    .isFalse();
            assertThat(isTakenWithToken(rpc)).isTrue();

            rpc.pass(Duration.ofSeconds(1));
            assertThat(taken(rpc, 10, i -> "12." + i + ".0.1")).isEqualTo(4);
        }
    }

    @Test
    void anErrorDoesNotRepeatALongId() {
        try (RpcHarness rpc = new RpcHarness(directory)) {
            String call = "{\"jsonrpc\":\"2.0\",\"method\":\"x\",\"id\":\"";
            assertThat(rpc.answer(call + "i".repeat(126) + "\"}").get("id").stringValue())
                    .hasSize(126);

            for (String id : List.of("i".repeat(127), "\\u0001".repeat(30))) {
                JsonNode answer = rpc.answer(call + id + "\"}");
                assertThat(answer.get("id").isNull()).isTrue();
                assertThat(answer.at("/error/code").intValue()).isEqualTo(ErrorCode.INVALID_REQUEST.number());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLongResultIsNotWrittenOnTheThreadThatReportsFinality(boolean hasToken) {
        try (RpcHarness rpc = new RpcHarness(directory);
                Workers workers = new Workers(1, 2, new LimitTree(Clocks.system()))) {
            Transaction awaited = transaction(rpc, 0);
            JsonRpc calls = MethodsFixture.jsonRpc(rpc.node, directory, workers);
            CompletableFuture<Boolean> busy = new CompletableFuture<>();
            workers.run(ResourceScope.LOCAL, busy::join, () -> {});
            CompletableFuture<Optional<byte[]>> answer = calls.answer(
                    call("tx.wait", awaited.id().toString(), 30_000).getBytes(StandardCharsets.UTF_8),
                    Caller.overHttp(
                            hasToken
                                    ? ResourceScope.client("reader")
                                    : Origin.named("far").publicScope(),
                            Rights.DEVELOPER,
                            new Capacity(Limit.NONE).open(ResourceScope.LOCAL, 0)));

            rpc.node.seal(
                    List.of(awaited), List.of(new TransactionResult.Ok(awaited.id(), List.of(new byte[100_000]))));

            boolean answeredAtOnce = answer.isDone();
            busy.complete(true);
            assertThat(answeredAtOnce).isFalse();
            assertThat(answer.join().orElseThrow().length).isGreaterThan(200_000);
        }
    }

    private static boolean isTakenWithToken(RpcHarness rpc) {
        var request = rpc.request("/")
                .header("Authorization", "Bearer secret")
                .POST(BodyPublishers.ofString(submit(transaction(rpc, 0), 0)));
        return RpcHarness.parse(rpc.send(request.build()).body()).has("result");
    }

    private static long taken(RpcHarness rpc, int count, IntFunction<String> address) {
        return IntStream.range(0, count)
                .mapToObj(address)
                .map(from -> rpc.send(rpc.request("/")
                        .header("X-Forwarded-For", from)
                        .POST(BodyPublishers.ofString(submit(transaction(rpc, from.hashCode()), 0)))
                        .build()))
                .filter(answer -> RpcHarness.parse(answer.body()).has("result"))
                .count();
    }

    private static String submit(Transaction transaction, int wait) {
        return call("tx.submit", HexFormat.of().formatHex(transaction.bytes()), wait);
    }

    private static String call(String method, String what, int wait) {
        return "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"" + method + "\",\"params\":[\"" + what + "\"," + wait
                + "]}";
    }

    /** A transaction of a little more than 32 KiB. */
    private static Transaction transaction(RpcHarness rpc, int salt) {
        Signer signer = DevelopmentKeys.BOB.operator().signer();
        Operation put = KvCalls.put("k", Bytes.of(new byte[32 * 1024]));
        Transaction.Draft draft = new Transaction.Draft(
                rpc.node.genesis().chain(),
                signer.publicKey(),
                new Transaction.Salt(0, salt),
                new BlockTime(rpc.node.clock().millis() + 600_000),
                List.of(put.encode()));
        return draft.signed(signer.sign(draft.signingBytes()));
    }
}
