package io.quorate.node.rpc;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.Signer;
import io.quorate.network.http.HttpLimits;
import io.quorate.network.http.SocketLimits;
import io.quorate.protocol.port.Application.Event;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** JSON-RPC over WebSocket at {@code /} (rpc.md; node-limits.md, HTTP). */
class SubscriptionTest {
    @TempDir
    Path directory;

    private static Event event(String name, String... fields) {
        TreeMap<String, String> sorted = new TreeMap<>();
        for (int i = 0; i < fields.length; i += 2) {
            sorted.put(fields[i], fields[i + 1]);
        }
        return new Event(name, sorted);
    }

    private static void seal(FakeNode node, Event... events) {
        node.seal(List.of(), List.of(), List.of(events));
    }

    @Test
    void callsAreAnsweredOverAWebSocket() {
        try (RpcHarness rpc = new RpcHarness(directory);
                TestSocket socket = new TestSocket(rpc.server.address())) {
            assertThat(socket.call("chain.head", "[]").at("/result/height").intValue())
                    .isZero();
            assertThat(socket.call("no.such", "[]").at("/error/code").intValue())
                    .isEqualTo(-32601);
            socket.send(
                    "[{\"jsonrpc\":\"2.0\",\"id\":7,\"method\":\"chain.head\"},{\"jsonrpc\":\"2.0\",\"method\":\"x\"}]");
            assertThat(socket.answer()).hasSize(1);
            socket.send("{");
            assertThat(socket.answer().at("/error/code").intValue()).isEqualTo(-32700);
        }
    }

    @Test
    void blocksAreSentInOrderStartingWithTheNext() {
        try (RpcHarness rpc = new RpcHarness(directory);
                TestSocket socket = new TestSocket(rpc.server.address())) {
            seal(rpc.node);
            JsonNode answer = socket.call("subscribe", "['blocks']");
            assertThat(answer.at("/result/fromHeight").intValue()).isEqualTo(2);
            assertThat(answer.at("/result/height").intValue()).isEqualTo(1);
            for (int height = 2; height < 300; height++) {
                seal(rpc.node);
            }
            for (int height = 2; height < 300; height++) {
                JsonNode received = socket.notification();
                assertThat(received.get("subscription")).isEqualTo(answer.at("/result/subscription"));
                assertThat(received.get("topic").stringValue()).isEqualTo("blocks");
                assertThat(received.get("height").intValue()).isEqualTo(height);
                assertThat(received.get("index").intValue()).isZero();
                assertThat(received.at("/event/id").stringValue()).hasSize(64);
            }
        }
    }

    /** node-limits.md, HTTP: subscriptions resume from a height. */
    @Test
    void aSubscriberThatReconnectsMissesNothing() {
        try (RpcHarness rpc = new RpcHarness(directory)) {
            for (int height = 1; height <= 500; height++) {
                seal(rpc.node, event("staking.set", "key", "d", "n", "" + height));
            }
            List<Integer> heights = new ArrayList<>();
            int from = 1;
            while (heights.size() < 500) {
                try (TestSocket socket = new TestSocket(rpc.server.address())) {
                    socket.call("subscribe", "{'topic':'events','module':'staking','fromHeight':" + from + "}");
                    for (int i = 0; i < 170 && heights.size() < 500; i++) {
                        heights.add(socket.notification().get("height").intValue());
                    }
                    from = heights.get(heights.size() - 1) + 1;
                }
            }
            assertThat(heights).isSorted().doesNotHaveDuplicates().hasSize(500).startsWith(1);
        }
    }

