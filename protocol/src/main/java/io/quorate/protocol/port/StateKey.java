package io.quorate.protocol.port;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;

/** A key of the application's state: 1 to 640 bytes, ordered as unsigned bytes. Immutable. */
public final class StateKey implements Comparable<StateKey> {
    /** Maximum length, in bytes. */
    public static final int MAX_BYTES = 640;

    /** The lowest first byte of a {@linkplain #isProven proven} key. */
    public static final byte FIRST_PROVEN = 0x20;

    private final byte[] bytes;
    /** The cached hash code, as keys are looked up many times; 0 until it is computed, by any thread. */
    private int hash;

    private StateKey(byte[] bytes) {
        this.bytes = bytes;
    }

    /**
     * Copies the bytes.
     *
     * @throws IllegalArgumentException if there are none or more than {@link #MAX_BYTES}
     */
    public static StateKey of(byte[] bytes) {
        if (bytes.length == 0 || bytes.length > MAX_BYTES) {
            throw new IllegalArgumentException("a state key has 1 to " + MAX_BYTES + " bytes, not " + bytes.length);
        }
        return new StateKey(Arrays.copyOf(bytes, bytes.length));
    }

    /** The UTF-8 bytes of a text. */
    public static StateKey of(String text) {
        return of(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Length in bytes. */
    public int length() {
        return bytes.length;
    }

    /** The first byte. */
    public byte first() {
        return bytes[0];
    }

    /**
     * Whether the entry is a leaf of the Merkle tree. All others are derived: they can be recomputed from the leaves.
     */
    public boolean isProven() {
        return Byte.toUnsignedInt(bytes[0]) >= FIRST_PROVEN;
    }

    /** A copy of the bytes. */
    public byte[] toBytes() {
        return Arrays.copyOf(bytes, bytes.length);
    }

    /** The bytes of the first possible key after this one; for the last possible key, its own. */
    public byte[] successor() {
        if (bytes.length < MAX_BYTES) {
            return Arrays.copyOf(bytes, bytes.length + 1);
        }
        for (int length = bytes.length; length > 0; length--) {
            if (bytes[length - 1] != -1) {
                byte[] next = Arrays.copyOf(bytes, length);
                next[length - 1]++;
                return next;
            }
        }
        return toBytes();
    }

    @Override
    public int compareTo(StateKey other) {
        return Arrays.compareUnsigned(bytes, other.bytes);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof StateKey key && Arrays.equals(bytes, key.bytes);
    }

    @Override
    public int hashCode() {
        if (hash == 0) {
            // With the usual factor 31, short binary keys would collide by the dozen.
            int sum = 1;
            for (byte octet : bytes) {
                sum = sum * 0x01000193 + octet;
            }
            hash = sum;
        }
        return hash;
    }

    @Override
    public String toString() {
        return HexFormat.of().formatHex(bytes);
    }
}
