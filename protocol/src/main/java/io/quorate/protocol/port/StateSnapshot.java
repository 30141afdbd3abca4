package io.quorate.protocol.port;

import io.quorate.protocol.types.Height;

/**
 * The state after one block, which later commits do not change. Close it soon, since it may keep old data on disk.
 * Reads may come from any thread, and must have returned before {@link #close}. Only one thread at a time may
 * call {@link #entries}.
 */
public interface StateSnapshot extends MerkleState, SortedState {
    /** The height of the block after which the state was taken. */
    Height height();

    @Override
    void close();
}