    @Test
    void aSubscriberOfAQuietTopicResumesFromItsProgressAfterPruning() {
        try (RpcHarness rpc = new RpcHarness(directory)) {
            long next = 1;
            try (TestSocket socket = new TestSocket(rpc.server.address())) {
                socket.call("subscribe", "{'topic':'events','module':'staking'}");
                seal(rpc.node, event("staking.set", "key", "before"));
                for (int height = 2; height <= 1_200; height++) {
                    seal(rpc.node);
                }
                // The clock stands still, so only the number of blocks causes these.
                while (next <= 1_100) {
                    next = socket.progress().get("nextHeight").longValue();
                }
                assertThat(socket.unread())
                        .as("the event came before the progress")
                        .isOne();
            }
            rpc.node.prune(1_100);
            seal(rpc.node, event("staking.set", "key", "after"));

            try (TestSocket socket = new TestSocket(rpc.server.address())) {
                assertThat(socket.call("subscribe", "{'topic':'events','module':'staking','fromHeight':1}")
                                .has("error"))
                        .isTrue();
                socket.call("subscribe", "{'topic':'events','module':'staking','fromHeight':" + next + "}");
                assertThat(socket.notification().at("/event/fields/key").stringValue())
                        .isEqualTo("after");
            }
        }
    }

    @Test
    void progressIsReportedEveryFiveSecondsEvenWithoutBlocks() {
        try (RpcHarness rpc = new RpcHarness(directory);
                TestSocket socket = new TestSocket(rpc.server.address())) {
            seal(rpc.node);
            socket.call("subscribe", "['evidence']");
            for (int i = 0; i < 2; i++) {
                rpc.pass(Duration.ofSeconds(5));
                assertThat(socket.progress())
                        .hasToString("{\"subscription\":\"1\",\"nextHeight\":2,\"height\":1,\"stale\":false}");
            }
        }
    }

    @Test
    void subscribersLearnThatTheNodeIsStaleAndThatItHasRecovered() {
        try (RpcHarness rpc = new RpcHarness(directory);
                TestSocket early = new TestSocket(rpc.server.address());
                TestSocket late = new TestSocket(rpc.server.address())) {
            early.call("subscribe", "{'topic':'events','module':'staking'}");

            rpc.node.becomeUnhealthy("it is cut off");
            late.call("subscribe", "{'topic':'events','module':'staking'}");
            assertThat(early.progress().get("stale").booleanValue()).isTrue();
            assertThat(late.progress().get("stale").booleanValue()).isTrue();

            rpc.node.becomeHealthy();
            assertThat(early.progress().get("stale").booleanValue()).isFalse();
        }
    }

    /** node-limits.md, HTTP: the error for a pruned height has the oldest available one. */
    @Test
    void subscribingFromAPrunedHeightIsRefusedWithTheOldestOne() {
        try (RpcHarness rpc = new RpcHarness(directory);
                TestSocket socket = new TestSocket(rpc.server.address())) {
            for (int height = 1; height <= 10; height++) {
                seal(rpc.node);
            }
            rpc.node.prune(6);

            JsonNode error = socket.call("subscribe", "{'topic':'blocks','fromHeight':5}")
                    .get("error");

            assertThat(error.get("code").intValue()).isEqualTo(-32602);
            assertThat(error.at("/data/parameter").stringValue()).isEqualTo("fromHeight");
            assertThat(error.get("message").stringValue())
                    .contains("must be at least 6: older blocks were pruned on this node");
            assertThat(socket.call("subscribe", "{'topic':'blocks','fromHeight':6}")
                            .at("/result/fromHeight")
                            .intValue())
                    .isEqualTo(6);
            for (int height = 6; height <= 10; height++) {
                assertThat(socket.notification().get("height").intValue()).isEqualTo(height);
            }
        }
    }

    @Test
    void whilePruningIsUnderWayClientsAreToldTheHeightAtWhichItWillEnd() {
        try (RpcHarness rpc = new RpcHarness(directory);
                TestSocket socket = new TestSocket(rpc.server.address())) {
            for (int height = 1; height <= 10; height++) {
                seal(rpc.node);
            }
            rpc.node.pruningTarget = 8;
            rpc.node.prune(3);

            assertThat(socket.call("chain.head", "[]")
                            .at("/result/oldestHeight")
                            .intValue())
                    .isEqualTo(8);
            assertThat(socket.call("subscribe", "['blocks',1]")
                            .at("/error/message")
                            .stringValue())
                    .contains("must be at least 8");
        }
    }

