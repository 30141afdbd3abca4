package io.quorate.node.rpc;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.ErrorCode;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.LongNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * The error that a failed call returns to its caller.
 *
 * @param data details under stable names
 */
public record RpcError(ErrorCode code, String message, Map<String, JsonNode> data) {
    /** An error without {@code data}. */
    public static RpcError of(ErrorCode code, String message) {
        return new RpcError(code, message, Map.of());
    }

    /** A copy with one more member of {@code data}. */
    public RpcError with(String name, JsonNode value) {
        Map<String, JsonNode> more = new LinkedHashMap<>(data);
        more.put(name, value);
        return new RpcError(code, message, more);
    }

    public RpcError with(String name, String value) {
        return with(name, StringNode.valueOf(value));
    }

    public RpcError with(String name, long value) {
        return with(name, LongNode.valueOf(value));
    }

    public RpcError with(String name, boolean value) {
        return with(name, BooleanNode.valueOf(value));
    }

    /** The error object of JSON-RPC. */
    ObjectNode toJson() {
        ObjectNode body = Json.object().put("code", code.number()).put("message", message);
        details().ifPresent(more -> body.set("data", more));
        return body;
    }

    /** The data as a JSON object, if there is any. */
    public Optional<ObjectNode> details() {
        ObjectNode details = Json.object();
        details.setAll(data);
        return Optional.of(details).filter(any -> !data.isEmpty());
    }

    /** Wraps this error in an exception. */
    public RpcException asException() {
        return new RpcException(this);
    }
}
