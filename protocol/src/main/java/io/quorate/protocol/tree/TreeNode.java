package io.quorate.protocol.tree;

/** A node of the state tree, or of a delta. Immutable. */
public sealed interface TreeNode permits Branch, Bucket, TreeNode.Unchanged {

    /** In a delta: the subtree is the one at the same position in the parent state. */
    TreeNode UNCHANGED = new Unchanged();

    /** The type of {@link #UNCHANGED}. */
    final class Unchanged implements TreeNode {
        private Unchanged() {}
    }
}
