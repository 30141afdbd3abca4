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

    /** The first byte of the keys of modules' indexes whose entries can change. */
    public static final byte MUTABLE_INDEX = 0x03;

    /** The first byte of the keys of <i>records</i>: entries that are no leaves, but to which a leaf commits. */
    public static final byte RECORD = 0x10;

    /** The first byte of the keys of modules' indexes whose entries never change. */
    public static final byte IMMUTABLE_INDEX = 0x11;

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
     * Whether the entry is a leaf of the Merkle tree. All others are {@linkplain #RECORD records}, or can be derived from the leaves and records.
     */
    public boolean isProven() {
        return Byte.toUnsignedInt(bytes[0]) >= FIRST_PROVEN;
    }

    /** Whether a module keeps the entry beside the tree, as a record or in an index (ledger.md, State). */
    public boolean isSideEntry() {
        return bytes[0] == MUTABLE_INDEX || isWrittenOnce();
    }

    /**
     * Whether the entry is never changed, nor written again after its deletion. A store writes it straight to its final place. So a
     * reader may find it in the state of an earlier block too, and a scan may find it after its deletion.
     */
    public boolean isWrittenOnce() {
        return bytes[0] == RECORD || bytes[0] == IMMUTABLE_INDEX;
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
