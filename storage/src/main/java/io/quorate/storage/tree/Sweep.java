package io.quorate.storage.tree;

import io.quorate.protocol.tree.TreeNode;

/**
 * The part of the tree that a checkpoint copies although it has not changed. The paths are divided into slices by their
 * first byte, which checkpoints take in rotation. After a whole rotation no record of an older file is in use.
 *
 * @param start the number of slices that earlier checkpoints have copied
 */
record Sweep(long start, int slices) {

    static final int SLICES = 1 << Byte.SIZE;
    static final Sweep NONE = new Sweep(0, 0);

    /** One byte is copied for this many that have changed. So the files take about three times the size of the tree. */
    private static final int CHANGED_PER_COPIED = 2;

    /** Copying this much costs less than the sync, and keeps a small tree in one file. */
    private static final long MIN_BYTES = 64 << 10;

    /** The sweep that goes with a delta. It has at least one slice, which bounds the number of files. */
    static Sweep after(StoredTree tree, TreeNode delta) {
        long budget = Math.max(MIN_BYTES, NodeRecords.size(delta) / CHANGED_PER_COPIED);
        long start = tree.footer().swept();
        int slices = 0;
        for (; budget > 0 && slices < SLICES; slices++) {
            long address = tree.footer().root();
            for (int bit = Byte.SIZE - 1; bit >= 0; bit--) {
                address = NodeRecords.childAddress(tree.read(address), (int) ((start + slices) >> bit) & 1);
            }
            budget -= tree.size(address);
        }
        return new Sweep(start, slices);
    }

    long end() {
        return start + slices;
    }

    /** Whether it has one of {@code width} slices that begin at {@code first}. */
    boolean overlaps(int first, int width) {
        return slices > 0
                && (Math.floorMod(first - start, SLICES) < slices || Math.floorMod(start - first, SLICES) < width);
    }
}
