package io.quorate.apps.decisions.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.node.config.NodeConfig;
import io.quorate.node.rpc.FakeNode;
import io.quorate.node.rpc.RpcConfig;
import io.quorate.node.rpc.RpcHarness;
import io.quorate.protocol.mempool.BacklogLimit;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.replica.Lag;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Votes signed by the node: their timeout, their rate limit, and the circuit breaker. */
@Tag("full")
class SignedVotesTest {
    private static final RpcConfig TIMEOUT_20_MS =
            RpcHarness.defaults().withCalls(RpcHarness.withFinalityTimeout(Duration.ofMillis(20)));

    @TempDir
    Path directory;

    private static FakeNode.Fate full() {
        return new FakeNode.Fate.Rejected(new Rejection("MEMPOOL_FULL", "no room"));
    }

    /** A server whose calls time out at once, on a node that has the instance a and finalizes nothing any more. */
    private RpcHarness silentAfterRegistering() {
        FakeNode node = new FakeNode();
        try (RpcHarness patient = new RpcHarness(directory, RpcHarness.defaults(), node).withLedger()) {
            patient.result("system.register", "['a']");
        }
        node.behave(transaction -> new FakeNode.Fate.Silence());
        return new RpcHarness(directory, TIMEOUT_20_MS, node);
    }

    /** rpc.md: after the timeout, the client can wait further with the transaction's id. */
    @Test
    void aVoteThatIsNotFinalInTimeCanBeFoundLaterByItsId() {
        try (RpcHarness rpc = silentAfterRegistering()) {

            JsonNode error = rpc.error("system.quorum.vote", "['a', 'd', 'v']");

            assertThat(error.get("code").intValue()).isEqualTo(-32002);
            Transaction vote = rpc.node.submitted().get(rpc.node.submitted().size() - 1);
            String id = error.at("/data/txId").stringValue();
            assertThat(id).isEqualTo(vote.id().toString());
            assertThat(rpc.result("tx.wait", "['" + id + "', 1]").get("status").stringValue())
                    .isEqualTo("PENDING");

            rpc.node.seal(
                    List.of(vote),
                    List.of(new TransactionResult.Failed(
                            vote.id(), 0, "quorum", "DECISION_CLOSED", new byte[] {8, 1})));

            JsonNode later = rpc.result("tx.wait", "['" + id + "']");
            assertThat(later.path("id").stringValue()).isEqualTo(id);
            assertThat(later.at("/receipt/code").stringValue()).isEqualTo("DECISION_CLOSED");
        }
    }

    @Test
    void fiveTimeoutsInARowOpenTheCircuit() {
        try (RpcHarness rpc = silentAfterRegistering()) {
            for (int i = 0; i < 5; i++) {
                assertThat(rpc.error("system.quorum.vote", "['a', 'd', 'v']")
                                .get("code")
                                .intValue())
                        .isEqualTo(-32002);
            }
            int submitted = rpc.node.submitted().size();

            JsonNode open = rpc.result("system.quorum.vote", "['a', 'd', 'v']");

            assertThat(open.get("voted").booleanValue()).isFalse();
            assertThat(open.get("reason").stringValue()).isNotBlank();
            assertThat(rpc.node.submitted()).hasSize(submitted);
        }
    }

    @Test
    void refusalsWhileTheNodeCatchesUpCountNeitherForTheCircuitNorForTheRateLimit() {
        try (RpcHarness rpc = new RpcHarness(directory).withLedger()) {
            rpc.result("system.register", "['a']");
            rpc.node.lag(Lag.STARTING);
            for (int i = 0; i < 101; i++) {
                assertThat(rpc.error("system.quorum.vote", "['a', 'd', 'v']")
                                .at("/data/code")
                                .asString())
                        .isEqualTo("OVERLOADED");
            }
            rpc.node.lag(Lag.NONE);

            assertThat(rpc.result("system.quorum.vote", "['a', 'd', 'v']")
                            .get("voted")
                            .booleanValue())
                    .isTrue();
        }
    }

    @Test
    void votesAreTakenAsSoonAsAnOverloadEnds() {
        try (RpcHarness rpc = new RpcHarness(directory).withLedger()) {
            rpc.result("system.register", "['a']");
            FakeNode.Behaviour ledger = rpc.node.behaviour();
            rpc.node.behave(transaction -> new FakeNode.Fate.Rejected(BacklogLimit.FULL));
            for (int i = 0; i < 5; i++) {
                rpc.error("system.quorum.vote", "['a', 'd', 'v']");
            }
            rpc.node.behave(ledger);

            assertThat(rpc.result("system.quorum.vote", "['a', 'd', 'v']")
                            .get("voted")
                            .booleanValue())
                    .isTrue();
        }
    }

