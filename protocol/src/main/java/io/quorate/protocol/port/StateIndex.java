package io.quorate.protocol.port;

import io.quorate.crypto.hash.Hash;

/**
 * The entries of the state that follow from the others, such as the pages of its Merkle tree. The log of recent blocks
 * leaves them out, since they are most of what a block changes. They are rebuilt at startup.
 */
public interface StateIndex {
    /** An application without such entries. */
    StateIndex NONE = new StateIndex() {
        @Override
        public boolean contains(StateKey key) {
            return false;
        }

        @Override
        public boolean hasRoot(ReadableState state, Hash root) {
            return true;
        }

        @Override
        public StateChanges complete(ReadableState before, StateChanges changes) {
            return changes;
        }
    };

    /** Whether an entry belongs to the index. */
    boolean contains(StateKey key);

    /** Whether the index of a state leads to the root that a header names. */
    boolean hasRoot(ReadableState state, Hash root);

    /**
     * Adds the changes of the index.
     *
     * @param before a whole state with its index; it may hold some of the changes already
     * @param changes the changes of all other entries
     */
    StateChanges complete(ReadableState before, StateChanges changes);
}
