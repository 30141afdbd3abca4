package io.quorate.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.network.http.HttpLimits;
import io.quorate.network.http.PortInUseException;
import io.quorate.network.transport.Clocks;
import io.quorate.node.health.NodeSigning;
import io.quorate.node.rpc.methods.InstanceKeys;
import io.quorate.node.rpc.server.RpcServer;
import io.quorate.protocol.replica.Lag;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

class RpcHttpTest {
    private static final String HEAD = "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"chain.head\"}";

    @TempDir
    Path directory;

    private static String post(String host, String more, String body) {
        return "POST / HTTP/1.1\r\nHost: " + host + "\r\n" + more + "Content-Length: " + body.length() + "\r\n\r\n"
                + body;
    }

    @Test
    void aCallIsAnsweredAsJson() {
        try (RpcHarness rpc = new RpcHarness(directory)) {
            HttpResponse<String> response = rpc.post(HEAD);
            assertThat(response.statusCode()).isEqualTo(200);
            assertThat(response.headers().firstValue("content-type")).contains("application/json");
            assertThat(RpcHarness.parse(response.body()).at("/result/height").intValue())
                    .isZero();
        }
    }

    @Test
    void notificationsGetNoContent() {
        try (RpcHarness rpc = new RpcHarness(directory)) {
            HttpResponse<String> response = rpc.post("{\"jsonrpc\":\"2.0\",\"method\":\"chain.head\"}");
            assertThat(response.statusCode()).isEqualTo(204);
            assertThat(response.body()).isEmpty();
        }
    }

    @Test
    void aValidatorIsNotReadyBeforeItSigns() {
        try (RpcHarness rpc = new RpcHarness(directory)) {
            for (NodeSigning state : List.of(NodeSigning.AWAITING_QUORUM, NodeSigning.DOPPELGANGER_CHECK)) {
                rpc.node.signing(state);
                assertThat(rpc.get("/health").statusCode()).isEqualTo(200);
                assertThat(rpc.get("/ready").statusCode()).isEqualTo(503);
            }
            rpc.node.signing(NodeSigning.NO_VALIDATOR);
            assertThat(rpc.get("/ready").statusCode()).isEqualTo(200);
        }
    }

    @Test
    void healthReportsTheReasonWhenTheNodeIsUnhealthy() {
        try (RpcHarness rpc = new RpcHarness(directory)) {
            assertThat(rpc.get("/health").statusCode()).isEqualTo(200);
            assertThat(rpc.get("/ready").statusCode()).isEqualTo(200);
            rpc.node.silence(DevelopmentKeys.BOB.consensus().publicKey(), Duration.ofSeconds(20));
            assertThat(rpc.get("/health").body()).contains("\"notVoting\":[\"bob\"]");
            rpc.node.startCatchUp(9);
            assertThat(rpc.get("/health").statusCode()).isEqualTo(200);
            HttpResponse<String> notReady = rpc.get("/ready");
            assertThat(notReady.statusCode()).isEqualTo(503);
            assertThat(notReady.body()).contains("height 9");
            rpc.node.becomeUnhealthy("no finality for 30 s");
            HttpResponse<String> unhealthy = rpc.get("/health?verbose");
            assertThat(unhealthy.statusCode()).isEqualTo(503);
            assertThat(RpcHarness.parse(unhealthy.body()).get("reason").stringValue())
                    .isEqualTo("no finality for 30 s");
            assertThat(rpc.answer(HEAD).has("result")).isTrue();
        }
    }

    @Test
    void aNodeIsLiveWhileItIsNeitherHealthyNorReady() {
        try (RpcHarness rpc = new RpcHarness(directory)) {
            rpc.node.becomeUnhealthy("no finality for 30 s");

            assertThat(rpc.get("/health").statusCode()).isEqualTo(503);
            assertThat(rpc.get("/ready").statusCode()).isEqualTo(503);
            assertThat(rpc.get("/live").statusCode()).isEqualTo(200);
        }
    }

