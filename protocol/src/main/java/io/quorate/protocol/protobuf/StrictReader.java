package io.quorate.protocol.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Message;
import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.util.Collections;
import java.util.Map;

/**
 * Reads Protobuf messages of one type from an untrusted source (encodings.md, Protobuf). Immutable, thread-safe.
 *
 * <p>Protobuf itself skips unknown fields, merges fields that occur more than once, and accepts padded numbers and
 * explicit defaults. All of these are refused here, as is a field over its limit.
 */
public final class StrictReader<M extends Message> {
    /** Maximum nesting of messages. It keeps a message from overflowing the stack. */
    public static final int MAX_DEPTH = 32;

    private final M prototype;
    private final Map<String, FieldLimits.Limit> limits;

    private StrictReader(M prototype, Map<String, FieldLimits.Limit> limits) {
        this.prototype = prototype;
        this.limits = limits;
    }

    /**
     * Returns a reader of the prototype's type.
     *
     * @throws IllegalStateException if a string or a list in such a message, at any depth, has no limit
     */
    public static <M extends Message> StrictReader<M> of(M prototype, FieldLimits limits) {
        return new StrictReader<>(prototype, limits.covering(prototype.getDescriptorForType()));
    }

    /** Returns a reader without limits for single fields. The caller must limit the length of the whole message. */
    public static <M extends Message> StrictReader<M> of(M prototype) {
        return new StrictReader<>(prototype, Collections.emptyMap());
    }

    /**
     * Reads the canonical encoding only, so that a message that was already verified can be recognized by its bytes.
     * The type must have no maps. The result shares {@code bytes}, which must not change while it is in use.
     *
     * @throws IllegalArgumentException with the reason, if the bytes are refused
     */
    public M read(byte[] bytes) {
        return read(UnsafeByteOperations.unsafeWrap(bytes));
    }

    /** Does the same for the content of a Protobuf field. */
    public M read(ByteString bytes) {
        M message = readInAnyOrder(bytes);
        if (!Comparison.isEncodingOf(message, bytes)) {
            throw notCanonical();
        }
        return message;
    }

    /**
     * Reads an encoding that is as long as the canonical one. This is for the calls of clients, whose Protobuf
     * libraries differ in the order of fields and of map entries. The result shares {@code bytes}.
     *
     * @throws IllegalArgumentException with the reason, if the bytes are refused
     */
    public M readInAnyOrder(ByteString bytes) {
        try {
            ShapeCheck.check(bytes, prototype.getDescriptorForType(), limits);
            CodedInputStream in = bytes.newCodedInput();
            in.enableAliasing(true);
            @SuppressWarnings("unchecked") // a message's parser makes messages of its type
            M message = (M) prototype.getParserForType().parseFrom(in);
            in.checkLastTagWas(0);
            if (message.getSerializedSize() != bytes.size()) {
                throw notCanonical();
            }
            return message;
        } catch (IOException e) {
            throw new IllegalArgumentException("the message " + name() + " is malformed", e);
        }
    }

    private IllegalArgumentException notCanonical() {
        return new IllegalArgumentException("the message " + name() + " is not in canonical form");
    }

    private String name() {
        return prototype.getDescriptorForType().getFullName();
    }
}
