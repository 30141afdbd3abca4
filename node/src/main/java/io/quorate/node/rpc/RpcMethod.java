package io.quorate.node.rpc;

import io.quorate.api.json.Json;
import io.quorate.api.json.Parameter;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.node.rpc.access.Scope;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The complete definition of an RPC method: its documentation, the types of its arguments and result, and its handler.
 *
 * @param description one or two sentences
 * @param result JSON schema of the result
 * @param errors error codes specific to this method, besides those in {@link #failures()}
 * @param scope what a caller needs
 * @param forLogTokens see {@link RpcFunction#forLogTokens}
 */
public record RpcMethod(
        String name,
        String description,
        List<Parameter> parameters,
        ObjectNode result,
        List<ErrorCode> errors,
        Scope scope,
        boolean forLogTokens,
        Handler handler) {
    /** Copies the lists. */
    public RpcMethod {
        parameters = List.copyOf(parameters);
        errors = List.copyOf(errors);
    }

    /** A copy with what applications add. The handler finds further parameters in its {@link Arguments}. */
    public RpcMethod describedAs(String description, List<Parameter> parameters, ObjectNode result) {
        return new RpcMethod(name, description, parameters, result, errors, scope, forLogTokens, handler);
    }

    /** The OpenRPC method object. */
    ObjectNode toDescriptor() {
        ObjectNode method = Json.object().put("name", name).put("summary", description);
        ArrayNode tags = method.putArray("tags");
        tags.addObject().put("name", name.substring(0, Math.max(0, name.indexOf('.'))));
        tags.addObject().put("name", "scope:" + scope.label());
        if (forLogTokens) {
            tags.addObject().put("name", "log-tokens");
        }
        if (name.indexOf('.') < 0) {
            tags.remove(0);
        }
        method.put("paramStructure", "either");
        ArrayNode params = method.putArray("params");
        parameters.forEach(parameter -> params.add(parameter.toDescriptor()));
        method.putObject("result").put("name", "result").set("schema", result);
        ArrayNode failures = method.putArray("errors");
        failures().forEach(code -> failures.addObject().put("$ref", "#/components/errors/" + code.name()));
        return method;
    }

    /** All error codes that this method may return, except the generic ones of JSON-RPC. */
    Set<ErrorCode> failures() {
        // Any method may find the node busy, or have a result that is too long.
        Set<ErrorCode> all = EnumSet.of(ErrorCode.OVERLOADED);
        all.addAll(errors);
        if (!parameters.isEmpty()) {
            all.add(ErrorCode.INVALID_PARAMS);
        }
        if (scope != Scope.READ || !forLogTokens || !parameters.isEmpty()) {
            all.add(ErrorCode.PERMISSION_DENIED);
        }
        return all;
    }

    /** The implementation of a method. */
    @FunctionalInterface
    interface Handler {
        /**
         * Runs the method on a worker thread. It may read the disk and sign, but must not wait. The future must
         * complete in bounded time, and fail only on internal errors, never on client errors.
         *
         * @throws RpcException if the request is invalid or the node refuses the call
         */
        CompletableFuture<RpcAnswer<JsonNode>> call(Arguments arguments) throws RpcException;
    }
}
