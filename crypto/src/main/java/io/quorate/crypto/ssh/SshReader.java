package io.quorate.crypto.ssh;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** Reads the data types of RFC 4251, section 5. Each method throws IllegalArgumentException for malformed input. */
final class SshReader {
    private final ByteBuffer in;
    private final String subject;

    /** @param subject what the bytes are, for errors, such as "the SSH key" */
    SshReader(byte[] bytes, String subject) {
        this.in = ByteBuffer.wrap(bytes);
        this.subject = subject;
    }

    byte[] bytes(int length) {
        require(length >= 0 && length <= in.remaining(), "it is cut short");
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }

    int uint32() {
        return ByteBuffer.wrap(bytes(Integer.BYTES)).getInt();
    }

    byte[] string() {
        return bytes(uint32());
    }

    /** A string that names something. Each byte becomes one character, so that different strings stay different. */
    String name() {
        return new String(string(), StandardCharsets.ISO_8859_1);
    }

    /** An {@code mpint} that is positive and has no needless leading zero. */
    BigInteger positiveInteger() {
        byte[] bytes = string();
        require(bytes.length > 0 && bytes[0] >= 0, "a number is not positive");
        require(bytes[0] != 0 || (bytes.length > 1 && bytes[1] < 0), "a number has a leading zero");
        return new BigInteger(bytes);
    }

    void end() {
        require(!in.hasRemaining(), "other data follows it");
    }

    void require(boolean holds, String problem) {
        if (!holds) {
            throw new IllegalArgumentException(subject + " is malformed: " + problem);
        }
    }
}
