package io.quorate.api.module;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.quorate.api.json.Json;
import io.quorate.api.text.PrintableText;
import io.quorate.api.text.QuotedName;
import io.quorate.chain.ModuleSchemas;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.Result;
import io.quorate.chain.proto.ChainProto;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Protobuf's JSON mapping, with names in lowerCamelCase and 64-bit numbers as strings, except that bytes are in hex
 * (encodings.md, JSON). Thread-safe.
 */
public final class ProtoJson {
    /** With this, a call and its result always fit into one WebSocket message. */
    private static final int MAX_BOUNDED_CHARACTERS = 1 << 20;

    private ProtoJson() {}

    /**
     * Reads a message of the prototype's type.
     *
     * @throws IllegalArgumentException with a printable reason, if the JSON does not fit the type
     */
    public static Message parse(Message prototype, JsonNode json) {
        Message.Builder builder = prototype.newBuilderForType();
        try {
            String text =
                    BytesFields.toBase64(prototype.getDescriptorForType(), json).toString();
            // Protobuf would silently replace an unpaired surrogate.
            var _ = Encoding.utf8(text);
            JsonFormat.parser().merge(text, builder);
            return builder.build();
        } catch (InvalidProtocolBufferException | RuntimeException e) {
            String reason = PrintableText.ascii(String.valueOf(e.getMessage()));
            throw new IllegalArgumentException(
                    reason.substring(0, Math.min(reason.length(), 200)) + "; expected "
                            + outline(prototype.getDescriptorForType(), 2),
                    e);
        }
    }

    /**
     * Reads the settings of a module, and fills in the defaults.
     *
     * @throws IllegalArgumentException as {@link #parse}, or if a default would replace a value that was given
     */
    public static Message parseSettings(ModuleSchema<?, ?, ?, ?> schema, JsonNode json) {
        Message given = parse(schema.settings(), json);
        for (FieldDescriptor field : schema.settings().getAllFields().keySet()) {
            boolean named = !json.isObject() || json.has(field.getJsonName()) || json.has(field.getName());
            if (named && !field.hasPresence() && !given.getAllFields().containsKey(field)) {
                throw new IllegalArgumentException(QuotedName.shown(field.getJsonName())
                        + " cannot be zero, false or empty: the module gives it a default, and it is not optional");
            }
        }
        return schema.decodeSettings(Encoding.embed(given));
    }

    /**
     * Writes a message with its default values. One that has no JSON form, such as an unknown {@code Any}, becomes hex.
     */
    public static JsonNode of(Message message) {
        return print(message, Integer.MAX_VALUE);
    }

    /**
     * Like {@link #of(Message)}, but also hex if the JSON exceeds 2^20 characters. For messages that any sender can
     * shape: default values can make the JSON a hundred times as long as the encoding.
     */
    public static JsonNode bounded(Message message) {
        return print(message, MAX_BOUNDED_CHARACTERS);
    }

    /**
     * Rewrites the result of {@link #bounded} for people: bytes that are text appear as that, and others as an
     * object with the member {@code hex}. The result cannot be parsed, and its text must be escaped before it is shown.
     */
    public static JsonNode withText(Message message, JsonNode json) {
        return BytesFields.toText(message.getDescriptorForType(), json);
    }

    private static JsonNode print(Message message, int maxCharacters) {
        StringBuilder text = new StringBuilder();
        Writer out = new Writer() {
            @Override
            public void write(char[] characters, int offset, int length) throws IOException {
                if (length > maxCharacters - text.length()) {
                    throw new IOException("the JSON is too long");
                }
                text.append(characters, offset, length);
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        };
        try {
            JsonFormat.printer()
                    .alwaysPrintFieldsWithNoPresence()
                    .sortingMapKeys()
                    .omittingInsignificantWhitespace()
                    .appendTo(message, out);
            JsonNode json = BytesFields.toHex(
                    message.getDescriptorForType(), Json.read(text.toString().getBytes(StandardCharsets.UTF_8)));
            // Hex is longer than the Base64 that was counted.
            return json.toString().length() <= maxCharacters ? json : encoded(message);
        } catch (IOException | IllegalArgumentException e) {
            return encoded(message);
        }
    }

    private static JsonNode encoded(Message message) {
        return StringNode.valueOf(HexFormat.of().formatHex(Encoding.encode(message)));
    }

    /** Writes an encoded message as {@link #bounded} does; empty if it is not of the prototype's type. That includes
     * one with unknown fields, as from a later version of a module: JSON would hide them.
     */
    public static Optional<JsonNode> of(Message prototype, byte[] encoded) {
        try {
            return Optional.of(bounded(Encoding.decodeStrictly(prototype, ByteString.copyFrom(encoded))));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Writes the result of an operation; in hex if it cannot be decoded. */
    public static JsonNode ofResult(ModuleSchemas schemas, byte[] result) {
        Optional<JsonNode> json;
        try {
            ChainProto.OperationResult envelope = Result.envelope(result);
            json = schemas.find(envelope.getModule())
                    .flatMap(schema -> of(schema.result(), envelope.getResult().toByteArray()));
        } catch (IllegalArgumentException e) {
            json = Optional.empty();
        }
        return json.orElseGet(() -> StringNode.valueOf(HexFormat.of().formatHex(result)));
    }

    /** The names of a type's fields, such as <code>{put: {key, value}, delete: {key}}</code>. */
    private static String outline(Descriptor type, int depth) {
        return type.getFields().stream()
                .map(field -> QuotedName.shown(field.getJsonName())
                        + (depth > 1 && field.getJavaType() == JavaType.MESSAGE && !field.isRepeated()
                                ? ": " + outline(field.getMessageType(), depth - 1)
                                : ""))
                .collect(Collectors.joining(", ", "{", "}"));
    }

    /**
     * Reads a change of a module's settings: the fields that it names replace those of the base, and {@code null}
     * restores a default. Settings that are a single value are replaced as a whole.
     *
     * @throws IllegalArgumentException as {@link #parseSettings}, or if the base has no JSON form
     */
    public static Message mergeSettings(ModuleSchema<?, ?, ?, ?> schema, JsonNode base, JsonNode change) {
        if (!change.isObject()) {
            return parseSettings(schema, change);
        }
        if (!(base instanceof ObjectNode fields)) {
            throw new IllegalArgumentException("the node cannot show the present settings as JSON");
        }
        ObjectNode merged = fields.deepCopy();
        Descriptor type = schema.settings().getDescriptorForType();
        for (Map.Entry<String, JsonNode> given : change.properties()) {
            Optional<FieldDescriptor> field = type.getFields().stream()
                    .filter(known ->
                            List.of(known.getName(), known.getJsonName()).contains(given.getKey()))
                    .findFirst();
            // Setting one field of a oneof clears the others.
            field.map(known -> known.getRealContainingOneof() == null
                            ? List.of(known)
                            : known.getRealContainingOneof().getFields())
                    .ifPresent(replaced -> replaced.forEach(old -> merged.remove(old.getJsonName())));
            if (field.isEmpty() || !given.getValue().isNull()) {
                merged.set(given.getKey(), given.getValue());
            }
        }
        return parseSettings(schema, merged);
    }
}