    @Test
    void aSubscriberWhoseNextBlockIsPrunedIsDisconnectedWithTheOldestHeight() {
        HttpLimits longTimeout =
                HttpLimits.DEFAULT.withSockets(SocketLimits.DEFAULT.withTimeout(Duration.ofMinutes(10)));
        try (RpcHarness rpc = new RpcHarness(directory, RpcHarness.defaults().withHttp(longTimeout));
                TestSocket slow = new TestSocket(rpc.server.address())) {
            slow.call("subscribe", "{'topic':'events','module':'staking'}");
            slow.stopReading();
            int blocks = 300; // 12 MB, which is more than the kernel buffers
            Event[] each = new Event[10];
            for (int i = 0; i < each.length; i++) {
                each[i] = event("staking.set", "key", "d", "value", "x".repeat(4_000));
            }
            for (int block = 0; block < blocks; block++) {
                seal(rpc.node, each);
            }
            rpc.node.prune(blocks);

            slow.resumeReading();

            assertThat(slow.awaitClose()).isEqualTo(1008);
            assertThat(slow.closeReason()).isEqualTo("blocks were pruned: resubscribe from height " + blocks);
        }
    }

    @Test
    void evidenceFinalityAndTransactionsOfOneSenderAreSent() {
        try (RpcHarness rpc = new RpcHarness(directory).withLedger();
                TestSocket socket = new TestSocket(rpc.server.address())) {
            String alice = DevelopmentKeys.ALICE.operator().publicKey().toHex();
            String bob = DevelopmentKeys.BOB.operator().publicKey().toHex();
            String finality = socket.call("subscribe", "['finality']")
                    .at("/result/subscription")
                    .stringValue();
            String mine = socket.call(
                            "subscribe",
                            "{'topic':'transactions','sender':'" + alice.toUpperCase(java.util.Locale.ROOT) + "'}")
                    .at("/result/subscription")
                    .stringValue();
            socket.call("subscribe", "{'topic':'transactions','sender':'" + bob + "'}");
            String evidence = socket.call("subscribe", "['evidence']")
                    .at("/result/subscription")
                    .stringValue();
            String txId = rpc.result("kv.put", "['k','v']").get("txId").stringValue();
            seal(rpc.node, event("validator.slashed", "name", "bob", "penalty", "5"));

            Map<String, JsonNode> received = new TreeMap<>();
            while (received.size() < 3) {
                JsonNode one = socket.notification();
                received.put(one.get("subscription").stringValue(), one);
            }
            assertThat(received.keySet()).containsExactlyInAnyOrder(finality, mine, evidence);
            assertThat(of(received, mine).at("/event/txId").stringValue()).isEqualTo(txId);
            assertThat(of(received, mine).at("/event/ok").booleanValue()).isTrue();
            assertThat(of(received, evidence).at("/event/name").stringValue()).isEqualTo("validator.slashed");
            assertThat(of(received, evidence).at("/event/validator").stringValue())
                    .isEqualTo("bob");
            assertThat(of(received, evidence).at("/event/penalty").intValue()).isEqualTo(5);
            assertThat(of(received, finality).get("height").intValue()).isEqualTo(2);
            assertThat(of(received, finality).at("/event/signers")).isEqualTo(RpcHarness.parse("[0,2]"));
        }
    }

    private static JsonNode of(Map<String, JsonNode> received, String subscription) {
        return Optional.ofNullable(received.get(subscription)).orElseThrow();
    }

