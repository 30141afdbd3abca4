package io.quorate.protocol.codec;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The fields that an encoded protobuf message may have, with the maximum count and length of each. {@link #check} walks
 * the bytes without allocating memory for them, so that the parser afterwards cannot be made to build oversized
 * objects.
 *
 * <p>Protobuf itself skips unknown fields and merges fields that occur more than once. Both are refused here, so that a
 * message cannot carry extra data.
 */
public final class MessageShape {
    /**
     * The most items in all lists of a message, at any depth: the limits of nested lists multiply, and an item of two bytes
     * takes hundreds on the heap (receipts.md, The binary form).
     */
    private static final int MAX_ITEMS = 400_000;

    private final String name;
    private final List<Field> fields;

    private MessageShape(String name, List<Field> fields) {
        this.name = name;
        this.fields = fields;
    }

    /** A message with the given fields; {@code name} is used in exception messages. */
    public static MessageShape of(String name, Field... fields) {
        return new MessageShape(name, List.of(fields));
    }

    /**
     * A field.
     *
     * @param number the field number
     * @param wireType the protobuf wire type
     * @param count maximum number of occurrences
     * @param bytes maximum length in bytes
     * @param shape the shape of its content, if that is a message
     */
    public record Field(int number, int wireType, int count, int bytes, Optional<MessageShape> shape) {
        public static Field number(int number) {
            return new Field(number, WireFormat.WIRETYPE_VARINT, 1, 0, Optional.empty());
        }

        public static Field bytes(int number, int bytes) {
            return bytes(number, bytes, 1);
        }

        public static Field bytes(int number, int bytes, int count) {
            return new Field(number, WireFormat.WIRETYPE_LENGTH_DELIMITED, count, bytes, Optional.empty());
        }

        public static Field message(int number, MessageShape messageShape) {
            return messages(number, messageShape, 1);
        }

        /** An embedded message of at most {@code bytes}. */
        public static Field message(int number, MessageShape messageShape, int bytes) {
            return new Field(number, WireFormat.WIRETYPE_LENGTH_DELIMITED, 1, bytes, Optional.of(messageShape));
        }

        public static Field messages(int number, MessageShape messageShape, int count) {
            return new Field(
                    number, WireFormat.WIRETYPE_LENGTH_DELIMITED, count, Integer.MAX_VALUE, Optional.of(messageShape));
        }
    }

    /**
     * Checks that an encoded message has this shape.
     *
     * @throws IllegalArgumentException with the reason, if not
     */
    void check(byte[] bytes) {
        try {
            if (check(CodedInputStream.newInstance(bytes)) > MAX_ITEMS) {
                throw new IllegalArgumentException("a " + name + " has more than " + MAX_ITEMS + " list items");
            }
        } catch (IOException e) {
            throw new IllegalArgumentException("a " + name + " is not a protobuf message: " + e.getMessage(), e);
        }
    }

    /** Returns the number of list items. */
    private int check(CodedInputStream in) throws IOException {
        int items = 0;
        int[] counts = new int[fields.size()];
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            int at = indexOf(tag);
            Field field = fields.get(at);
            counts[at]++;
            items += field.count() > 1 ? 1 : 0;
            if (counts[at] > field.count()) {
                throw refused(field.number(), "occurs more than " + field.count() + " times");
            }
            if (field.wireType() == WireFormat.WIRETYPE_VARINT) {
                in.readUInt64();
                continue;
            }
            int length = in.readUInt32();
            if (length < 0 || length > field.bytes()) {
                throw refused(field.number(), "is longer than " + field.bytes() + " bytes");
            }
            if (field.shape().isPresent()) {
                int outer = in.pushLimit(length);
                items += field.shape().get().check(in);
                in.popLimit(outer);
            } else {
                in.skipRawBytes(length);
            }
        }
        return items;
    }

    private int indexOf(int tag) {
        int number = WireFormat.getTagFieldNumber(tag);
        for (int i = 0; i < fields.size(); i++) {
            Field field = fields.get(i);
            if (field.number() == number && field.wireType() == WireFormat.getTagWireType(tag)) {
                return i;
            }
        }
        throw refused(number, "is not known");
    }

    private IllegalArgumentException refused(int number, String why) {
        return new IllegalArgumentException("field " + number + " of a " + name + " " + why);
    }
}
