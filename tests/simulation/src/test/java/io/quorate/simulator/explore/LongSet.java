package io.quorate.simulator.explore;

/** A memory-efficient set of positive longs: a hash table with open addressing and eight bytes per slot. */
final class LongSet {
    private static final int INITIAL_SLOTS = 1 << 16;

    private long[] slots = new long[INITIAL_SLOTS];
    private int size;

    /** Adds a value. Returns whether it is new. */
    boolean add(long value) {
        if (size * 2L >= slots.length) {
            grow();
        }
        int slot = slot(value);
        if (slots[slot] == value) {
            return false;
        }
        slots[slot] = value;
        size++;
        return true;
    }

    int size() {
        return size;
    }

    private int slot(long value) {
        long mixed = value * 0x9E3779B97F4A7C15L;
        int slot = (int) ((mixed ^ (mixed >>> 32)) & (slots.length - 1));
        while (slots[slot] != 0 && slots[slot] != value) {
            slot = (slot + 1) & (slots.length - 1);
        }
        return slot;
    }

    private void grow() {
        long[] before = slots;
        slots = new long[before.length * 2];
        for (long value : before) {
            if (value != 0) {
                slots[slot(value)] = value;
            }
        }
    }
}
