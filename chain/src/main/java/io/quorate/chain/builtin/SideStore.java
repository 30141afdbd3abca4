package io.quorate.chain.builtin;

import io.quorate.chain.module.Store;

/** Writes a module's own side tables too. Not thread-safe. */
public interface SideStore extends SideReader, SideWriter, Store {
    /** The same store, which must be a context. */
    static SideStore of(Store store) {
        return (SideStore) store;
    }

    void delete(SideTable table, byte[] key);
}
