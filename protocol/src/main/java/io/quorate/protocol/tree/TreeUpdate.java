package io.quorate.protocol.tree;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/** Computes the delta of one batch of changes. It reads and hashes each node on the changed paths once. Used once. */
final class TreeUpdate {

    private final LeafChange[] changes;
    private final NodeHasher hasher = new NodeHasher();

    /** The number of leaves removed so far. Only a subtree that lost one can shrink to a bucket. */
    private int removed;

    TreeUpdate(List<LeafChange> changes) {
        this.changes = changes.toArray(LeafChange[]::new);
        Arrays.sort(this.changes);
    }

    TreeNode applyTo(TreeNode root) {
        return changes.length == 0 ? TreeNode.UNCHANGED : apply(root, 0, 0, changes.length);
    }

    /** Applies a range of changes, not empty, whose paths all pass through this node. */
    private TreeNode apply(TreeNode node, int depth, int from, int to) {
        if (node instanceof Bucket bucket) {
            Bucket merged = merge(bucket, from, to);
            return build(merged, 0, merged.count(), depth);
        }
        Branch branch = (Branch) node;
        int split = from;
        while (split < to && Bucket.side(changes[split].bytes(), 0, depth) == 0) {
            split++;
        }
        int removedBefore = removed;
        TreeNode left = from < split ? apply(branch.child(0), depth + 1, from, split) : TreeNode.UNCHANGED;
        TreeNode right = split < to ? apply(branch.child(1), depth + 1, split, to) : TreeNode.UNCHANGED;
        if (removed > removedBefore
                && !(right instanceof Branch)
                && (from < split ? left : branch.child(0)) instanceof Bucket first
                && (split < to ? right : branch.child(1)) instanceof Bucket second
                && first.count() + second.count() <= Bucket.CAPACITY) {
            return concatenate(first, second);
        }
        return branch(Arrays.copyOf(branch.summary(), Branch.SUMMARY_BYTES), left, right, depth);
    }

    /** The leaves of a bucket after the changes. They may exceed its capacity. */
    private Bucket merge(Bucket bucket, int from, int to) {
        byte[] old = bucket.leaves();
        int end = bucket.count() * Bucket.LEAF_BYTES;
        ByteBuffer out = ByteBuffer.allocate(end + (to - from) * Bucket.LEAF_BYTES);
        int at = 0;
        for (int i = from; i < to; i++) {
            LeafChange change = changes[i];
            for (; at < end && change.compareTo(old, at) > 0; at += Bucket.LEAF_BYTES) {
                out.put(old, at, Bucket.LEAF_BYTES);
            }
            if (at < end && change.compareTo(old, at) == 0) {
                at += Bucket.LEAF_BYTES;
                removed += change.removes() ? 1 : 0;
            }
            if (!change.removes()) {
                out.put(change.bytes());
            }
        }
        out.put(old, at, end - at);
        return new Bucket(out.array(), out.position() / Bucket.LEAF_BYTES);
    }

    private TreeNode build(Bucket leaves, int from, int to, int depth) {
        if (to - from <= Bucket.CAPACITY) {
            return leaves.slice(from, to);
        }
        int split = leaves.split(from, to, depth);
        return branch(
                new byte[Branch.SUMMARY_BYTES],
                build(leaves, from, split, depth + 1),
                build(leaves, split, to, depth + 1),
                depth);
    }

    private Branch branch(byte[] summary, TreeNode left, TreeNode right, int depth) {
        if (!(left instanceof TreeNode.Unchanged)) {
            hasher.summarize(left, depth + 1, summary, 0);
        }
        if (!(right instanceof TreeNode.Unchanged)) {
            hasher.summarize(right, depth + 1, summary, 1);
        }
        return Branch.of(summary, left, right);
    }

    private static Bucket concatenate(Bucket first, Bucket second) {
        int count = first.count() + second.count();
        return new Bucket(
                ByteBuffer.allocate(count * Bucket.LEAF_BYTES)
                        .put(first.leaves(), 0, first.count() * Bucket.LEAF_BYTES)
                        .put(second.leaves(), 0, second.count() * Bucket.LEAF_BYTES)
                        .array(),
                count);
    }
}
