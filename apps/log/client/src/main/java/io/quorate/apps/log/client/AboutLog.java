package io.quorate.apps.log.client;

import com.google.protobuf.ByteString;
import io.quorate.api.json.Json;
import io.quorate.api.receipt.ProvingReader;
import io.quorate.chain.store.SideKeys;
import io.quorate.chain.store.TableReader;
import io.quorate.client.About;
import io.quorate.modules.log.HashedEntry;
import io.quorate.modules.log.LogEntries;
import io.quorate.modules.log.LogTables;
import io.quorate.protocol.port.StateSnapshot;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Receipt;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * Asks for the receipt of a log's entries from an index on. {@link LogRange#of} reads it. The receipt may have fewer
 * entries than the limit, but has none only if it proves that the log ends before that index.
 *
 * @param log the full name
 * @param from at least 1; empty for the oldest entry that the log has in the proven block
 * @param limit 1 to {@link #MAX_ENTRIES}
 * @param key selects the entries with this key, which {@link LogRange#selection} reads. A node may leave some out unnoticed
 */
public record AboutLog(String log, Optional<Long> from, int limit, Optional<Bytes> key) implements About {
    /** The most entries in one receipt. */
    public static final int MAX_ENTRIES = Receipt.MAX_ENTRIES;

    /** A receipt ends with the entry that brings it to this length. */
    private static final int MAX_BYTES = 2 << 20;

    public AboutLog(String log, Optional<Long> from, int limit) {
        this(log, from, limit, Optional.empty());
    }

    public AboutLog(String log, long from, int limit) {
        this(log, Optional.of(from), limit);
    }

    @Override
    public ObjectNode parameters() {
        ObjectNode parameters = Json.object().put("log", log);
        from.ifPresent(index -> parameters.put("fromIndex", index));
        key.ifPresent(bytes -> parameters.set("entryKeyHex", Json.parameter(bytes.toBytes())));
        return parameters.put("limit", limit);
    }

    @Override
    public boolean fits(Receipt.Claim claim) {
        return (key.isEmpty()
                        ? LogRange.of(claim).filter(this::fits)
                        : LogRange.selection(claim).filter(this::hasOnlyTheKey))
                .filter(range -> range.log().equals(log) && range.entries().size() <= limit)
                .isPresent();
    }

    private boolean hasOnlyTheKey(LogRange selection) {
        return selection.entries().stream()
                .allMatch(entry ->
                        entry.index() >= from.orElse(1L) && entry.entryKeyHex().equals(key));
    }

    private boolean fits(LogRange range) {
        List<LogEntry> entries = range.entries();
        long first = from.orElse(range.oldest());
        return entries.isEmpty() ? range.newest() < first : entries.getFirst().index() == first;
    }

    /** Builds the claim from a state in which the first entry was not trimmed. */
    public Receipt.Entries claim(StateSnapshot state) {
        LogEntries entries = new LogEntries(new TableReader(state), log);
        List<HashedEntry> page = read(entries, state, MAX_BYTES);
        // A receipt has entries of the table or of the tree, and never both.
        List<HashedEntry> old = page.stream()
                .takeWhile(entry -> !entries.isInTree(entry.index()))
                .toList();
        Receipt.Entries rows = ProvingReader.claim(state, tables -> {
            LogTables.head(tables, log);
            if (!old.isEmpty()) {
                var _ = LogTables.entry(tables, log, old.getLast().index());
            }
        });
        return old.isEmpty()
                ? new Receipt.Entries(rows.entries(), List.of(), runs(entries, page))
                : new Receipt.Entries(rows.entries(), encoded(old.subList(0, old.size() - 1)));
    }

    /**
     * The entries that this asks for.
     *
     * @param maxBytes they end with the one that brings their encodings to this length
     */
    public List<HashedEntry> read(LogEntries entries, StateSnapshot state, int maxBytes) {
        long first = from.orElse(entries.head().getOldest());
        return key.isEmpty()
                ? entries.page(first, limit, maxBytes)
                : entries.withKey(
                        SideKeys.scanner(state),
                        ByteString.copyFrom(key.get().toBytes()),
                        first,
                        Math.min(limit, LogAnswers.MAX_PAGE),
                        maxBytes);
    }

    private static List<Receipt.Run> runs(LogEntries entries, List<HashedEntry> page) {
        List<Receipt.Run> runs = new ArrayList<>();
        for (int start = 0, end = 1; end <= page.size(); end++) {
            if (end == page.size() || page.get(end).index() != page.get(end - 1).index() + 1) {
                runs.add(new Receipt.Run(encoded(page.subList(start, end)), entries.path(page.get(end - 1))));
                start = end;
            }
        }
        return runs;
    }

    private static List<byte[]> encoded(List<HashedEntry> entries) {
        return entries.stream().map(HashedEntry::encoded).toList();
    }
}