    @Test
    void theFiftyFirstVoteOfAMinuteIsRefused() {
        try (RpcHarness rpc = new RpcHarness(directory).withLedger()) {
            rpc.result("system.register", "['a']");
            rpc.result("system.register", "['b']");
            for (int i = 0; i < 50; i++) {
                rpc.result("system.quorum.vote", "['a', 'd" + i + "', 'v']");
            }
            JsonNode error = rpc.error("system.quorum.vote", "['a', 'd', 'v']");
            assertThat(error.get("code").intValue()).isEqualTo(-32004);
            assertThat(error.at("/data/retryAfterMillis").longValue()).isBetween(59_999L, 60_001L);
            rpc.result("system.quorum.vote", "['b', 'd', 'v']");
            rpc.pass(Duration.ofMinutes(1));
            rpc.result("system.quorum.vote", "['a', 'd', 'v']");
        }
    }

    @Test
    void eachVoteOfABatchCountsTowardsTheRateLimit() {
        try (RpcHarness rpc = new RpcHarness(directory).withLedger()) {
            rpc.result("system.register", "['a']");
            String votes = IntStream.rangeClosed(0, 50)
                    .mapToObj(i -> "{'instanceId':'a','decision':'d" + i + "','value':'v'}")
                    .collect(Collectors.joining(",", "[[", "]]"));

            assertThat(rpc.result("system.batch.process", votes).findValues("error"))
                    .singleElement()
                    .satisfies(error -> assertThat(error.get("code").intValue()).isEqualTo(-32004));
        }
    }

    /** rpc.md: {@code --votes-per-minute}. */
    @Test
    void theRateLimitOfVotesIsConfigurable() {
        RpcConfig usual = RpcHarness.defaults();
        assertThat(usual.settings().get(DecisionsNodePlugin.VOTES_PER_MINUTE)).isEqualTo(50);
        RpcConfig three = RpcHarness.withSettings(Map.of("votes-per-minute", "3"));
        try (RpcHarness rpc = new RpcHarness(directory, three).withLedger()) {
            rpc.result("system.register", "['a']");
            for (int i = 0; i < 3; i++) {
                rpc.result("system.quorum.vote", "['a', 'd" + i + "', 'v']");
            }
            assertThat(rpc.error("system.quorum.vote", "['a', 'd', 'v']")
                            .get("code")
                            .intValue())
                    .isEqualTo(-32004);
        }
    }

    @Test
    void fiveFailuresOfTheNodeOpenTheCircuitAndOneProbeClosesIt() {
        try (RpcHarness rpc = new RpcHarness(directory).withLedger()) {
            rpc.result("system.register", "['a']");
            rpc.node.behave(transaction -> full());
            for (int i = 0; i < 5; i++) {
                rpc.error("system.quorum.vote", "['a', 'd', 'v']");
            }
            int submitted = rpc.node.submitted().size();
            JsonNode open = rpc.result("system.quorum.vote", "['a', 'd', 'v']");
            assertThat(open.get("voted").booleanValue()).isFalse();
            assertThat(open.get("quorumReached").booleanValue()).isFalse();
            assertThat(open.get("reason").stringValue()).isNotBlank();
            assertThat(rpc.node.submitted()).hasSize(submitted);
            rpc.withLedger();
            rpc.pass(Duration.ofSeconds(30));
            assertThat(rpc.result("system.quorum.vote", "['a', 'd', 'v']")
                            .get("voted")
                            .booleanValue())
                    .isTrue();
            assertThat(rpc.error("system.quorum.vote", "['a', 'd', 'v']")
                            .get("code")
                            .intValue())
                    .isEqualTo(-32000);
        }
    }

    @Test
    void mistakesOfClientsDoNotOpenTheCircuit() {
        try (RpcHarness rpc = new RpcHarness(directory).withLedger()) {
            rpc.result("system.register", "['a']");
            rpc.result("system.quorum.vote", "['a', 'd', 'v']");
            for (int i = 0; i < 10; i++) {
                assertThat(rpc.error("system.quorum.vote", "['a', 'd', 'v']")
                                .at("/data/code")
                                .stringValue())
                        .isEqualTo("ALREADY_VOTED");
            }
        }
    }

