package io.quorate.node.rpc;

import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * The outcome of a call.
 *
 * @param <T> type of the result: a record, or JSON
 */
public sealed interface RpcAnswer<T> {
    /**
     * A successful call.
     *
     * @param onUnsent runs if the result is not sent: the call was a notification, or the result was too long and is
     *     replaced by an error
     * @param errorData data of the error that replaces a result which is too long. Calls that changed something say
     *     here what they changed.
     */
    record Result<T>(T value, Runnable onUnsent, Map<String, JsonNode> errorData) implements RpcAnswer<T> {
        /** A result that can be dropped without consequences. */
        public Result(T value) {
            this(value, () -> {}, Map.of());
        }

        /** A result with data for the error that may replace it. */
        public Result(T value, Map<String, JsonNode> errorData) {
            this(value, () -> {}, errorData);
        }
    }

    /** A failed call. */
    record Failure<T>(RpcError error) implements RpcAnswer<T> {}
}
