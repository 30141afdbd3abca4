package io.quorate.apps.log.client;

import com.google.protobuf.ByteString;
import io.quorate.api.receipt.ProvenTables;
import io.quorate.client.About;
import io.quorate.modules.log.HashedEntry;
import io.quorate.modules.log.LogNames;
import io.quorate.modules.log.LogTables;
import io.quorate.modules.proto.LogProto.Entry;
import io.quorate.modules.proto.LogProto.Log;
import io.quorate.protocol.protobuf.StrictReader;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Receipt;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What the receipt of a range says about a log (log.md, Receipts).
 *
 * @param oldest the lowest index that was not trimmed
 * @param newest the index of the last append; 0 if there was none
 * @param entries consecutive entries, unless they are a {@linkplain #selection selection}; none if the receipt only says where the log ends. Each is hashed and decrypted anew when it is
 *     read, so that a check of the bounds costs little
 * @param previousHash the running hash before the first of these entries or, if there is none, after the log's newest one
 */
public record LogRange(String log, long oldest, long newest, List<LogEntry> entries, Bytes previousHash) {
    private static final StrictReader<Entry> ENTRIES = StrictReader.of(Entry.getDefaultInstance());

    /** Reads a claim, and verifies nothing: pass that of a proven outcome. Empty if it is not the claim of a range. */
    public static Optional<LogRange> of(Receipt.Claim claim) {
        return claim instanceof Receipt.Entries several && several.runs().size() > 1
                ? Optional.empty()
                : selection(claim);
    }

    /** Like {@link #of}, but the entries need only be in their order. Nothing proves that those between them have other keys. */
    public static Optional<LogRange> selection(Receipt.Claim claim) {
        if (!(claim instanceof Receipt.Entries several)
                || several.entries().size() > (several.runs().isEmpty() ? 2 : 1)
                || !several.entries().getFirst().kind().equals(LogTables.LOGS.toString())) {
            return Optional.empty();
        }
        try {
            String log = LogNames.require(several.entries().getFirst().name());
            Log head = LogTables.head(new ProvenTables(several), log);
            List<Row> rows = several.entries().size() == 2 ? ofTable(log, several) : ofTree(several);
            ByteString previous =
                    rows.isEmpty() ? head.getHash() : rows.getFirst().entry().getPreviousHash();
            return Optional.of(new LogRange(
                    log, head.getOldest(), head.getNewest(), lazily(log, rows), Bytes.of(previous.toByteArray())));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Row(Entry entry, byte[] encoded, Optional<byte[]> opening) {
        long index() {
            return entry.getIndex();
        }
    }

    private static List<Row> ofTable(String log, Receipt.Entries claim) {
        Receipt.Entry last = claim.entries().get(1);
        List<Row> rows = consecutive(
                Stream.concat(claim.predecessors().stream(), last.value().stream())
                        .toList(),
                _ -> Optional.empty(),
                0);
        require(last.value().isPresent()
                && About.isEntry(
                        last,
                        LogTables.ENTRIES.toString(),
                        LogTables.entryKey(log, rows.getLast().index())));
        return rows;
    }

    private static List<Row> ofTree(Receipt.Entries claim) {
        List<Row> rows = new ArrayList<>();
        for (Receipt.Run run : claim.runs()) {
            rows.addAll(consecutive(
                    run.values(),
                    run::opening,
                    rows.isEmpty() ? 0 : rows.getLast().index()));
        }
        return rows;
    }

    private static List<Row> consecutive(List<byte[]> values, IntFunction<Optional<byte[]>> openings, long after) {
        List<Row> rows = IntStream.range(0, values.size())
                .mapToObj(at -> new Row(decode(values.get(at)), values.get(at), openings.apply(at)))
                .toList();
        require(!rows.isEmpty()
                && rows.getFirst().index() > after
                && areConsecutive(rows, Row::index, rows.getFirst().index())
                && rows.stream()
                        .allMatch(row ->
                                row.entry().getHeight() >= 0 && row.entry().getTime() >= 0));
        return rows;
    }

    private static void require(boolean holds) {
        if (!holds) {
            throw new IllegalArgumentException("the entries are not of this log, or not in their order");
        }
    }

    private static List<LogEntry> lazily(String log, List<Row> rows) {
        return new AbstractList<>() {
            @Override
            public LogEntry get(int index) {
                Row row = rows.get(index);
                return LogEntry.of(
                        log,
                        new HashedEntry(
                                row.entry(),
                                row.encoded(),
                                LogTables.runningHash(row.encoded()).toBytes()),
                        row.opening().flatMap(opening -> EntryCipher.open(log, row.entry(), opening)));
            }

            @Override
            public int size() {
                return rows.size();
            }
        };
    }

    static <T> boolean areConsecutive(List<T> entries, ToLongFunction<T> index, long from) {
        return IntStream.range(0, entries.size()).allMatch(at -> index.applyAsLong(entries.get(at)) == from + at);
    }

    /** Accepts only the canonical encoding, which all verifiers read alike. */
    static Entry decode(byte[] row) {
        return ENTRIES.read(row);
    }
}
