package io.quorate.modules.log;

import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * The data of a private entry (private-logs.md, Envelopes). Its head has a version, the generation, a salt, a commitment and, if the entry has an id, a
 * digest. The ciphertext follows.
 */
public final class Envelope {

    public static final int SALT_BYTES = 16;
    public static final int COMMITMENT_BYTES = 32;
    public static final int DIGEST_BYTES = 16;

    /** The length of what a private entry has in place of its key. */
    public static final int KEY_TAG_BYTES = 16;

    /** It has room for the longest content, with the framing of all headers. */
    static final int MAX_BYTES = LogCalls.MAX_DATA_BYTES + 1_024;

    private static final byte VERSION = 1;
    private static final int SALT_AT = 1 + Integer.BYTES;
    private static final int COMMITMENT_AT = SALT_AT + SALT_BYTES;
    private static final int DIGEST_AT = COMMITMENT_AT + COMMITMENT_BYTES;
    private static final int MIN_CIPHERTEXT_BYTES = 16;

    private final ByteString data;
    private final int headBytes;

    private Envelope(ByteString data, int headBytes) {
        this.data = data;
        this.headBytes = headBytes;
    }

    /**
     * Reads the data of an entry; empty if it is no envelope.
     *
     * @param id the entry's id, or an empty text
     */
    public static Optional<Envelope> of(ByteString data, String id) {
        int headBytes = DIGEST_AT + (id.isEmpty() ? 0 : DIGEST_BYTES);
        return data.size() >= headBytes + MIN_CIPHERTEXT_BYTES && data.size() <= MAX_BYTES && data.byteAt(0) == VERSION
                ? Optional.of(new Envelope(data, headBytes))
                : Optional.empty();
    }

    /** Builds a head. The digest is empty for an entry without an id. */
    public static byte[] headOf(long generation, byte[] salt, byte[] commitment, byte[] digest) {
        return ByteBuffer.allocate(DIGEST_AT + digest.length)
                .put(VERSION)
                .putInt(Math.toIntExact(generation))
                .put(salt)
                .put(commitment)
                .put(digest)
                .array();
    }

    public long generation() {
        return Integer.toUnsignedLong(ByteBuffer.wrap(part(1, SALT_AT)).getInt());
    }

    public byte[] salt() {
        return part(SALT_AT, COMMITMENT_AT);
    }

    public byte[] commitment() {
        return part(COMMITMENT_AT, DIGEST_AT);
    }

    ByteString digest() {
        return data.substring(DIGEST_AT, headBytes);
    }

    public byte[] head() {
        return part(0, headBytes);
    }

    public byte[] ciphertext() {
        return part(headBytes, data.size());
    }

    private byte[] part(int from, int to) {
        return data.substring(from, to).toByteArray();
    }
}
