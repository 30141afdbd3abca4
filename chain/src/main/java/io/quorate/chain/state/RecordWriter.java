package io.quorate.chain.state;

import io.quorate.chain.module.Encoding;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.PublicKey;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Writes the chain's compact binary records. Integers are big-endian; parts of variable length have a 4-byte length
 * prefix. Not thread-safe.
 */
public final class RecordWriter {
    private byte[] buffer;
    private int length;

    public RecordWriter() {
        this(128);
    }

    public RecordWriter(int expectedLength) {
        this.buffer = new byte[expectedLength];
    }

    /** Appends one byte. */
    public RecordWriter octet(int value) {
        reserve(1)[length++] = (byte) value;
        return this;
    }

    /** Appends 4 bytes. */
    public RecordWriter integer(int value) {
        ByteBuffer.wrap(reserve(Integer.BYTES)).putInt(length, value);
        length += Integer.BYTES;
        return this;
    }

    /** Appends 8 bytes. */
    public RecordWriter number(long value) {
        ByteBuffer.wrap(reserve(Long.BYTES)).putLong(length, value);
        length += Long.BYTES;
        return this;
    }

    /** Appends 1 or 0. */
    public RecordWriter flag(boolean value) {
        return octet(value ? 1 : 0);
    }

    /** Appends a flag and, if there is one, the part. */
    public <T> RecordWriter optional(Optional<T> part, Consumer<T> writer) {
        flag(part.isPresent());
        part.ifPresent(writer);
        return this;
    }

    /** Appends the 32 bytes. */
    public RecordWriter hash(Hash hash) {
        return raw(hash.toBytes());
    }

    /** Appends a length and the bytes. */
    public RecordWriter bytes(byte[] bytes) {
        return integer(bytes.length).raw(bytes);
    }

    /** Appends a length and the bytes of a key. */
    public RecordWriter key(PublicKey key) {
        return bytes(key.toBytes());
    }

    /**
     * Appends a length and the UTF-8 bytes.
     *
     * @throws IllegalArgumentException if the text has an unpaired surrogate
     */
    public RecordWriter text(String text) {
        return bytes(Encoding.utf8(text));
    }

    public byte[] toBytes() {
        return Arrays.copyOf(buffer, length);
    }

    private RecordWriter raw(byte[] bytes) {
        System.arraycopy(bytes, 0, reserve(bytes.length), length, bytes.length);
        length += bytes.length;
        return this;
    }

    private byte[] reserve(int more) {
        int needed = Math.addExact(length, more);
        if (needed > buffer.length) {
            buffer = Arrays.copyOf(buffer, Math.max(needed, 2 * buffer.length));
        }
        return buffer;
    }
}
