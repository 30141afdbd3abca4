package io.quorate.api.receipt;

import com.google.protobuf.Empty;
import io.quorate.api.application.Applications;
import io.quorate.api.application.EntryKinds;
import io.quorate.chain.ChainQueries;
import io.quorate.chain.module.Table;
import io.quorate.chain.store.TableKeys;
import io.quorate.chain.window.Periods;
import io.quorate.crypto.hash.Hash;
import io.quorate.modules.values.KvModule;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.port.StateSnapshot;
import io.quorate.protocol.receipt.EntryNames;
import io.quorate.protocol.receipt.EntryNames.Reference;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Receipt;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Maps the kinds and names of entries in receipts to state keys. A kind is {@code module/table}, one of the constants,
 * or one of the {@link EntryKinds} of an application.
 */
public final class ReceiptEntries implements EntryNames {
    /** A value of the key-value store, by its key. */
    public static final String KEY = "key";

    /** The recently executed transactions. There is one entry of this kind; its name is empty. */
    public static final String EXECUTED = "executed";

    /** The kinds that the applications of this program define. */
    public static final List<EntryKinds> OF_APPLICATIONS = Applications.libraries().stream()
            .flatMap(library -> library.entryKinds().stream())
            .toList();

    @Override
    public Optional<StateKey> key(String kind, String name) {
        try {
            return switch (kind) {
                case KEY -> Optional.of(TableKeys.of(KvModule.VALUES, name));
                case EXECUTED -> name.isEmpty() ? Optional.of(ChainQueries.executedKey()) : Optional.empty();
                default ->
                    kind.contains("/")
                            ? ofTable(kind.split("/", -1), name)
                            : OF_APPLICATIONS.stream()
                                    .flatMap(kinds -> kinds.key(kind, name).stream())
                                    .findFirst();
            };
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // too long for a key, or malformed Unicode
        }
    }

    @Override
    public Optional<List<Hash>> executed(String kind, byte[] value, BlockTime expiry) {
        try {
            return kind.equals(EXECUTED) ? Periods.fromBytes(value).roots(expiry) : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    @Override
    public List<Reference> references(Reference entry, byte[] value) {
        return OF_APPLICATIONS.stream()
                .flatMap(kinds -> kinds.references(entry, value).stream())
                .toList();
    }

    @Override
    public boolean precedes(String kind, byte[] earlier, byte[] later) {
        return OF_APPLICATIONS.stream().anyMatch(kinds -> kinds.precedes(kind, earlier, later));
    }

    @Override
    public boolean commitsTo(Receipt.Entry entry, Receipt.Run run) {
        return OF_APPLICATIONS.stream().anyMatch(kinds -> kinds.commitsTo(entry, run));
    }

    @Override
    public boolean opens(Receipt.Entry entry, Receipt.Run run) {
        return OF_APPLICATIONS.stream().anyMatch(kinds -> kinds.opens(entry, run));
    }

    /**
     * The claim of an entry of a state, or of its absence, with all its parts.
     *
     * @throws IllegalArgumentException if no entry can have this kind and name
     */
    public Receipt.Entry claim(String kind, String name, StateSnapshot state) {

        List<Receipt.Entry> entries = new ArrayList<>();
        Deque<Reference> due = new ArrayDeque<>(List.of(new Reference(kind, name)));
        while (!due.isEmpty()) {
            Reference next = due.remove();
            StateKey key = key(next.kind(), next.name())
                    .orElseThrow(() -> new IllegalArgumentException("too long or malformed"));
            Optional<byte[]> value = state.get(key);
            entries.add(new Receipt.Entry(next.kind(), next.name(), value, state.prove(key)));
            value.ifPresent(bytes -> due.addAll(references(next, bytes)));
        }
        return entries.getFirst().withParts(entries.subList(1, entries.size()));
    }

    /** The key follows from the names alone, so a verifier needs neither a module's jar nor its schema. */
    private static Optional<StateKey> ofTable(String[] kind, String name) {
        return kind.length == 2
                ? TableKeys.find(Table.of(kind[0], kind[1], Empty.getDefaultInstance()), name)
                : Optional.empty();
    }
}
