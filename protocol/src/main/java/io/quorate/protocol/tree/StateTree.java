package io.quorate.protocol.tree;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.merkle.SparseMerkleProof;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/** Operations on trees and deltas, each given by its root node. Stateless and thread-safe. */
public final class StateTree {

    /** Estimated heap memory of a node and its array, without the array's content. */
    private static final int NODE_BYTES = 48;

    /** A delta of this many changes takes a few MB of the heap. */
    private static final int BATCH_CHANGES = 4_096;

    private StateTree() {}

    /** The hash of a tree, or of a delta that changes something. */
    public static Hash root(TreeNode tree) {
        return new Subtree(tree, 0).hash();
    }

    /**
     * The delta for some changes. It refers to no node of {@code tree}.
     *
     * @param changes in any order, each path at most once
     */
    public static TreeNode update(TreeNode tree, List<LeafChange> changes) {
        return new TreeUpdate(changes).applyTo(tree);
    }

    /** Sorts many changes in place, and divides them into batches whose deltas are small and hardly overlap. */
    public static void inBatches(List<LeafChange> changes, Consumer<List<LeafChange>> action) {
        changes.sort(null);
        for (int from = 0; from < changes.size(); from += BATCH_CHANGES) {
            action.accept(changes.subList(from, Math.min(changes.size(), from + BATCH_CHANGES)));
        }
    }

    /** A view of a tree with consecutive deltas on top. It copies nothing. */
    public static TreeNode stack(List<TreeNode> newestFirst, TreeNode tree) {
        return StackedBranch.stack(
                newestFirst.size() + 1, index -> index < newestFirst.size() ? newestFirst.get(index) : tree);
    }

    /** Applies a delta to a tree, or to the delta before it, on the heap. The result shares the unchanged nodes. */
    public static TreeNode merge(TreeNode delta, TreeNode older) {
        if (delta instanceof Branch above && older instanceof Branch below) {
            return Branch.of(
                    above.summary(), merge(above.child(0), below.child(0)), merge(above.child(1), below.child(1)));
        }
        return delta instanceof TreeNode.Unchanged ? older : delta;
    }

    /** Proves the leaf at a path, or its absence. */
    public static SparseMerkleProof prove(TreeNode tree, Hash path) {
        List<Hash> siblings = new ArrayList<>();
        Subtree at = new Subtree(tree, 0);
        while (at.isInner()) {
            int side = path.bit(at.depth()) ? 1 : 0;
            siblings.add(at.childHash(1 - side));
            at = at.child(side);
        }
        return new SparseMerkleProof(
                siblings, at.leaf().filter(leaf -> !leaf.keyHash().equals(path)));
    }

    /**
     * Reads a whole tree, computes all its hashes again, and returns the number of its leaves.
     *
     * @throws IllegalArgumentException if a branch does not match its children
     */
    public static long verify(TreeNode tree) {
        return verify(tree, 0, new NodeHasher());
    }

    private static long verify(TreeNode node, int depth, NodeHasher hasher) {
        if (!(node instanceof Branch branch)) {
            return ((Bucket) node).count();
        }
        byte[] summary = new byte[Branch.SUMMARY_BYTES];
        long leaves = 0;
        for (int side = 0; side < 2; side++) {
            TreeNode child = branch.child(side);
            hasher.summarize(child, depth + 1, summary, side);
            leaves += verify(child, depth + 1, hasher);
        }
        if (leaves <= Bucket.CAPACITY
                || !Arrays.equals(summary, 0, summary.length, branch.summary(), 0, summary.length)) {
            throw new IllegalArgumentException("a branch of the state tree does not match its children");
        }
        return leaves;
    }

    /** Estimated heap memory of a delta, in bytes. */
    public static long footprint(TreeNode delta) {
        if (delta instanceof Branch branch) {
            return NODE_BYTES + Branch.SUMMARY_BYTES + footprint(branch.child(0)) + footprint(branch.child(1));
        }
        return delta instanceof Bucket bucket ? NODE_BYTES + bucket.leaves().length : 0;
    }
}
