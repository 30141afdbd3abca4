package io.quorate.system.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.version.BuildInfo;
import io.quorate.cli.CommandResult;
import io.quorate.node.cluster.Await;
import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.system.support.Programs;
import io.quorate.system.support.Rpc;
import io.quorate.system.support.Shell;
import io.quorate.system.support.TestPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Tests the JSON-RPC of three nodes as an application developer uses it (rpc.md). */
@TestInstance(Lifecycle.PER_CLASS)
class HttpTest {
    @AutoClose
    private InProcessCluster cluster;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        cluster = InProcessCluster.in(directory)
                .validators("alice", "bob", "charlie")
                .start();
    }

    private Rpc at(String node) {
        return new Rpc(cluster.node(node));
    }

    private void register(String node, String instance) throws InterruptedException {
        JsonNode result = at(node).result("system.register", Map.of("instanceId", instance));
        assertThat(result.path("registered").asBoolean()).isTrue();
        assertThat(result.path("publicKey").asString()).hasSize(64);
        assertThat(result.path("height").asLong()).isPositive();
    }

    private static Map<String, Object> vote(String instance, String decision, String value) {
        Map<String, Object> parameters = new LinkedHashMap<>();
        parameters.put("instanceId", instance);
        parameters.put("decision", decision);
        parameters.put("value", value);
        return parameters;
    }

    /** The error of a call that must fail. Checks that the nodes still run. */
    private JsonNode error(String node, String method, Map<String, ?> parameters)
            throws IOException, InterruptedException {
        JsonNode answer = at(node).answer(method, parameters);
        assertThat(answer.has("result")).as(answer.toString()).isFalse();
        assertNodesRun();
        return answer.path("error");
    }

    private void assertNodesRun() throws InterruptedException {
        for (ClusterNode node : cluster.nodes()) {
            assertThat(new Rpc(node).height()).isPositive();
            assertThat(node.node().failure()).isNotDone();
        }
    }

    @Test
    void theMetricsCountTheActivePowerAndGossipDuplicates() throws Exception {
        ClusterNode alice = cluster.node("alice");
        Await.until("a quorum that is heard, and a vote that arrives after its quorum", cluster::toString, () -> {
            cluster.awaitBlocks(1);
            return alice.metric("consensus_active_power").orElseThrow()
                            >= alice.metric("consensus_quorum_power").orElseThrow()
                    && alice.metric("gossip_duplicates_total").orElse(0) > 0;
        });
    }

    @Test
    void theSettingVotesPerMinuteLimitsTheVotesOfAnInstance(@TempDir Path directory) throws Exception {
        try (InProcessCluster limited = InProcessCluster.in(directory)
                .validators("alice")
                .setting("votes-per-minute", "2")
                .start()) {
            Rpc node = new Rpc(limited.node("alice"));
            node.result("system.register", Map.of("instanceId", "a"));
            node.result("system.quorum.vote", vote("a", "first", "yes"));
            node.result("system.quorum.vote", vote("a", "second", "yes"));

            JsonNode error =
                    node.answer("system.quorum.vote", vote("a", "third", "yes")).path("error");

            assertThat(error.path("code").asInt()).isEqualTo(-32004);
            assertThat(error.at("/data/retryAfterMillis").asLong()).isBetween(1L, 60_001L);
        }
    }

    @Test
    void threeInstancesOnThreeNodesDecide() throws Exception {
        register("alice", "pay-1");
        register("bob", "pay-2");
        register("charlie", "pay-3");

        JsonNode first = at("alice").result("system.quorum.vote", vote("pay-1", "release-7", "ship"));
        JsonNode second = at("bob").result("system.quorum.vote", vote("pay-2", "release-7", "ship"));
        JsonNode third = at("charlie").answer("system.quorum.vote", vote("pay-3", "release-7", "hold"));

        // ledger.md: 3 -> 2
        assertThat(first.path("voted").asBoolean()).isTrue();
        assertThat(first.path("quorumReached").asBoolean()).isFalse();
        assertThat(first.has("finalDecision")).isFalse();
        assertThat(first.path("voteCount").asInt()).isEqualTo(1);
        assertThat(first.path("txId").asString()).hasSize(64);
        assertThat(second.path("voted").asBoolean()).isTrue();
        assertThat(second.path("quorumReached").asBoolean()).isTrue();
        assertThat(second.path("finalDecision").asString()).isEqualTo("ship");
        assertThat(second.path("voteCount").asInt()).isEqualTo(2);
        assertThat(second.path("height").asLong())
                .isGreaterThanOrEqualTo(first.path("height").asLong());
        assertThat(third.path("error").path("data").path("code").asString())
                .as(third.toString())
                .isEqualTo("DECISION_CLOSED");
        cluster.assertSameChain();
        for (ClusterNode node : cluster.nodes()) {
            JsonNode state = new Rpc(node).result("system.get_state", Map.of("decision", "release-7"));
            assertThat(state.toString()).contains("\"ship\"").contains("pay-1", "pay-2");
        }
    }

    @Test
    void theValueWithTheMostVotesWins() throws Exception {
        register("alice", "tie-1");
        register("bob", "tie-2");
        register("charlie", "tie-3");

        Map<String, Object> of4 = vote("tie-1", "colour", "red");
        of4.put("totalInstances", 4);
        at("alice").result("system.quorum.vote", of4);
        at("bob").result("system.quorum.vote", vote("tie-2", "colour", "blue"));
        JsonNode third = at("charlie").result("system.quorum.vote", vote("tie-3", "colour", "blue"));

        // ledger.md: 4 -> 3
        assertThat(third.path("voteCount").asInt()).isEqualTo(3);
        assertThat(third.path("quorumReached").asBoolean()).isTrue();
        assertThat(third.path("finalDecision").asString()).isEqualTo("blue");
    }

    @Test
    void aSecondVoteIsRefused() throws Exception {
        register("alice", "twice");
        at("alice").result("system.quorum.vote", vote("twice", "once-only", "yes"));

        for (String value : List.of("yes", "no")) {
            JsonNode error = error("alice", "system.quorum.vote", vote("twice", "once-only", value));

            assertThat(error.path("code").asInt()).isEqualTo(-32000);
            assertThat(error.path("data").path("code").asString()).isEqualTo("ALREADY_VOTED");
            assertThat(error.path("message").asString()).contains("twice").contains("voted");
        }
    }

    @Test
    void theErrorForAnUnknownInstanceNamesSystemRegister() throws Exception {
        JsonNode error = error("bob", "system.quorum.vote", vote("nobody", "anything", "yes"));

        assertThat(error.path("code").asInt()).isEqualTo(-32006);
        assertThat(error.path("data").path("code").asString()).isEqualTo("NOT_REGISTERED");
        assertThat(error.path("message").asString()).contains("nobody").contains("system.register");
    }

    @Test
    void theErrorForAnInstanceOfAnotherNodeSaysWhereToVote() throws Exception {
        register("alice", "at-alice");
        cluster.assertSameChain();

        JsonNode error = error("bob", "system.quorum.vote", vote("alice/at-alice", "anything", "yes"));

        assertThat(error.path("code").asInt()).isEqualTo(-32006);
        assertThat(error.path("message").asString()).contains("at-alice").contains("vote where it was registered");
        JsonNode taken = error("bob", "system.register", Map.of("instanceId", "alice/at-alice"));
        assertThat(taken.path("data").path("code").asString()).isEqualTo("FOREIGN_NAME");
    }

    @ParameterizedTest
    @CsvSource({"0", "-1", "1001", "9223372036854775807"})
    void aBadTotalIsRefusedWithItsRange(long total) throws Exception {
        Map<String, Object> parameters = vote("whoever", "anything", "yes");
        parameters.put("totalInstances", total);

        JsonNode error = error("alice", "system.quorum.vote", parameters);

        assertThat(error.path("code").asInt()).isEqualTo(-32602);
        assertThat(error.path("message").asString()).contains("totalInstances").contains("between 1 and 1000");
    }

    @Test
    void aTotalThatDiffersFromTheFirstVoteIsAMismatch() throws Exception {
        register("alice", "five-1");
        register("bob", "five-2");
        Map<String, Object> first = vote("five-1", "of-five", "yes");
        first.put("totalInstances", 5);
        at("alice").result("system.quorum.vote", first);
        Map<String, Object> second = vote("five-2", "of-five", "yes");
        second.put("totalInstances", 4);

        JsonNode error = error("bob", "system.quorum.vote", second);

        assertThat(error.path("code").asInt()).isEqualTo(-32000);
        assertThat(error.path("data").path("code").asString()).isEqualTo("RULES_MISMATCH");
        assertThat(error.path("message").asString()).contains("was fixed at 5");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            system.quorum.vote | totalInstances | three | must be an integer
            system.quorum.vote | instanceId     | a b   | instanceId
            system.quorum.vote | instanceID     | a     | expected instanceId, decision, value, totalInstances
            """)
    void aBadParameterIsNamed(String method, String name, String value, String message) throws Exception {
        Map<String, Object> parameters = vote("someone", "anything", "yes");
        parameters.put(name, value);

        JsonNode error = error("alice", method, parameters);

        assertThat(error.path("code").asInt()).isEqualTo(-32602);
        assertThat(error.path("data").path("parameter").asString()).isEqualTo(name);
        assertThat(error.path("message").asString()).contains(message);
    }

    @Test
    void aMissingParameterIsNamed() throws Exception {
        JsonNode error = error("alice", "system.register", Map.of());

        assertThat(error.path("code").asInt()).isEqualTo(-32602);
        assertThat(error.path("message").asString()).contains("instanceId").contains("is required");
    }

    @Test
    void malformedJsonIsReportedAsAParseError() throws Exception {
        JsonNode answer = at("alice").post("{\"jsonrpc\": \"2.0\", \"method\":").json();

        assertThat(answer.path("error").path("code").asInt()).isEqualTo(-32700);
        assertThat(answer.path("error").path("message").asString()).containsIgnoringCase("JSON");
        assertThat(answer.path("id").isNull()).isTrue();
        assertNodesRun();
    }

    @Test
    void theErrorForAnUnknownMethodSuggestsTheNearestOne() throws Exception {
        JsonNode error = error("alice", "system.quorum.vot", Map.of());

        assertThat(error.path("code").asInt()).isEqualTo(-32601);
        assertThat(error.path("message").asString())
                .contains("system.quorum.vot")
                .contains("\"system.quorum.vote\"?");
    }

    @Test
    void theErrorForATooLongBodyNamesTheLimit() throws Exception {
        Rpc.Answer answer = at("alice").post("\"" + "x".repeat(2 << 20) + "\"");

        assertThat(answer.status()).isEqualTo(413);
        assertThat(answer.body()).contains("1048576 bytes");
        assertNodesRun();
    }

    @Test
    void healthAndReadySucceedOnHealthyNodes() throws Exception {
        for (ClusterNode node : cluster.nodes()) {
            // A node is healthy only after it has seen a new final block.
            for (String path : List.of("/health", "/ready")) {
                new Rpc(node).awaitStatus(path, 200);
            }
        }
    }

    @Test
    void theRpcWorksWithCurl(@TempDir Path directory) throws Exception {
        Path curl = Programs.require("curl", "apt-get install curl");
        String[] nodes = {"alice", "bob", "charlie"};
        for (int i = 0; i < nodes.length; i++) {
            String registered =
                    curl(directory, curl, nodes[i], Rpc.body("system.register", Map.of("instanceId", "curl-" + i)));
            assertThat(registered).contains("\"registered\":true");
        }
        curl(directory, curl, "alice", Rpc.body("system.quorum.vote", vote("curl-0", "by-curl", "go")));

        String decided = curl(directory, curl, "bob", Rpc.body("system.quorum.vote", vote("curl-1", "by-curl", "go")));
        String malformed = curl(directory, curl, "bob", "{");
        String tooLong = curl(directory, curl, "bob", "\"" + "x".repeat(2 << 20) + "\"");

        assertThat(decided).contains("\"finalDecision\":\"go\"");
        assertThat(malformed).contains("-32700");
        assertThat(tooLong).contains("1048576 bytes");
        assertNodesRun();
    }

    /** Like the command in the README, but with the body from standard input. */
    private String curl(Path directory, Path curl, String node, String body) throws Exception {
        String url = at(node).url().toString();
        Programs.Ran ran = Programs.run(
                directory, body, List.of(curl.toString(), "-sS", "--noproxy", "*", url, "--data-binary", "@-"));
        assertThat(ran.status()).as(ran.toString()).isZero();
        return ran.out();
    }

    @Test
    void aDefaultNodeAnswersOnTheLoopbackOfIpv6() {
        Assumptions.assumeTrue(TestPorts.hasIp6(), "this machine has no ::1");

        CommandResult result = CommandResult.of(
                "instance",
                "register",
                "by-ipv6",
                "--rpc",
                "http://[::1]:" + cluster.node("alice").rpcPort());

        assertThat(result.status()).as(result.toString()).isZero();
    }

    @Test
    void healthProbeWithAnUnlistedHostNameGetsNoDetails(@TempDir Path directory) throws Exception {
        Programs.Ran ran = Shell.in(directory)
                .run("curl -s -H Host:rebound.example " + at("alice").url().resolve("/health"));

        assertThat(ran.out()).matches("\\{\"healthy\":(true|false)}\\s*");
    }

    private CommandResult command(String line) {
        return CommandResult.of((line + " --rpc " + at("alice").url()).split(" "));
    }

    @Test
    void theStatusOfTheGateTellsTheOutcome() throws Exception {
        register("alice", "gate-1");
        register("alice", "gate-2");
        at("alice").result("system.quorum.vote", vote("gate-1", "gated", "go"));
        assertThat(command("gate gated --any-rules --expect go --timeout 0s").status())
                .isEqualTo(3);

        at("alice").result("system.quorum.vote", vote("gate-2", "gated", "go"));

        CommandResult passed = command("gate gated --any-rules --expect go --timeout 1m");
        assertThat(passed.status()).isZero();
        assertThat(passed.out()).contains("gate-1", "gate-2");
        assertThat(command("gate gated --any-rules --expect stop --timeout 1m").status())
                .isEqualTo(1);
    }

    @Test
    void statusAndPeersShowTheOtherValidators() throws Exception {
        Await.until(
                "bob as a peer",
                () -> command("peers").toString(),
                () -> command("peers").out().contains("\nbob "));
        assertThat(command("peers").out())
                .containsSubsequence("\nbob ", BuildInfo.CURRENT.version(), BuildInfo.CURRENT.commit());

        assertThat(command("status").out()).contains("\n  alice ", "\n  bob ", "\n  charlie ");
    }
}