    @Test
    void waitingClientsDoNotBlockCallsSignedByTheNode() {
        RpcConfig.Calls calls = new RpcConfig.Calls(100, 2, 16, 3, Duration.ofSeconds(30), 10);
        try (RpcHarness rpc = new RpcHarness(directory, RpcHarness.defaults().withCalls(calls)).withLedger()) {
            rpc.result("system.register", "['a']");
            String batch = IntStream.range(0, 3)
                    .mapToObj(i -> "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"tx.wait\",\"params\":[\""
                            + ("0" + i).repeat(32) + "\",60000]}")
                    .collect(Collectors.joining(",", "[", "]"));
            CompletableFuture<JsonNode> held = CompletableFuture.supplyAsync(() -> rpc.answer(batch));
            while (rpc.node.waiting() < 3) {
                Thread.onSpinWait();
            }
            assertThat(rpc.error("tx.wait", "['" + "09".repeat(32) + "']")
                            .get("code")
                            .intValue())
                    .isEqualTo(-32005);
            for (int i = 0; i < 10; i++) {
                assertThat(rpc.result("system.quorum.vote", "['a', 'd" + i + "', 'v']")
                                .get("voted")
                                .booleanValue())
                        .isTrue();
            }
            assertThat(held).isNotDone();
        }
    }

    @Test
    void votesRejectedByTheOpenCircuitDoNotCountForTheRateLimit() {
        try (RpcHarness rpc = new RpcHarness(directory).withLedger()) {
            rpc.result("system.register", "['a']");
            rpc.node.behave(transaction -> full());
            for (int i = 0; i < 5; i++) {
                rpc.error("system.quorum.vote", "['a', 'd', 'v']");
            }
            for (int i = 0; i < 60; i++) {
                rpc.result("system.quorum.vote", "['a', 'd', 'v']");
            }
            rpc.withLedger();
            rpc.pass(Duration.ofSeconds(30));
            assertThat(rpc.result("system.quorum.vote", "['a', 'd', 'v']")
                            .get("voted")
                            .booleanValue())
                    .isTrue();
        }
    }

    @Test
    void aProbeThatEndsWithAnExceptionIsFollowedByAnother() {
        try (RpcHarness rpc = new RpcHarness(directory).withLedger()) {
            rpc.result("system.register", "['a']");
            AtomicInteger faults = new AtomicInteger();
            rpc.node.behave(transaction -> {
                if (faults.getAndIncrement() % 2 == 0) {
                    throw new IllegalStateException("a fault, made for this test");
                }
                throw new StackOverflowError("an error, made for this test");
            });
            for (int probe = 0; probe < 3; probe++) {
                for (int i = 0; i < (probe == 0 ? 5 : 1); i++) {
                    assertThat(rpc.error("system.quorum.vote", "['a', 'd', 'v']")
                                    .get("code")
                                    .intValue())
                            .isEqualTo(-32603);
                }
                assertThat(rpc.result("system.quorum.vote", "['a', 'd', 'v']")
                                .get("voted")
                                .booleanValue())
                        .as("the circuit is open")
                        .isFalse();
                rpc.pass(Duration.ofSeconds(30));
            }
            assertThat(rpc.result("system.batch.process", "[[{'instanceId':'a','decision':'d','value':'v'}]]")
                            .at("/results/0/error/code")
                            .intValue())
                    .as("a batch as the probe")
                    .isEqualTo(-32603);
            assertThat(faults).hasValue(8);
            rpc.pass(Duration.ofSeconds(30));
            rpc.withLedger();
            assertThat(rpc.result("system.quorum.vote", "['a', 'd', 'v']")
                            .get("voted")
                            .booleanValue())
                    .isTrue();
            assertThat(rpc.node.waiting()).isZero();
        }
    }

    @Test
    void anExceptionInOneVoteOfABatchDoesNotAffectTheOthers() {
        try (RpcHarness rpc = new RpcHarness(directory).withLedger()) {
            rpc.result("system.register", "['a']");
            FakeNode.Behaviour ledger = rpc.node.behaviour();
            AtomicInteger nth = new AtomicInteger();
            rpc.node.behave(transaction -> {
                if (nth.getAndIncrement() == 0) {
                    throw new IllegalStateException("a fault, made for this test");
                }
                return ledger.of(transaction);
            });
            JsonNode lines = rpc.result(
                            "system.batch.process",
                            "[[{'instanceId':'a','decision':'d','value':'v'},"
                                    + "{'instanceId':'a','decision':'e','value':'v'}]]")
                    .get("results");
            assertThat(lines.at("/0/voted").booleanValue()).isFalse();
            assertThat(lines.at("/0/error/code").intValue()).isEqualTo(-32603);
            assertThat(lines.at("/1/voted").booleanValue()).isTrue();
        }
    }

    @Test
    void keysSurviveARestart() {
        FakeNode node = new FakeNode();
        String key;
        try (RpcHarness rpc = new RpcHarness(directory, RpcHarness.defaults(), node).withLedger()) {
            key = rpc.result("system.register", "['a']").get("publicKey").stringValue();
        }
        try (RpcHarness rpc = new RpcHarness(directory, RpcHarness.defaults(), node)) {
            assertThat(rpc.result("system.register", "['a']").get("publicKey").stringValue())
                    .isEqualTo(key);
            assertThat(rpc.result("system.quorum.vote", "['a', 'd', 'v']")
                            .get("voted")
                            .booleanValue())
                    .isTrue();
        }
    }

