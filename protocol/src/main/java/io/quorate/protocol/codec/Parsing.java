package io.quorate.protocol.codec;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.util.Arrays;

/** Parses protobuf strictly: it first checks the message's shape, and accepts the canonical encoding only. */
public final class Parsing {
    private Parsing() {}

    /**
     * Parses a message of the given shape. The result shares {@code bytes}, and must not be used after decoding.
     *
     * <p>Protobuf accepts many encodings of the same message (fields in another order, numbers with leading zeros,
     * explicit defaults). Here only the canonical one is accepted, so that a message that was already verified can be
     * recognized by its bytes (network.md, Gossip).
     *
     * @throws IllegalArgumentException with the reason
     */
    public static <T extends MessageLite> T parse(byte[] bytes, MessageShape messageShape, Parser<T> parser) {
        messageShape.check(bytes);
        try {
            CodedInputStream in = UnsafeByteOperations.unsafeWrap(bytes).newCodedInput();
            in.enableAliasing(true);
            T message = parser.parseFrom(in);
            if (!Arrays.equals(message.toByteArray(), bytes)) {
                throw new IllegalArgumentException("not in canonical form");
            }
            return message;
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("not a protobuf message: " + e.getMessage(), e);
        }
    }

    /**
     * The bytes of a message's field number 1, which must come first.
     *
     * @throws IllegalArgumentException if the message does not begin with such a field
     */
    static byte[] firstField(byte[] bytes) {
        try {
            CodedInputStream in = CodedInputStream.newInstance(bytes);
            if (in.readTag() != (1 << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED)) {
                throw new IllegalArgumentException("the first field is not a byte string with number 1");
            }
            return in.readByteArray();
        } catch (IOException e) {
            throw new IllegalArgumentException("not a protobuf message: " + e.getMessage(), e);
        }
    }
}
