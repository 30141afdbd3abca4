package io.quorate.apps.abci.rpc;

import com.google.protobuf.ByteString;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.quorate.api.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.IntNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A call, whose accessors throw a {@link CometException} for a malformed parameter. Unknown parameters are ignored.
 *
 * @param params an object or an array
 * @param inUri whether the values come from a URI, where bytes and texts are {@code "quoted"} or {@code 0xHEX}
 */
record CometCall(JsonNode id, CometMethod method, JsonNode params, boolean inUri) {
    static final JsonNode URI_ID = IntNode.valueOf(-1);

    /** Every event of a subscription repeats the id. */
    private static final int MAX_ID_LENGTH = 128;

    private static final int MAX_URI_PARAMS = 16;
    private static final int DEFAULT_PAGE = 30;
    private static final int MAX_PAGE = 100;

    /** A request's id; JSON's null if it has no valid one. */
    static JsonNode idOf(JsonNode request) {
        JsonNode id = request.path("id");
        return id.isNumber() || (id.isString() && id.asString().length() <= MAX_ID_LENGTH) ? id : NullNode.instance;
    }

    static CometCall of(JsonNode request) {
        if (idOf(request).isNull() || !request.path("method").isString()) {
            throw new CometException(
                    CometException.Kind.REQUEST,
                    "a call needs a method, and an id that is a number or a string of up to " + MAX_ID_LENGTH
                            + " characters");
        }
        JsonNode params = request.path("params");
        if (params.isValueNode() && !params.isNull()) {
            throw CometException.invalid("params must be an object or an array");
        }
        return new CometCall(
                idOf(request), CometMethod.named(request.path("method").asString("")), params, false);
    }

    static CometCall ofUri(String method, String query) {
        ObjectNode params = Json.object();
        try {
            new QueryStringDecoder(query, StandardCharsets.UTF_8, false, MAX_URI_PARAMS, true)
                    .parameters()
                    .forEach(
                            (name, values) -> params.put(name, values.getFirst().isEmpty() ? null : values.getFirst()));
        } catch (IllegalArgumentException e) {
            throw CometException.invalid("a percent sign in the parameters is not followed by two hexadecimal digits");
        }
        return new CometCall(URI_ID, CometMethod.named(method), params, true);
    }

    /** Empty if the parameter is absent. */
    String text(String name) {
        String value = value(name).orElse("");
        return inUri ? fromUri(name, value).map(ByteString::toStringUtf8).orElse(value) : value;
    }

    long number(String name, long ifAbsent) {
        try {
            return value(name).isEmpty() ? ifAbsent : Long.parseLong(text(name));
        } catch (NumberFormatException e) {
            throw CometException.invalid(name + " must be an integer");
        }
    }

    /** How many items an answer may have. As in CometBFT, a number out of range is no error. */
    int pageSize(String name) {
        long wanted = number(name, 0);
        return wanted < 1 ? DEFAULT_PAGE : (int) Math.min(wanted, MAX_PAGE);
    }

    boolean flag(String name) {
        return switch (text(name)) {
            case "true" -> true;
            case "false", "" -> false;
            default -> throw CometException.invalid(name + " must be true or false");
        };
    }

    /** Required bytes, which JSON has in base64. */
    ByteString base64(String name) {
        String value = value(name).orElseThrow(() -> CometException.invalid(name + " is missing"));
        return bytes(name, value, "base64", Base64.getDecoder()::decode);
    }

    /** Optional bytes, which JSON has in hexadecimal. */
    ByteString hex(String name) {
        return value(name)
                .map(value -> bytes(name, value, "hexadecimal", HexFormat.of()::parseHex))
                .orElse(ByteString.EMPTY);
    }

    private ByteString bytes(String name, String value, String form, Function<String, byte[]> decoder) {
        if (inUri) {
            return fromUri(name, value).orElseThrow(() -> malformedInUri(name));
        }
        try {
            return ByteString.copyFrom(decoder.apply(value));
        } catch (IllegalArgumentException e) {
            throw CometException.invalid(name + " must be " + form);
        }
    }

    private static Optional<ByteString> fromUri(String name, String value) {
        try {
            if (value.startsWith("0x") || value.startsWith("0X")) {
                return Optional.of(ByteString.copyFrom(HexFormat.of().parseHex(value.substring(2))));
            }
            if (value.startsWith("\"")) {
                return Optional.of(ByteString.copyFromUtf8(
                        Json.read(value.getBytes(StandardCharsets.UTF_8)).asString()));
            }
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            throw malformedInUri(name);
        }
    }

    private static CometException malformedInUri(String name) {
        return CometException.invalid(name + " must be a string in double quotes, or hexadecimal after 0x");
    }

    private Optional<String> value(String name) {
        JsonNode value = params.isArray() ? params.path(method.position(name)) : params.path(name);
        if (value.isContainer()) {
            throw CometException.invalid(name + " must be neither an object nor an array");
        }
        return value.isMissingNode() || value.isNull() ? Optional.empty() : Optional.of(value.asString());
    }
}
