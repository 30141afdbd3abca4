package io.quorate.protocol.tree;

import java.util.function.IntFunction;

/** The branches at one position of several deltas and their tree, read as one. */
final class StackedBranch extends Branch {

    private final Branch[] newestFirst;
    private final int count;

    private StackedBranch(Branch[] newestFirst, int count) {
        super(newestFirst[0].summary());
        this.newestFirst = newestFirst;
        this.count = count;
    }

    /** Stacks the nodes at one position, the newest first. It asks for none that a bucket hides. */
    static TreeNode stack(int size, IntFunction<TreeNode> nodes) {
        Branch[] branches = new Branch[size];
        int count = 0;
        for (int i = 0; i < size; i++) {
            TreeNode node = nodes.apply(i);
            if (node instanceof Branch branch) {
                branches[count++] = branch;
            } else if (node instanceof Bucket) {
                if (count == 0) {
                    return node;
                }
                break; // the delta that split this bucket has all its leaves
            }
        }
        return switch (count) {
            case 0 -> UNCHANGED;
            case 1 -> branches[0];
            default -> new StackedBranch(branches, count);
        };
    }

    @Override
    public TreeNode child(int side) {
        return stack(count, index -> newestFirst[index].child(side));
    }
}