    @Test
    void anEndedSubscriptionGetsNoNotifications() {
        try (RpcHarness rpc = new RpcHarness(directory);
                TestSocket socket = new TestSocket(rpc.server.address())) {
            socket.call("subscribe", "['blocks']");
            String second = socket.call("subscribe", "['blocks']")
                    .at("/result/subscription")
                    .stringValue();
            assertThat(socket.call("unsubscribe", "['1']")
                            .at("/result/unsubscribed")
                            .booleanValue())
                    .isTrue();
            assertThat(socket.call("unsubscribe", "['1']")
                            .at("/result/unsubscribed")
                            .booleanValue())
                    .isFalse();
            seal(rpc.node);
            seal(rpc.node);
            assertThat(socket.notification().get("subscription").stringValue()).isEqualTo(second);
            assertThat(socket.notification().get("subscription").stringValue()).isEqualTo(second);
        }
    }

    @Test
    void theErrorForAnInvalidSubscriptionNamesTheParameter() {
        try (RpcHarness rpc = new RpcHarness(directory);
                TestSocket socket = new TestSocket(rpc.server.address())) {
            String[][] rows = {
                {"['weather']", "topic"},
                {"['transactions']", "sender"},
                {"{'topic':'transactions','sender':'00'}", "sender"},
                {"{'topic':'blocks','sender':'" + "00".repeat(32) + "'}", "sender"},
                {"{'topic':'blocks','module':'kv'}", "module"},
                {"{'topic':'events','module':'kv'}", "module"},
                {"{'topic':'blocks','fromHeight':-1}", "fromHeight"},
            };
            for (String[] row : rows) {
                JsonNode error = socket.call("subscribe", row[0]).get("error");
                assertThat(error.at("/data/parameter").stringValue()).as(row[0]).isEqualTo(row[1]);
            }
            assertThat(rpc.error("subscribe", "['blocks']").get("code").intValue())
                    .as("over HTTP")
                    .isEqualTo(-32009);
        }
    }

    @Test
    void subscriptionsAreLimitedAndEndWithTheirConnection() {
        RpcConfig.Subscriptions few = new RpcConfig.Subscriptions(2, 3, 1 << 20, Duration.ofSeconds(10));
        try (RpcHarness rpc = new RpcHarness(directory, RpcHarness.defaults().withSubscriptions(few))) {
            try (TestSocket first = new TestSocket(rpc.server.address());
                    TestSocket second = new TestSocket(rpc.server.address())) {
                first.call("subscribe", "['blocks']");
                first.call("subscribe", "['blocks']");
                assertThat(first.call("subscribe", "['blocks']")
                                .at("/error/code")
                                .intValue())
                        .isEqualTo(-32010);
                second.call("subscribe", "['blocks']");
                JsonNode over = second.call("subscribe", "['blocks']");
                assertThat(over.at("/error/message").stringValue()).contains("3");
                first.call("unsubscribe", "['1']");
                assertThat(second.call("subscribe", "['blocks']").has("result")).isTrue();
            }
            try (TestSocket third = new TestSocket(rpc.server.address())) {
                JsonNode answer = third.call("subscribe", "['blocks']");
                while (answer.has("error")) { // until the node has noticed that the other connections are closed
                    answer = third.call("subscribe", "['blocks']");
                }
                assertThat(third.call("subscribe", "['blocks']").has("result")).isTrue();
            }
        }
    }

