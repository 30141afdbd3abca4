package io.quorate.api.receipt;

import com.google.protobuf.Message;
import io.quorate.api.text.Quoted;
import io.quorate.chain.module.StateReader;
import io.quorate.chain.module.Table;
import io.quorate.protocol.protobuf.StrictReader;
import io.quorate.protocol.receipt.EntryNames.Reference;
import io.quorate.protocol.types.Receipt;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The entries of a verified receipt as the tables of modules. An entry that the receipt lacks is unknown and not
 * absent, so reading it throws {@link IllegalArgumentException}. So does a value that is not in its canonical encoding,
 * which two verifiers might read differently. Thread-safe.
 */
public final class ProvenTables implements StateReader {
    private final Map<Reference, Optional<byte[]>> entries = new HashMap<>();

    public ProvenTables(Receipt.Entries claim) {
        claim.entries().forEach(entry -> entries.put(new Reference(entry.kind(), entry.name()), entry.value()));
    }

    @Override
    public <V extends Message> Optional<V> get(Table<V> table, String key) {
        Reference reference = new Reference(table.toString(), key);
        if (!entries.containsKey(reference)) {
            throw new IllegalArgumentException("the receipt lacks the entry " + Quoted.of(key) + " of " + table);
        }
        return entries.getOrDefault(reference, Optional.empty()).map(StrictReader.of(table.prototype())::read);
    }

    @Override
    public <V extends Message> List<Map.Entry<String, V>> scanPrefix(
            Table<V> table, String prefix, String from, int limit) {
        throw new IllegalArgumentException("a receipt cannot prove which keys a table has");
    }
}
