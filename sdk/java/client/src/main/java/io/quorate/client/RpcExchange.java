package io.quorate.client;

import io.quorate.api.json.Json;
import io.quorate.api.json.JsonStyle;
import io.quorate.api.json.UntrustedJson;
import io.quorate.api.rpc.ErrorCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonPointer;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.BinaryNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Sends JSON-RPC requests to one node, each once, and reads their responses.
 *
 * @param query further parameters for the URL, each after an ampersand
 */
record RpcExchange(Session session, HttpEndpoint node, String query) {
    /** Bounds the memory of a parsed response, since each token takes about 50 bytes or more. */
    private static final int MAX_TOKENS = 1 << 20;

    private static final JsonMapper MAPPER = JsonMapper.builder(UntrustedJson.factory(StreamReadConstraints.builder()
                    .maxNestingDepth(64)
                    .maxTokenCount(MAX_TOKENS)
                    .maxStringLength(RpcConnection.MAX_RESPONSE_BYTES)
                    .build()))
            .build();

    /** Where the answer to a read names its chain. */
    private static final List<JsonPointer> CHAIN_ID_POINTERS = Stream.of(
                    "/result/asOf/chainId", "/error/data/asOf/chainId", "/error/data/chainId")
            .map(JsonPointer::compile)
            .toList();

    private static final Pattern CHAIN_ID = Pattern.compile("[0-9a-f]{64}");

    /** A proxy that parses JSON may round numbers above 2^53. */
    private static final long MAX_ID = 1L << 52;

    /**
     * Returns the result of one call. Several calls form a batch, whose result is the array of the results before the
     * first call that has failed.
     */
    JsonNode call(String method, List<ObjectNode> calls, Duration limit)
            throws RpcErrorException, IOException, InterruptedException {
        boolean takesBase64 = session.takesBase64(node);
        try {
            return call(method, calls, limit, takesBase64 ? JsonStyle.BASE64 : JsonStyle.FULL);
        } catch (RpcErrorException e) {
            // compatibility.md: a node of 0.7.0 reads only hexadecimal, and has done nothing.
            if (!takesBase64
                    || e.code() != ErrorCode.INVALID_PARAMS.number()
                    || !String.valueOf(e.getMessage()).contains("hexadecimal digits, two per byte")) {
                throw e;
            }
            session.refusedBase64(node);
            return call(method, calls, limit, JsonStyle.FULL);
        }
    }

    /** A copy with text in place of binary values. */
    private static JsonNode written(JsonNode json, JsonStyle style) {
        return switch (json) {
            case BinaryNode bytes -> StringNode.valueOf(style.format(bytes.binaryValue()));
            case ArrayNode array ->
                Json.array()
                        .addAll(array.valueStream()
                                .map(item -> written(item, style))
                                .toList());
            case ObjectNode object -> {
                ObjectNode copy = Json.object();
                object.forEachEntry((name, value) -> copy.set(name, written(value, style)));
                yield copy;
            }
            default -> json;
        };
    }

    private JsonNode call(String method, List<ObjectNode> calls, Duration limit, JsonStyle style)
            throws RpcErrorException, IOException, InterruptedException {
        // Random, so that the answer to a request of another call or process cannot pass for this one's.
        long id = ThreadLocalRandom.current().nextLong(MAX_ID);
        ArrayNode requests = MAPPER.createArrayNode();
        for (ObjectNode parameters : calls) {
            requests.add(MAPPER.createObjectNode()
                    .put("jsonrpc", "2.0")
                    .put("id", id + requests.size())
                    .put("method", method)
                    .set("params", written(parameters, style)));
        }
        boolean isBatch = calls.size() > 1;
        byte[] json = MAPPER.writeValueAsBytes(isBatch ? requests : requests.get(0));
        JsonNode parsed = parse(node.post(json, query, limit), isBatch);
        JsonNode first = resultOf(parsed.isArray() ? parsed.path(0) : parsed, id);
        return isBatch ? resultsOf(parsed, id) : first;
    }

    private JsonNode resultOf(JsonNode answer, long id) throws RpcErrorException, IOException {
        // A node that refuses a request without reading it names no id.
        if (answer.hasNonNull("id") && answer.get("id").asLong(-1) != id) {
            throw new IOException("it answers another request: check any proxy in front of the node");
        }
        session.answered();
        JsonNode error = answer.path("error");
        int code = error.path("code").asInt(0);
        for (JsonPointer pointer : CHAIN_ID_POINTERS) {
            String chain = answer.at(pointer).asString("");
            if (code != RpcErrorException.CHAIN_MISMATCH
                    && CHAIN_ID.matcher(chain).matches()) {
                session.answeredFrom(chain);
            }
        }
        if (error.isObject()) {
            throw new RpcErrorException(code, error.path("message").asString("unknown error"), error.path("data"));
        }
        return answer.path("result");
    }

    private static JsonNode resultsOf(JsonNode answers, long firstId) throws IOException {
        ArrayNode results = MAPPER.createArrayNode();
        for (JsonNode each : answers) {
            if (!each.has("result") || each.path("id").asLong(-1) != firstId + results.size()) {
                break;
            }
            results.add(each.get("result"));
        }
        if (results.isEmpty()) {
            throw new IOException("the response does not answer the calls of the batch in their order");
        }
        return results;
    }

    private JsonNode parse(HttpEndpoint.Response response, boolean isBatch) throws IOException {
        try {
            JsonNode answer = UntrustedJson.read(MAPPER, response.body());
            JsonNode first = isBatch && answer.isArray() ? answer.path(0) : answer;
            if (first.has("result") || first.path("error").isObject()) {
                return answer;
            }
        } catch (JacksonException | IOException e) {
            // reported below with the received text
        }
        String text = new String(response.body(), StandardCharsets.UTF_8).strip();
        Optional<AccessException> refused = AccessException.ofResponse(response.status(), text, node.through());
        if (refused.isPresent()) {
            throw refused.get();
        }
        throw new HttpStatusException(response.status(), text, node.through());
    }
}
