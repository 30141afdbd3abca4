package io.quorate.apps.approvals.cli;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Predicate;

/** Forwards calls to a node, and closes the connection instead of forwarding certain calls or their answers. */
final class UnreliableProxy implements AutoCloseable {
    private final HttpServer server;
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final URI node;
    private volatile Predicate<String> losesCall = call -> false;
    private volatile Predicate<String> losesAnswer = call -> false;

    UnreliableProxy(String nodeUrl) throws IOException {
        node = URI.create(nodeUrl);
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::forward);
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    void loseCalls(Predicate<String> which) {
        losesCall = which;
    }

    void loseAnswers(Predicate<String> which) {
        losesAnswer = which;
    }

    private void forward(HttpExchange exchange) throws IOException {
        try (exchange) {
            String call = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            if (losesCall.test(call)) {
                return;
            }
            HttpRequest.Builder request = HttpRequest.newBuilder(node)
                    .header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString(call));
            exchange.getRequestHeaders()
                    .getOrDefault("Authorization", List.of())
                    .forEach(token -> request.header("Authorization", token));
            HttpResponse<byte[]> answer = client.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
            if (!losesAnswer.test(call)) {
                exchange.getResponseHeaders().set("Content-Type", "application/json");
                exchange.sendResponseHeaders(answer.statusCode(), answer.body().length);
                exchange.getResponseBody().write(answer.body());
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
