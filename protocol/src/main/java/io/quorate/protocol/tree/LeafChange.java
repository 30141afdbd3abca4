package io.quorate.protocol.tree;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import java.util.Arrays;
import java.util.Optional;

/**
 * Sets or removes a leaf. Ordered by path.
 *
 * @param bytes path 32, and value hash 32 unless the leaf is removed. It is shared: never change it
 */
@SuppressWarnings("ArrayRecordComponent") // compared only by compareTo
public record LeafChange(byte[] bytes) implements Comparable<LeafChange> {

    /** The change for the new value of a key; an empty one removes the leaf. */
    public static LeafChange of(byte[] key, Optional<byte[]> value) {
        byte[] bytes = new byte[value.isPresent() ? Bucket.LEAF_BYTES : Hash.SIZE];
        Sha256.hashInto(key, bytes, 0);
        value.ifPresent(present -> Sha256.hashInto(present, bytes, Hash.SIZE));
        return new LeafChange(bytes);
    }

    boolean removes() {
        return bytes.length == Hash.SIZE;
    }

    @Override
    public int compareTo(LeafChange other) {
        return compareTo(other.bytes, 0);
    }

    /** Compares with the path that begins at an offset. */
    int compareTo(byte[] leaves, int offset) {
        return Arrays.compareUnsigned(bytes, 0, Hash.SIZE, leaves, offset, offset + Hash.SIZE);
    }
}
