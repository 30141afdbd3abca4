package io.quorate.protocol.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.MessageLite;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/** Compares what a message writes with given bytes, without a copy of its long fields. */
final class Comparison extends OutputStream {
    /** Protobuf passes a field that is longer than its buffer straight on. */
    private static final int BUFFER_BYTES = 256;

    private final ByteString expected;
    private int position;
    private boolean differs;

    private Comparison(ByteString expected) {
        this.expected = expected;
    }

    /** The bytes must be as long as the message's encoding. */
    static boolean isEncodingOf(MessageLite message, ByteString bytes) {
        Comparison comparison = new Comparison(bytes);
        CodedOutputStream out = CodedOutputStream.newInstance(comparison, BUFFER_BYTES);
        try {
            message.writeTo(out);
            out.flush();
        } catch (IOException e) {
            throw new IllegalStateException("a comparison cannot fail", e);
        }
        return !comparison.differs;
    }

    @Override
    public void write(int value) {
        differs |= expected.byteAt(position++) != (byte) value;
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        differs |= !expected.substring(position, position + length)
                .asReadOnlyByteBuffer()
                .equals(ByteBuffer.wrap(bytes, offset, length));
        position += length;
    }
}
