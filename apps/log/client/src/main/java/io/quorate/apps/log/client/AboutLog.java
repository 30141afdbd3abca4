package io.quorate.apps.log.client;

import com.fasterxml.jackson.databind.node.ObjectNode;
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

/**
 * Asks for the receipt of a log's entries from an index on. {@link LogRange#of} reads it. The receipt may have fewer
 * entries than the limit, but has none only if it proves that the log ends before that index.
 *
 * @param log the full name
 * @param from at least 1
 * @param limit 1 to {@link #MAX_ENTRIES}
 */
public record AboutLog(String log, long from, int limit) implements About {
    /** The most entries in one receipt. */
    public static final int MAX_ENTRIES = Receipt.MAX_ENTRIES;

    /** A receipt ends with the entry that brings it to this length. */
    private static final int MAX_BYTES = 2 << 20;

    @Override
    public ObjectNode parameters() {
        return Json.object().put("log", log).put("fromIndex", from).put("limit", limit);
    }

    @Override
    public boolean fits(Receipt.Claim claim) {
        return LogRange.of(claim).filter(this::fits).isPresent();
    }

    private boolean fits(LogRange range) {
        List<LogEntry> entries = range.entries();
        return range.log().equals(log)
                && entries.size() <= limit
                && (entries.isEmpty() ? range.newest() < from : entries.get(0).index() == from);
    }

    /** Builds the claim from a state in which the first entry was not trimmed. */
    public Receipt.Entries claim(StateSnapshot state) {
        List<Entry> page = LogTables.page(new TableReader(state), log, from, limit, MAX_BYTES);
        Receipt.Entries proven = ProvingReader.claim(state, tables -> {
            LogTables.head(tables, log);
            if (!page.isEmpty()) {
                var unused = LogTables.entry(tables, log, from + page.size() - 1);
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
