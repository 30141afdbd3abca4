package io.quorate.protocol.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.WireFormat;
import io.quorate.protocol.protobuf.FieldLimits.Limit;
import java.io.IOException;
import java.util.Map;

/**
 * Compares one encoded message with its descriptor and its limits. It copies no content, and runs before the parser so
 * that the parser cannot be made to build oversized objects.
 */
final class ShapeCheck {
    /**
     * The most items in all lists of a message, at any depth: the limits of nested lists multiply, and an item of two
     * bytes takes hundreds on the heap (receipts.md, Encoding).
     */
    private static final int MAX_ITEMS = 400_000;

    private final CodedInputStream in;
    private final Map<String, Limit> limits;
    private int items;

    private ShapeCheck(CodedInputStream in, Map<String, Limit> limits) {
        this.in = in;
        this.limits = limits;
    }

    static void check(ByteString bytes, Descriptor type, Map<String, Limit> limits) throws IOException {
        new ShapeCheck(bytes.newCodedInput(), limits).message(type, 0);
    }

    private void message(Descriptor type, int depth) throws IOException {
        if (depth > StrictReader.MAX_DEPTH) {
            throw new IllegalArgumentException(
                    "a message is nested more than " + StrictReader.MAX_DEPTH + " levels deep");
        }
        int[] counts = new int[type.getFieldCount()];
        // The parser refuses the end of a group that has not begun.
        for (int tag = in.readTag();
                tag != 0 && WireFormat.getTagWireType(tag) != WireFormat.WIRETYPE_END_GROUP;
                tag = in.readTag()) {
            FieldDescriptor field = field(type, tag);
            Limit limit = limits.getOrDefault(field.getFullName(), Limit.NONE);
            count(field, limit, counts);
            switch (WireFormat.getTagWireType(tag)) {
                case WireFormat.WIRETYPE_LENGTH_DELIMITED -> content(field, limit, depth);
                case WireFormat.WIRETYPE_START_GROUP -> message(field.getMessageType(), depth + 1);
                default -> in.skipField(tag);
            }
        }
    }

    /** Protobuf treats a known number with another wire type as an unknown field. */
    private static FieldDescriptor field(Descriptor type, int tag) {
        int number = WireFormat.getTagFieldNumber(tag);
        FieldDescriptor field = type.findFieldByNumber(number);
        if (field == null || WireFormat.getTagWireType(tag) != wireType(field)) {
            throw new IllegalArgumentException("field " + number + " of " + type.getFullName() + " is not known");
        }
        return field;
    }

    private static int wireType(FieldDescriptor field) {
        return field.isPacked()
                ? WireFormat.WIRETYPE_LENGTH_DELIMITED
                : field.getLiteType().getWireType();
    }

    private void count(FieldDescriptor field, Limit limit, int[] counts) {
        if (!field.isRepeated()) {
            // The members of a oneof replace each other, so they share a count.
            OneofDescriptor oneof = field.getRealContainingOneof();
            if (++counts[(oneof == null ? field : oneof.getField(0)).getIndex()] > 1) {
                throw new IllegalArgumentException(
                        (oneof == null ? field.getFullName() : oneof.getFullName()) + " occurs more than once");
            }
        } else if (++counts[field.getIndex()] > limit.items()) {
            throw new IllegalArgumentException(field.getFullName() + " occurs more than " + limit.items() + " times");
        } else if (++items > MAX_ITEMS) {
            throw new IllegalArgumentException("a message has more than " + MAX_ITEMS + " list items");
        }
    }

    private void content(FieldDescriptor field, Limit limit, int depth) throws IOException {
        int length = in.readUInt32();
        if (length < 0 || length > limit.bytes()) {
            throw new IllegalArgumentException(field.getFullName() + " is longer than " + limit.bytes() + " bytes");
        }
        if (field.getType() == FieldDescriptor.Type.MESSAGE) {
            int outer = in.pushLimit(length);
            message(field.getMessageType(), depth + 1);
            in.checkLastTagWas(0);
            in.popLimit(outer);
        } else {
            in.skipRawBytes(length);
        }
    }
}