    /** node-limits.md, HTTP: slow subscribers are disconnected. */
    @Test
    @Tag("full")
    void aSubscriberThatDoesNotReadIsDisconnectedWithoutAffectingOthers() throws IOException {
        RpcConfig.Subscriptions shortTimeout = new RpcConfig.Subscriptions(2, 2, 64 << 10, Duration.ofSeconds(5));
        HttpLimits longTimeout =
                HttpLimits.DEFAULT.withSockets(SocketLimits.DEFAULT.withTimeout(Duration.ofMinutes(10)));
        RpcConfig config = RpcHarness.defaults().withSubscriptions(shortTimeout).withHttp(longTimeout);
        try (RpcHarness rpc = new RpcHarness(directory, config);
                Socket slow = subscribe(rpc.server.address(), "staking");
                TestSocket quick = new TestSocket(rpc.server.address())) {
            quick.call("subscribe", "{'topic':'events','module':'staking'}");
            int blocks = 1_000;
            Event[] each = new Event[10];
            Arrays.fill(each, event("staking.set", "key", "d", "value", "x".repeat(4_000)));
            for (int block = 0; block < blocks; block++) {
                seal(rpc.node, each);
            }
            for (int i = 0; i < blocks * each.length; i++) {
                JsonNode received = quick.notification();
                assertThat(received.get("height").intValue()).isEqualTo(1 + i / each.length);
                assertThat(received.get("index").intValue()).isEqualTo(i % each.length);
            }
            assertThat(quick.call("subscribe", "['blocks']").has("error"))
                    .as("the limit of two is reached")
                    .isTrue();
            // The timeout starts when the feed notices the full queue, which may be only now.
            do {
                rpc.pass(Duration.ofSeconds(6));
                seal(rpc.node);
            } while (quick.call("subscribe", "['blocks']").has("error"));
            assertThat(readToTheEnd(slow)).isLessThan(4_000L * blocks * each.length);
        }
    }

    /** Subscribes over a plain socket, since WebSocket clients read ahead. Reads the response, and nothing after it. */
    private static Socket subscribe(InetSocketAddress node, String module) throws IOException {
        Socket socket = new Socket(node.getAddress(), node.getPort());
        socket.setSoTimeout(30_000);
        OutputStream out = socket.getOutputStream();
        out.write(upgrade("localhost", "").getBytes(US_ASCII));
        StringBuilder head = new StringBuilder();
        while (!head.toString().endsWith("\r\n\r\n")) {
            head.append((char) socket.getInputStream().read());
        }
        String call =
                "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"subscribe\",\"params\":{\"topic\":\"events\",\"module\":\""
                        + module + "\"}}";
        out.write(new byte[] {(byte) 0x81, (byte) (0x80 | call.length()), 0, 0, 0, 0}); // text, masked with zeros
        out.write(call.getBytes(US_ASCII));
        // Without this wait, the subscription could begin after the blocks that the test adds next.
        byte[] header = socket.getInputStream().readNBytes(2);
        assertThat(new String(socket.getInputStream().readNBytes(header[1]), US_ASCII))
                .contains("\"subscription\"");
        return socket;
    }

    /** Counts the bytes received until the other side closes or resets the connection. */
    private static long readToTheEnd(Socket socket) throws IOException {
        long bytes = 0;
        byte[] buffer = new byte[1 << 16];
        try {
            for (int read = 0; read >= 0; read = socket.getInputStream().read(buffer)) {
                bytes += read;
            }
        } catch (SocketException reset) {
            assertThat(reset).hasMessageContaining("reset");
        }
        return bytes;
    }

    @Test
    void aMessageOverTheLimitEndsTheConnection() {
        HttpLimits small = HttpLimits.DEFAULT.withSockets(
                new SocketLimits(10_000, 4, 1 << 20, 1 << 20, 2, Duration.ofSeconds(20), Duration.ofSeconds(10)));
        try (RpcHarness rpc = new RpcHarness(directory, RpcHarness.defaults().withHttp(small))) {
            try (TestSocket socket = new TestSocket(rpc.server.address())) {
                String call = "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"chain.head\"}";
                socket.send(call + " ".repeat(10_000 - call.length()));
                assertThat(socket.answer().has("result")).isTrue();
                socket.send(call + " ".repeat(10_001 - call.length()));
                assertThat(socket.awaitClose()).isEqualTo(1009);
            }
        }
    }

