package io.quorate.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.cluster.Await;
import io.quorate.node.log.AccessLog;
import io.quorate.node.rpc.access.Tokens;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** access-log.md, Lines. */
@Timeout(60)
class AccessLinesTest {
    private static final String SECRET = "secret-of-the-operator";
    private static final String TRACE = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";

    @TempDir
    Path directory;

    @AutoClose
    private AccessLog log;

    @AutoClose
    private RpcHarness rpc;

    @BeforeEach
    void start() {
        log = AccessLog.open(directory, AccessLog.FILE_BYTES, InstantSource.system(), () -> 0);
        RpcConfig.Access access = new RpcConfig.Access(
                Set.of(),
                Set.of(),
                Tokens.inMemory().withOperator(SECRET),
                true,
                false,
                Optional.empty(),
                Optional.empty(),
                Optional.of(log));
        rpc = new RpcHarness(directory, RpcHarness.defaults().withAccess(access)).withLedger();
    }

    private static String call(String method, String params) {
        return ("{'jsonrpc':'2.0','id':1,'method':'" + method + "','params':" + params + "}").replace('\'', '"');
    }

    private JsonNode post(String secret, String body, String... headers) {
        String answer = rpc.send(rpc.request("/")
                        .header("Authorization", "Bearer " + secret)
                        .headers(headers)
                        .POST(BodyPublishers.ofString(body))
                        .build())
                .body();
        return RpcHarness.parse(answer.startsWith("{") ? answer : "{}");
    }

    /** Without their times, and with single quotes. */
    private List<String> lines() throws IOException {
        log.close();
        return Files.readAllLines(directory.resolve("access.log")).stream()
                .map(line -> line.replaceFirst("\"time\":\"[^\"]+\",", "").replace('"', '\''))
                .toList();
    }

    @Test
    void aWriteHasItsCallerTransactionAndTraceButNoData() throws IOException {
        JsonNode put = post(
                        SECRET,
                        call("kv.put", "['name','private']"),
                        "traceparent",
                        TRACE,
                        "X-Forwarded-For",
                        "192.0.2.200")
                .path("result");

        assertThat(lines())
                .containsExactly("{'from':'192.0.2.200','token':'operator','method':'kv.put','outcome':'ok','height':"
                        + put.path("height") + ",'txId':'" + put.path("txId").asString() + "','traceparent':'" + TRACE
                        + "'}");
    }

    @Test
    void eachCallOfABatchHasALineWithoutTheCallersOwnText() throws IOException {
        String batch = "[" + call("x\\ny", "[]") + "," + call("subscribe", "{'topic':'none','log':'a\\nb'}") + ","
                + call("subscribe", "{'topic':'none','log':'acme/+pay'}") + "]";
        post(SECRET, batch, "traceparent", "forged", "X-Forwarded-For", "2001:db8::1");

        String caller = "{'from':'2001:db8::/64','token':'operator','method':";
        assertThat(lines()).hasSize(3).first().isEqualTo(caller + "'unknown','outcome':'method_not_found'}");
        assertThat(lines()).filteredOn(line -> line.contains("'log'")).allMatch(line -> line.contains("'acme/+pay'"));
        assertThat(lines()).noneMatch(line -> line.contains("forged"));
    }

    @Test
    void refusalsAndCallsWithoutATokenAreRationedAndThoseOfATokenAreNot() throws IOException {
        rpc.post(call("token.list", "[]"));
        post(SECRET, call("token.list", "[]"), "Origin", "https://example.org");
        for (int i = 0; i < 20; i++) {
            post("wrong-secret", call("token.list", "[]"), "Accept", "*/*");
            post(SECRET, call("token.list", "[]"), "Accept", "*/*");
        }

        assertThat(lines())
                .startsWith(
                        "{'from':'loopback','method':'token.list','outcome':'permission_denied'}",
                        "{'from':'loopback','outcome':'refused','code':'host_or_origin'}",
                        "{'from':'loopback','outcome':'refused','code':'unknown'}");
        assertThat(lines()).filteredOn(line -> line.contains("'unknown'")).hasSize(8);
        assertThat(lines()).filteredOn(line -> line.contains("'ok'")).hasSize(20);
    }

    @Test
    void aCallOverAWebSocketHasTheTraceOfItsHandshake() throws Exception {
        try (HttpClient client = HttpClient.newHttpClient()) {
            WebSocket socket = client.newWebSocketBuilder()
                    .header("Authorization", "Bearer " + SECRET)
                    .header("traceparent", TRACE)
                    .buildAsync(
                            URI.create("ws://127.0.0.1:" + rpc.server.address().getPort()), new WebSocket.Listener() {})
                    .get();
            socket.sendText(call("token.list", "[]"), true).get();
            Await.until(
                    "the line",
                    () -> "",
                    () -> directory.resolve("access.log").toFile().length() > 0);
            socket.abort();
        }

        assertThat(lines()).singleElement().asString().contains("'operator'", "'token.list'", TRACE);
    }
}
