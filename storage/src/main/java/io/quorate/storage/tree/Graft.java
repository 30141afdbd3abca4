package io.quorate.storage.tree;

import io.quorate.protocol.tree.Branch;
import io.quorate.protocol.tree.Bucket;
import io.quorate.protocol.tree.TreeNode;

/**
 * Applies a delta to stored nodes by copy-on-write: appends the changed and the swept nodes, children first, and refers
 * to all others by their old addresses.
 */
record Graft(NodeRecords stored, NodeRecords.Appender out, Sweep sweep) {

    /** Returns the address of the new root. */
    long apply(TreeNode delta, long root) {
        return apply(delta, root, 0, SweepPosition.ROTATION);
    }

    /** The node's paths are in {@code width} {@linkplain SweepPosition units} that begin at {@code first}. */
    private long apply(TreeNode delta, long address, long first, long width) {
        if (delta instanceof Bucket bucket) {
            return out.append(bucket);
        }
        boolean changed = delta instanceof Branch;
        if (!changed && !sweep.overlaps(first, width)) {
            return address;
        }
        TreeNode old = stored.read(address);
        if (!changed && old instanceof Bucket bucket) {
            return out.append(bucket);
        }
        Branch branch = (Branch) (changed ? delta : old);
        long half = Math.max(1, width / 2);
        long left = apply(changed ? branch.child(0) : delta, NodeRecords.childAddress(old, 0), first, half);
        long right =
                apply(changed ? branch.child(1) : delta, NodeRecords.childAddress(old, 1), first + width - half, half);
        return out.append(branch, left, right);
    }
}
