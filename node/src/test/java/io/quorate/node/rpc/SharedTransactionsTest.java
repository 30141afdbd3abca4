package io.quorate.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.network.transport.Clocks;
import io.quorate.node.rpc.access.Rights;
import io.quorate.protocol.limits.Capacity;
import io.quorate.protocol.limits.Limit;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.ResourceScope;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** consistency.md, Shared transactions. Twelve calls stay in flight, so that the next three leave together. */
class SharedTransactionsTest extends HistoryFixture {
    @AutoClose
    private final Workers workers = new Workers(1, 10, new LimitTree(Clocks.system()));

    private JsonRpc calls;

    @BeforeEach
    void keepCallsInFlight(@TempDir Path directory) {
        RpcConfig.Calls usual = RpcConfig.Calls.DEFAULT;
        rpc.node.limitBy(Clocks.system());
        calls = MethodsFixture.jsonRpc(
                rpc.node,
                directory,
                workers,
                RpcHarness.defaults()
                        .withCalls(new RpcConfig.Calls(
                                usual.batch(),
                                usual.workers(),
                                usual.queued(),
                                15,
                                Duration.ofHours(1),
                                usual.instanceKeys())));
        FakeNode.Behaviour ledger = rpc.node.behaviour();
        rpc.node.behave(transaction -> new FakeNode.Fate.Silence());
        put(Collections.nCopies(12, "slow").toArray(String[]::new));
        rpc.node.behave(ledger);
    }

    private CompletableFuture<JsonNode> put(String... keys) {
        return send(Stream.of(keys)
                .map(key -> call("kv.put", "['" + key + "','v']"))
                .collect(Collectors.joining(",", "[", "]")));
    }

    private static String call(String method, String params) {
        return "{'jsonrpc':'2.0','id':1,'method':'" + method + "','params':" + params + "}";
    }

    private CompletableFuture<JsonNode> send(String body) {
        ResourceScope from = ResourceScope.LOCAL;
        return calls.answer(
                        body.replace('\'', '"').getBytes(StandardCharsets.UTF_8),
                        Caller.overHttp(from, Rights.DEVELOPER, new Capacity(Limit.NONE).open(from, 0)))
                .thenApply(answer -> RpcHarness.parse(new String(answer.orElseThrow(), StandardCharsets.UTF_8)));
    }

    @Test
    void callsThatShareATransactionGetTheirOwnResults() {
        JsonNode answers = put("a", "a", "b").join();

        assertThat(answers.findValuesAsString("created")).containsExactly("true", "false", "true");
        assertThat(answers.findValuesAsString("txId").stream().distinct()).hasSize(1);
    }

    @Test
    void aCallThatFailsFailsNoOther() {
        JsonNode answers = put("a", "bob/foreign", "b").join();

        assertThat(answers.findValuesAsString("created")).containsExactly("true", "true");
        assertThat(answers.at("/1/error/data/code").asString()).isEqualTo("NOT_OWNER");
    }

    @Test
    void callsAreSignedAgainAtTheirCallersCostAndNotByTheThreadThatCompletesAllCalls() {
        FakeNode.Behaviour ledger = rpc.node.behaviour();
        List<String> threads = new CopyOnWriteArrayList<>();
        rpc.node.behave(transaction -> {
            threads.add(Thread.currentThread().getName());
            return ledger.of(transaction);
        });
        CompletableFuture<Boolean> busy = new CompletableFuture<>();
        workers.finish(busy::join);

        CompletableFuture<JsonNode> answers = put("a", "bob/foreign", "b");
        workers.run(ResourceScope.LOCAL, () -> busy.complete(true), () -> busy.complete(false));
        answers.join();

        assertThat(threads).hasSize(3).noneMatch(name -> name.startsWith("rpc-completion"));
    }

    @Test
    void aDeletionDoesNotOvertakeAWaitingWrite() {
        CompletableFuture<JsonNode> written = put("a");

        JsonNode deleted = send(call("kv.delete", "['a']")).join();

        assertThat(deleted.requiredAt("/result/txId"))
                .isNotEqualTo(written.join().requiredAt("/0/result/txId"));
    }

    @Test
    void eachCallOfATransactionCountsAgainstTheLimitOfWaitingCalls() {
        rpc.node.behave(transaction -> new FakeNode.Fate.Silence());
        put("a", "b", "c");

        assertThat(put("d", "e", "f").join().findValuesAsString("code"))
                .containsOnly("-32005")
                .hasSize(3);
    }
}
