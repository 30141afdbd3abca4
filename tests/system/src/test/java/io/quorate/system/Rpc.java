package io.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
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
import java.util.function.Supplier;

/**
 * A JSON-RPC client for one node that shares no code with the node. It sends the operator's token, if there is one.
 * Thread-safe.
 */
final class Rpc {
    static final JsonMapper JSON = new JsonMapper();
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int BATCH_SIZE = 50;
    private static final int LAG_RETRIES = 300;
    private static final long LAG_PAUSE_MS = 200;

    private static final HttpClient HTTP = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(TIMEOUT)
            .build();

    private final URI url;

    private final Supplier<Optional<String>> token;

    private final Optional<NodeProcess> process;

    Rpc(int port) {
        this(port, () -> OperatorTokens.of(port), Optional.empty());
    }

    Rpc(ClusterNode node) {
        this(node.rpcPort());
    }

    /** A client whose waits fail as soon as the node's process ends, and show its output. */
    Rpc(int port, NodeProcess process) {
        this(port, () -> OperatorTokens.of(port), Optional.of(process));
    }

    private Rpc(int port, Supplier<Optional<String>> token, Optional<NodeProcess> process) {
        this.token = token;
        this.url = URI.create("http://127.0.0.1:" + port + "/");
        this.process = process;
    }

    /** A client that sends this token, or none, instead. */
    Rpc with(Optional<String> other) {
        return new Rpc(url.getPort(), () -> other, process);
    }

    URI url() {
        return url;
    }

    /** An HTTP answer. */
    record Answer(int status, String body) {
        JsonNode json() {
            try {
                return JSON.readTree(body);
            } catch (JsonProcessingException e) {
                throw new AssertionError("this is no JSON: " + body, e);
            }
        }
    }

    Answer get(String path) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(url.resolve(path)).GET());
    }

    /** Repeats a single call while the node lags, as it does after a restart, and at any time on a busy machine. */
    Answer post(String body) throws IOException, InterruptedException {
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

    private Answer postOnce(String body) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(url)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    private Answer send(HttpRequest.Builder request) throws IOException, InterruptedException {
        token.get().ifPresent(secret -> request.header("Authorization", "Bearer " + secret));
        HttpResponse<String> response =
                HTTP.send(request.timeout(TIMEOUT).build(), HttpResponse.BodyHandlers.ofString());
        return new Answer(response.statusCode(), response.body());
    }

    static String body(String method, Map<String, ?> parameters) {
        return call(1, method, parameters).toString();
    }

    private static ObjectNode call(int id, String method, Map<String, ?> parameters) {
        ObjectNode call =
                JSON.createObjectNode().put("jsonrpc", "2.0").put("id", id).put("method", method);
        call.set("params", JSON.valueToTree(parameters));
        return call;
    }

    /** The whole answer to a call. */
    JsonNode answer(String method, Map<String, ?> parameters) throws IOException, InterruptedException {
        return post(body(method, parameters)).json();
    }

    /** The result of a call that must succeed. Retries once, because the node may have closed the idle connection. */
    JsonNode result(String method, Map<String, ?> parameters) throws InterruptedException {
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
    List<JsonNode> results(String method, List<? extends Map<String, ?>> parameters) throws InterruptedException {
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
    long height() throws InterruptedException {
        return result("chain.head", Map.of()).path("height").asLong(-1);
    }

    /** A field of each validator of the current epoch, such as {@code name} or {@code publicKey}. */
    List<String> validators(String field) throws InterruptedException {
        return result("consensus.validators", Map.of()).path("validators").findValuesAsText(field);
    }

    /** Fails if the chain has a penalty, or if the node holds evidence for one. */
    void assertNobodyIsPunished() throws InterruptedException {
        JsonNode evidence = result("consensus.evidence", Map.of());
        assertThat(evidence.path("penaltyCount").asLong(-1)).as("%s", evidence).isZero();
        assertThat(evidence.path("pending")).isEmpty();
    }

    /** Waits until the node has finalized this height. The node may still be starting. */
    void awaitHeight(long height) throws InterruptedException {
        await(
                "height " + height,
                () -> answer("chain.head", Map.of()).at("/result/height").asLong(-1) >= height);
    }

    /** Waits until the node answers this path with this status. The node may still be starting. */
    void awaitStatus(String path, int status) throws InterruptedException {
        await("status " + status + " of " + path, () -> get(path).status() == status);
    }

    /**
     * Waits until all these nodes have the newest block of any, and fails if they differ in it. Its id commits to the
     * whole chain.
     */
    static long assertSameChain(List<Rpc> nodes) throws InterruptedException {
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
            blocks.add(block.required("id").asText() + " with state "
                    + block.required("stateRoot").asText());
        }
        assertThat(blocks).as("the blocks at height %d", height).hasSize(1);
        return height;
    }

    /** A question to the node. */
    interface Check {
        boolean holds() throws IOException, InterruptedException;
    }

    /** Waits until a check holds. It does not hold while the node cannot be reached. */
    void await(String what, Check check) throws InterruptedException {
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
