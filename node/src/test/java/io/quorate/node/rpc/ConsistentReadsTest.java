package io.quorate.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.application.Applications;
import io.quorate.client.TransactionBuilder;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.modules.values.KvCalls;
import io.quorate.network.transport.Clocks;
import io.quorate.node.rpc.access.Rights;
import io.quorate.protocol.limits.Capacity;
import io.quorate.protocol.limits.Limit;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.replica.Lag;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Transaction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

/** consistency.md, Reads. Calls begin on the test's thread, so one that is not done on return waits. */
class ConsistentReadsTest {
    @TempDir
    Path directory;

    private final FakeNode node = new FakeNode();
    private final Workers workers = new Workers(1, 16, new LimitTree(Clocks.system()));
    private JsonRpc rpc;

    @BeforeEach
    void start() {
        node.execute(
                Applications.modules().chain(node.genesis(), SignatureSchemes.ed25519(), SignatureSchemes.ed25519()));
        serve(Duration.ofMinutes(1));
    }

    private void serve(Duration timeout) {
        RpcConfig config = RpcHarness.defaults().withCalls(new RpcConfig.Calls(100, 1, 16, 2, timeout, 1));
        rpc = MethodsFixture.jsonRpc(node, directory, workers, config);
    }

    @AfterEach
    void stop() {
        workers.close();
    }

    private CompletableFuture<JsonNode> call(String method, String params) {
        String body = "{'jsonrpc':'2.0','id':1,'method':'" + method + "','params':" + params + "}";
        return rpc.answer(
                        body.replace('\'', '"').getBytes(StandardCharsets.UTF_8),
                        Caller.overHttp(
                                ResourceScope.LOCAL,
                                Rights.DEVELOPER,
                                new Capacity(Limit.NONE).open(ResourceScope.LOCAL, 0)))
                .thenApply(bytes -> RpcHarness.parse(new String(bytes.orElseThrow(), StandardCharsets.UTF_8)));
    }

    private static String at(CompletableFuture<JsonNode> answer, String pointer) {
        return answer.join().at(pointer).asString();
    }

    private Transaction unsent(String value) {
        BlockTime now = BlockTime.max(
                new BlockTime(node.clock().millis()), node.consensus().head().time());
        return new TransactionBuilder(FakeNode.CHAIN, now.plus(Duration.ofMinutes(5)))
                .add(KvCalls.put("alice/k", Bytes.ofText(value)))
                .sign(DevelopmentKeys.ALICE.operator().signer());
    }

    private Transaction put(String value) {
        Transaction transaction = unsent(value);
        assertThat(node.submit(transaction).join()).isEmpty();
        return transaction;
    }

    @Test
    void aReadNamesItsSnapshotAlsoIfItFindsNothing() {
        put("a");
        JsonNode asOf = RpcHarness.parse(
                "{\"height\":1,\"timeMillis\":" + node.consensus().head().time().millis()
                        + ",\"stale\":false,\"chainId\":\"" + node.genesis().chain() + "\"}");

        assertThat(call("kv.get", "['k']").join().at("/result/asOf")).isEqualTo(asOf);
        assertThat(call("system.instances", "[]").join().at("/result/asOf")).isEqualTo(asOf);
        assertThat(call("kv.get", "['none']").join().at("/error/data/asOf")).isEqualTo(asOf);
    }

    @Test
    void aBlockIsNotShownBeforeItIsDurable() {
        node.blockDisk();
        put("a");
        CompletableFuture<JsonNode> read = call("kv.get", "['k']");
        put("b");

        assertThat(read).isNotDone();
        assertThat(at(call("chain.head", "[]"), "/result/height")).isEqualTo("0");
        assertThat(at(call("chain.block", "[1]"), "/error/code")).isEqualTo("-32003");
        assertThat(call("consensus.validators", "[]"))
                .as("diagnostics never wait")
                .isCompleted();
        node.resumeDisk();
        assertThat(at(read, "/result/value")).isEqualTo("a");
        assertThat(at(read, "/result/asOf/height")).isEqualTo("1");
    }

