package io.quorate.api.receipt;

import com.google.protobuf.Message;
import io.quorate.chain.module.StateReader;
import io.quorate.chain.module.Table;
import io.quorate.chain.store.TableKeys;
import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.port.StateSnapshot;
import io.quorate.protocol.receipt.EntryNames.Reference;
import io.quorate.protocol.types.Receipt;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Reads the tables of a state, and keeps a proof of each entry that was read. Not thread-safe. */
public final class ProvingReader implements StateReader {
    /** Leaves room for the certificates in a receipt that an RPC answer can hold. */
    private static final int MAX_BYTES = 7 << 20;

    private final StateSnapshot state;
    private final Map<Reference, Receipt.Entry> entries = new LinkedHashMap<>();
    private long bytes;

    private ProvingReader(StateSnapshot state) {
        this.state = state;
    }

    /**
     * The claim of all entries that a function reads, in the order in which it first does.
     *
     * @throws IllegalArgumentException if they are none, or do not fit into a receipt
     */
    public static Receipt.Entries claim(StateSnapshot state, Consumer<StateReader> reading) {
        ProvingReader reader = new ProvingReader(state);
        reading.accept(reader);
        return new Receipt.Entries(List.copyOf(reader.entries.values()));
    }

    @Override
    public <V extends Message> Optional<V> get(Table<V> table, String key) {
        if (TableKeys.find(table, key).isEmpty()) {
            return Optional.empty();
        }
        Receipt.Entry entry = entries.computeIfAbsent(new Reference(table.toString(), key), first -> prove(table, key));
        if (entries.size() > Receipt.MAX_ENTRIES || bytes > MAX_BYTES) {
            throw new IllegalArgumentException("the entries do not fit into a receipt");
        }
        return entry.value().map(table::decode);
    }

    private Receipt.Entry prove(Table<?> table, String key) {
        StateKey stateKey = TableKeys.of(table, key);
        Receipt.Entry entry = new Receipt.Entry(table.toString(), key, state.get(stateKey), state.prove(stateKey));
        bytes += stateKey.length()
                + entry.value().map(value -> value.length).orElse(0)
                + (long) Hash.SIZE * entry.proof().siblings().size();
        return entry;
    }

    @Override
    public <V extends Message> List<Map.Entry<String, V>> scanPrefix(
            Table<V> table, String prefix, String from, int limit) {
        throw new IllegalArgumentException("a receipt cannot prove which keys a table has");
    }
}
