package io.quorate.protocol.tree;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** Builds a whole tree from its sorted leaves in one pass, and holds only one path of it in memory. Not thread-safe. */
public final class TreeBuilder {

    /** Takes the nodes in the order of their paths, children first, and returns an address for each. */
    public interface Output {
        /** Takes a bucket, which may be empty. */
        long append(Bucket bucket);

        /** Takes the summary of a branch, and the addresses of its children. */
        long append(Branch branch, long left, long right);
    }

    private record Built(TreeNode node, long address) {}

    private final Iterator<LeafChange> leaves;
    private final Output output;
    private final NodeHasher hasher = new NodeHasher();

    /** The next leaves. One more than a bucket holds tells whether a subtree is a branch. */
    private final List<byte[]> ahead = new ArrayList<>();

    private TreeBuilder(Iterator<LeafChange> leaves, Output output) {
        this.leaves = leaves;
        this.output = output;
    }

    /**
     * Gives all nodes of a tree to {@code output}, and returns the address of the root.
     *
     * @param leaves in ascending order, each path once, and none that removes a leaf
     */
    public static long build(Iterator<LeafChange> leaves, Output output) {
        return new TreeBuilder(leaves, output).subtree(new byte[0], 0).address();
    }

    /** Builds the subtree of the next leaves whose paths share {@code depth} bits with {@code path}. */
    private Built subtree(byte[] path, int depth) {
        while (ahead.size() <= Bucket.CAPACITY && leaves.hasNext()) {
            ahead.add(leaves.next().bytes());
        }
        int count = 0;
        while (count < ahead.size() && sharePrefix(path, ahead.get(count), depth)) {
            count++;
        }
        if (count <= Bucket.CAPACITY) {
            byte[] bytes = new byte[count * Bucket.LEAF_BYTES];
            for (int leaf = 0; leaf < count; leaf++) {
                System.arraycopy(ahead.removeFirst(), 0, bytes, leaf * Bucket.LEAF_BYTES, Bucket.LEAF_BYTES);
            }
            Bucket bucket = new Bucket(bytes, count);
            return new Built(bucket, output.append(bucket));
        }
        byte[] first = ahead.getFirst();
        Built left = subtree(withBit(first, depth, 0), depth + 1);
        Built right = subtree(withBit(first, depth, 1), depth + 1);
        byte[] summary = new byte[Branch.SUMMARY_BYTES];
        hasher.summarize(left.node(), depth + 1, summary, 0);
        hasher.summarize(right.node(), depth + 1, summary, 1);
        Branch branch = Branch.of(summary, TreeNode.UNCHANGED, TreeNode.UNCHANGED);
        return new Built(branch, output.append(branch, left.address(), right.address()));
    }

    private static boolean sharePrefix(byte[] one, byte[] other, int bits) {
        for (int bit = bits - 1; bit >= 0; bit--) {
            if (Bucket.side(one, 0, bit) != Bucket.side(other, 0, bit)) {
                return false;
            }
        }
        return true;
    }

    private static byte[] withBit(byte[] path, int depth, int side) {
        if (Bucket.side(path, 0, depth) == side) {
            return path;
        }
        byte[] other = path.clone();
        other[depth / Byte.SIZE] ^= (byte) (0x80 >> (depth % Byte.SIZE));
        return other;
    }
}
