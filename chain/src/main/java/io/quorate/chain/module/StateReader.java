package io.quorate.chain.module;

import com.google.protobuf.Message;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the tables of all modules. Reads see the writes before them. Not thread-safe. */
public interface StateReader {
    /** The value of a key; empty if it has none, or if no table can have this key. */
    <V extends Message> Optional<V> get(Table<V> table, String key);

    /** The value of a key, or the message without fields. */
    default <V extends Message> V getOrDefault(Table<V> table, String key) {
        return get(table, key).orElse(table.prototype());
    }

    /**
     * Entries of a {@linkplain Table#sorted sorted} table, in the order of their keys' UTF-8 bytes. The list is a copy,
     * so the table may be changed while iterating. To continue after a key, append {@code "\0"} to it.
     *
     * @param from the lowest key to return; the empty string for the start
     * @param limit maximum number of entries
     * @throws IllegalArgumentException if the table is not sorted
     */
    <V extends Message> List<Map.Entry<String, V>> scan(Table<V> table, String from, int limit);
}
