package io.quorate.system.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.cluster.Await;
import io.quorate.node.cluster.ClusterNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A JSON-RPC client for one node that shares no code with the node. It sends the operator's token, if there is one.
 * Thread-safe.
 */
public final class Rpc {
    public static final JsonMapper JSON = new JsonMapper();
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int BATCH_SIZE = 50;
    private static final int LAG_RETRIES = 300;
    private static final long LAG_PAUSE_MS = 200;

    private static final HttpClient HTTP = newHttpClient().build();

    private final URI url;

    private final HttpClient http;

    private final Supplier<Optional<String>> token;

    private final Optional<NodeProcess> process;

    public Rpc(int port) {
        this(loopback(port), HTTP, () -> OperatorTokens.of(port), Optional.empty());
    }

    public Rpc(ClusterNode node) {
        this(node.rpcPort());
    }

    /** A client whose waits fail as soon as the node's process ends, and show its output. */
    public Rpc(int port, NodeProcess process) {
        this(loopback(port), HTTP, () -> OperatorTokens.of(port), process);
    }

    /** The same for a node at any URL, and with any token. */
    public Rpc(URI url, HttpClient http, Supplier<Optional<String>> token, NodeProcess process) {
        this(url.resolve("/"), http, token, Optional.of(process));
    }

    private Rpc(URI url, HttpClient http, Supplier<Optional<String>> token, Optional<NodeProcess> process) {
        this.url = url;
        this.http = http;
        this.token = token;
        this.process = process;
    }

    private static URI loopback(int port) {
        return URI.create("http://127.0.0.1:" + port + "/");
    }

    public static HttpClient.Builder newHttpClient() {
        return HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(TIMEOUT);
    }

    /** A client that sends this token, or none, instead. */
    public Rpc with(Optional<String> other) {
        return new Rpc(url, http, () -> other, process);
    }

    public URI url() {
        return url;
    }

    /** An HTTP answer. */
    public record Answer(int status, String body) {
        public JsonNode json() {
            try {
                return JSON.readTree(body);
            } catch (JacksonException e) {
                throw new AssertionError("this is no JSON: " + body, e);
            }
        }
    }

