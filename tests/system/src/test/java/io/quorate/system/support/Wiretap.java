package io.quorate.system.support;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** An HTTP proxy on loopback that keeps the bodies of the calls which it passes to a node. */
public final class Wiretap implements AutoCloseable {
    private final HttpClient client = Rpc.newHttpClient().build();
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final Queue<String> bodies = new ConcurrentLinkedQueue<>();

    public Wiretap(URI node) throws IOException {
        server.createContext("/", exchange -> {
            try (exchange) {
                byte[] body = exchange.getRequestBody().readAllBytes();
                bodies.add(new String(body, StandardCharsets.UTF_8));
                HttpResponse<byte[]> answer = client.sendAsync(
                                HttpRequest.newBuilder(node.resolve(exchange.getRequestURI()))
                                        .header(
                                                "Authorization",
                                                exchange.getRequestHeaders().getFirst("Authorization"))
                                        .POST(HttpRequest.BodyPublishers.ofByteArray(body))
                                        .build(),
                                HttpResponse.BodyHandlers.ofByteArray())
                        .join();
                exchange.sendResponseHeaders(answer.statusCode(), answer.body().length);
                exchange.getResponseBody().write(answer.body());
            }
        });
        server.start();
    }

    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** All bodies so far. */
    public String requests() {
        return String.join("\n", bodies);
    }

    @Override
    public void close() {
        server.stop(0);
        client.close();
    }
}
