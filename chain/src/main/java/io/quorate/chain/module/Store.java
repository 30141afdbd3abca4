package io.quorate.chain.module;

import com.google.protobuf.Message;

/** Reads the tables of all modules, and writes those in the module's own schema. Not thread-safe. */
public interface Store extends StateReader {
    /**
     * Sets the value of a key.
     *
     * @throws IllegalArgumentException if the schema lacks the table, the key exceeds {@link Table#MAX_KEY_BYTES} or
     *     has an unpaired surrogate, or the value exceeds {@link Table#MAX_VALUE_BYTES}
     */
    <V extends Message> void put(Table<V> table, String key, V value);

    /**
     * Removes a key, if it has a value.
     *
     * @throws IllegalArgumentException as {@link #put}
     */
    void delete(Table<?> table, String key);
}
