package io.quorate.storage.tree;

/**
 * How far the {@linkplain Sweep sweeps} of all checkpoints so far have come. The paths of the tree are divided into 256 slices by their
 * first byte, and each slice into units by the next six bytes.
 *
 * @param slices the number of whole slices that were copied
 * @param units how much of the next slice was copied. It is 0 unless a slice is too large for one file
 */
record SweepPosition(long slices, long units) {

    static final int SLICES = 1 << Byte.SIZE;

    /** So many units keep a member from choosing keys that fill a file with one of them. */
    static final long SLICE = 1L << 48;

    /** The units of the whole tree. */
    static final long ROTATION = SLICES * SLICE;

    static final SweepPosition START = new SweepPosition(0, 0);

    SweepPosition plus(long more) {
        return new SweepPosition(slices + (units + more) / SLICE, (units + more) % SLICE);
    }

    /** The first unit of the tree that the next sweep copies. */
    long offset() {
        return slices % SLICES * SLICE + units;
    }

    /** Whether the whole tree has been copied since an earlier position. */
    boolean isRotationAfter(SweepPosition earlier) {
        return slices - earlier.slices - (units < earlier.units ? 1 : 0) >= SLICES;
    }
}