    public Answer get(String path) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(url.resolve(path)).GET());
    }

    /** Repeats a single call while the node lags, as it does after a restart, and at any time on a busy machine. */
    public Answer post(String body) throws IOException, InterruptedException {
        Answer answer = postOnce(body);
        for (int retries = 0;
                retries < LAG_RETRIES && answer.body().contains("\"lagging\"") && lags(answer.json());
                retries++) {
            TimeUnit.MILLISECONDS.sleep(LAG_PAUSE_MS);
            answer = postOnce(body);
        }
        return answer;
    }

    private static boolean lags(JsonNode answer) {
        return answer.at("/error/data/lagging").asBoolean();
    }

    /** Sends a body once, whatever the answer is. */
    public Answer postOnce(String body) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(url)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    private Answer send(HttpRequest.Builder request) throws IOException, InterruptedException {
        token.get().ifPresent(secret -> request.header("Authorization", "Bearer " + secret));
        HttpResponse<String> response =
                http.send(request.timeout(TIMEOUT).build(), HttpResponse.BodyHandlers.ofString());
        return new Answer(response.statusCode(), response.body());
    }

    public static String body(String method, Map<String, ?> parameters) {
        return call(1, method, parameters).toString();
    }

    private static ObjectNode call(int id, String method, Map<String, ?> parameters) {
        ObjectNode call =
                JSON.createObjectNode().put("jsonrpc", "2.0").put("id", id).put("method", method);
        call.set("params", JSON.valueToTree(parameters));
        return call;
    }

    /** The whole answer to a call. */
    public JsonNode answer(String method, Map<String, ?> parameters) throws IOException, InterruptedException {
        return post(body(method, parameters)).json();
    }

    /** The result of a call that must succeed. Retries once, because the node may have closed the idle connection. */
    public JsonNode result(String method, Map<String, ?> parameters) throws InterruptedException {
        try {
            JsonNode answer;
            try {
                answer = answer(method, parameters);
            } catch (HttpTimeoutException e) {
                throw e; // no retry, because the call may have been executed
            } catch (IOException e) {
                answer = answer(method, parameters);
            }
            assertThat(answer.has("result"))
                    .as("%s %s on %s: %s", method, parameters, url, answer)
                    .isTrue();
            return answer.path("result");
        } catch (IOException e) {
            throw new AssertionError(method + " on " + url + ": " + e, e);
        }
    }

    /** The results of many calls of one method, in order. All must succeed. */
    public List<JsonNode> results(String method, List<? extends Map<String, ?>> parameters)
            throws InterruptedException {
        List<JsonNode> results = new ArrayList<>();
        for (int from = 0; from < parameters.size(); from += BATCH_SIZE) {
            ArrayNode batch = JSON.createArrayNode();
            for (int i = from; i < Math.min(from + BATCH_SIZE, parameters.size()); i++) {
                batch.add(call(i, method, parameters.get(i)));
            }
            try {
                JsonNode answers = post(batch.toString()).json();
                assertThat(answers.size()).as(answers.toString()).isEqualTo(batch.size());
                for (int i = 0; i < batch.size(); i++) {
                    JsonNode answer = answers.get(i);
                    assertThat(answer.path("id").asInt(-1)).isEqualTo(from + i);
                    if (lags(answer)) {
                        answer = answer(method, parameters.get(from + i));
                    }
                    assertThat(answer.has("result"))
                            .as("%s on %s: %s", batch.get(i), url, answer)
                            .isTrue();
                    results.add(answer.path("result"));
                }
            } catch (IOException e) {
                throw new AssertionError(method + " on " + url + ": " + e, e);
            }
        }
        return results;
    }

    // ---- what many tests ask and wait for

    /** The height of the node's newest final block. */
    public long height() throws InterruptedException {
        return result("chain.head", Map.of()).path("height").asLong(-1);
    }

    /** A field of each validator of the current epoch, such as {@code name} or {@code publicKey}. */
    public List<String> validators(String field) throws InterruptedException {
        return result("consensus.validators", Map.of()).path("validators").findValuesAsString(field);
    }

    /** Fails if the chain has a penalty, or if the node holds evidence for one. */
    public void assertNobodyIsPunished() throws InterruptedException {
        JsonNode evidence = result("consensus.evidence", Map.of());
        assertThat(evidence.path("penaltyCount").asLong(-1)).as("%s", evidence).isZero();
        assertThat(evidence.path("pending")).isEmpty();
    }

    /** Repeats a call until it has a result. The node may still be starting. */
    public JsonNode awaitResult(String method, Map<String, ?> parameters) throws InterruptedException {
        AtomicReference<Answer> last = new AtomicReference<>();
        try {
            await(method + " " + parameters, () -> {
                last.set(post(body(method, parameters)));
                return last.get().status() == 200 && last.get().json().has("result");
            });
        } catch (AssertionError e) {
            throw new AssertionError(e.getMessage() + "\nThe last answer was: " + last.get(), e);
        }
        return last.get().json().get("result");
    }

    /** Reads the metrics of a node or signer, which may be starting or too busy to answer at first. */
    public String scrape() throws InterruptedException {
        AtomicReference<Answer> last = new AtomicReference<>();
        await("the metrics", () -> {
            last.set(get("/metrics"));
            return last.get().status() == 200;
        });
        return last.get().body();
    }

    /** Waits until the node has finalized this height. The node may still be starting. */
    public void awaitHeight(long height) throws InterruptedException {
        await(
                "height " + height,
                () -> answer("chain.head", Map.of()).at("/result/height").asLong(-1) >= height);
    }

    /** Waits until the node answers this path with this status. The node may still be starting. */
    public void awaitStatus(String path, int status) throws InterruptedException {
        await("status " + status + " of " + path, () -> get(path).status() == status);
    }

    /**
     * Waits until all these nodes have the newest block of any, and fails if they differ in it. Its id commits to the
     * whole chain.
     */
    public static long assertSameChain(List<Rpc> nodes) throws InterruptedException {
        long height = 0;
        for (Rpc node : nodes) {
            height = Math.max(height, node.height());
        }
        Set<String> blocks = new TreeSet<>();
        for (Rpc node : nodes) {
            node.awaitHeight(height);
            // A restarted node has the block a moment before it serves reads again.
            node.await(
                    "a bounded read",
                    () -> node.answer("chain.upgrade", Map.of()).has("result"));
            JsonNode block = node.result("chain.block", Map.of("height", height));
            blocks.add(block.required("id").asString() + " with state "
                    + block.required("stateRoot").asString());
        }
        assertThat(blocks).as("the blocks at height %d", height).hasSize(1);
        return height;
    }

    /** A question to the node. */
    public interface Check {
        boolean holds() throws IOException, InterruptedException;
    }

    /** Waits until a check holds. It does not hold while the node cannot be reached. */
    public void await(String what, Check check) throws InterruptedException {
        Await.until(what + " at " + url, process::toString, () -> {
            process.ifPresent(running ->
                    assertThat(running.isAlive()).as(running::toString).isTrue());
            try {
                return check.holds();
            } catch (IOException e) {
                return false;
            }
        });
    }
}
