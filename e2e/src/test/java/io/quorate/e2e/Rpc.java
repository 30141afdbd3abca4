package io.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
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
import java.util.function.Supplier;

/** A JSON-RPC client for one node that shares no code with the node. It sends the operator's token, if there is one. Thread-safe. */
final class Rpc {
    static final JsonMapper JSON = new JsonMapper();
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int BATCH_SIZE = 50;

    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(TIMEOUT)
            .build();
    private final URI url;

    private final Supplier<Optional<String>> token;

    Rpc(int port) {
        this(port, () -> OperatorTokens.of(port));
    }

    /** A client that sends this token, or none, instead. */
    Rpc with(Optional<String> other) {
        return new Rpc(url.getPort(), () -> other);
    }

    private Rpc(int port, Supplier<Optional<String>> token) {
        this.token = token;
        this.url = URI.create("http://127.0.0.1:" + port + "/");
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

    Answer post(String body) throws IOException, InterruptedException {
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
}
