package io.quorate.protocol.types;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.util.Arrays;

/**
 * Reads the fields of a Protobuf message in the order that the caller expects, and accepts only their canonical
 * encoding. Unlike a generated parser, it builds no object for what the caller skips, and needs no second encoding to
 * compare with. Field numbers are below 16, so that a tag is one byte.
 *
 * <p>Every method throws {@code IllegalArgumentException} for malformed input. Not thread-safe.
 */
final class FieldReader {
    private final String name;
    private final byte[] bytes;
    private final int end;
    private int position;

    /** Reads from {@code start} up to {@code end}; {@code name} is for exception messages. */
    FieldReader(String name, byte[] bytes, int start, int end) {
        this.name = name;
        this.bytes = bytes;
        this.position = start;
        this.end = end;
    }

    /** The offset of the next field. */
    int position() {
        return position;
    }

    /** Whether the next field is a length-delimited one with this number. */
    boolean has(int field) {
        return has(field, WireFormat.WIRETYPE_LENGTH_DELIMITED);
    }

    private boolean has(int field, int wireType) {
        return position < end && bytes[position] == (field << 3 | wireType);
    }

    /** Skips a length-delimited field that must come next, and returns the offset of its content. */
    int skip(int field) {
        if (!has(field)) {
            throw malformed("expected field " + field);
        }
        long length = varintAfterTag();
        if (length < 0 || length > end - position) {
            throw malformed("field " + field + " is truncated");
        }
        int start = position;
        position += (int) length;
        return start;
    }

    /** A copy of the content of a length-delimited field that must come next. */
    byte[] bytes(int field) {
        int start = skip(field);
        return Arrays.copyOfRange(bytes, start, position);
    }

    /** A reader of the embedded message that must come next. */
    FieldReader message(int field) {
        int start = skip(field);
        return new FieldReader(name, bytes, start, position);
    }

    /** The number that comes next; 0 if the field is omitted. */
    long number(int field) {
        if (!has(field, WireFormat.WIRETYPE_VARINT)) {
            return 0;
        }
        long value = varintAfterTag();
        if (value <= 0) {
            throw malformed("field " + field + " is out of range, or an explicit default");
        }
        return value;
    }

    /** Checks that no field is left. */
    void finish() {
        if (position != end) {
            throw malformed("unexpected field");
        }
    }

    private long varintAfterTag() {
        CodedInputStream in = CodedInputStream.newInstance(bytes, position + 1, end - position - 1);
        try {
            long value = in.readUInt64();
            if (in.getTotalBytesRead() != CodedOutputStream.computeUInt64SizeNoTag(value)) {
                throw malformed("non-canonical varint");
            }
            position += 1 + in.getTotalBytesRead();
            return value;
        } catch (IOException e) {
            throw new IllegalArgumentException("malformed " + name + ": invalid varint at byte " + position, e);
        }
    }

    private IllegalArgumentException malformed(String reason) {
        return new IllegalArgumentException("malformed " + name + ": " + reason + " at byte " + position);
    }
}
