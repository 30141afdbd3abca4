package io.quorate.client;

import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpConnectTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;

/**
 * A JSON-RPC 2.0 connection over HTTP to one node at a time. Answers are not verified. Java's settings for proxies are ignored. An answer longer than {@link
 * #MAX_ANSWER_BYTES} fails. Thread-safe.
 *
 * <p>With several nodes, calls go to the first until it does not answer, and then to the next. A call is repeated there
 * only if this cannot change anything twice: if nothing was sent, or if the method only reads or submits a transaction
 * that the client signed, which executes at most once. Any other call may have taken effect, so it fails.
 */
public final class RpcConnection {
    /** Maximum length of an answer, in bytes: the longest receipt in JSON, with its envelope. */
    public static final int MAX_ANSWER_BYTES = ReceiptJson.MAX_BYTES + 64 * 1024;

    private static final JsonMapper MAPPER = JsonMapper.builder(UntrustedJson.factory(StreamReadConstraints.builder()
                    .maxNestingDepth(64)
                    .maxTokenCount(ReceiptJson.MAX_TOKENS)
                    .maxStringLength(MAX_ANSWER_BYTES)
                    .build()))
            .build();

    private final List<Node> nodes;
    private final List<HttpEndpoint> endpoints;
    private final Duration timeout;
    /** Index of the node that calls go to. */
    private final AtomicInteger current = new AtomicInteger();

    /** Methods of which a node signs or does nothing itself. */
    private static final Pattern REPEATABLE =
            Pattern.compile("(tx|chain|consensus|rpc)\\..*|system\\.get_state|kv\\.(get|prove)|net\\.peers");

    /**
     * A node to call.
     *
     * @param url such as {@code http://127.0.0.1:9944}
     * @param token the token for {@code Authorization: Bearer}, if the node requires one
     */
    public record Node(URI url, Optional<String> token) {
        /** @throws IllegalArgumentException if it is not an HTTP URL, or the token has a line break */
        public Node {
            url = uri(url.toString());
            if (token.filter(text -> text.contains("\n") || text.contains("\r")).isPresent()) {
                throw new IllegalArgumentException("a token has one line");
            }
        }

        /** @throws IllegalArgumentException if it is not an HTTP URL, or the token has a line break */
        public Node(String url, Optional<String> token) {
            this(uri(url), token);
        }
    }

    /**
     * Creates a connection to the node at a URL. Sends nothing yet.
     *
     * @param url such as {@code http://127.0.0.1:9944}
     * @param timeout maximum time for an answer, in addition to the wait time of a call
     * @param token the token for {@code Authorization: Bearer}, if the node requires one
     * @throws IllegalArgumentException if it is not an HTTP URL
     */
    public RpcConnection(String url, Duration timeout, Optional<String> token) {
        this(List.of(new Node(url, token)), timeout);
    }

    /**
     * Creates a connection to the first of these nodes that answers. Sends nothing yet.
     *
     * @param timeout maximum time for an answer of each node, in addition to the wait time of a call
     * @throws IllegalArgumentException if there is no node
     */
    public RpcConnection(List<Node> nodes, Duration timeout) {
        if (nodes.isEmpty()) {
            throw new IllegalArgumentException("a connection needs a node");
        }
        this.nodes = List.copyOf(nodes);
        this.timeout = timeout;
        this.endpoints = nodes.stream()
                .map(node -> new HttpEndpoint(node.url(), node.token(), MAX_ANSWER_BYTES))
                .toList();
    }

    private static URI uri(String url) {
        try {
            URI uri = new URI(url);
            if (uri.getHost() != null && ("http".equals(uri.getScheme()) || "https".equals(uri.getScheme()))) {
                return uri.getPath().isEmpty() ? uri.resolve("/") : uri;
            }
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException("\"" + url + "\" is no URL of a node: " + e.getReason(), e);
        }
        throw new IllegalArgumentException("\"" + url + "\" is no URL of a node");
    }

    /** The URL of the node that calls go to. */
    public URI url() {
        return nodes.get(current.get()).url();
    }

    /** The URLs of all nodes. */
    public List<URI> urls() {
        return nodes.stream().map(Node::url).toList();
    }

    /** A new, empty object for the parameters of a call. */
    public static ObjectNode parameters() {
        return MAPPER.createObjectNode();
    }

    /**
     * Calls a method and returns its result.
     *
     * @param wait how long the call asks the node to wait; added to the timeout
     * @throws RpcErrorException if the node answers with an error
     * @throws IOException if there is no JSON-RPC answer in time; with the failures of earlier nodes as suppressed ones
     */
    public JsonNode call(String method, ObjectNode parameters, Duration wait)
            throws RpcErrorException, IOException, InterruptedException {
        List<IOException> failures = new ArrayList<>();
        while (true) {
            int index = current.get();
            try {
                return call(endpoints.get(index), method, parameters, wait);
            } catch (IOException e) {
                failures.forEach(e::addSuppressed);
                boolean repeatable = REPEATABLE.matcher(method).matches() || isUnsent(e);
                if (!repeatable || failures.size() + 1 == nodes.size()) {
                    throw e;
                }
                failures.add(e);
                // Not if another thread has moved on already.
                current.compareAndSet(index, (index + 1) % nodes.size());
            }
        }
    }

    /** Whether there was no connection, so that the node can't have received the call. */
    private static boolean isUnsent(IOException e) {
        return e instanceof ConnectException || e instanceof HttpConnectTimeoutException;
    }

    private JsonNode call(HttpEndpoint node, String method, ObjectNode parameters, Duration wait)
            throws RpcErrorException, IOException, InterruptedException {
        ObjectNode call = MAPPER.createObjectNode()
                .put("jsonrpc", "2.0")
                .put("id", 1)
                .put("method", method)
                .set("params", parameters);
        HttpEndpoint.Answer response = node.post(MAPPER.writeValueAsBytes(call), timeout.plus(wait));
        JsonNode answer = parse(response.status(), response.body());
        JsonNode error = answer.path("error");
        if (error.isObject()) {
            throw new RpcErrorException(
                    error.path("code").asInt(), error.path("message").asText("an unknown error"), error.path("data"));
        }
        return answer.path("result");
    }

    private static JsonNode parse(int status, byte[] body) throws IOException {
        try {
            JsonNode answer = UntrustedJson.read(MAPPER, body);
            if (answer.isObject()) {
                return answer;
            }
        } catch (IOException e) {
            // reported below with the received text
        }
        String text = new String(body, StandardCharsets.UTF_8).strip();
        throw new IOException("HTTP status " + status + (text.isEmpty() || text.length() > 200 ? "" : ": " + text));
    }
}
