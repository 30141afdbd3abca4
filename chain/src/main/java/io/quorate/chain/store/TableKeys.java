package io.quorate.chain.store;

import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Table;
import io.quorate.chain.state.Space;
import io.quorate.protocol.port.StateKey;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The state keys of modules' entries: the byte 'M', then {@code module/table/key} in UTF-8. */
public final class TableKeys {
    private TableKeys() {}

    /**
     * The state key of an entry.
     *
     * @throws IllegalArgumentException if the key is too long or has an unpaired surrogate
     */
    public static StateKey of(Table<?> table, String key) {
        String path = table.module() + "/" + table.name() + "/" + key;
        byte[] bytes = Encoding.utf8(path);
        if (bytes.length - (path.length() - key.length()) > Table.MAX_KEY_BYTES) {
            throw new IllegalArgumentException("a key of " + table + " has at most " + Table.MAX_KEY_BYTES + " bytes");
        }
        return Space.TABLE.key(bytes);
    }

    /** The state key of an entry; empty if no table can have this key. */
    public static Optional<StateKey> find(Table<?> table, String key) {
        try {
            return Optional.of(of(table, key));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** The {@code module/table/key} of a state key; empty if it is not an entry of a table. */
    public static Optional<String> path(StateKey key) {
        return Space.TABLE.isOf(key)
                ? Optional.of(new String(key.toBytes(), 1, key.length() - 1, StandardCharsets.UTF_8))
                : Optional.empty();
    }

    /** Whether a state key is of an entry or an index of one of a module's tables. */
    public static boolean isOf(String module, StateKey key) {
        return (Space.TABLE.isOf(key) || Space.TABLE_INDEX.isOf(key))
                && new String(key.toBytes(), 1, key.length() - 1, StandardCharsets.UTF_8).startsWith(module + "/");
    }

    static StateKey indexPage(Table<?> table, long number) {
        return Space.TABLE_INDEX.key(Encoding.utf8(table + "/" + number));
    }
}