    @Test
    void otherPathsAndVerbsAreRefused() {
        try (RpcHarness rpc = new RpcHarness(directory)) {
            assertThat(rpc.get("/nowhere").statusCode()).isEqualTo(404);
            HttpResponse<String> put =
                    rpc.send(rpc.request("/").PUT(BodyPublishers.noBody()).build());
            assertThat(put.statusCode()).isEqualTo(405);
            assertThat(put.headers().firstValue("allow")).contains("GET, HEAD, POST, OPTIONS");
            HttpRequest delete = rpc.request("/health").DELETE().build();
            assertThat(rpc.send(delete).statusCode()).isEqualTo(405);
            assertThat(rpc.send(delete).headers().firstValue("allow")).contains("GET, HEAD, OPTIONS");
        }
    }

    @Test
    void aBodyOverTheLimitIsRefusedBeforeItIsRead() {
        try (RpcHarness rpc = new RpcHarness(directory)) {
            // Only the head is sent, so the server must answer without waiting for the body.
            String head = "POST / HTTP/1.1\r\nHost: localhost\r\nContent-Length: 1048577\r\n\r\n";
            assertThat(rpc.raw(head))
                    .hasValueSatisfying(line -> assertThat(line).contains(" 413 "));
            String chunk = "10000\r\n" + "a".repeat(0x10000) + "\r\n";
            String chunked =
                    "POST / HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n\r\n" + chunk.repeat(17);
            assertThat(rpc.raw(chunked))
                    .hasValueSatisfying(line -> assertThat(line).contains(" 413 "));
            assertThat(rpc.post(HEAD + " ".repeat((1 << 20) - HEAD.length())).statusCode())
                    .isEqualTo(200);
            assertThat(rpc.post(HEAD + " ".repeat((1 << 20) - HEAD.length() + 1))
                            .statusCode())
                    .isEqualTo(413);
        }
    }

    @Test
    void expectContinueIsRefusedForATooLongBody() {
        try (RpcHarness rpc = new RpcHarness(directory)) {
            String head = "POST / HTTP/1.1\r\nHost: localhost\r\nExpect: 100-continue\r\nContent-Length: ";
            assertThat(rpc.raw(head + "10\r\n\r\n")).contains("HTTP/1.1 100 Continue");
            assertThat(rpc.raw(head + "9999999\r\n\r\n"))
                    .hasValueSatisfying(line -> assertThat(line).contains(" 413 "));
        }
    }

    @Test
    void onlyLoopbackHostNamesAreServedByDefault() {
        try (RpcHarness rpc = new RpcHarness(directory)) {
            for (String host : List.of("localhost", "LOCALHOST:9944", "127.0.0.1:1", "[::1]:9944")) {
                assertThat(rpc.raw(post(host, "", HEAD))).as(host).contains("HTTP/1.1 200 OK");
            }
            for (String host : List.of(
                    "evil.example",
                    "evil.example:9944",
                    "127.0.0.1.evil.example",
                    "localhost.evil.example",
                    "127.0.0.2",
                    "",
                    "[::1",
                    "10.0.0.1")) {
                assertThat(rpc.raw(post(host, "", HEAD))).as(host).contains("HTTP/1.1 403 Forbidden");
            }
            assertThat(rpc.raw("POST / HTTP/1.1\r\nContent-Length: 0\r\n\r\n")).contains("HTTP/1.1 403 Forbidden");
            assertThat(rpc.raw(post("localhost\r\nHost: evil.example", "", HEAD)))
                    .hasValueSatisfying(line -> assertThat(line).containsPattern(" 40[03] "));
        }
    }

    @Test
    void aConfiguredNameIsServed() {
        RpcConfig.Access access = RpcConfig.Access.development().allowing(Set.of("node.example"), Set.of());
        try (RpcHarness rpc = new RpcHarness(directory, RpcHarness.defaults().withAccess(access))) {
            assertThat(rpc.raw(post("node.example:9944", "", HEAD))).contains("HTTP/1.1 200 OK");
            assertThat(rpc.raw(post("other.example", "", HEAD))).contains("HTTP/1.1 403 Forbidden");
        }
    }

    @Test
    void foreignWebPagesAreRefused() {
        try (RpcHarness rpc = new RpcHarness(directory)) {
            for (String origin : List.of("http://evil.example", "null", "http://localhost:1")) {
                assertThat(rpc.raw(post("localhost:9944", "Origin: " + origin + "\r\n", HEAD)))
                        .as(origin)
                        .contains("HTTP/1.1 403 Forbidden");
            }
            assertThat(rpc.raw(post("localhost:9944", "Origin: http://localhost:9944\r\n", HEAD)))
                    .contains("HTTP/1.1 200 OK");
            HttpResponse<String> preflight = rpc.send(rpc.request("/")
                    .method("OPTIONS", BodyPublishers.noBody())
                    .header("Origin", "http://evil.example")
                    .build());
            assertThat(preflight.statusCode()).isEqualTo(403);
            assertThat(preflight.headers().firstValue("access-control-allow-origin"))
                    .isEmpty();
        }
    }