    @Test
    void aBoundedNumberOfReadsWaitsForMinHeightOrForTheHeightOfThePeers() {
        put("a");
        CompletableFuture<JsonNode> asked = call("kv.get", "{'key':'k','minHeight':2}");
        node.hearOf(2);
        CompletableFuture<JsonNode> behind = call("kv.get", "['k']");
        assertThat(at(call("kv.get", "['k']"), "/error/code")).isEqualTo("-32005");
        put("b");

        assertThat(at(asked, "/result/value")).isEqualTo("b");
        assertThat(at(behind, "/result/value")).isEqualTo("b");
    }

    @ParameterizedTest
    @EnumSource(names = {"STARTING", "BEHIND"})
    void aNodeThatLagsRefusesAtOnceWhatNeedsRecentBlocks(Lag lag) {
        String executed = HexFormat.of().formatHex(put("a").bytes());
        String fresh = HexFormat.of().formatHex(unsent("b").bytes());
        node.lag(lag);

        for (String level : List.of("'bounded'", "'linearizable'", "'stale','minHeight':2")) {
            CompletableFuture<JsonNode> read = call("kv.get", "{'key':'k','consistency':" + level + "}");
            assertThat(read).isCompleted();
            assertThat(at(read, "/error/code")).isEqualTo("-32012");
            assertThat(at(read, "/error/data/lagging")).isEqualTo("true");
        }
        for (var write : List.of(
                call("kv.put", "['k','c']"), call("tx.submit", "{'transaction':'" + fresh + "','waitMillis':9}"))) {
            assertThat(at(write, "/error/code")).isEqualTo("-32001");
            assertThat(at(write, "/error/data/code")).isEqualTo("OVERLOADED");
            assertThat(at(write, "/error/data/lagging")).isEqualTo("true");
        }
        assertThat(node.submitted()).hasSize(1);

        assertThat(at(call("kv.get", "{'key':'k','consistency':'stale'}"), "/result/value"))
                .isEqualTo("a");
        assertThat(at(call("tx.submit", "{'transaction':'" + executed + "','waitMillis':9}"), "/result/status"))
                .isEqualTo("EXECUTED");
        assertThat(at(call("tx.submit", "{'transaction':'" + fresh + "','waitMillis':0}"), "/error/code"))
                .isEmpty();
        assertThat(node.submitted()).hasSize(2);
    }

    @Test
    void aHeightThatOnlyOnePeerClaimsDelaysNoRead() {
        put("a");
        node.startCatchUp(65);
        assertThat(call("kv.get", "['k']")).isCompleted();
    }

    @Test
    void readIsRefusedIfItsMinHeightIsNotReachedInTime() {
        serve(Duration.ofMillis(1));
        assertThat(at(call("kv.get", "{'key':'k','minHeight':9}"), "/error/message"))
                .contains("has not reached block 9");
    }

    @Test
    void aStaleNodeRefusesEveryReadUnlessStaleOnesAreAskedFor() {
        Transaction executed = put("a");
        put("b");
        node.becomeUnhealthy("no quorum");
        String id = "'id':'" + "00".repeat(32) + "'";
        Map.of(
                        "kv.get",
                        "'key':'k'",
                        "kv.prove",
                        "'key':'k'",
                        "chain.receipt",
                        "'key':'k'",
                        "system.instances",
                        "'member':'alice'",
                        "proposal.get",
                        id,
                        "member.get",
                        "'name':'alice'",
                        "tx.get",
                        id,
                        "tx.wait",
                        id + ",'timeoutMillis':0")
                .forEach((method, params) -> {
                    assertThat(at(call(method, "{" + params + "}"), "/error/code"))
                            .as(method)
                            .isEqualTo("-32012");
                    assertThat(at(call(method, "{" + params + ",'consistency':'stale'}"), "/error/code"))
                            .as(method)
                            .isIn("", "-32003");
                });
        assertThat(at(call("kv.get", "['k',0,'stale']"), "/result/asOf/stale")).isEqualTo("true");
        assertThat(at(call("kv.get", "['none',0,'stale']"), "/error/message")).endsWith("(stale read, as of block 2)");
        assertThat(status(executed)).isEqualTo("EXECUTED");
    }

