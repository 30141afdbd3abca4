package io.quorate.protocol.tree;

import io.quorate.crypto.hash.Hash;

/**
 * An inner node. It holds a summary of both children, so that an update or a proof reads no sibling:
 *
 * <pre>
 *   left hash 32 | right hash 32 | left height 1 | right height 1
 * </pre>
 *
 * <p>A height is the number of levels of a subtree that have an inner node. Subclasses say where the children are.
 */
public abstract non-sealed class Branch implements TreeNode {

    public static final int SUMMARY_BYTES = 2 * Hash.SIZE + 2;

    static final int HEIGHTS = 2 * Hash.SIZE;

    private final byte[] summary;

    /** Takes an array that begins with the summary, without copying it. */
    protected Branch(byte[] summary) {
        this.summary = summary;
    }

    /** An array that begins with the summary. It is shared: never change it. */
    public final byte[] summary() {
        return summary;
    }

    final int height() {
        return 1 + Math.max(Byte.toUnsignedInt(summary[HEIGHTS]), Byte.toUnsignedInt(summary[HEIGHTS + 1]));
    }

    /** The left (0) or right (1) child. It may be read from a disk, at each call. */
    public abstract TreeNode child(int side);

    /** A branch on the heap. */
    static Branch of(byte[] summary, TreeNode left, TreeNode right) {
        return new Branch(summary) {
            @Override
            public TreeNode child(int side) {
                return side == 0 ? left : right;
            }
        };
    }
}