    @Test
    void theNumberOfWebSocketsIsLimited() {
        HttpLimits small = HttpLimits.DEFAULT.withSockets(
                new SocketLimits(10_000, 4, 1 << 20, 1 << 20, 2, Duration.ofSeconds(20), Duration.ofSeconds(10)));
        try (RpcHarness rpc = new RpcHarness(directory, RpcHarness.defaults().withHttp(small));
                TestSocket first = new TestSocket(rpc.server.address());
                TestSocket second = new TestSocket(rpc.server.address())) {
            assertThat(rpc.raw(upgrade("localhost", "")))
                    .hasValueSatisfying(line -> assertThat(line).contains(" 503 "));
            assertThat(first.call("chain.head", "[]").has("result")).isTrue();
            assertThat(second.call("chain.head", "[]").has("result")).isTrue();
        }
    }

    @Test
    void callsBeyondTheInFlightLimitAreAnsweredLater() {
        HttpLimits few = HttpLimits.DEFAULT.withSockets(
                new SocketLimits(10_000, 2, 1 << 20, 1 << 20, 2, Duration.ofSeconds(20), Duration.ofSeconds(10)));
        try (RpcHarness rpc = new RpcHarness(directory, RpcHarness.defaults().withHttp(few));
                TestSocket socket = new TestSocket(rpc.server.address())) {
            for (int id = 0; id < 100; id++) {
                socket.send("{\"jsonrpc\":\"2.0\",\"id\":" + id + ",\"method\":\"chain.head\"}");
            }
            Set<Integer> answered = new HashSet<>();
            for (int id = 0; id < 100; id++) {
                answered.add(socket.answer().get("id").intValue());
            }
            assertThat(answered).hasSize(100);
        }
    }

