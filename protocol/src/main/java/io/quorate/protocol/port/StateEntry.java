package io.quorate.protocol.port;

import java.util.List;

/** A key of the application's state with its value. The array is shared: never change it. */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record StateEntry(StateKey key, byte[] value) {
    /** The length of all keys and values. */
    public static long bytes(List<StateEntry> entries) {
        return entries.stream()
                .mapToLong(entry -> entry.key().length() + entry.value().length)
                .sum();
    }
}
