package io.quorate.chain.module;

import com.google.protobuf.Message;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the tables of all modules. Each read sees all writes before it, including those of the same transaction. Not
 * thread-safe.
 */
public interface StateReader {
    /** The value of a key; empty if it has none, or if no table can have this key. */
    <V extends Message> Optional<V> get(Table<V> table, String key);

    /** The value of a key, or the table's {@linkplain Table#prototype prototype} if it has none. */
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
    default <V extends Message> List<Map.Entry<String, V>> scan(Table<V> table, String from, int limit) {
        return scanPrefix(table, "", from, limit);
    }

    /**
     * The first entries of a sorted table whose keys begin with a prefix, in the order of {@link #scan}. End the prefix
     * with a separator: {@code "acme"} also finds the keys of {@code "acme2/"}, and {@code "acme/"} does not.
     *
     * @param limit maximum number of entries
     * @throws IllegalArgumentException if the table is not sorted
     */
    default <V extends Message> List<Map.Entry<String, V>> scanPrefix(Table<V> table, String prefix, int limit) {
        return scanPrefix(table, prefix, "", limit);
    }

    /**
     * The entries of a sorted table whose keys begin with a prefix and are not below {@code from}. Work is charged for
     * the entries that are returned and for the pages of the index that lead to them, but for no other entry.
     *
     * @param from a whole key, including the prefix. To continue after a key, append {@code "\0"} to it
     * @param limit maximum number of entries
     * @throws IllegalArgumentException if the table is not sorted
     */
    <V extends Message> List<Map.Entry<String, V>> scanPrefix(Table<V> table, String prefix, String from, int limit);

    /**
     * Charges for the module's own computation, at about one unit for a nanosecond. It has an effect only in {@link
     * ChainModule#execute execute}, {@link ChainModule#beginBlock beginBlock} and {@link ChainModule#query query}, so
     * the same code can also read a state that is not metered.
     *
     * @param units not negative
     */
    default void chargeWork(long units) {}
}