    @Test
    void aClientThatDoesNotAnswerPingsIsDisconnected() throws Exception {
        HttpLimits eager = HttpLimits.DEFAULT.withSockets(
                new SocketLimits(10_000, 4, 1 << 20, 1 << 20, 4, Duration.ofMillis(200), Duration.ofSeconds(10)));
        try (RpcHarness rpc = new RpcHarness(directory, RpcHarness.defaults().withHttp(eager));
                TestSocket living = new TestSocket(rpc.server.address());
                Socket silent = new Socket(
                        rpc.server.address().getAddress(), rpc.server.address().getPort())) {
            silent.setSoTimeout(30_000);
            silent.getOutputStream().write(upgrade("localhost", "").getBytes(StandardCharsets.US_ASCII));
            String all = new String(silent.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
            assertThat(all).startsWith("HTTP/1.1 101").endsWith("ping timeout");
            // The other client got the same pings and answered them.
            assertThat(living.call("chain.head", "[]").has("result")).isTrue();
        }
    }

    private static String upgrade(String host, String more) {
        return "GET / HTTP/1.1\r\nHost: " + host + "\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n"
                + "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n" + more + "\r\n";
    }

    /** rpc-access.md, Who may call: a foreign web page cannot control a local node. */
    @Test
    void foreignWebPagesCannotOpenAWebSocket() {
        try (RpcHarness rpc = new RpcHarness(directory)) {
            assertThat(rpc.raw(upgrade("localhost", ""))).contains("HTTP/1.1 101 Switching Protocols");
            assertThat(rpc.raw(upgrade("localhost:9944", "Origin: http://localhost:9944\r\n")))
                    .contains("HTTP/1.1 101 Switching Protocols");
            assertThat(rpc.raw(upgrade("localhost", "Origin: http://evil.example\r\n")))
                    .contains("HTTP/1.1 403 Forbidden");
            assertThat(rpc.raw(upgrade("localhost", "Origin: null\r\n"))).contains("HTTP/1.1 403 Forbidden");
            assertThat(rpc.raw(upgrade("evil.example", ""))).contains("HTTP/1.1 403 Forbidden");
        }
    }

    @Test
    void webSocketsNeedTheTokenToo() {
        RpcConfig.Access access = RpcHarness.requiring("secret");
        try (RpcHarness rpc = new RpcHarness(directory, RpcHarness.defaults().withAccess(access))) {
            assertThat(rpc.raw(upgrade("localhost", ""))).contains("HTTP/1.1 401 Unauthorized");
            assertThatThrownBy(() -> new TestSocket(rpc.server.address())).hasMessageContaining("Handshake");
            try (TestSocket socket = new TestSocket(rpc.server.address(), Map.of("Authorization", "Bearer secret"))) {
                assertThat(socket.call("chain.head", "[]").has("result")).isTrue();
            }
        }
    }

    @Test
    void invalidHandshakesAreRefused() {
        try (RpcHarness rpc = new RpcHarness(directory)) {
            String good = upgrade("localhost", "");
            assertThat(rpc.raw(good.replace("Sec-WebSocket-Version: 13", "Sec-WebSocket-Version: 99")))
                    .hasValueSatisfying(line -> assertThat(line).contains(" 426 "));
            assertThat(rpc.raw(good.replace("Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n", "")))
                    .hasValueSatisfying(line -> assertThat(line).contains(" 400 "));
            assertThat(rpc.raw(good.replace("GET / ", "GET /health ")))
                    .hasValueSatisfying(line -> assertThat(line).contains(" 200 "));
            // Without the upgrade header, the path is the dashboard.
            assertThat(rpc.raw("GET / HTTP/1.1\r\nHost: localhost\r\n\r\n"))
                    .hasValueSatisfying(line -> assertThat(line).contains(" 200 "));
            assertThat(rpc.raw(good.replace("GET / ", "GET /dashboard/main.js ")))
                    .hasValueSatisfying(line -> assertThat(line).contains(" 200 "));
        }
    }

    @Test
    void failedHandshakesReleaseTheirSlot() {
        HttpLimits small = HttpLimits.DEFAULT.withSockets(
                new SocketLimits(10_000, 4, 1 << 20, 1 << 20, 2, Duration.ofSeconds(20), Duration.ofSeconds(10)));
        try (RpcHarness rpc = new RpcHarness(directory, RpcHarness.defaults().withHttp(small))) {
            String good = upgrade("localhost", "");
            for (int i = 0; i < 5; i++) {
                for (String version : List.of("", "Sec-WebSocket-Version: 0\r\n", "Sec-WebSocket-Version: 8\r\n")) {
                    assertThat(rpc.raw(good.replace("Sec-WebSocket-Version: 13\r\n", version)))
                            .as(version)
                            .hasValueSatisfying(line -> assertThat(line).contains(" 426 "));
                }
                assertThat(rpc.raw(good.replace("Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n", "")))
                        .hasValueSatisfying(line -> assertThat(line).contains(" 400 "));
            }
            try (TestSocket first = new TestSocket(rpc.server.address());
                    TestSocket second = new TestSocket(rpc.server.address())) {
                assertThat(first.call("chain.head", "[]").has("result")).isTrue();
                assertThat(second.call("chain.head", "[]").has("result")).isTrue();
            }
        }
    }

    /** A client that never got a subscription's id could not end it. */
    @Test
    void aSubscriptionEndsIfItsResponseCannotBeSent() {
        RpcConfig.Subscriptions two = new RpcConfig.Subscriptions(2, 2, 1 << 20, Duration.ofSeconds(10));
        HttpLimits small = HttpLimits.DEFAULT.withSockets(
                new SocketLimits(10_000, 4, 16_000, 1 << 20, 2, Duration.ofSeconds(20), Duration.ofSeconds(10)));
        RpcConfig config = RpcHarness.defaults().withSubscriptions(two).withHttp(small);
        try (RpcHarness rpc = new RpcHarness(directory, config);
                TestSocket socket = new TestSocket(rpc.server.address())) {
            String notification = "{\"jsonrpc\":\"2.0\",\"method\":\"subscribe\",\"params\":[\"blocks\"]}";
            String lengthy = "{\"jsonrpc\":\"2.0\",\"id\":2,\"method\":\"rpc.discover\"}";
            String call = notification.replace("{", "{\"id\":1,");
            for (int i = 0; i < 3; i++) {
                socket.send("[" + notification + "," + notification + "," + lengthy + "," + call + "]");
                JsonNode answers = socket.answer();
                assertThat(answers).hasSize(2);
                assertThat(answers.at("/1/error/code").intValue()).isEqualTo(-32005);
            }
            assertThat(socket.call("subscribe", "['blocks']").has("result")).isTrue();
            assertThat(socket.call("subscribe", "['blocks']").has("result")).isTrue();
        }
    }

    @Test
    void notificationsStartOnlyAfterTheSubscriptionsOwnResponse() {
        try (RpcHarness rpc = new RpcHarness(directory);
                TestSocket socket = new TestSocket(rpc.server.address())) {
            Signer signer = DevelopmentKeys.DAVE.operator().signer();
            Transaction.Draft draft = new Transaction.Draft(
                    FakeNode.CHAIN,
                    signer.publicKey(),
                    new Transaction.Salt(1, 2),
                    new BlockTime(60_000),
                    List.of(new byte[1]));
            Transaction transaction = draft.signed(signer.sign(draft.signingBytes()));
            // The response to the subscription is delayed by the other call of its batch.
            socket.send("[{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"subscribe\",\"params\":[\"blocks\"]},"
                    + "{\"jsonrpc\":\"2.0\",\"id\":2,\"method\":\"tx.wait\",\"params\":[\"" + transaction.id()
                    + "\",60000]}]");
            while (rpc.node.waiting() == 0) {
                Thread.onSpinWait();
            }
            seal(rpc.node);
            for (int i = 0; i < 20; i++) {
                assertThat(socket.call("chain.head", "[]").has("result")).isTrue();
            }
            assertThat(socket.unread()).as("notifications before the answer").isZero();
            rpc.node.seal(
                    List.of(transaction),
                    List.of(new TransactionResult.Failed(transaction.id(), 0, "kv", "NOT_OWNER", new byte[0])));
            assertThat(socket.answer().at("/0/result/fromHeight").intValue()).isEqualTo(1);
            assertThat(socket.notification().get("height").intValue()).isEqualTo(1);
            assertThat(socket.notification().get("height").intValue()).isEqualTo(2);
        }
    }

    @Test
    void garbageAfterTheHandshakeEndsTheConnection() throws Exception {
        try (RpcHarness rpc = new RpcHarness(directory)) {
            for (String garbage :
                    List.of("\u0081\u0005hello", "\u00c1\u0000", "\u0083\u0080abcd", "\u0081\u00ff\u007f\u00ff")) {
                try (Socket socket = new Socket(
                        rpc.server.address().getAddress(), rpc.server.address().getPort())) {
                    socket.setSoTimeout(30_000);
                    socket.getOutputStream().write(upgrade("localhost", "").getBytes(StandardCharsets.US_ASCII));
                    String head = "";
                    while (!head.endsWith("\r\n\r\n")) {
                        int next = socket.getInputStream().read();
                        assertThat(next).as(head).isNotNegative();
                        head += (char) next;
                    }
                    assertThat(head).startsWith("HTTP/1.1 101");
                    socket.getOutputStream().write(garbage.getBytes(StandardCharsets.ISO_8859_1));
                    socket.getOutputStream().write(new byte[16]);
                    // At most a close frame comes before the end.
                    byte[] rest = socket.getInputStream().readAllBytes();
                    assertThat(rest.length == 0 || rest[0] == (byte) 0x88).isTrue();
                }
            }
            assertThat(rpc.result("chain.head", "[]").get("height").intValue()).isZero();
        }
    }
}
