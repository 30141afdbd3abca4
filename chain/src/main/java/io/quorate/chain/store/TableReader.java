package io.quorate.chain.store;

import com.google.protobuf.Message;
import io.quorate.chain.module.StateReader;
import io.quorate.chain.module.Table;
import io.quorate.protocol.port.ReadableState;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the tables of modules from a state. As thread-safe as the state. */
public class TableReader implements StateReader {
    private final ReadableState state;

    public TableReader(ReadableState state) {
        this.state = state;
    }

    @Override
    public final <V extends Message> Optional<V> get(Table<V> table, String key) {
        return TableKeys.find(table, key).flatMap(state::get).map(table::decode);
    }

    @Override
    public final <V extends Message> List<Map.Entry<String, V>> scan(Table<V> table, String from, int limit) {
        if (!table.isSorted()) {
            throw new IllegalArgumentException("declare " + table + " with Table.sorted to scan it");
        }
        return SortedIndex.keys(state, table, from, limit).stream()
                .map(key -> Map.entry(key, get(table, key).orElseThrow()))
                .toList();
    }
}
