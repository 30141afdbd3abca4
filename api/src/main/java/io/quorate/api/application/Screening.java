package io.quorate.api.application;

import io.quorate.api.rpc.ErrorCode;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A read that a client makes at a node before it sends a secret there. The answer is the node's word, so this guards against a wrong URL, and not against a liar.
 *
 * @param judge returns why the node with this answer must not get the secret
 */
public record Screening(String method, ObjectNode parameters, Function<JsonNode, Optional<Refusal>> judge) {

    /** The error with which the node would have answered the call itself. */
    public record Refusal(ErrorCode error, String code, String message) {}
}