    @Test
    void aLinearizableReadWaitsForAnEmptyWrite() {
        put("a");
        FakeNode.Behaviour connected = node.behaviour();
        node.behave(transaction -> new FakeNode.Fate.Silence());
        CompletableFuture<JsonNode> read = call("kv.get", "['k',0,'linearizable']");
        Transaction barrier = node.submitted().get(1);
        node.behave(connected);
        put("b");

        assertThat(read).isNotDone();
        assertThat(barrier.operations()).isEmpty();
        assertThat(barrier.sender()).isEqualTo(node.nodeKey().publicKey());
        assertThat(node.submit(barrier).join()).isEmpty();
        assertThat(at(read, "/result/value")).isEqualTo("b");
    }

    @Test
    void nodeWithoutAMemberKeyExplainsWhyItRefusesLinearizableReads() {
        node.behave(transaction -> new FakeNode.Fate.Rejected(new Rejection("UNKNOWN_SENDER", "no member's key")));

        assertThat(at(call("kv.get", "['k',0,'linearizable']"), "/error/message"))
                .contains("not an active key of a member", "quorate member add-key");
    }

    private String status(Transaction transaction) {
        String params = "{'id':'" + transaction.id() + "','expiryMillis':"
                + transaction.expiry().millis();
        String status = at(call("tx.get", params + "}"), "/result/status");
        assertThat(at(call("tx.wait", params + ",'timeoutMillis':1}"), "/result/status"))
                .isEqualTo(status);
        if (!status.equals("PENDING")) {
            assertThat(at(
                            call("tx.submit", "['" + HexFormat.of().formatHex(transaction.bytes()) + "']"),
                            "/result/status"))
                    .isEqualTo(status);
        }
        return status;
    }

    private void pass(int minutes) {
        node.pass(Duration.ofMinutes(minutes));
        put("later");
    }

    @Test
    void aTransactionInADamagedBlockIsNotPending() {
        String bytes = HexFormat.of().formatHex(put("a").bytes());
        node.damageBlocks();
        node.behave(transaction -> new FakeNode.Fate.Silence()); // a node does not refuse what its index lists

        assertThat(at(call("tx.submit", "['" + bytes + "']"), "/error/code")).isEqualTo("-32011");
    }

    @Test
    void aPrunedTransactionIsNeverPendingOrExpired() {
        Transaction executed = put("a");
        Transaction lost = unsent("b");
        pass(0);
        node.prune(2);
        assertThat(List.of(status(executed), status(lost))).containsExactly("EXECUTED", "PENDING");
        assertThat(at(call("tx.get", "['" + lost.id() + "']"), "/result/status"))
                .as("without its expiry")
                .isEqualTo("UNKNOWN");

        pass(10);
        node.prune(2);
        assertThat(List.of(status(executed), status(lost))).containsExactly("EXECUTED", "EXPIRED");

        pass(70);
        pass(20);
        assertThat(List.of(status(executed), status(lost))).containsExactly("UNKNOWN", "UNKNOWN");

        node.prune(0);
        assertThat(List.of(status(executed), status(lost)))
                .as("an archive node")
                .containsExactly("EXECUTED", "EXPIRED");
    }

    @Test
    void aWatchWaitsForItsBlockAndKeepsItsPositionIfNoneComes() {
        long next = node.durable().number() + 1;
        var waiting = call("kv.watch", "['', " + next + "]");
        node.seal(List.of(), List.of());
        assertThat(at(waiting, "/result/nextHeight")).isEqualTo("" + (next + 1));

        serve(Duration.ofMillis(1));
        var timedOut = call("kv.watch", "['', 99, 7]");
        assertThat(at(timedOut, "/result/nextHeight")).isEqualTo("99");
        assertThat(at(timedOut, "/result/nextIndex")).isEqualTo("7");
    }
}
