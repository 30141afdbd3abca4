package io.quorate.chain.store;

import com.google.protobuf.Message;
import io.quorate.chain.builtin.SideReader;
import io.quorate.chain.builtin.SideTable;
import io.quorate.chain.module.Table;
import io.quorate.protocol.port.ReadableState;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the tables of modules from a state. As thread-safe as the state. */
public class TableReader implements SideReader {
    private final ReadableState state;

    public TableReader(ReadableState state) {
        this.state = state;
    }

    @Override
    public final <V extends Message> Optional<V> get(Table<V> table, String key) {
        return TableKeys.find(table, key).flatMap(state::get).map(table::decode);
    }

    @Override
    public final <V extends Message> List<Map.Entry<String, V>> scanPrefix(
            Table<V> table, String prefix, String from, int limit) {
        if (!table.isSorted()) {
            throw new IllegalArgumentException("declare " + table + " with Table.sorted to scan it");
        }
        if (TableKeys.find(table, prefix).isEmpty()) {
            // No key has this prefix. Encoding it would turn an unpaired surrogate into a '?', which keys may have.
            return List.of();
        }
        return SortedIndex.keys(state, table, prefix, from, limit).stream()
                .map(key -> Map.entry(key, get(table, key).orElseThrow()))
                .toList();
    }

    @Override
    public final Optional<byte[]> get(SideTable table, byte[] key) {
        return state.get(SideKeys.of(table, key));
    }

    @Override
    public final RuntimeException damaged(String what) {
        return state.damaged(what);
    }
}
