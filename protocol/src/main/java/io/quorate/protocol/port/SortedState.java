package io.quorate.protocol.port;

import java.util.List;

/** A state that can be read in the order of its keys. For one thread at a time. */
public interface SortedState extends AutoCloseable {
    /**
     * Entries in the order of their keys.
     *
     * @param from the first key
     * @param to the key before which to end
     * @param bytes ends with the entry that brings keys and values to this length, or with the range
     */
    List<StateEntry> entries(byte[] from, byte[] to, int bytes);

    @Override
    void close();
}
