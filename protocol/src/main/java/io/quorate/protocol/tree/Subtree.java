package io.quorate.protocol.tree;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.merkle.SparseMerkleProof;
import java.util.Arrays;
import java.util.Optional;

/**
 * A position in a complete tree, at which buckets appear as the binary subtrees that they stand for.
 *
 * @param depth 0 for the root
 */
public record Subtree(TreeNode node, int depth) {

    public Hash hash() {
        byte[] hash = new byte[Hash.SIZE];
        new NodeHasher().hash(node, depth, hash, 0);
        return Hash.of(hash);
    }

    /** The number of levels, from this one down, that have an inner node. */
    public int height() {
        if (node instanceof Branch branch) {
            return branch.height();
        }
        return isInner() ? 1 + Math.max(child(0).height(), child(1).height()) : 0;
    }

    /** Whether it has at least two leaves. */
    public boolean isInner() {
        return !(node instanceof Bucket bucket) || bucket.count() > 1;
    }

    /** Its leaf, if it has exactly one. */
    public Optional<SparseMerkleProof.Leaf> leaf() {
        return node instanceof Bucket bucket && bucket.count() == 1
                ? Optional.of(new SparseMerkleProof.Leaf(hashAt(bucket.leaves(), 0), hashAt(bucket.leaves(), 1)))
                : Optional.empty();
    }

    /** The leaves whose paths turn left (0) or right (1) here. */
    public Subtree child(int side) {
        if (node instanceof Bucket bucket) {
            int split = bucket.split(0, bucket.count(), depth);
            return new Subtree(side == 0 ? bucket.slice(0, split) : bucket.slice(split, bucket.count()), depth + 1);
        }
        return new Subtree(((Branch) node).child(side), depth + 1);
    }

    Hash childHash(int side) {
        return node instanceof Branch branch
                ? hashAt(branch.summary(), side)
                : child(side).hash();
    }

    private static Hash hashAt(byte[] bytes, int index) {
        return Hash.of(Arrays.copyOfRange(bytes, index * Hash.SIZE, (index + 1) * Hash.SIZE));
    }
}
