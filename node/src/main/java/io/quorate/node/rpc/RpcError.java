package io.quorate.node.rpc;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.api.json.Json;
import io.quorate.api.rpc.ErrorCode;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The error that a failed call returns to its caller.
 *
 * @param data details under stable names; the values are strings, numbers or JSON
 */
public record RpcError(ErrorCode code, String message, Map<String, Object> data) {
    /** An error without {@code data}. */
    public static RpcError of(ErrorCode code, String message) {
        return new RpcError(code, message, Map.of());
    }

    /** A copy with one more member of {@code data}. */
    public RpcError with(String name, Object value) {
        Map<String, Object> more = new LinkedHashMap<>(data);
        more.put(name, value);
        return new RpcError(code, message, more);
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
        data.forEach((name, value) -> details.putPOJO(name, value));
        return Optional.of(details).filter(any -> !data.isEmpty());
    }

    /** Wraps this error in an exception. */
    public RpcException asException() {
        return new RpcException(this);
    }
}
