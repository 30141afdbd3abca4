package io.quorate.protocol.tree;

import io.quorate.crypto.hash.Hash;
import java.util.Arrays;

/**
 * The leaves of a small subtree, sorted by path. The hashes between them are computed when they are needed.
 *
 * @param leaves begins with {@code count} times: path 32, value hash 32. It is shared: never change it
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record Bucket(byte[] leaves, int count) implements TreeNode {

    /** Maximum number of leaves. Larger buckets save branches, but each change hashes and writes all their leaves. */
    public static final int CAPACITY = 4;

    public static final int LEAF_BYTES = 2 * Hash.SIZE;
    public static final Bucket EMPTY = new Bucket(new byte[0], 0);

    /** The first leaf of a range whose path turns right at a depth; {@code to} if there is none. */
    int split(int from, int to, int depth) {
        int first = from;
        while (first < to && side(leaves, first * LEAF_BYTES, depth) == 0) {
            first++;
        }
        return first;
    }

    Bucket slice(int from, int to) {
        return to - from == count
                ? this
                : new Bucket(Arrays.copyOfRange(leaves, from * LEAF_BYTES, to * LEAF_BYTES), to - from);
    }

    /** The bit of the path that begins at an offset. */
    static int side(byte[] bytes, int offset, int depth) {
        return (bytes[offset + (depth >> 3)] >> (7 - (depth & 7))) & 1;
    }
}
