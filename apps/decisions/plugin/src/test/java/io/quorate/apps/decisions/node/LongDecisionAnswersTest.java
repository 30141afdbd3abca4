package io.quorate.apps.decisions.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.modules.ballots.Commitment;
import io.quorate.network.http.HttpLimits;
import io.quorate.network.http.SocketLimits;
import io.quorate.node.rpc.FakeNode;
import io.quorate.node.rpc.RpcHarness;
import io.quorate.node.rpc.TestSocket;
import io.quorate.protocol.types.Bytes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The longest answers about decisions fit into a response, or are replaced by an error that tells the outcome. */
class LongDecisionAnswersTest {
    private static final int MANY = 100;
    private static final String NONCE = "07".repeat(Commitment.NONCE_BYTES);

    @TempDir
    Path directory;

    /** A value of maximum length whose characters are all escaped in JSON, by six bytes each. */
    private static String value(int number) {
        return "\u0001".repeat(4_093) + String.format(Locale.ROOT, "%03d", number);
    }

    private static ObjectNode object() {
        return RpcHarness.JSON.createObjectNode();
    }

    private static JsonNode result(JsonNode answer) {
        assertThat(answer.has("result")).as(shortened(answer)).isTrue();
        return answer.get("result");
    }

    private static String shortened(JsonNode answer) {
        String text = answer.toString();
        return text.substring(0, Math.min(text.length(), 300));
    }

    private static JsonNode call(RpcHarness rpc, String method, ObjectNode params) {
        ObjectNode call = object().put("jsonrpc", "2.0").put("id", 1).put("method", method);
        call.set("params", params);
        return result(rpc.answer(call.toString()));
    }

    /** A hundred different values give votes, commitments and a tally of maximum length. */
    @Test
    @Tag("full")
    void theLongestDecisionFitsIntoAWebSocketResponse() {
        try (RpcHarness rpc = new RpcHarness(directory).withLedger();
                TestSocket socket = new TestSocket(rpc.server.address())) {
            long now = System.currentTimeMillis();
            call(
                    rpc,
                    "system.quorum.open",
                    object().put("decision", "d")
                            .put("ballot", "secret")
                            .put("quorum", "plurality")
                            .put("totalInstances", MANY)
                            .put("commitDeadlineMillis", now + 600_000)
                            .put("revealDeadlineMillis", now + 6_000_000));
            for (int i = 0; i < MANY; i++) {
                call(rpc, "system.register", object().put("instanceId", "i" + i));
                String commitment = Commitment.of(
                                FakeNode.CHAIN,
                                "d",
                                "alice/i" + i,
                                value(i),
                                Bytes.of(HexFormat.of().parseHex(NONCE)))
                        .toHex();
                call(
                        rpc,
                        "system.quorum.commit",
                        object().put("instanceId", "i" + i).put("decision", "d").put("commitment", commitment));
            }
            rpc.node.pass(Duration.ofMinutes(11));
            JsonNode last = object();
            for (int i = 0; i < MANY; i++) {
                ObjectNode reveal = object().put("instanceId", "i" + i)
                        .put("decision", "d")
                        .put("value", value(i))
                        .put("nonce", NONCE);
                last = i < MANY - 1
                        ? call(rpc, "system.quorum.reveal", reveal)
                        : result(socket.call("system.quorum.reveal", reveal.toString()));
            }
            assertThat(last.at("/decision/voteCount").intValue()).isEqualTo(MANY);
            assertThat(last.at("/decision/status").stringValue()).isEqualTo("DECIDED");
            assertThat(last.get("txId").stringValue()).hasSize(64);
            assertThat(last.toString().length()).isLessThan(2 << 20);

            // The following pages have the remaining votes, each once.
            List<String> voters = new ArrayList<>();
            int pages = 0;
            for (int offset = 0; offset >= 0; pages++) {
                JsonNode page = result(socket.call("system.get_state", "{'decision':'d','offset':" + offset + "}"))
                        .get("decision");
                voters.addAll(page.get("votes").findValuesAsString("instanceId"));
                assertThat(page.get("commits")).hasSameSizeAs(page.get("votes"));
                assertThat(page.get("tallyCount").intValue()).isEqualTo(MANY);
                assertThat(page.get("tally")).isNotEmpty();
                offset = page.path("nextOffset").asInt(-1);
            }
            assertThat(pages).isGreaterThan(1);
            assertThat(voters).hasSize(MANY).doesNotHaveDuplicates();
        }
    }

    @Test
    void theLongestBatchResultFitsIntoAWebSocketResponse() {
        try (RpcHarness rpc = new RpcHarness(directory).withLedger();
                TestSocket socket = new TestSocket(rpc.server.address())) {
            for (int i = 0; i < 4; i++) {
                call(rpc, "system.register", object().put("instanceId", "i" + i));
            }
            ArrayNode votes = RpcHarness.JSON.createArrayNode();
            for (int i = 0; i < MANY; i++) {
                call(
                        rpc,
                        "system.quorum.vote",
                        object().put("instanceId", "i" + i / 50)
                                .put("decision", "d" + i)
                                .put("value", value(i))
                                .put("totalInstances", 2));
                // With two votes, the value of the first one wins.
                votes.addObject()
                        .put("instanceId", "i" + (2 + i / 50))
                        .put("decision", "d" + i)
                        .put("value", "x");
            }

            JsonNode results = result(socket.call(
                            "system.batch.process", object().set("votes", votes).toString()))
                    .get("results");

            assertThat(results).hasSize(MANY);
            for (JsonNode line : results) {
                assertThat(line.get("voted").booleanValue()).as(shortened(line)).isTrue();
                assertThat(line.get("quorumReached").booleanValue()).isTrue();
                assertThat(line.get("txId").stringValue()).hasSize(64);
            }
            assertThat(results.at("/0/finalDecision").stringValue()).isEqualTo(value(0));
        }
    }

    /** The call succeeded, so the error that replaces its long response has the transaction's id. */
    @Test
    void theErrorForATooLongResponseHasTheTransactionId() {
        HttpLimits small = HttpLimits.DEFAULT.withSockets(
                new SocketLimits(30_000, 4, 16_000, 1 << 20, 2, Duration.ofSeconds(20), Duration.ofSeconds(10)));
        try (RpcHarness rpc = new RpcHarness(directory, RpcHarness.defaults().withHttp(small)).withLedger();
                TestSocket socket = new TestSocket(rpc.server.address())) {
            socket.call("system.register", "['a']");
            // The vote decides, so its result repeats the long value.
            ObjectNode vote = object().put("jsonrpc", "2.0").put("id", 1).put("method", "system.quorum.vote");
            vote.putObject("params")
                    .put("instanceId", "a")
                    .put("decision", "d")
                    .put("value", value(0))
                    .put("totalInstances", 1);
            socket.send(vote.toString());
            JsonNode answer = socket.answer();

            assertThat(answer.at("/error/code").intValue()).isEqualTo(-32005);
            assertThat(answer.at("/error/data/final").booleanValue()).isTrue();
            assertThat(answer.at("/error/data/txId").stringValue())
                    .isEqualTo(rpc.node.submitted().get(1).id().toString());
        }
    }
}
