package io.quorate.chain.module;

import com.google.protobuf.Message;

/**
 * A table of a module: a map from strings to messages. Declare it as a constant, and list it in {@link
 * ModuleSchema#withTables}. Every entry is a leaf of the Merkle state, so a receipt can prove its value or its absence.
 * This object holds no data, and is immutable.
 *
 * <p>Any module may read any table. To read one of another module, declare a table with the same names and type, such
 * as {@code Table.of("kv", "values", KvProto.Entry.getDefaultInstance())} for the key-value store.
 *
 * @param module the module that writes it
 * @param name 1 to 32 of {@code a-z 0-9 _ -}, beginning with a letter
 * @param prototype the default instance of the values' type
 * @param isSorted whether it supports {@link StateReader#scan} and {@code scanPrefix}. An upgrade that changes this is
 *     cancelled with {@code TABLE_KIND_CHANGED}, because the chain does not index the entries that exist already
 */
public record Table<V extends Message>(String module, String name, V prototype, boolean isSorted) {
    /** Maximum length of a key, in bytes of UTF-8. The empty string is a key. */
    public static final int MAX_KEY_BYTES = 512;

    /** Maximum length of an encoded value, in bytes. */
    public static final int MAX_VALUE_BYTES = 128 * 1024;

    /**
     * Checks the names.
     *
     * @throws IllegalArgumentException if one is malformed
     */
    public Table {
        Identifiers.requireLowerCase("module", module);
        Identifiers.requireLowerCase("table", name);
    }

    /** A table that is read by key. */
    public static <V extends Message> Table<V> of(String module, String name, V prototype) {
        return new Table<>(module, name, prototype, false);
    }

    /** A table that can also be read in key order. Adding or removing a key costs about three times the work. */
    public static <V extends Message> Table<V> sorted(String module, String name, V prototype) {
        return new Table<>(module, name, prototype, true);
    }

    /**
     * A number padded with zeros to 19 digits, for keys that sort numerically, such as deadlines.
     *
     * @throws IllegalArgumentException if it is negative
     */
    public static String sortable(long number) {
        if (number < 0) {
            throw new IllegalArgumentException("a sortable number must not be negative: " + number);
        }
        String digits = Long.toString(number);
        return "0".repeat(19 - digits.length()) + digits;
    }

    /**
     * Decodes a value, such as the one in a receipt.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public V decode(byte[] value) {
        return Encoding.decode(prototype, value);
    }

    /** The full name, {@code module/name}, by which commands know the table. */
    @Override
    public String toString() {
        return module + "/" + name;
    }
}
