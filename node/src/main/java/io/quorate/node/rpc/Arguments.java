package io.quorate.node.rpc;

import io.quorate.api.json.Json;
import io.quorate.api.json.JsonSchema;
import io.quorate.api.json.Parameter;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.api.text.QuotedName;
import io.quorate.protocol.types.Bytes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The arguments of one call, checked against the declared parameters.
 *
 * @param values by name; optional ones may be null or absent
 * @param caller the client that made the call
 * @param batch the batch that this call belongs to
 */
public record Arguments(ObjectNode values, Caller caller, CallBatch batch) {
    /**
     * Reads and checks {@code params}: an array by position, an object by name, or a missing node.
     *
     * @throws RpcException naming the first parameter that is unknown, missing or of the wrong type
     */
    static Arguments of(RpcMethod method, JsonNode params, Caller caller, CallBatch callBatch) throws RpcException {
        List<Parameter> declared = method.parameters();
        ObjectNode values = Json.object();
        if (params.isArray()) {
            if (params.size() > declared.size()) {
                throw RpcError.of(
                                ErrorCode.INVALID_PARAMS,
                                method.name() + " takes at most " + declared.size() + " parameters, not "
                                        + params.size())
                        .asException();
            }
            for (int i = 0; i < params.size(); i++) {
                values.set(declared.get(i).name(), params.get(i));
            }
        } else {
            for (Map.Entry<String, JsonNode> field : params.properties()) {
                if (!isDeclared(declared, field.getKey())) {
                    throw unknown(method, field.getKey());
                }
                values.set(field.getKey(), field.getValue());
            }
        }
        for (Parameter parameter : declared) {
            JsonNode value = values.path(parameter.name());
            boolean absent = value.isMissingNode() || value.isNull();
            if (absent && parameter.required()) {
                throw invalid(parameter.name(), "is required");
            }
            Optional<JsonSchema.Mismatch> problem =
                    absent ? Optional.empty() : parameter.jsonSchema().problem(value);
            if (problem.isPresent()) {
                throw invalid(parameter.name(), problem.get().text());
            }
        }
        return new Arguments(values, caller, callBatch);
    }

    private static boolean isDeclared(List<Parameter> declared, String name) {
        for (Parameter parameter : declared) {
            if (parameter.name().equals(name)) {
                return true;
            }
        }
        return false;
    }

    private static RpcException unknown(RpcMethod method, String name) {
        String shown = QuotedName.shown(name);
        String known = method.parameters().isEmpty()
                ? "expected no parameters"
                : "expected "
                        + method.parameters().stream().map(Parameter::name).collect(Collectors.joining(", "));
        return RpcError.of(ErrorCode.INVALID_PARAMS, method.name() + " has no parameter \"" + shown + "\": " + known)
                .with("parameter", shown)
                .asException();
    }

    /** The error for an invalid parameter. Its message is the parameter's name followed by the problem. */
    public static RpcException invalid(String parameter, String problem) {
        return RpcError.of(ErrorCode.INVALID_PARAMS, "parameter \"" + parameter + "\" " + problem)
                .with("parameter", parameter)
                .asException();
    }

    /**
     * Returns the value that {@code factory} creates from a parameter.
     *
     * @throws RpcException if {@code factory} throws an {@link IllegalArgumentException}; it names the parameter and
     *     the reason
     */
    public static <T> T valid(String parameter, Supplier<T> factory) throws RpcException {
        try {
            return factory.get();
        } catch (IllegalArgumentException e) {
            throw invalid(parameter, "is invalid: " + e.getMessage());
        }
    }

    /**
     * Returns the bytes that a caller may give as text in a parameter, or in the one whose name also has {@code Hex}.
     *
     * @param what the subject of the error's sentence, such as "a value"
     * @throws RpcException if both are given, or the bytes are too many
     */
    public static Optional<Bytes> bytes(
            String parameter, Optional<String> text, Optional<Bytes> hex, String what, int maxBytes)
            throws RpcException {
        if (text.isPresent() && hex.isPresent()) {
            throw invalid(parameter, "cannot be combined with \"" + parameter + "Hex\"");
        }
        Optional<Bytes> given = hex.or(() -> text.map(Bytes::ofText));
        int length = given.map(Bytes::length).orElse(0);
        if (length > maxBytes) {
            throw invalid(
                    hex.isPresent() ? parameter + "Hex" : parameter,
                    "is invalid: " + what + " is at most " + maxBytes + " bytes, not " + length);
        }
        return given;
    }
}
