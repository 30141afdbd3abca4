package io.quorate.chain.module;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import io.quorate.protocol.protobuf.StrictReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Encodes and decodes the messages of modules in the same way on every node. Use {@link #encode} instead of Protobuf's
 * {@code toByteArray} to hash a message or to check a signature over it. Stateless.
 */
public final class Encoding {
    /**
     * The {@value} levels of nested messages that {@link #decodeStrictly} accepts at most. The limit keeps a call from
     * overflowing the stack.
     */
    public static final int MAX_DEPTH = StrictReader.MAX_DEPTH;

    private Encoding() {}

    /**
     * The canonical encoding: Protobuf's shortest, with fields in the order of their numbers and maps sorted by key.
     */
    public static byte[] encode(Message given) {
        Message message = withSortedMaps(given);
        byte[] bytes = new byte[message.getSerializedSize()];
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        out.useDeterministicSerialization();
        try {
            message.writeTo(out);
        } catch (IOException e) {
            throw new IllegalStateException("a message is longer than its size", e);
        }
        return bytes;
    }

    /** Protobuf sorts the maps of generated classes only. In a dynamic message, a map is a list of entries. */
    private static Message withSortedMaps(Message message) {
        if (!(message instanceof DynamicMessage)) {
            return message;
        }
        Message.Builder sorted = message.toBuilder();
        message.getAllFields().forEach((field, value) -> {
            if (value instanceof Message nested) {
                sorted.setField(field, withSortedMaps(nested));
            } else if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                List<Message> items = ((List<?>) value)
                        .stream().map(item -> withSortedMaps((Message) item)).toList();
                sorted.setField(field, field.isMapField() ? byKey(items) : items);
            }
        });
        return sorted.buildPartial();
    }

    /** As in a generated class, keys have their natural order in Java, and the last entry of a key wins. */
    private static List<Message> byKey(List<Message> entries) {
        Map<Object, Message> sorted = new TreeMap<>();
        entries.forEach(
                entry -> sorted.put(entry.getField(entry.getDescriptorForType().findFieldByNumber(1)), entry));
        return List.copyOf(sorted.values());
    }

    /** {@link #encode}, for a field of the type {@code bytes} in another message. */
    public static ByteString embed(Message message) {
        return UnsafeByteOperations.unsafeWrap(encode(message));
    }

    /**
     * Decodes a message that the chain wrote.
     *
     * @param prototype any message of the type
     * @throws IllegalArgumentException if it is malformed
     */
    public static <M extends Message> M decode(M prototype, byte[] bytes) {
        try {
            return parser(prototype).parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException(
                    "the message " + prototype.getDescriptorForType().getFullName() + " is malformed", e);
        }
    }

    /**
     * Decodes a message from an untrusted source. An unknown field is an error, as the sender may rely on it.
     *
     * @throws IllegalArgumentException if it is malformed, nested deeper than {@link #MAX_DEPTH}, or not as long as its
     *     canonical encoding
     */
    public static <M extends Message> M decodeStrictly(M prototype, ByteString bytes) {
        return StrictReader.of(prototype).readInAnyOrder(bytes);
    }

    /**
     * The UTF-8 bytes of a string.
     *
     * @throws IllegalArgumentException if it has an unpaired surrogate
     */
    public static byte[] utf8(String text) {
        // getBytes replaces it silently, and a strict encoder is much slower.
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (!new String(bytes, StandardCharsets.UTF_8).equals(text)) {
            throw new IllegalArgumentException("a string has an unpaired surrogate, which UTF-8 cannot encode");
        }
        return bytes;
    }

    @SuppressWarnings("unchecked") // a message's parser makes messages of its type
    private static <M extends Message> Parser<M> parser(M prototype) {
        return (Parser<M>) prototype.getParserForType();
    }
}
