package io.quorate.api.module;

import com.google.protobuf.BytesValue;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.quorate.api.json.Json;
import io.quorate.api.text.Utf8Text;
import io.quorate.protocol.types.Bytes;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Converts the bytes in a message's JSON between hex and Base64, which is all that Protobuf's library reads and writes.
 */
final class BytesFields {
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}&&[^\\t\\n\\r]]");

    private final Function<String, JsonNode> conversion;

    private BytesFields(Function<String, JsonNode> conversion) {
        this.conversion = conversion;
    }

    /** A copy of the library's output, with bytes in hex. */
    static JsonNode toHex(Descriptor type, JsonNode json) {
        return new BytesFields(text -> StringNode.valueOf(
                        HexFormat.of().formatHex(Base64.getDecoder().decode(text))))
                .message(type, json);
    }

    /** A copy of what {@link #toHex} returns, with bytes as their text if they are one, and else as an object with {@code hex}. */
    static JsonNode toText(Descriptor type, JsonNode json) {
        return new BytesFields(hex -> Utf8Text.of(Bytes.of(HexFormat.of().parseHex(hex)))
                        .filter(text -> !CONTROL.matcher(text).find())
                        .<JsonNode>map(StringNode::valueOf)
                        .orElseGet(() -> Json.object().put("hex", hex)))
                .message(type, json);
    }

    /**
     * A copy for the library to parse. Anything else that does not fit the type is left for the library to refuse.
     *
     * @throws IllegalArgumentException with the field's name, if its bytes are not in hex
     */
    static JsonNode toBase64(Descriptor type, JsonNode json) {
        return new BytesFields(text -> StringNode.valueOf(
                        Base64.getEncoder().encodeToString(HexFormat.of().parseHex(text))))
                .message(type, json);
    }

    private JsonNode message(Descriptor type, JsonNode json) {
        // The mapping writes a wrapper as its only field.
        if (type.getFullName().equals(BytesValue.getDescriptor().getFullName())) {
            return bytes("value", json);
        }
        return members(
                json,
                (name, value) ->
                        named(type, name).map(field -> field(field, value)).orElse(value));
    }

    /** If two fields share a name, the library takes the last. */
    private static Optional<FieldDescriptor> named(Descriptor type, String name) {
        return type.getFields().stream()
                .filter(field ->
                        field.getJsonName().equals(name) || field.getName().equals(name))
                .reduce((earlier, later) -> later);
    }

    private JsonNode field(FieldDescriptor field, JsonNode json) {
        if (field.isMapField()) {
            FieldDescriptor values = field.getMessageType().findFieldByName("value");
            return members(json, (key, value) -> item(values, value));
        }
        if (field.isRepeated() && json.isArray()) {
            return Json.array()
                    .addAll(json.valueStream().map(value -> item(field, value)).toList());
        }
        return item(field, json);
    }

    private JsonNode item(FieldDescriptor field, JsonNode json) {
        if (json.isNull()) {
            return json;
        }
        return switch (field.getJavaType()) {
            case BYTE_STRING -> bytes(field.getJsonName(), json);
            case MESSAGE -> message(field.getMessageType(), json);
            default -> json;
        };
    }

    private JsonNode bytes(String name, JsonNode json) {
        // The library would also read a number, or an array of one string, as Base64.
        if (!json.isString()) {
            throw new IllegalArgumentException(name + " must be a string");
        }
        try {
            return conversion.apply(json.stringValue());
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(name + " must be hexadecimal digits, two per byte, without 0x", e);
        }
    }

    private static JsonNode members(JsonNode json, BiFunction<String, JsonNode, JsonNode> change) {
        if (!json.isObject()) {
            return json;
        }
        ObjectNode copy = Json.object();
        json.forEachEntry((name, value) -> copy.set(name, change.apply(name, value)));
        return copy;
    }
}
