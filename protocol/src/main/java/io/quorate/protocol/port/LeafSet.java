package io.quorate.protocol.port;

import io.quorate.protocol.tree.LeafChange;

/** A temporary set of leaves of the state tree, which may drop some. Not thread-safe. */
public interface LeafSet {
    /** Adds a leaf. The first byte of its path must not be less than that of the previous one. */
    void add(LeafChange leaf);

    /** True only if a leaf with this path and this value was added. */
    boolean contains(LeafChange leaf);
}
