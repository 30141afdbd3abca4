package io.quorate.crypto.merkle;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The Merkle tree of RFC 6962, section 2.1, over a list of byte strings. */
public final class MerkleTree {
    private static final byte[] LEAF = {0};
    private static final byte[] NODE = {1};

    private MerkleTree() {}

    /** The root. For an empty list it is the hash of no bytes. */
    public static Hash root(List<byte[]> leaves) {
        return rootOfLeafHashes(leafHashes(leaves));
    }

    /** The root over leaves of which only the {@linkplain #leafHash hashes} are known. */
    public static Hash rootOfLeafHashes(List<Hash> hashes) {
        if (hashes.isEmpty()) {
            return Sha256.hash();
        }
        List<Hash> level = hashes;
        while (level.size() > 1) {
            level = parents(level);
        }
        return level.getFirst();
    }

    /**
     * Proves the leaf at an index.
     *
     * @throws IndexOutOfBoundsException if there is no such leaf
     */
    public static MerkleProof prove(List<byte[]> leaves, int index) {
        Objects.checkIndex(index, leaves.size());
        List<Hash> siblings = new ArrayList<>();
        List<Hash> level = leafHashes(leaves);
        for (int position = index; level.size() > 1; position >>= 1) {
            int sibling = position ^ 1;
            if (sibling < level.size()) {
                siblings.add(level.get(sibling));
            }
            level = parents(level);
        }
        return new MerkleProof(index, leaves.size(), siblings);
    }

    /** The stored hashes of a tree that is too large to be computed from its leaves. */
    public interface Subtrees {
        /** The root of the complete subtree of a height whose last leaf has the number {@code end}, counted from 1. */
        Hash root(int height, long end);
    }

    /**
     * The audit path of the leaf at an index, counted from 0. It asks for at most two subtrees of each height.
     *
     * @throws IndexOutOfBoundsException if there is no such leaf
     */
    public static List<Hash> path(long index, long leafCount, Subtrees subtrees) {
        Objects.checkIndex(index, leafCount);
        List<Hash> siblings = new ArrayList<>();
        for (int height = 0; (leafCount - 1) >> height > 0; height++) {
            long start = ((index >> height) ^ 1) << height;
            if (start < leafCount) {
                siblings.add(rootOf(start, Math.min(1L << height, leafCount - start), subtrees));
            }
        }
        return siblings;
    }

    private static Hash rootOf(long start, long count, Subtrees subtrees) {
        long complete = Long.highestOneBit(count);
        Hash left = subtrees.root(Long.numberOfTrailingZeros(complete), start + complete);
        return complete == count ? left : nodeHash(left, rootOf(start + complete, count - complete, subtrees));
    }

    /** The hash that stands for a leaf in the tree. */
    public static Hash leafHash(byte[] leaf) {
        return Sha256.hash(LEAF, leaf);
    }

    /** The hash of the parent of two nodes. */
    public static Hash nodeHash(Hash left, Hash right) {
        return Sha256.hash(NODE, left.toBytes(), right.toBytes());
    }

    private static List<Hash> leafHashes(List<byte[]> leaves) {
        List<Hash> hashes = new ArrayList<>(leaves.size());
        for (byte[] leaf : leaves) {
            hashes.add(leafHash(leaf));
        }
        return hashes;
    }

    /**
     * The next level up. Pairing from the left and moving an odd last node up unchanged gives the RFC's split at the
     * largest power of two.
     */
    private static List<Hash> parents(List<Hash> level) {
        List<Hash> parents = new ArrayList<>((level.size() + 1) / 2);
        for (int i = 0; i < level.size(); i += 2) {
            parents.add(i + 1 < level.size() ? nodeHash(level.get(i), level.get(i + 1)) : level.get(i));
        }
        return parents;
    }
}
