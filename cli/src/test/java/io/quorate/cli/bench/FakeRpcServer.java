package io.quorate.cli.bench;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.quorate.api.json.Json;
import io.quorate.api.json.JsonStyle;
import io.quorate.api.rpc.ChainAnswers.Head;
import io.quorate.api.rpc.ConsensusAnswers.Health;
import io.quorate.api.rpc.InstanceAnswers.Identity;
import io.quorate.cli.PartialAnswers;
import io.quorate.crypto.hash.Sha256;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.Transaction;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** An HTTP server that imitates a node. By default every submitted transaction is final at once. */
final class FakeRpcServer implements AutoCloseable {
    static final String CHAIN =
            Sha256.hash("fake".getBytes(StandardCharsets.US_ASCII)).toHex();
    private static final JsonMapper MAPPER = new JsonMapper();

    private final HttpServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Set<String> submitted = ConcurrentHashMap.newKeySet();

    private final String chain;

    private final AtomicLong compilationMillis =
            new AtomicLong(Duration.ofDays(1).toMillis());

    private volatile long compilationStep;
    private volatile Answering answering = new Answering.Proper();

    /** How the server answers submissions. */
    sealed interface Answering {
        record Proper() implements Answering {}

        /** Answers with this status and body. */
        record Text(int status, String body) implements Answering {}

        /** Refuses submissions with this code. */
        record Refusing(String code) implements Answering {}

        /** Closes the connection without an answer. */
        record Closing() implements Answering {}
    }

    FakeRpcServer(String chain) throws IOException {
        this.chain = chain;
        server = HttpServer.create(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), BenchCommand.MAX_CLIENTS_PER_NODE);
        server.createContext("/", this::serve);
        server.setExecutor(threads);
        server.start();
    }

    FakeRpcServer() throws IOException {
        this(CHAIN);
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    void answer(Answering other) {
        answering = other;
    }

    /** Changes the total compilation time by this much for each call that reads it. */
    void compile(Duration step) {
        compilationStep = step.toMillis();
    }

    int submitted() {
        return submitted.size();
    }

    private void serve(HttpExchange exchange) throws IOException {
        byte[] request = exchange.getRequestBody().readAllBytes();
        JsonNode call = MAPPER.readTree(request);
        Answering how = answering;
        boolean load = call.path("method").asString().startsWith("tx.");
        int status = 200;
        byte[] body;
        if (load && how instanceof Answering.Text text) {
            status = text.status();
            body = text.body().getBytes(StandardCharsets.UTF_8);
        } else if (load && how instanceof Answering.Closing) {
            exchange.close();
            return;
        } else {
            body = MAPPER.writeValueAsBytes(answer(call, how));
        }
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        // This server closes idle connections without notice when it has more than 200.
        exchange.getResponseHeaders().set("Connection", "close");
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    private ObjectNode answer(JsonNode call, Answering how) {
        ObjectNode answer = MAPPER.createObjectNode().put("jsonrpc", "2.0");
        answer.set("id", call.path("id"));
        JsonNode params = call.path("params");
        switch (call.path("method").asString()) {
            case "system.identity" ->
                answer.set(
                        "result",
                        PartialAnswers.complete(
                                Json.object()
                                        .put("development", true)
                                        .put("operator", true)
                                        .put("member", "alice"),
                                Identity.class));
            case "consensus.health" ->
                answer.set(
                        "result",
                        PartialAnswers.complete(
                                Json.object().put("compilationMillis", compilationMillis.addAndGet(compilationStep)),
                                Health.class));
            case "chain.head" -> {
                String header =
                        ("00000001" + chain + "00".repeat(BlockHeader.BYTES)).substring(0, 2 * BlockHeader.BYTES);
                answer.set(
                        "result",
                        PartialAnswers.complete(
                                Json.object().put("timeMillis", 1_000).put("header", header), Head.class));
            }
            case "tx.submit" -> {
                Transaction transaction = Transaction.fromBytes(
                        JsonStyle.parse(params.path("transaction").asString()));
                if (how instanceof Answering.Refusing refusing) {
                    answer.putObject("error")
                            .put("code", -32001)
                            .put("message", "refused")
                            .putObject("data")
                            .put("code", refusing.code());
                } else {
                    submitted.add(transaction.id().toString());
                    answer.putObject("result")
                            .put("id", transaction.id().toString())
                            .put("status", "EXECUTED")
                            .put("height", 7)
                            .putObject("receipt")
                            .put("ok", true)
                            .putArray("results");
                }
            }
            default -> answer.putObject("error").put("code", -32601).put("message", "no such method");
        }
        return answer;
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
