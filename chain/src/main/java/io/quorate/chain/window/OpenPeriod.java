package io.quorate.chain.window;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.merkle.IncrementalMerkleSet;

/**
 * Hashes the ids of the open {@linkplain Periods period} block by block, so that its last block takes no longer than the others.
 *
 * <p>This is only a cache. It may hold the ids of blocks that never became final, and it is empty after a restart. So {@link #root} compares it with
 * the ids in the state, and hashes again from the first that differs. Thread-safe.
 */
public final class OpenPeriod {

    private final IncrementalMerkleSet set = new IncrementalMerkleSet();

    /** Creates an empty cache. */
    public OpenPeriod() {}

    /**
     * Takes the ids of a block.
     *
     * @param earlier the number of ids that the period has before this block
     * @param ids one after another
     */
    synchronized void add(int earlier, byte[] ids) {
        if (set.size() >= earlier) {
            set.truncate(earlier);
            if (addFrom(0, ids)) {
                var _ = set.root();
            }
        }
    }

    /**
     * Returns the root of a whole period.
     *
     * @param ids one after another, in the order of their execution
     */
    synchronized Hash root(byte[] ids) {
        set.truncate(set.commonPrefix(ids));
        if (!addFrom(set.size(), ids)) {
            throw new IllegalArgumentException("a period has an id twice");
        }
        return set.root();
    }

    /** Returns how many of these ids {@link #root} would not have to hash. */
    synchronized int hashed(byte[] ids) {
        return set.commonPrefix(ids);
    }

    private boolean addFrom(int first, byte[] ids) {
        for (int at = first * Hash.SIZE; at < ids.length; at += Hash.SIZE) {
            if (!set.add(ids, at)) {
                return false;
            }
        }
        return true;
    }
}
