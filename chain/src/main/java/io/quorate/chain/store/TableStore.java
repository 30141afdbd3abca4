package io.quorate.chain.store;

import com.google.protobuf.Message;
import io.quorate.chain.builtin.SideStore;
import io.quorate.chain.builtin.SideTable;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.Table;
import io.quorate.chain.state.Overlay;
import io.quorate.protocol.port.StateKey;

/** One module's access to an overlay. Not thread-safe. */
public class TableStore extends TableReader implements SideStore {
    private final Overlay state;
    private final ModuleSchema<?, ?, ?, ?> owner;

    public TableStore(Overlay state, ModuleSchema<?, ?, ?, ?> owner) {
        super(state);
        this.state = state;
        this.owner = owner;
    }

    @Override
    public final <V extends Message> void put(Table<V> table, String key, V value) {
        StateKey entry = writableKey(table, key);
        if (value.getSerializedSize() > Table.MAX_VALUE_BYTES) {
            throw new IllegalArgumentException(
                    "a value of " + table + " has at most " + Table.MAX_VALUE_BYTES + " bytes");
        }
        if (table.isSorted() && state.get(entry).isEmpty()) {
            new SortedIndex(state, table).add(key);
        }
        state.put(entry, Encoding.encode(value));
    }

    @Override
    public final void delete(Table<?> table, String key) {
        StateKey entry = writableKey(table, key);
        if (table.isSorted() && state.get(entry).isPresent()) {
            new SortedIndex(state, table).remove(key);
        }
        state.delete(entry);
    }

    @Override
    public final void put(SideTable table, byte[] key, byte[] value) {
        state.put(writableKey(table, key), value);
    }

    @Override
    public final void delete(SideTable table, byte[] key) {
        state.delete(writableKey(table, key));
    }

    private StateKey writableKey(SideTable table, byte[] key) {
        if (!table.module().equals(owner.name())) {
            throw new IllegalArgumentException("module " + owner.name() + " cannot write " + table);
        }
        return SideKeys.of(table, key);
    }

    private StateKey writableKey(Table<?> table, String key) {
        for (Table<?> listed : owner.tables()) {
            // The names spare most comparisons of whole tables, which include their messages.
            if (listed.name().equals(table.name()) && listed.equals(table)) {
                return TableKeys.of(table, key);
            }
        }
        throw new IllegalArgumentException(
                "module " + owner.name() + " cannot write " + table + ": its schema does not list this table");
    }
}
