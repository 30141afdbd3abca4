package io.quorate.protocol.tree;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import java.util.Arrays;

/** Computes the hashes and heights of nodes. Not thread-safe. */
final class NodeHasher {

    private static final byte LEAF_TAG = 0;
    private static final byte NODE_TAG = 1;

    private final byte[] preimage = new byte[1 + 2 * Hash.SIZE];

    /** Writes the hash and the height of a child into the summary of its parent. */
    void summarize(TreeNode child, int depth, byte[] summary, int side) {
        summary[Branch.HEIGHTS + side] = (byte) hash(child, depth, summary, side * Hash.SIZE);
    }

    /** Writes the hash of a node at an offset, and returns its height. */
    int hash(TreeNode node, int depth, byte[] out, int offset) {
        if (node instanceof Bucket bucket) {
            return hash(bucket, 0, bucket.count(), depth, out, offset);
        }
        Branch branch = (Branch) node;
        hashPair(NODE_TAG, branch.summary(), 0, out, offset);
        return branch.height();
    }

    private int hash(Bucket bucket, int from, int to, int depth, byte[] out, int offset) {
        if (from == to) {
            Arrays.fill(out, offset, offset + Hash.SIZE, (byte) 0);
            return 0;
        }
        if (to - from == 1) {
            hashPair(LEAF_TAG, bucket.leaves(), from * Bucket.LEAF_BYTES, out, offset);
            return 0;
        }
        int split = bucket.split(from, to, depth);
        byte[] children = new byte[2 * Hash.SIZE];
        int left = hash(bucket, from, split, depth + 1, children, 0);
        int right = hash(bucket, split, to, depth + 1, children, Hash.SIZE);
        hashPair(NODE_TAG, children, 0, out, offset);
        return 1 + Math.max(left, right);
    }

    private void hashPair(byte tag, byte[] pair, int from, byte[] out, int offset) {
        preimage[0] = tag;
        System.arraycopy(pair, from, preimage, 1, 2 * Hash.SIZE);
        Sha256.hashInto(preimage, out, offset);
    }
}
