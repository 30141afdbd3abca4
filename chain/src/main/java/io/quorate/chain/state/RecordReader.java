package io.quorate.chain.state;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.PublicKey;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/**
 * Reads records that {@link RecordWriter} wrote. Every method throws {@link IllegalArgumentException} if the bytes are
 * truncated or malformed. Lengths are checked against the remaining bytes before memory is allocated. Not thread-safe.
 */
public final class RecordReader {
    private final ByteBuffer in;

    public RecordReader(byte[] bytes) {
        this.in = ByteBuffer.wrap(bytes);
    }

    /** Reads a whole record: a format byte, which must be the expected one, and the parts. */
    public static <T> T read(byte[] bytes, int expected, Function<RecordReader, T> parts) {
        RecordReader in = new RecordReader(bytes);
        int format = in.octet();
        if (format != expected) {
            throw new IllegalArgumentException("a record has format " + format + ", not " + expected);
        }
        T record = parts.apply(in);
        in.end();
        return record;
    }

    /** A flag and, if it is set, the part. */
    public <T> Optional<T> optional(Supplier<T> part) {
        return flag() ? Optional.of(part.get()) : Optional.empty();
    }

    /** A list with a count prefix. */
    public <T> List<T> list(Supplier<T> part) {
        int count = integer();
        if (count < 0) {
            throw new IllegalArgumentException("invalid list length: " + count);
        }
        List<T> list = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            list.add(part.get());
        }
        return list;
    }

    /** The constant with the code in the next byte. */
    public <E> E coded(String what, E[] constants, ToIntFunction<E> codes) {
        int code = octet();
        for (E constant : constants) {
            if (codes.applyAsInt(constant) == code) {
                return constant;
            }
        }
        throw new IllegalArgumentException("no " + what + " has the code " + code);
    }

    /** One byte, 0 to 255. */
    public int octet() {
        return Byte.toUnsignedInt(require(1).get());
    }

    /** 4 bytes. */
    public int integer() {
        return require(Integer.BYTES).getInt();
    }

    /** 8 bytes. */
    public long number() {
        return require(Long.BYTES).getLong();
    }

    /** A byte that is 0 or 1. */
    public boolean flag() {
        int value = octet();
        if (value > 1) {
            throw new IllegalArgumentException("a flag is 0 or 1, not " + value);
        }
        return value == 1;
    }

    /** 32 bytes. */
    public Hash hash() {
        return Hash.of(raw(Hash.SIZE));
    }

    /** A byte string with a length prefix. */
    public byte[] bytes() {
        return raw(integer());
    }

    /** A key with a length prefix. */
    public PublicKey key() {
        return PublicKey.of(bytes());
    }

    /** A UTF-8 text with a length prefix. */
    public String text() {
        byte[] bytes = bytes();
        String text = new String(bytes, StandardCharsets.UTF_8);
        // The constructor replaces malformed input, so the comparison detects it. A strict decoder is several times
        // slower.
        if (!Arrays.equals(text.getBytes(StandardCharsets.UTF_8), bytes)) {
            throw new IllegalArgumentException("a string is not valid UTF-8");
        }
        return text;
    }

    /** Number of unread bytes. */
    public int remaining() {
        return in.remaining();
    }

    /** Checks that all bytes were read. */
    public void end() {
        if (in.hasRemaining()) {
            throw new IllegalArgumentException(in.remaining() + " trailing bytes after the record");
        }
    }

    private byte[] raw(int length) {
        require(length);
        byte[] part = new byte[length];
        in.get(part);
        return part;
    }

    private ByteBuffer require(int length) {
        if (length < 0 || length > in.remaining()) {
            throw new IllegalArgumentException("the record is truncated");
        }
        return in;
    }
}
