package io.quorate.system.verification;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.quorate.system.support.Rpc;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A proxy between a client and an honest node, which forges the answers that a test chooses. */
final class LyingNode implements AutoCloseable {
    private final Rpc honest;
    private final HttpServer server;
    private final Map<String, Lie> lies = new ConcurrentHashMap<>();
    /** The honest node's last answer to each method. */
    private final Map<String, JsonNode> honestAnswers = new ConcurrentHashMap<>();

    /** The answers to the methods whose calls never reach the honest node. */
    private final Map<String, JsonNode> dropped = new ConcurrentHashMap<>();

    private final List<String> calls = new CopyOnWriteArrayList<>();

    /** Answers a call, given the honest node's answer. */
    interface Lie {
        void tell(HttpExchange exchange, JsonNode truth) throws IOException;
    }

    /** Changes the result of an honest answer. */
    interface Change {
        JsonNode of(ObjectNode result);
    }

    LyingNode(Rpc honest) throws IOException {
        this.honest = honest;
        this.server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        // One thread for each call, so that an endless answer does not block the next test.
        server.setExecutor(Executors.newCachedThreadPool(task -> {
            Thread thread = new Thread(task, "lying-node");
            thread.setDaemon(true);
            return thread;
        }));
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Forges the answers to this method from now on. */
    void lie(String method, Lie lie) {
        lies.put(method, lie);
    }

    /** Forges answers by changing the result. */
    void change(String method, Change change) {
        lie(method, (exchange, truth) -> {
            ObjectNode answer = truth.asObject().deepCopy();
            answer.set("result", change.of(answer.withObject("/result")));
            body(exchange, answer.toString());
        });
    }

    /** Answers with this text. */
    void answer(String method, String text) {
        lie(method, (exchange, truth) -> body(exchange, text));
    }

    /** Gives this answer to calls of the method, and does not pass them on. */
    void drop(String method, JsonNode answer) {
        dropped.put(method, answer);
    }

    /** How often clients have called this method. */
    int calls(String method) {
        return Collections.frequency(calls, method);
    }

    /** Makes the proxy honest again. */
    void stopLying() {
        lies.clear();
        dropped.clear();
    }

    /** The honest node's last answer to this method. */
    JsonNode honestAnswer(String method) {
        JsonNode answer = honestAnswers.get(method);
        if (answer == null) {
            throw new AssertionError("nobody called " + method);
        }
        return answer;
    }

    static void body(HttpExchange exchange, String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(200, bytes.length == 0 ? -1 : bytes.length);
        try (OutputStream out = exchange.getResponseBody()) {
            out.write(bytes);
        }
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            JsonNode call = Rpc.JSON.readTree(exchange.getRequestBody());
            String method = call.path("method").asString();
            calls.add(method);
            JsonNode invented = dropped.get(method);
            if (invented != null) {
                ObjectNode answer = invented.asObject().deepCopy();
                body(exchange, answer.set("id", call.get("id")).toString());
                return;
            }
            Map<String, Object> parameters = new HashMap<>();
            call.path("params").properties().forEach(each -> parameters.put(each.getKey(), each.getValue()));
            JsonNode truth = honest.answer(method, parameters);
            ((ObjectNode) truth).remove("id"); // it is that of the proxy's own request
            honestAnswers.put(method, truth);
            Lie lie = lies.get(method);
            if (lie == null) {
                body(exchange, truth.toString());
            } else {
                lie.tell(exchange, truth);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
