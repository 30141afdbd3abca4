package io.quorate.apps.log.client;

import io.quorate.api.json.Json;
import io.quorate.api.receipt.ProvingReader;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.store.TableReader;
import io.quorate.client.About;
import io.quorate.modules.log.LogTables;
import io.quorate.modules.proto.LogProto.Entry;
import io.quorate.protocol.port.StateSnapshot;
import io.quorate.protocol.types.Receipt;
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
 */
public record AboutLog(String log, Optional<Long> from, int limit) implements About {
    /** The most entries in one receipt. */
    public static final int MAX_ENTRIES = Receipt.MAX_ENTRIES;

    /** A receipt ends with the entry that brings it to this length. */
    private static final int MAX_BYTES = 2 << 20;

    public AboutLog(String log, long from, int limit) {
        this(log, Optional.of(from), limit);
    }

    @Override
    public ObjectNode parameters() {
        ObjectNode parameters = Json.object().put("log", log);
        from.ifPresent(index -> parameters.put("fromIndex", index));
        return parameters.put("limit", limit);
    }

    @Override
    public boolean fits(Receipt.Claim claim) {
        return LogRange.of(claim).filter(this::fits).isPresent();
    }

    private boolean fits(LogRange range) {
        List<LogEntry> entries = range.entries();
        long first = from.orElse(range.oldest());
        return range.log().equals(log)
                && entries.size() <= limit
                && (entries.isEmpty()
                        ? range.newest() < first
                        : entries.getFirst().index() == first);
    }

    /** Builds the claim from a state in which the first entry was not trimmed. */
    public Receipt.Entries claim(StateSnapshot state) {
        TableReader reader = new TableReader(state);
        long first = from.orElseGet(() -> LogTables.head(reader, log).getOldest());
        List<Entry> page = LogTables.page(reader, log, first, limit, MAX_BYTES);
        Receipt.Entries proven = ProvingReader.claim(state, tables -> {
            LogTables.head(tables, log);
            if (!page.isEmpty()) {
                var _ = LogTables.entry(tables, log, first + page.size() - 1);
            }
        });
        return new Receipt.Entries(
                proven.entries(),
                page.stream()
                        .limit(Math.max(0, page.size() - 1))
                        .map(Encoding::encode)
                        .toList());
    }
}
