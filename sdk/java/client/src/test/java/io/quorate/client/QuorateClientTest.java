package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Empty;
import com.sun.net.httpserver.HttpServer;
import io.quorate.api.json.Json;
import io.quorate.api.module.LoadedChain;
import io.quorate.api.rpc.ChainAnswers;
import io.quorate.api.rpc.ModuleAnswers;
import io.quorate.chain.SchemaCodec;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.modules.values.KvCalls;
import io.quorate.modules.values.KvModule;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests how the client handles valid and malformed responses of a node. */
class QuorateClientTest {
    private static final JsonMapper JSON = new JsonMapper();

    private final LedgerChain chain = new LedgerChain();
    private final List<JsonNode> calls = new ArrayList<>();
    private final HttpServer node = server();
    private String body = "";
    private int status = 200;

    private static HttpServer server() {
        try {
            return HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @BeforeEach
    void start() {
        node.createContext("/", exchange -> {
            calls.add(JSON.readTree(exchange.getRequestBody()));
            byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(status, bytes.length);
            try (OutputStream out = exchange.getResponseBody()) {
                out.write(bytes);
            }
        });
        node.start();
    }

    @AfterEach
    void stop() {
        node.stop(0);
    }

    private QuorateClient client() {
        return QuorateClient.at("http://127.0.0.1:" + node.getAddress().getPort());
    }

    private void answers(String result) {
        body = "{\"jsonrpc\":\"2.0\",\"result\":" + result + "}";
    }

    private void answersHead(long height, Number timeMillis) {
        ChainAnswers.Header header = ChainAnswers.Header.of(
                LoadedChain.of(chain.genesis).genesisBlock().block().header());
        answers(Json.of(new ChainAnswers.Head(header, Height.ZERO))
                .put("height", height)
                .putPOJO("timeMillis", timeMillis)
                .toString());
    }

    private Transaction transaction() {
        return chain.transaction(DevelopmentKeys.ALICE.operator().signer(), KvCalls.delete("alice/a"));
    }

    @Test
    void aTransactionIsFinalOrPendingAsTheNodeSays() throws Exception {
        Transaction transaction = transaction();
        answers("{\"id\":\"" + transaction.id()
                + "\",\"status\":\"EXECUTED\",\"height\":7,\"receipt\":{\"ok\":true,\"results\":[\"0a\"]}}");

        Submission done = client().submit(transaction, Duration.ofSeconds(3));

        assertThat(done).isInstanceOfSatisfying(Submission.Final.class, submission -> {
            assertThat(submission.height()).isEqualTo(new Height(7));
            assertThat(((TransactionResult.Ok) submission.result()).results()).hasSize(1);
        });
        assertThat(calls.get(0).path("method").asString()).isEqualTo("tx.submit");
        assertThat(calls.get(0).path("params").path("waitMillis").asInt()).isEqualTo(3_000);
        answers("{\"id\":\"" + transaction.id() + "\",\"status\":\"PENDING\"}");
        assertThat(client().submit(transaction, Duration.ZERO)).isEqualTo(new Submission.Pending(transaction.id()));
    }

    @Test
    void aPendingTransactionCanBeAwaited() throws Exception {
        TransactionId id = transaction().id();
        answers("{\"id\":\"" + id + "\",\"status\":\"EXECUTED\",\"height\":9,\"receipt\":"
                + "{\"ok\":false,\"operation\":1,\"module\":\"kv\",\"code\":\"NOT_FOUND\",\"details\":\"02\"}}");

        assertThat(client().await(id, Optional.empty(), Duration.ofSeconds(20)))
                .isEqualTo(new Submission.Final(
                        id, new Height(9), new TransactionResult.Failed(id, 1, "kv", "NOT_FOUND", new byte[] {2})));
        assertThat(calls.get(0).path("method").asString()).isEqualTo("tx.wait");
        assertThat(calls.get(0).path("params").path("id").asString()).isEqualTo(id.toString());
        assertThat(calls.get(0).path("params").path("timeoutMillis").asInt()).isEqualTo(20_000);
        answers("{\"id\":\"" + id + "\",\"status\":\"PENDING\"}");
        assertThat(client().await(id, Optional.empty(), Duration.ZERO)).isEqualTo(new Submission.Pending(id));
        body = "{\"jsonrpc\":\"2.0\",\"error\":{\"code\":-32001,\"message\":\"overloaded\"}}";
        assertThatThrownBy(() -> client().await(id, Optional.empty(), Duration.ZERO))
                .isInstanceOf(RpcErrorException.class)
                .hasMessage("overloaded");
    }

    @Test
    void anAnswerAboutAnotherTransactionIsRefused() {
        String other = "{\"id\":\"" + "0".repeat(64)
                + "\",\"status\":\"EXECUTED\",\"height\":7,\"receipt\":{\"ok\":true,\"results\":[]}}";
        for (String answer : List.of(other, "{\"id\":\"" + "0".repeat(64) + "\",\"status\":\"PENDING\"}")) {
            answers(answer);
            assertThatThrownBy(() -> client().submit(transaction(), Duration.ZERO))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("a different transaction");
            assertThatThrownBy(() -> client().await(transaction(), Duration.ZERO))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("a different transaction");
        }
    }

    @Test
    void aMalformedReceiptIsRefused() {
        TransactionId id = transaction().id();
        for (String receipt : List.of(
                "{}",
                "{\"ok\":1}",
                "{\"ok\":false}",
                "{\"ok\":false,\"operation\":-1,\"code\":\"A\",\"module\":\"kv\",\"details\":\"\"}",
                "{\"ok\":false,\"operation\":0,\"code\":7,\"module\":\"kv\",\"details\":\"\"}",
                "{\"ok\":true,\"results\":[\"xy\"]}")) {
            answers("{\"id\":\"" + id + "\",\"status\":\"EXECUTED\",\"height\":7,\"receipt\":" + receipt + "}");
            assertThatThrownBy(() -> client().await(id, Optional.empty(), Duration.ZERO))
                    .as(receipt)
                    .isInstanceOf(IOException.class)
                    .hasMessageMatching("malformed response: (receipt[.]|the result)[^;]*");
        }
    }

    /** A node could otherwise extend the life of transactions at will. */
    @Test
    void aTimeFarAheadOfTheClockIsRefused() throws Exception {
        long now = System.currentTimeMillis();
        answersHead(3, now + 50_000);
        assertThat(client().expiry(Duration.ofMinutes(2)).millis()).isGreaterThanOrEqualTo(now + 170_000);
        for (Number time : List.<Number>of(now + 3_600_000, Long.MAX_VALUE, -1, 1.5)) {
            answersHead(3, time);
            assertThatThrownBy(() -> client().expiry(Duration.ofMinutes(2)))
                    .as("%s", time)
                    .isInstanceOf(IOException.class);
        }
    }

    /**
     * After an outage the newest block is old. An expiry based on its time would have passed when the next block comes.
     */
    @Test
    void theExpiryAfterAnOutageIsBasedOnTheClock() throws Exception {
        long now = System.currentTimeMillis();
        for (int height : List.of(0, 3)) {
            answersHead(height, now - 3_600_000);
            assertThat(client().expiry(Duration.ofMinutes(2)).millis()).isGreaterThanOrEqualTo(now + 120_000);
            assertThat(client().time().millis()).isEqualTo(now - 3_600_000);
        }
    }

    @Test
    void theTimeoutCoversTheWholeAnswer() {
        CountDownLatch asked = new CountDownLatch(1);
        node.removeContext("/");
        node.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(' ');
            exchange.getResponseBody().flush();
            try {
                asked.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            exchange.close();
        });
        RpcConnection connection = new RpcConnection(
                "http://127.0.0.1:" + node.getAddress().getPort(), Duration.ofMillis(300), Optional.empty());
        try {
            assertThatThrownBy(() -> connection.call("chain.head", RpcConnection.parameters(), Duration.ZERO))
                    .isInstanceOf(HttpTimeoutException.class);
        } finally {
            asked.countDown();
        }
    }

    @Test
    void theAnswerToAnotherRequestIsNotBelieved() {
        body = "{\"id\":1,\"error\":{\"code\":-32000,\"data\":{\"code\":\"VALUE_MISMATCH\"}}}";

        assertThatThrownBy(() -> client().connection().call("kv.put", RpcConnection.parameters(), Duration.ZERO))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("another request");
    }

    @Test
    void anErrorHasItsCodeMessageAndData() throws Exception {
        body = "{\"jsonrpc\":\"2.0\",\"error\":"
                + "{\"code\":-32001,\"message\":\"the pool is full\",\"data\":{\"code\":\"MEMPOOL_FULL\"}}}";

        assertThatThrownBy(() -> client().submit(transaction(), Duration.ZERO))
                .isInstanceOfSatisfying(RpcErrorException.class, error -> {
                    assertThat(error.code()).isEqualTo(-32001);
                    assertThat(error).hasMessage("the pool is full");
                    assertThat(error.data("code")).contains("MEMPOOL_FULL");
                    assertThat(error.data("txId")).isEmpty();
                });
    }

    @Test
    void aReceiptAboutAnotherSubjectIsRefused() throws Exception {
        chain.block();
        answers(Json.of(ChainAnswers.EncodedReceipt.of(chain.receipt("key", "asked")))
                .toString());

        assertThat(client().receipt(new About.Key("asked"), Optional.empty()).claim())
                .isNotNull();
        for (About about : List.of(
                new About.Key("other"),
                new About.OfTransaction(transaction().id()),
                new About.TableEntry("a/b", "asked"))) {
            assertThatThrownBy(() -> client().receipt(about, Optional.of(new Height(3))))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("does not match the request");
        }
        assertThat(calls.get(2).path("params").path("from").asLong()).isEqualTo(3);
    }

    @Test
    void theChainIdComesFromTheHeadInOneCall() throws Exception {
        answersHead(0, 0);
        String url = client().connection().url().toString();

        assertThat(QuorateClient.at(url, url).chain()).isEqualTo(chain.genesis.chain());
        assertThat(calls).extracting(call -> call.path("method").asString()).containsExactly("chain.head");
    }

    @Test
    void malformedAnswersCauseAnIOException() {
        for (String strange :
                List.of("null", "7", "[]", "{}", "{\"height\":-1,\"receipt\":{}}", "{\"receipt\":{\"ok\":true}}")) {
            answers(strange);
            assertThatThrownBy(() -> client().time()).as(strange).isInstanceOf(IOException.class);
            assertThatThrownBy(() -> client().submit(transaction(), Duration.ZERO))
                    .as(strange)
                    .isInstanceOf(IOException.class);
            assertThatThrownBy(() -> client().schemas()).as(strange).isInstanceOf(IOException.class);
            assertThatThrownBy(() -> client().chain()).as(strange).isInstanceOf(IOException.class);
            assertThatThrownBy(() -> client().await(transaction(), Duration.ZERO))
                    .as(strange)
                    .isInstanceOf(IOException.class);
            assertThatThrownBy(() -> client().receipt(new About.Key("k"), Optional.empty()))
                    .as(strange)
                    .isInstanceOf(IOException.class);
        }
        for (String strange : List.of("", "hello", "<html>", "[1]", "{", "\"" + "x".repeat(1_000) + "\"")) {
            body = strange;
            status = 503;
            assertThatThrownBy(() -> client().time())
                    .as(strange)
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("503");
        }
    }

    @Test
    void anAnswerAboveTheLengthLimitIsRefused() {
        body = " ".repeat(RpcConnection.MAX_RESPONSE_BYTES + 1);

        assertThatThrownBy(() -> client().time())
                .isInstanceOf(IOException.class)
                .hasMessageContaining("the response exceeds");
    }

    @Test
    void aNodeCannotRedefineABuiltInModule() throws Exception {
        Empty none = Empty.getDefaultInstance();
        Bytes forged = Bytes.of(SchemaCodec.encode(ModuleSchema.of("kv", 1, none, none, none, none))
                .toByteArray());
        answers(Json.of(new ModuleAnswers.Modules(List.of(new ModuleAnswers.Description("kv", 1, List.of(), forged))))
                .toString());

        assertThat(client().schemas().find("kv")).contains(KvModule.SCHEMA);
    }

    @Test
    void onlyHttpUrlsAreAccepted() {
        for (String bad : List.of("", "nowhere", "ftp://a", "http://", "http:// a")) {
            assertThatThrownBy(() -> QuorateClient.at(bad)).as(bad).isInstanceOf(IllegalArgumentException.class);
        }
        assertThat(QuorateClient.at("http://127.0.0.1:1").connection().url()).hasToString("http://127.0.0.1:1/");
    }

    @Test
    void errorForABlockTimeFarAheadMentionsFastClocks() {
        answersHead(3, System.currentTimeMillis() + 3_600_000);

        assertThatThrownBy(() -> client().expiry(Duration.ofMinutes(2)))
                .hasMessageContaining("clocks ran fast in the past");
    }
}