    /** rpc.md: a vote's timeout starts when it is sent, since loading the keys may take longer. */
    @Test
    void theVotesOfABatchAreSentAfterAllKeysAreLoaded() {
        FakeNode chain = new FakeNode();
        List<Integer> waiting = new CopyOnWriteArrayList<>();
        List<FakeNode> watched = new CopyOnWriteArrayList<>();
        BlockStore store = (BlockStore) Proxy.newProxyInstance(
                BlockStore.class.getClassLoader(), new Class<?>[] {BlockStore.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("state")) {
                        watched.forEach(each -> waiting.add(each.waiting()));
                    }
                    return method.invoke(chain, arguments);
                });
        FakeNode node = FakeNode.of(chain.genesis(), store);
        watched.add(node);
        chain.execute(chain.chain());
        node.behave(chain.behaviour());
        try (RpcHarness rpc = new RpcHarness(directory, RpcHarness.defaults(), node)) {
            rpc.result("system.register", "['a']");
            waiting.clear();

            JsonNode lines = rpc.result(
                            "system.batch.process",
                            "[[{'instanceId':'a','decision':'d','value':'v'},"
                                    + "{'instanceId':'ghost','decision':'d','value':'v'},"
                                    + "{'instanceId':'a','decision':'e','value':'v'}]]")
                    .get("results");

            assertThat(waiting)
                    .as("the state is read for the error of the second vote, which has no key")
                    .isNotEmpty();
            assertThat(waiting).containsOnly(0);
            assertThat(lines.at("/0/voted").booleanValue()).isTrue();
            assertThat(lines.at("/1/error/code").intValue()).isEqualTo(-32006);
            assertThat(lines.at("/2/voted").booleanValue()).isTrue();
        }
    }

    /** rpc.md: five failed calls in a row open the circuit, and a batch is one call. */
    @Test
    void theCircuitCountsABatchAsOneCall() {
        try (RpcHarness rpc = new RpcHarness(directory).withLedger()) {
            rpc.result("system.register", "['a']");
            rpc.node.behave(transaction -> full());
            String six = IntStream.range(0, 6)
                    .mapToObj(i -> "{'instanceId':'a','decision':'d" + i + "','value':'v'}")
                    .collect(Collectors.joining(",", "[[", "]]"));
            for (int i = 0; i < 5; i++) {
                JsonNode lines = rpc.result("system.batch.process", six).get("results");
                assertThat(lines.findValuesAsString("txId"))
                        .as("all votes of batch %d were sent", i)
                        .hasSize(6);
            }
            int submitted = rpc.node.submitted().size();
            assertThat(rpc.result("system.batch.process", six)
                            .at("/results/0/reason")
                            .stringValue())
                    .isNotBlank();
            assertThat(rpc.node.submitted()).as("the circuit is open").hasSize(submitted);

            rpc.withLedger();
            rpc.pass(Duration.ofSeconds(60));
            JsonNode probe = rpc.result("system.batch.process", six).get("results");
            assertThat(probe.findValuesAsString("voted"))
                    .as("the probe is the whole batch")
                    .containsOnly("true");
        }
    }

    @Test
    void aBatchWithOneSuccessfulVoteDoesNotCountAsFailed() {
        try (RpcHarness rpc = new RpcHarness(directory).withLedger()) {
            rpc.result("system.register", "['a']");
            FakeNode.Behaviour ledger = rpc.node.behaviour();
            AtomicInteger nth = new AtomicInteger();
            rpc.node.behave(transaction -> nth.getAndIncrement() % 3 == 0 ? ledger.of(transaction) : full());
            for (int i = 0; i < 6; i++) {
                JsonNode lines = rpc.result(
                                "system.batch.process",
                                ("[[{'instanceId':'a','decision':'dN','value':'v'},"
                                                + "{'instanceId':'a','decision':'eN','value':'v'},"
                                                + "{'instanceId':'a','decision':'fN','value':'v'}]]")
                                        .replace("N", "" + i))
                        .get("results");
                assertThat(lines.at("/0/voted").booleanValue()).isTrue();
                assertThat(lines.at("/1/error/data/code").stringValue()).isEqualTo("MEMPOOL_FULL");
            }
        }
    }

    @Test
    void anExcessiveRateLimitIsRefused() {
        assertThatThrownBy(() -> NodeConfig.of(
                        RpcHarness.withSettings(Map.of("chain", "dev", "votes-per-minute", "1000001"))
                                .settings(),
                        Map.of()))
                .hasMessage("--votes-per-minute: must be at most 1000000");
    }
}
