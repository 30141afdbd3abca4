package io.quorate.node.rpc;

import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/** Learns of the calls of one request or WebSocket. It must not block, and is called on any thread. */
public interface CallObserver {
    CallObserver NONE = (_, _) -> _ -> {};

    /**
     * Returns what takes the call's outcome. That must not keep the parameters, which may be large.
     *
     * @param method empty if there is none of that name
     * @param params as the caller has sent them, unchecked
     */
    Consumer<RpcAnswer<JsonNode>> began(Optional<RpcMethod> method, JsonNode params);

    /** A whole body was refused, because the node is overloaded. */
    default void overloaded() {}
}