    @Test
    void aConfiguredOriginMayCall() {
        RpcConfig.Access access = RpcConfig.Access.development().allowing(Set.of(), Set.of("https://good.example"));
        try (RpcHarness rpc = new RpcHarness(directory, RpcHarness.defaults().withAccess(access))) {
            HttpResponse<String> preflight = rpc.send(rpc.request("/")
                    .method("OPTIONS", BodyPublishers.noBody())
                    .header("Origin", "https://good.example")
                    .build());
            assertThat(preflight.statusCode()).isEqualTo(204);
            HttpResponse<String> call = rpc.send(rpc.request("/")
                    .POST(BodyPublishers.ofString(HEAD))
                    .header("Origin", "https://good.example")
                    .build());
            assertThat(call.statusCode()).isEqualTo(200);
            assertThat(call.headers().firstValue("access-control-allow-origin")).contains("https://good.example");
        }
    }

    @Test
    void aConfiguredTokenIsRequired() {
        RpcConfig.Access access = RpcHarness.requiring("secret");
        try (RpcHarness rpc = new RpcHarness(directory, RpcHarness.defaults().withAccess(access))) {
            assertThat(rpc.post(HEAD).statusCode()).isEqualTo(401);
            assertThat(rpc.post(HEAD).body()).startsWith("a bearer token is required");
            HttpRequest outdated = rpc.request("/")
                    .header("Authorization", "Bearer old")
                    .POST(BodyPublishers.ofString(HEAD))
                    .build();
            assertThat(rpc.send(outdated).body()).startsWith("invalid token");
            assertThat(rpc.get("/health").body()).doesNotContain("height");
            assertThat(rpc.raw(post("localhost", "Authorization: Bearer wrong\r\n", HEAD)))
                    .contains("HTTP/1.1 401 Unauthorized");
            assertThat(rpc.raw(post("localhost", "Authorization: Bearer secret\r\n", HEAD)))
                    .contains("HTTP/1.1 200 OK");
            assertThat(rpc.get("/health").statusCode()).isEqualTo(200);
            assertThat(access.toString()).doesNotContain("secret");
        }
    }

    @Test
    void anAllowedWebPageCanReadTheErrorForAMissingToken() {
        RpcConfig.Access access = RpcHarness.requiring("secret").allowing(Set.of(), Set.of("https://good.example"));
        try (RpcHarness rpc = new RpcHarness(directory, RpcHarness.defaults().withAccess(access))) {
            HttpResponse<String> call = rpc.send(rpc.request("/")
                    .POST(BodyPublishers.ofString(HEAD))
                    .header("Origin", "https://good.example")
                    .build());
            assertThat(call.statusCode()).isEqualTo(401);
            assertThat(call.headers().firstValue("access-control-allow-origin")).contains("https://good.example");
        }
    }

    @Test
    void responsesUseTheByteBudgetUntilTheyAreSent() {
        HttpLimits small = new HttpLimits(
                1 << 13, 1 << 13, 100, Duration.ofSeconds(60), Duration.ofSeconds(10), Duration.ofSeconds(60));
        try (RpcHarness rpc = new RpcHarness(directory, RpcHarness.defaults().withHttp(small))) {
            assertThat(rpc.error("rpc.discover", "[]").get("code").intValue()).isEqualTo(-32005);
            String batch = "[" + String.join(",", Collections.nCopies(9, HEAD)) + "]";
            for (int i = 0; i < 20; i++) {
                JsonNode answers = rpc.answer(batch);
                assertThat(answers).allMatch(answer -> answer.has("result"));
                assertThat(answers.toString().length()).as("more than is free").isGreaterThan(5_000);
                assertThat(rpc.error("rpc.discover", "[]").get("code").intValue())
                        .isEqualTo(-32005);
            }
        }
    }

