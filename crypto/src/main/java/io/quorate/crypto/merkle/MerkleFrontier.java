package io.quorate.crypto.merkle;

import io.quorate.crypto.hash.Hash;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * All that is needed of a {@link MerkleTree} to add leaves and to compute its root: the roots of its largest complete subtrees. There is one
 * for each bit that is set in the number of leaves. Not thread-safe.
 */
public final class MerkleFrontier {
    /** From left to right, and so the largest first. */
    private final List<Hash> roots = new ArrayList<>();

    private long size;

    /** The frontier of a tree without leaves. */
    public MerkleFrontier() {}

    /**
     * Reads the result of {@link #toBytes}.
     *
     * @throws IllegalArgumentException if its length does not fit the number of leaves
     */
    public static MerkleFrontier of(long size, byte[] bytes) {
        if (size < 0 || bytes.length != Long.bitCount(size) * Hash.SIZE) {
            throw new IllegalArgumentException(
                    "a tree of " + size + " leaves has no frontier of " + bytes.length + " bytes");
        }
        MerkleFrontier frontier = new MerkleFrontier();
        frontier.size = size;
        for (int at = 0; at < bytes.length; at += Hash.SIZE) {
            frontier.roots.add(Hash.of(Arrays.copyOfRange(bytes, at, at + Hash.SIZE)));
        }
        return frontier;
    }

    /** The number of leaves. */
    public long size() {
        return size;
    }

    /** Adds a leaf, and returns the roots of the complete subtrees that end with it, by their heights. The first is the leaf's own hash. */
    public List<Hash> add(byte[] leaf) {
        int merged = Long.numberOfTrailingZeros(++size);
        List<Hash> completed = new ArrayList<>(merged + 1);
        completed.add(MerkleTree.leafHash(leaf));
        while (completed.size() <= merged) {
            completed.add(MerkleTree.nodeHash(roots.removeLast(), completed.getLast()));
        }
        roots.add(completed.getLast());
        return completed;
    }

    public Hash root() {
        return roots.reversed().stream()
                .reduce((right, left) -> MerkleTree.nodeHash(left, right))
                .orElseGet(() -> MerkleTree.root(List.of()));
    }

    /** The root of the complete subtree of a height whose last leaf has the number {@code end}, counted from 1, if it belongs to this frontier. */
    public Optional<Hash> subtree(int height, long end) {
        long above = size >> height;
        return (above & 1) == 1 && above << height == end
                ? Optional.of(roots.get(Long.bitCount(above) - 1))
                : Optional.empty();
    }

    /** The roots, one after the other. */
    public byte[] toBytes() {
        ByteBuffer bytes = ByteBuffer.allocate(roots.size() * Hash.SIZE);
        roots.forEach(root -> bytes.put(root.toBytes()));
        return bytes.array();
    }
}
