package io.quorate.apps.log.client;

import com.google.protobuf.ByteString;
import io.quorate.api.json.Json;
import io.quorate.api.receipt.ProvingReader;
import io.quorate.chain.store.SideKeys;
import io.quorate.chain.store.TableReader;
import io.quorate.client.About;
import io.quorate.modules.log.HashedEntry;
import io.quorate.modules.log.LogEntries;
import io.quorate.modules.log.LogNames;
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
 * @param disclose asks a reader's node for the keys that decrypt the entries of a private log
 */
public record AboutLog(String log, Optional<Long> from, int limit, Optional<Bytes> key, boolean disclose)
        implements About {
    /** The most entries in one receipt. */
    public static final int MAX_ENTRIES = Receipt.MAX_ENTRIES;

    /** A receipt ends with the entry that brings it to this length. */
    public static final int MAX_BYTES = 2 << 20;

    public AboutLog(String log, Optional<Long> from, int limit) {
        this(log, from, limit, Optional.empty(), false);
    }

    public AboutLog(String log, long from, int limit) {
        this(log, Optional.of(from), limit);
    }

    /** A copy that asks for the plain text, if the log is private. */
    public AboutLog disclosed() {
        return new AboutLog(log, from, limit, key, LogNames.isPrivate(log));
    }

    @Override
    public ObjectNode parameters() {
        ObjectNode parameters = Json.object().put("log", log);
        from.ifPresent(index -> parameters.put("fromIndex", index));
        key.ifPresent(bytes -> parameters.set("entryKeyHex", Json.parameter(bytes.toBytes())));
        return (disclose ? parameters.put("disclose", true) : parameters).put("limit", limit);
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
        return selection.entries().stream().allMatch(entry -> entry.index() >= from.orElse(1L) && mayHaveTheKey(entry));
    }

    /** The key of an entry that cannot be decrypted is unknown. */
    boolean mayHaveTheKey(LogEntry entry) {
        return entry.isSealed() || entry.entryKeyHex().equals(key);
    }

    private boolean fits(LogRange range) {
        List<LogEntry> entries = range.entries();
        long first = from.orElse(range.oldest());
        return entries.isEmpty() ? range.newest() < first : entries.getFirst().index() == first;
    }

    /** Builds the claim from a state in which the first entry was not trimmed. It discloses nothing. */
    public Receipt.Entries claim(StateSnapshot state) {
        LogEntries entries = new LogEntries(new TableReader(state), log);
        return claimOf(state, entries, ReadEntry.undisclosed(read(entries, state, MAX_BYTES)));
    }

    /** Builds the claim of entries that were read from this state. */
    public Receipt.Entries claimOf(StateSnapshot state, LogEntries entries, List<ReadEntry> page) {
        // A receipt has entries of the table or of the tree, and never both.
        List<ReadEntry> old = page.stream()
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

    private static List<Receipt.Run> runs(LogEntries entries, List<ReadEntry> page) {
        List<Receipt.Run> runs = new ArrayList<>();
        for (int start = 0, end = 1; end <= page.size(); end++) {
            if (end == page.size() || page.get(end).index() != page.get(end - 1).index() + 1) {
                List<ReadEntry> run = page.subList(start, end);
                runs.add(
                        new Receipt.Run(encoded(run), entries.path(run.getLast().hashed()), openings(run)));
                start = end;
            }
        }
        return runs;
    }

    private static List<byte[]> encoded(List<ReadEntry> entries) {
        return entries.stream().map(entry -> entry.hashed().encoded()).toList();
    }

    private static List<byte[]> openings(List<ReadEntry> run) {
        return run.stream().allMatch(entry -> entry.disclosure().isEmpty())
                ? List.of()
                : run.stream()
                        .map(entry -> entry.disclosure()
                                .map(ReadEntry.Disclosure::opening)
                                .orElse(new byte[0]))
                        .toList();
    }
}
