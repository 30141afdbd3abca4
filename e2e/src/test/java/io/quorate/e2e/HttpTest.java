package io.quorate.e2e;

import static io.quorate.crypto.keystore.DevelopmentKeys.ALICE;
import static io.quorate.crypto.keystore.DevelopmentKeys.BOB;
import static io.quorate.crypto.keystore.DevelopmentKeys.CHARLIE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.api.version.BuildInfo;
import io.quorate.cli.CommandResult;
import io.quorate.crypto.keystore.DevelopmentKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the JSON-RPC of three nodes as an application developer uses it (rpc.md). */
@TestInstance(Lifecycle.PER_CLASS)
class HttpTest {
    private TestNetwork testNetwork = new TestNetwork(Path.of(""), "local");

    @BeforeAll
    void start() throws Exception {
        testNetwork = SharedNodes.local();
    }

    private Rpc at(DevelopmentKeys node) {
        return testNetwork.client(testNetwork.member(node));
    }

    private void register(DevelopmentKeys node, String instance) throws InterruptedException {
        JsonNode result = at(node).result("system.register", Map.of("instanceId", instance));
        assertThat(result.path("registered").asBoolean()).isTrue();
        assertThat(result.path("publicKey").asText()).hasSize(64);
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
    private JsonNode error(DevelopmentKeys node, String method, Map<String, ?> parameters)
            throws IOException, InterruptedException {
        JsonNode answer = at(node).answer(method, parameters);
        assertThat(answer.has("result")).as(answer.toString()).isFalse();
        assertNodesRun();
        return answer.path("error");
    }

    private void assertNodesRun() throws InterruptedException {
        for (Member member : testNetwork.members()) {
            assertThat(testNetwork.height(member)).isPositive();
            assertThat(testNetwork.process(member).isAlive()).isTrue();
            assertThat(testNetwork.process(member).err()).isEmpty();
        }
    }

    /** The value of a metric without labels. */
    private double metric(Member member, String name) throws InterruptedException {
        try {
            return new Rpc(member.metrics())
                    .get("/metrics")
                    .body()
                    .lines()
                    .filter(line -> line.startsWith(name + " "))
                    .mapToDouble(line -> Double.parseDouble(line.substring(name.length() + 1)))
                    .findFirst()
                    .orElseThrow();
        } catch (IOException e) {
            throw new AssertionError(testNetwork.toString(), e);
        }
    }

    @Test
    void theMetricsCountTheActivePowerAndGossipDuplicates() throws Exception {
        Member alice = testNetwork.member(ALICE);
        Await.until(
                "a quorum to be heard, and a vote to come when its quorum is there",
                testNetwork::toString,
                () -> metric(alice, "consensus_active_power") >= metric(alice, "consensus_quorum_power")
                        && metric(alice, "gossip_duplicates_total") > 0);
    }

    @Test
    void threeInstancesOnThreeNodesDecide() throws Exception {
        register(ALICE, "pay-1");
        register(BOB, "pay-2");
        register(CHARLIE, "pay-3");

        JsonNode first = at(ALICE).result("system.quorum.vote", vote("pay-1", "release-7", "ship"));
        JsonNode second = at(BOB).result("system.quorum.vote", vote("pay-2", "release-7", "ship"));
        JsonNode third = at(CHARLIE).answer("system.quorum.vote", vote("pay-3", "release-7", "hold"));

        // ledger.md: 3 -> 2
        assertThat(first.path("voted").asBoolean()).isTrue();
        assertThat(first.path("quorumReached").asBoolean()).isFalse();
        assertThat(first.has("finalDecision")).isFalse();
        assertThat(first.path("voteCount").asInt()).isEqualTo(1);
        assertThat(first.path("txId").asText()).hasSize(64);
        assertThat(second.path("voted").asBoolean()).isTrue();
        assertThat(second.path("quorumReached").asBoolean()).isTrue();
        assertThat(second.path("finalDecision").asText()).isEqualTo("ship");
        assertThat(second.path("voteCount").asInt()).isEqualTo(2);
        assertThat(second.path("height").asLong())
                .isGreaterThanOrEqualTo(first.path("height").asLong());
        assertThat(third.path("error").path("data").path("code").asText())
                .as(third.toString())
                .isEqualTo("DECISION_CLOSED");
        for (Member member : testNetwork.members()) {
            testNetwork.awaitHeight(member, second.path("height").asLong());
            JsonNode state = testNetwork.client(member).result("system.get_state", Map.of("decision", "release-7"));
            assertThat(state.toString()).contains("\"ship\"").contains("pay-1", "pay-2");
        }
    }

    @Test
    void theValueWithTheMostVotesWins() throws Exception {
        register(ALICE, "tie-1");
        register(BOB, "tie-2");
        register(CHARLIE, "tie-3");

        Map<String, Object> of4 = vote("tie-1", "colour", "red");
        of4.put("totalInstances", 4);
        at(ALICE).result("system.quorum.vote", of4);
        at(BOB).result("system.quorum.vote", vote("tie-2", "colour", "blue"));
        JsonNode third = at(CHARLIE).result("system.quorum.vote", vote("tie-3", "colour", "blue"));

        // ledger.md: 4 -> 3
        assertThat(third.path("voteCount").asInt()).isEqualTo(3);
        assertThat(third.path("quorumReached").asBoolean()).isTrue();
        assertThat(third.path("finalDecision").asText()).isEqualTo("blue");
    }

    @Test
    void aSecondVoteIsRefused() throws Exception {
        register(ALICE, "twice");
        at(ALICE).result("system.quorum.vote", vote("twice", "once-only", "yes"));

        for (String value : List.of("yes", "no")) {
            JsonNode error = error(ALICE, "system.quorum.vote", vote("twice", "once-only", value));

            assertThat(error.path("code").asInt()).isEqualTo(-32000);
            assertThat(error.path("data").path("code").asText()).isEqualTo("ALREADY_VOTED");
            assertThat(error.path("message").asText()).contains("twice").contains("voted");
        }
    }

    @Test
    void theErrorForAnUnknownInstanceNamesSystemRegister() throws Exception {
        JsonNode error = error(BOB, "system.quorum.vote", vote("nobody", "anything", "yes"));

        assertThat(error.path("code").asInt()).isEqualTo(-32006);
        assertThat(error.path("data").path("code").asText()).isEqualTo("NOT_REGISTERED");
        assertThat(error.path("message").asText()).contains("nobody").contains("system.register");
    }

    @Test
    void theErrorForAnInstanceOfAnotherNodeSaysWhereToVote() throws Exception {
        register(ALICE, "at-alice");
        JsonNode head = at(ALICE).result("chain.head", Map.of());
        testNetwork.awaitHeight(testNetwork.member(BOB), head.path("height").asLong());

        JsonNode error = error(BOB, "system.quorum.vote", vote("at-alice", "anything", "yes"));

        assertThat(error.path("code").asInt()).isEqualTo(-32006);
        assertThat(error.path("message").asText()).contains("at-alice").contains("vote where it was registered");
        JsonNode taken = error(BOB, "system.register", Map.of("instanceId", "at-alice"));
        assertThat(taken.path("data").path("code").asText()).isEqualTo("INSTANCE_TAKEN");
    }

    @ParameterizedTest
    @CsvSource({"0", "-1", "1001", "9223372036854775807"})
    void aBadTotalIsRefusedWithItsRange(long total) throws Exception {
        Map<String, Object> parameters = vote("whoever", "anything", "yes");
        parameters.put("totalInstances", total);

        JsonNode error = error(ALICE, "system.quorum.vote", parameters);

        assertThat(error.path("code").asInt()).isEqualTo(-32602);
        assertThat(error.path("message").asText()).contains("totalInstances").contains("between 1 and 1000");
    }

    @Test
    void aTotalThatDiffersFromTheFirstVoteIsAMismatch() throws Exception {
        register(ALICE, "five-1");
        register(BOB, "five-2");
        Map<String, Object> first = vote("five-1", "of-five", "yes");
        first.put("totalInstances", 5);
        at(ALICE).result("system.quorum.vote", first);
        Map<String, Object> second = vote("five-2", "of-five", "yes");
        second.put("totalInstances", 4);

        JsonNode error = error(BOB, "system.quorum.vote", second);

        assertThat(error.path("code").asInt()).isEqualTo(-32000);
        assertThat(error.path("data").path("code").asText()).isEqualTo("RULES_MISMATCH");
        assertThat(error.path("message").asText()).contains("was fixed at 5");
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

        JsonNode error = error(ALICE, method, parameters);

        assertThat(error.path("code").asInt()).isEqualTo(-32602);
        assertThat(error.path("data").path("parameter").asText()).isEqualTo(name);
        assertThat(error.path("message").asText()).contains(message);
    }

    @Test
    void aMissingParameterIsNamed() throws Exception {
        JsonNode error = error(ALICE, "system.register", Map.of());

        assertThat(error.path("code").asInt()).isEqualTo(-32602);
        assertThat(error.path("message").asText()).contains("instanceId").contains("is required");
    }

    @Test
    void malformedJsonIsReportedAsAParseError() throws Exception {
        JsonNode answer = at(ALICE).post("{\"jsonrpc\": \"2.0\", \"method\":").json();

        assertThat(answer.path("error").path("code").asInt()).isEqualTo(-32700);
        assertThat(answer.path("error").path("message").asText()).containsIgnoringCase("JSON");
        assertThat(answer.path("id").isNull()).isTrue();
        assertNodesRun();
    }

    @Test
    void theErrorForAnUnknownMethodSuggestsTheNearestOne() throws Exception {
        JsonNode error = error(ALICE, "system.quorum.vot", Map.of());

        assertThat(error.path("code").asInt()).isEqualTo(-32601);
        assertThat(error.path("message").asText()).contains("system.quorum.vot").contains("\"system.quorum.vote\"?");
    }

    @Test
    void theErrorForATooLongBodyNamesTheLimit() throws Exception {
        Rpc.Answer answer = at(ALICE).post("\"" + "x".repeat(2 << 20) + "\"");

        assertThat(answer.status()).isEqualTo(413);
        assertThat(answer.body()).contains("1048576 bytes");
        assertNodesRun();
    }

    @Test
    void healthAndReadySucceedOnHealthyNodes() throws Exception {
        for (Member member : testNetwork.members()) {
            // A node is healthy only after it has seen a new final block.
            for (String path : List.of("/health", "/ready")) {
                testNetwork.awaitStatus(member, path, 200);
            }
        }
    }

    @Test
    void theRpcWorksWithCurl(@TempDir Path directory) throws Exception {
        Path curl = Programs.require("curl", "apt-get install curl");
        DevelopmentKeys[] nodes = {ALICE, BOB, CHARLIE};
        for (int i = 0; i < nodes.length; i++) {
            String registered =
                    curl(directory, curl, nodes[i], Rpc.body("system.register", Map.of("instanceId", "curl-" + i)));
            assertThat(registered).contains("\"registered\":true");
        }
        curl(directory, curl, ALICE, Rpc.body("system.quorum.vote", vote("curl-0", "by-curl", "go")));

        String decided = curl(directory, curl, BOB, Rpc.body("system.quorum.vote", vote("curl-1", "by-curl", "go")));
        String malformed = curl(directory, curl, BOB, "{");
        String tooLong = curl(directory, curl, BOB, "\"" + "x".repeat(2 << 20) + "\"");

        assertThat(decided).contains("\"finalDecision\":\"go\"");
        assertThat(malformed).contains("-32700");
        assertThat(tooLong).contains("1048576 bytes");
        assertNodesRun();
    }

    /** Like the command in the README, but with the body from standard input. */
    private String curl(Path directory, Path curl, DevelopmentKeys node, String body) throws Exception {
        String url = at(node).url().toString();
        Programs.Ran ran = Programs.run(
                directory, body, List.of(curl.toString(), "-sS", "--noproxy", "*", url, "--data-binary", "@-"));
        assertThat(ran.status()).as(ran.toString()).isZero();
        return ran.out();
    }

    @Test
    void aDefaultNodeAnswersOnTheLoopbackOfIpv6() {
        Assumptions.assumeTrue(ListenTest.hasIp6(), "this machine has no ::1");

        CommandResult result = CommandResult.of(
                "register",
                "by-ipv6",
                "--rpc",
                "http://[::1]:" + testNetwork.member(ALICE).rpc());

        assertThat(result.status()).as(result.toString()).isZero();
    }

    @Test
    void aProbeUnderAForeignNameLearnsNoDetails(@TempDir Path directory) throws Exception {
        Programs.Ran ran = Shell.in(directory)
                .run("curl -s -H Host:rebound.example " + at(ALICE).url().resolve("/health"));

        assertThat(ran.out()).matches("\\{\"healthy\":(true|false)}\\s*");
    }

    private CommandResult command(String line) {
        return CommandResult.of((line + " --rpc " + at(ALICE).url()).split(" "));
    }

    @Test
    void theStatusOfTheGateTellsTheOutcome() throws Exception {
        register(ALICE, "gate-1");
        register(ALICE, "gate-2");
        at(ALICE).result("system.quorum.vote", vote("gate-1", "gated", "go"));
        assertThat(command("gate gated --any-rules --expect go --timeout 0s").status())
                .isEqualTo(3);

        at(ALICE).result("system.quorum.vote", vote("gate-2", "gated", "go"));

        CommandResult passed = command("gate gated --any-rules --expect go --timeout 1m");
        assertThat(passed.status()).isZero();
        assertThat(passed.out()).contains("gate-1", "gate-2");
        assertThat(command("gate gated --any-rules --expect stop --timeout 1m").status())
                .isEqualTo(1);
    }

    @Test
    void topAndPeersShowTheOtherValidators() throws Exception {
        Await.until(
                "bob as a peer",
                () -> command("peers").toString(),
                () -> command("peers").out().contains("\nbob "));
        assertThat(command("peers").out())
                .containsSubsequence("\nbob ", BuildInfo.CURRENT.version(), BuildInfo.CURRENT.commit());

        assertThat(command("top").out()).contains("self", "\nbob ", "\ncharlie ");
    }
}
