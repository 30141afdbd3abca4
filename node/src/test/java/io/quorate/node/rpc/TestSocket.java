package io.quorate.node.rpc;

import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A WebSocket client that separates responses, events and progress notifications. Not thread-safe. */
public final class TestSocket implements AutoCloseable {
    private final LinkedBlockingQueue<JsonNode> messages = new LinkedBlockingQueue<>();
    private final LinkedBlockingQueue<JsonNode> progress = new LinkedBlockingQueue<>();
    private final CompletableFuture<Integer> closed = new CompletableFuture<>();
    private final Deque<JsonNode> notifications = new ArrayDeque<>();
    private final WebSocket socket;
    private volatile boolean reading = true;
    private volatile String closeReason = "";
    private int lastId;

    public TestSocket(InetSocketAddress address) {
        this(address, Map.of());
    }

    public TestSocket(InetSocketAddress address, Map<String, String> headers) {
        this(address, "", headers, List.of());
    }

    TestSocket(InetSocketAddress address, String query) {
        this(address, "?" + query, Map.of(), List.of());
    }

    /** Offers these subprotocols, as a web page does. */
    public TestSocket(InetSocketAddress address, List<String> protocols) {
        this(address, "", Map.of(), protocols);
    }

    private TestSocket(InetSocketAddress address, String query, Map<String, String> headers, List<String> protocols) {
        WebSocket.Builder builder =
                HttpClient.newHttpClient().newWebSocketBuilder().connectTimeout(Duration.ofSeconds(20));
        headers.forEach(builder::header);
        if (!protocols.isEmpty()) {
            builder.subprotocols(
                    protocols.get(0), protocols.subList(1, protocols.size()).toArray(String[]::new));
        }
        socket = builder.buildAsync(URI.create("ws://127.0.0.1:" + address.getPort() + "/" + query), new Listener())
                .join();
    }

    private final class Listener implements WebSocket.Listener {
        private final StringBuilder text = new StringBuilder();

        @Override
        public CompletionStage<?> onText(WebSocket from, CharSequence data, boolean last) {
            text.append(data);
            if (last) {
                JsonNode message = RpcHarness.parse(text.toString());
                (message.path("method").asString().equals("progress") ? progress : messages).add(message);
                text.setLength(0);
            }
            if (reading) {
                from.request(1);
            }
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public CompletionStage<?> onClose(WebSocket from, int status, String reason) {
            closeReason = reason;
            closed.complete(status);
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public void onError(WebSocket from, Throwable error) {
            closed.complete(-1);
        }
    }

    /** The subprotocol that the server chose; empty if it chose none. */
    String protocol() {
        return socket.getSubprotocol();
    }

    /** Stops reading from the network. */
    void stopReading() {
        reading = false;
    }

    /** Continues to read from the network. */
    void resumeReading() {
        reading = true;
        socket.request(1);
    }

    public void send(String text) {
        socket.sendText(text, true).join();
    }

    private JsonNode next() {
        return next(messages);
    }

    private JsonNode next(LinkedBlockingQueue<JsonNode> queue) {
        try {
            return Optional.ofNullable(queue.poll(30, TimeUnit.SECONDS))
                    .orElseThrow(() -> new AssertionError("no message received; closed: " + closed));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Calls a method and returns the response. Notifications that arrive before are queued. */
    public JsonNode call(String method, String params) {
        ObjectNode call = RpcHarness.JSON
                .createObjectNode()
                .put("jsonrpc", "2.0")
                .put("id", ++lastId)
                .put("method", method);
        call.set("params", RpcHarness.parse(params.replace('\'', '"')));
        send(call.toString());
        return answer();
    }

    /** The next response. */
    public JsonNode answer() {
        JsonNode message = next();
        while (message.has("method")) {
            notifications.add(message);
            message = next();
        }
        return message;
    }

    /** The parameters of the next notification. */
    public JsonNode notification() {
        JsonNode message = notifications.isEmpty() ? next() : notifications.remove();
        if (!message.path("method").asString().equals("subscription")) {
            throw new AssertionError("not a notification: " + message);
        }
        return message.get("params");
    }

    /** The parameters of the next progress notification. */
    JsonNode progress() {
        return next(progress).get("params");
    }

    /** Number of responses and events that were received but not returned yet. */
    int unread() {
        return messages.size() + notifications.size();
    }

    /** Waits until the connection is closed and returns the status code. */
    int awaitClose() {
        return closed.orTimeout(30, TimeUnit.SECONDS).join();
    }

    /** The reason in the server's close frame. */
    String closeReason() {
        return closeReason;
    }

    @Override
    public void close() {
        socket.abort();
    }
}