    @Test
    void aClientThatHalfClosesTheConnectionGetsItsResponse() throws IOException {
        try (RpcHarness rpc = new RpcHarness(directory);
                Socket socket = new Socket(
                        rpc.server.address().getAddress(), rpc.server.address().getPort())) {
            socket.setSoTimeout(30_000);
            socket.getOutputStream().write(post("localhost", "", HEAD).getBytes(StandardCharsets.US_ASCII));
            socket.shutdownOutput(); // as nc -N does
            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
                    .startsWith("HTTP/1.1 200")
                    .contains("\"id\":1}");
        }
    }

    @Test
    void pipelinedRequestsAreAnsweredInOrder() throws IOException {
        try (RpcHarness rpc = new RpcHarness(directory);
                Socket socket = new Socket(
                        rpc.server.address().getAddress(), rpc.server.address().getPort())) {
            socket.setSoTimeout(30_000);
            StringBuilder requests = new StringBuilder();
            for (int id = 0; id < 20; id++) {
                requests.append(post("localhost", "", HEAD.replace("\"id\":1,", "\"id\":" + id + ",")));
            }
            socket.getOutputStream().write(requests.toString().getBytes(StandardCharsets.US_ASCII));
            StringBuilder answers = new StringBuilder();
            byte[] buffer = new byte[65_536];
            while (!answers.toString().contains("\"id\":19}")) {
                int read = socket.getInputStream().read(buffer);
                assertThat(read).isPositive();
                answers.append(new String(buffer, 0, read, StandardCharsets.US_ASCII));
            }
            int at = 0;
            for (int id = 0; id < 20; id++) {
                int next = answers.indexOf("\"id\":" + id + "}", at);
                assertThat(next).isGreaterThan(at);
                at = next;
            }
        }
    }

    private static HttpLimits connections(int limit) {
        return new HttpLimits(
                1 << 20, 1 << 20, limit, Duration.ofSeconds(60), Duration.ofSeconds(10), Duration.ofSeconds(60));
    }

