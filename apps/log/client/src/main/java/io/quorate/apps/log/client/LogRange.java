package io.quorate.apps.log.client;

import com.google.protobuf.ByteString;
import io.quorate.api.receipt.ProvenTables;
import io.quorate.client.About;
import io.quorate.modules.log.LogNames;
import io.quorate.modules.log.LogTables;
import io.quorate.modules.proto.LogProto.Entry;
import io.quorate.modules.proto.LogProto.Log;
import io.quorate.protocol.protobuf.StrictReader;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Receipt;
import java.util.AbstractList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What the receipt of a range says about a log (log.md, Receipts).
 *
 * @param oldest the lowest index that was not trimmed
 * @param newest the index of the last append; 0 if there was none
 * @param entries consecutive entries; none if the receipt only says where the log ends. Each is hashed anew when it is
 *     read, so that a check of the bounds costs little
 * @param previousHash the running hash before the first of these entries or, if there is none, after the log's newest one
 */
public record LogRange(String log, long oldest, long newest, List<LogEntry> entries, Bytes previousHash) {
    private static final StrictReader<Entry> ENTRIES = StrictReader.of(Entry.getDefaultInstance());

    /** Reads a claim, and verifies nothing: pass that of a proven outcome. Empty if it is not the claim of a range. */
    public static Optional<LogRange> of(Receipt.Claim claim) {
        if (!(claim instanceof Receipt.Entries several)
                || several.entries().size() > 2
                || !several.entries().getFirst().kind().equals(LogTables.LOGS.toString())) {
            return Optional.empty();
        }
        try {
            String log = LogNames.require(several.entries().getFirst().name());
            Log head = LogTables.head(new ProvenTables(several), log);
            List<LogEntry> entries = several.entries().size() == 1 ? List.of() : entries(log, several);
            ByteString previous = entries.isEmpty()
                    ? head.getHash()
                    : decode(rows(several).findFirst().orElseThrow()).getPreviousHash();
            return Optional.of(
                    new LogRange(log, head.getOldest(), head.getNewest(), entries, Bytes.of(previous.toByteArray())));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static List<LogEntry> entries(String log, Receipt.Entries claim) {
        Receipt.Entry last = claim.entries().get(1);
        List<Entry> rows = rows(claim).map(LogRange::decode).toList();
        long first = rows.isEmpty() ? 0 : rows.getFirst().getIndex();
        if (last.value().isEmpty()
                || first < 1
                || !areConsecutive(rows, Entry::getIndex, first)
                || rows.stream().anyMatch(row -> row.getHeight() < 0 || row.getTime() < 0)
                || !About.isEntry(
                        last, LogTables.ENTRIES.toString(), LogTables.entryKey(log, first + rows.size() - 1))) {
            throw new IllegalArgumentException("the entries are not a range of this log");
        }
        return new AbstractList<>() {
            @Override
            public LogEntry get(int index) {
                return LogEntry.of(rows.get(index));
            }

            @Override
            public int size() {
                return rows.size();
            }
        };
    }

    private static Stream<byte[]> rows(Receipt.Entries claim) {
        return Stream.concat(claim.predecessors().stream(), claim.entries().get(1).value().stream());
    }

    static <T> boolean areConsecutive(List<T> entries, ToLongFunction<T> index, long from) {
        return IntStream.range(0, entries.size()).allMatch(at -> index.applyAsLong(entries.get(at)) == from + at);
    }

    /** Accepts only the canonical encoding, which all verifiers read alike. */
    static Entry decode(byte[] row) {
        return ENTRIES.read(row);
    }
}
