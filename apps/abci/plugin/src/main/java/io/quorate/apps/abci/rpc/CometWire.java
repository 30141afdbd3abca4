package io.quorate.apps.abci.rpc;

import io.quorate.api.json.Json;
import io.quorate.api.json.UntrustedJson;
import io.quorate.apps.abci.core.BatchFormat;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Function;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.POJONode;

/** Reads and writes the messages of JSON-RPC within their limits. Failures are {@link CometException}s. */
final class CometWire {
    /** The longest transaction fits, even in hexadecimal. */
    static final int MAX_REQUEST_BYTES = 2 * BatchFormat.MAX_TX_BYTES + 4_096;

    static final int MAX_ANSWER_BYTES = 16 << 20;

    /** The size of CosmJS's batches. */
    static final int MAX_BATCH = 20;

    /** A tree takes far more memory than its text. */
    private static final int MAX_TOKENS = 25 * MAX_BATCH;

    private static final JsonMapper MAPPER = JsonMapper.builder(UntrustedJson.factory(StreamReadConstraints.builder()
                    .maxTokenCount(MAX_TOKENS)
                    .maxNumberLength(32)
                    .build()))
            .build();

    private CometWire() {}

    static JsonNode read(byte[] message) {
        try {
            JsonNode request = UntrustedJson.read(MAPPER, message);
            if (request.isArray() && (request.isEmpty() || request.size() > MAX_BATCH)) {
                throw new CometException(CometException.Kind.REQUEST, "a batch must have 1 to " + MAX_BATCH + " calls");
            }
            return request;
        } catch (StreamConstraintsException e) {
            throw new CometException(
                    CometException.Kind.REQUEST,
                    "the request has too many values, or an overlong number or name: send at most " + MAX_BATCH
                            + " calls");
        } catch (JacksonException | IOException e) {
            throw new CometException(CometException.Kind.PARSE, "the request is not valid JSON, or has a key twice");
        }
    }

    static byte[] result(JsonNode id, JsonNode result, int maxBytes) {
        return write(envelope(id).set("result", result), maxBytes);
    }

    static byte[] error(JsonNode id, CometException error) {
        ObjectNode message = envelope(id);
        message.putObject("error")
                .put("code", error.kind.code)
                .put("message", error.kind.title)
                .put("data", error.getMessage());
        return write(message, MAX_ANSWER_BYTES);
    }

    static byte[] batch(List<byte[]> answers) {
        ByteBuffer all = ByteBuffer.allocate(
                1 + answers.stream().mapToInt(answer -> answer.length + 1).sum());
        answers.forEach(
                answer -> all.put((byte) (all.position() == 0 ? '[' : ',')).put(answer));
        return all.put((byte) ']').array();
    }

    /** An array whose items are made while it is written, so that a long answer never exists as a whole tree. */
    static <T> JsonNode lazyArray(List<T> items, Function<T, JsonNode> toJson) {
        Iterable<JsonNode> array = () -> items.stream().map(toJson).iterator();
        return new POJONode(array);
    }

    private static ObjectNode envelope(JsonNode id) {
        return Json.object().put("jsonrpc", "2.0").set("id", id);
    }

    private static byte[] write(JsonNode message, int maxBytes) {
        ByteArrayOutputStream out = new ByteArrayOutputStream(0) {
            @Override
            public synchronized void write(byte[] bytes, int offset, int length) {
                if (count + length > maxBytes) {
                    throw CometException.failed("the call has been carried out, but the answer exceeds "
                            + (MAX_ANSWER_BYTES >> 20) + " MiB: ask for less at a time");
                }
                super.write(bytes, offset, length);
            }
        };
        try {
            MAPPER.writeValue(out, message);
        } catch (JacksonException e) {
            throw CometException.of(e);
        }
        return out.toByteArray();
    }
}