    private static Socket open(RpcHarness rpc, String begin) throws IOException {
        Socket socket = new Socket(
                rpc.server.address().getAddress(), rpc.server.address().getPort());
        socket.setSoTimeout(30_000);
        socket.getOutputStream().write(begin.getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    @Test
    void aNewConnectionReplacesTheOneIdleLongest() throws IOException {
        try (RpcHarness rpc = new RpcHarness(directory, RpcHarness.defaults().withHttp(connections(2)));
                Socket first = open(rpc, post("localhost", "", HEAD));
                Socket second = open(rpc, "")) {
            assertThat(first.getInputStream().read()).isEqualTo('H');
            assertThat(rpc.raw(post("localhost", "", HEAD))).contains("HTTP/1.1 200 OK");
            // The second has been idle longer, since the first was served after the second connected.
            assertThat(second.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void connectionsOverTheLimitAreClosedIfAllOthersAreInUse() throws IOException {
        String unfinished = "POST / HTTP/1.1\r\nHost: localhost\r\nExpect: 100-continue\r\nContent-Length: 10\r\n\r\n";
        try (RpcHarness rpc = new RpcHarness(directory, RpcHarness.defaults().withHttp(connections(2)));
                Socket first = open(rpc, unfinished);
                Socket second = open(rpc, unfinished)) {
            assertThat(first.getInputStream().read()).isEqualTo('H');
            assertThat(second.getInputStream().read()).isEqualTo('H');
            assertThat(rpc.raw(post("localhost", "", HEAD))).isEmpty();
        }
    }

    @Test
    void theConnectionsOfOneTokenGiveWayToAnotherCallerAtTheSameAddress() throws IOException {
        String unfinished = "POST / HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer secret\r\n"
                + "Expect: 100-continue\r\nContent-Length: 10\r\n\r\n";
        RpcConfig config = RpcHarness.defaults().withHttp(connections(2)).withAccess(RpcHarness.requiring("secret"));
        try (RpcHarness rpc = new RpcHarness(directory, config);
                Socket first = open(rpc, unfinished);
                Socket second = open(rpc, unfinished)) {
            assertThat(first.getInputStream().read()).isEqualTo('H');
            assertThat(second.getInputStream().read()).isEqualTo('H');
            assertThat(rpc.raw("GET /live HTTP/1.1\r\nHost: localhost\r\n\r\n")).contains("HTTP/1.1 200 OK");
        }
    }

    /** node-limits.md, HTTP: the timeout for the first request is shorter than that of a connection that was used before. */
    @Test
    void aNewConnectionWithoutARequestIsClosedSoon() {
        HttpLimits hasty = new HttpLimits(
                1 << 20, 1 << 20, 10, Duration.ofDays(1), Duration.ofMillis(100), Duration.ofSeconds(60));
        try (RpcHarness rpc = new RpcHarness(directory, RpcHarness.defaults().withHttp(hasty))) {
            assertThat(rpc.raw("")).isEmpty();
            assertThat(rpc.raw("POST / HTTP/1.1\r\nHost: loc")).isEmpty();
        }
    }

    /**
     * rpc-access.md, Who may call: even if all host names are allowed, DNS rebinding does not give access to admin
     * methods.
     */
    @Test
    void dnsRebindingDoesNotAllowAdminMethods() {
        String put = "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"kv.put\",\"params\":[\"k\",\"v\"]}";
        RpcConfig.Access any = RpcConfig.Access.development().allowing(Set.of("*"), Set.of());
        try (RpcHarness rpc = new RpcHarness(directory, RpcHarness.defaults().withAccess(any)).withLedger()) {
            for (String origin : List.of("", "Origin: http://evil.example\r\n")) {
                assertThat(rpc.raw(post("evil.example", origin, HEAD))).contains("HTTP/1.1 200 OK");
                assertThat(rpc.raw(post("evil.example", origin, put))).contains("HTTP/1.1 200 OK");
            }
            assertThat(rpc.node.submitted()).isEmpty();
            assertThat(rpc.result("kv.put", "['k','v']").has("txId")).isTrue();
        }
    }

    /**
     * rpc-access.md, Who may call: except on development chains, a call from this machine is no proof of the operator.
     */
    @Test
    void adminMethodsNeedTheOperatorToken() {
        String put = "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"kv.put\",\"params\":[\"k\",\"v\"]}";
        RpcConfig.Access real = RpcHarness.requiring("secret").asPublic();
        assertThat(real.toString()).doesNotContain("secret");
        try (RpcHarness rpc = new RpcHarness(directory, RpcHarness.defaults().withAccess(real)).withLedger()) {
            assertThat(rpc.result("chain.head", "[]").has("height")).isTrue();
            JsonNode refused = rpc.error("kv.put", "['k','v']");
            assertThat(refused.get("code").intValue()).isEqualTo(-32007);
            assertThat(refused.get("message").stringValue()).contains("rpc-token");
            assertThat(rpc.node.submitted()).isEmpty();

            HttpRequest proven = rpc.request("/")
                    .header("Authorization", "Bearer secret")
                    .POST(BodyPublishers.ofString(put))
                    .build();
            assertThat(RpcHarness.parse(rpc.send(proven).body()).has("result")).isTrue();
            try (TestSocket socket = new TestSocket(rpc.server.address(), Map.of("Authorization", "Bearer secret"))) {
                assertThat(socket.call("kv.put", "['k','w']").has("result")).isTrue();
            }
        }
    }

    /** node-limits.md, HTTP: calls of clients that have used much processor time are delayed. */
    @Test
    void aCallOfAClientOverItsBudgetIsDelayed() {
        RpcConfig.Calls oneAtATime = new RpcConfig.Calls(100, 1, 1_024, 4_096, Duration.ofSeconds(5), 100);
        try (RpcHarness rpc = new RpcHarness(directory, RpcHarness.defaults().withCalls(oneAtATime))) {
            rpc.node.onRead(
                    () -> rpc.cpuNanos.addAndGet(Duration.ofMillis(4_050).toNanos()));
            assertThat(rpc.result("chain.block", "[0]").has("id")).isTrue();
            rpc.node.onRead(() -> {});
            CompletableFuture<JsonNode> next = CompletableFuture.supplyAsync(() -> rpc.result("chain.head", "[]"));
            HttpResponse<String> health = rpc.get("/health");
            assertThat(health.statusCode()).isEqualTo(200);
            assertThat(next).isNotDone();
            rpc.pass(Duration.ofSeconds(3));
            assertThat(next.join().has("height")).isTrue();
        }
    }

    @Test
    void aRequestThatNeverEndsIsClosed() {
        HttpLimits hasty = new HttpLimits(
                1 << 20, 1 << 20, 10, Duration.ofMillis(100), Duration.ofMillis(100), Duration.ofSeconds(60));
        try (RpcHarness rpc = new RpcHarness(directory, RpcHarness.defaults().withHttp(hasty))) {
            assertThat(rpc.raw("")).isEmpty();
            assertThat(rpc.raw("POST / HTTP/1.1\r\nHost: loc")).isEmpty();
            assertThat(rpc.raw("POST / HTTP/1.1\r\nHost: localhost\r\nContent-Length: 10\r\n\r\n{"))
                    .isEmpty();
        }
    }

    @Test
    void invalidHttpIsRefused() {
        try (RpcHarness rpc = new RpcHarness(directory)) {
            assertThat(rpc.raw("\u0016\u0003\u0001 hello\r\n\r\n"))
                    .hasValueSatisfying(line -> assertThat(line).contains(" 400 "));
            assertThat(rpc.raw("POST /" + "a".repeat(10_000) + " HTTP/1.1\r\n\r\n"))
                    .hasValueSatisfying(line -> assertThat(line).contains(" 400 "));
        }
    }

    @Test
    void theErrorForATakenPortNamesIt() {
        try (RpcHarness rpc = new RpcHarness(directory)) {
            InetSocketAddress taken = rpc.server.address();
            InstanceKeys keys = new InstanceKeys(
                    Keystore.open(directory.resolve("other")),
                    Optional.empty(),
                    DevelopmentKeys.BOB.operator().signer(),
                    SignatureSchemes.ed25519(),
                    1);
            assertThatThrownBy(() -> RpcServer.start(RpcConfig.at(taken), rpc.node, keys, List.of(), Clocks.system()))
                    .isInstanceOf(PortInUseException.class)
                    .hasMessageContaining("" + taken.getPort());
        }
    }

    /**
     * rpc-access.md, Who may call: a browser on this machine connects over the loopback, even for foreign web pages.
     */
    @Test
    void anAllowedForeignWebPageNeedsATokenForAdminMethods() {
        String elsewhere = "https://good.example";
        String put = "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"kv.put\",\"params\":[\"k\",\"v\"]}";
        RpcConfig.Access access = RpcConfig.Access.development().allowing(Set.of(), Set.of(elsewhere));
        try (RpcHarness rpc = new RpcHarness(directory, RpcHarness.defaults().withAccess(access)).withLedger()) {
            assertThat(from(rpc, elsewhere, put).at("/error/code").intValue()).isEqualTo(-32007);
            assertThat(from(rpc, elsewhere, HEAD).has("result")).isTrue();
            try (TestSocket socket = new TestSocket(rpc.server.address(), Map.of("Origin", elsewhere))) {
                assertThat(socket.call("kv.put", "['k','v']").at("/error/code").intValue())
                        .isEqualTo(-32007);
                assertThat(socket.call("chain.head", "[]").has("result")).isTrue();
            }
            assertThat(rpc.node.submitted()).isEmpty();
            // The node's own dashboard may run admin methods, like its command line.
            String own = "http://127.0.0.1:" + rpc.server.address().getPort();
            assertThat(from(rpc, own, put).has("result")).isTrue();
        }
        RpcConfig.Access guarded = RpcHarness.requiring("secret").allowing(Set.of(), Set.of(elsewhere));
        try (RpcHarness rpc = new RpcHarness(directory, RpcHarness.defaults().withAccess(guarded)).withLedger()) {
            HttpRequest authenticated = rpc.request("/")
                    .header("Origin", elsewhere)
                    .header("Authorization", "Bearer secret")
                    .POST(BodyPublishers.ofString(put))
                    .build();
            assertThat(RpcHarness.parse(rpc.send(authenticated).body()).has("result"))
                    .isTrue();
        }
    }

    private static JsonNode from(RpcHarness rpc, String origin, String call) {
        HttpRequest request = rpc.request("/")
                .header("Origin", origin)
                .POST(BodyPublishers.ofString(call))
                .build();
        return RpcHarness.parse(rpc.send(request).body());
    }

    /** rpc-access.md, Who may call: a proxy on this machine connects over the loopback, even for remote callers. */
    @Test
    void callsThroughALocalProxyMayNotRunAdminMethods() {
        try (RpcHarness rpc = new RpcHarness(directory).withLedger()) {
            String put = "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"kv.put\",\"params\":[\"k\",\"v\"]}";
            for (String header : List.of("X-Forwarded-For", "Forwarded", "X-Real-IP", "Via")) {
                HttpRequest request = rpc.request("/")
                        .header(header, "198.51.100.7")
                        .POST(HttpRequest.BodyPublishers.ofString(put))
                        .build();
                assertThat(RpcHarness.parse(rpc.send(request).body())
                                .at("/error/code")
                                .intValue())
                        .as(header)
                        .isEqualTo(-32007);
                try (TestSocket socket = new TestSocket(rpc.server.address(), Map.of(header, "198.51.100.7"))) {
                    assertThat(socket.call("kv.put", "['k','v']")
                                    .at("/error/code")
                                    .intValue())
                            .as(header)
                            .isEqualTo(-32007);
                    assertThat(socket.call("chain.head", "[]").has("result")).isTrue();
                }
            }
            assertThat(rpc.node.submitted()).isEmpty();
            assertThat(rpc.result("kv.put", "['k','v']").has("txId")).isTrue();
        }
    }

    @Test
    void probesAreAnsweredUnderAnyHostName() {
        try (RpcHarness rpc = new RpcHarness(directory)) {
            for (String probe : List.of(
                    "GET /health HTTP/1.1\r\nHost: quorate.default.svc",
                    "GET /live HTTP/1.1\r\nHost: 10.0.0.7:9944",
                    "HEAD /ready HTTP/1.0",
                    "OPTIONS /ready HTTP/1.0")) {
                assertThat(rpc.raw(probe + "\r\n\r\n").orElseThrow()).as(probe).endsWith(" 200 OK");
            }
        }
    }

    @Test
    void aRequestWithHundredsOfShortHeadersIsRefused() {
        try (RpcHarness rpc = new RpcHarness(directory)) {
            assertThat(rpc.raw(post("localhost", "a:b\r\n".repeat(98), HEAD)).orElseThrow())
                    .contains(" 200 ");
            assertThat(rpc.raw(post("localhost", "a:b\r\n".repeat(99), HEAD)).orElseThrow())
                    .contains(" 400 ");
            String chunked = "POST / HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n";
            assertThat(rpc.raw(chunked + "a:b\r\n".repeat(101) + "\r\n").orElseThrow())
                    .contains(" 400 ");
        }
    }

    /** The codec ends a connection that has more than 128 requests decoded and not answered. */
    @Test
    void pipelinedRequestsAreDecodedOnlyAFewAtATime() throws IOException {
        try (RpcHarness rpc = new RpcHarness(directory);
                Socket client = new Socket(
                        rpc.server.address().getAddress(), rpc.server.address().getPort())) {
            client.setSoTimeout(30_000);
            String requests =
                    post("localhost", "", HEAD).repeat(300) + post("localhost", "Connection: close\r\n", HEAD);
            client.getOutputStream().write(requests.getBytes(StandardCharsets.US_ASCII));

            String answers = new String(client.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
            assertThat(answers.lines().filter("HTTP/1.1 200 OK"::equals).count())
                    .isEqualTo(301);
        }
    }

    @Test
    void aCallerThatPrefersItGetsStatus503IfALaggingNodeHasRefusedAllItsCalls(@TempDir Path own) {
        String put = "{'jsonrpc':'2.0','id':1,'method':'kv.put','params':['k','v']}";
        String get = put.replace("kv.put", "kv.get").replace(",'v'", "");
        String head = "{'jsonrpc':'2.0','id':1,'method':'chain.head'}";
        try (RpcHarness lagging = new RpcHarness(own).withLedger()) {
            assertThat(statusOf(lagging, put, "status-503")).isEqualTo(200);
            lagging.node.lag(Lag.BEHIND);

            for (String body : List.of(put, get, "[" + put + "," + get + "]")) {
                assertThat(statusOf(lagging, body, "wait=5, status-503")).isEqualTo(503);
                assertThat(statusOf(lagging, body, "wait=5")).isEqualTo(200);
            }
            assertThat(statusOf(lagging, "[" + put + "," + head + "]", "status-503"))
                    .isEqualTo(200);
        }
    }

    private static int statusOf(RpcHarness node, String body, String preference) {
        return node.send(node.request("/")
                        .header("Prefer", preference)
                        .POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
                        .build())
                .statusCode();
    }
}
