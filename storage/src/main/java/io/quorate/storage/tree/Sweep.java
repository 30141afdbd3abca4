package io.quorate.storage.tree;

import static io.quorate.storage.tree.SweepPosition.ROTATION;
import static io.quorate.storage.tree.SweepPosition.SLICE;

import io.quorate.protocol.tree.TreeNode;

/**
 * The part of the tree that a checkpoint copies although it has not changed. Checkpoints take the parts in rotation.
 * After a whole rotation no record of an older file is in use.
 *
 * @param width the number of {@linkplain SweepPosition units} that it copies
 */
record Sweep(SweepPosition start, long width) {

    static final Sweep NONE = new Sweep(SweepPosition.START, 0);

    /** One byte is copied for this many that have changed. So the files take about three times the size of the tree. */
    private static final int CHANGED_PER_COPIED = 2;

    /** Copying this much costs less than the sync, and keeps a small tree in one file. */
    private static final long MIN_BYTES = 64 << 10;

    /**
     * The sweep that goes with a delta. It has at least one slice, which bounds the number of files, or as large a part of one as fits.
     *
     * @param maxBytes what the delta and the copied subtrees may take together
     */
    static Sweep after(StoredTree tree, TreeNode delta, long maxBytes) {
        long changed = NodeRecords.size(delta);
        long room = maxBytes - changed;
        long budget = Math.max(MIN_BYTES, changed / CHANGED_PER_COPIED);
        Sweep sweep = new Sweep(tree.footer().swept(), 0);
        long copied = 0;
        while (copied < budget && sweep.width < ROTATION) {
            long first = sweep.end().offset();
            // The largest subtree that begins here.
            long step = Long.lowestOneBit(first | SLICE);
            long size = tree.size(subtree(tree, first, step), room - copied);
            while (size > room && copied == 0 && step > 1) {
                step /= 2;
                size = tree.size(subtree(tree, first, step), room);
            }
            if (size > room - copied) {
                break;
            }
            copied += size;
            sweep = new Sweep(sweep.start, Math.min(ROTATION, sweep.width + step));
        }
        return sweep;
    }

    /** The address of the subtree that has {@code width} units from {@code first} on. */
    private static long subtree(StoredTree tree, long first, long width) {
        long address = tree.footer().root();
        for (long half = ROTATION / 2; half >= width; half /= 2) {
            address = NodeRecords.childAddress(tree.read(address), (first & half) == 0 ? 0 : 1);
        }
        return address;
    }

    SweepPosition end() {
        return start.plus(width);
    }

    /** Whether it has one of {@code count} units that begin at {@code first}. */
    boolean overlaps(long first, long count) {
        long offset = start.offset();
        return width > 0
                && (Math.floorMod(first - offset, ROTATION) < width || Math.floorMod(offset - first, ROTATION) < count);
    }
}
