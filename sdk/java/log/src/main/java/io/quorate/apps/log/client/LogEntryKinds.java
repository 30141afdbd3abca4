package io.quorate.apps.log.client;

import io.quorate.api.application.EntryKinds;
import io.quorate.api.text.Quoted;
import io.quorate.modules.log.LogEntries;
import io.quorate.modules.log.LogNames;
import io.quorate.modules.log.LogTables;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.protobuf.StrictReader;
import io.quorate.protocol.types.Receipt;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The entries of logs in receipts (log.md, Receipts). They have the kinds of their tables. */
final class LogEntryKinds implements EntryKinds {
    @Override
    public Optional<StateKey> key(String kind, String name) {
        return Optional.empty();
    }

    @Override
    public boolean precedes(String kind, byte[] earlier, byte[] later) {
        try {
            return kind.equals(LogTables.ENTRIES.toString())
                    && Arrays.equals(
                            LogRange.decode(later).getPreviousHash().toByteArray(),
                            LogTables.runningHash(earlier).toBytes());
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    @Override
    public boolean commitsTo(Receipt.Entry row, Receipt.Run run) {
        if (!row.kind().equals(LogTables.LOGS.toString()) || row.value().isEmpty()) {
            return false;
        }
        List<byte[]> values = run.values();
        try {
            return IntStream.range(1, values.size())
                            .allMatch(at -> precedes(LogTables.ENTRIES.toString(), values.get(at - 1), values.get(at)))
                    && LogEntries.proves(
                            StrictReader.of(LogTables.LOGS.prototype())
                                    .read(row.value().get()),
                            LogRange.decode(values.getLast()).getIndex(),
                            LogTables.runningHash(values.getLast()),
                            run.siblings());
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    @Override
    public boolean opens(Receipt.Entry row, Receipt.Run run) {
        try {
            return row.kind().equals(LogTables.LOGS.toString())
                    && LogNames.isPrivate(row.name())
                    && IntStream.range(0, run.values().size())
                            .allMatch(at -> run.opening(at)
                                    .map(opening -> EntryCipher.open(
                                                    row.name(),
                                                    LogRange.decode(run.values().get(at)),
                                                    opening)
                                            .isPresent())
                                    .orElse(true));
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    @Override
    public Optional<String> describeAll(Receipt.Entries claim) {
        return LogRange.selection(claim).map(LogEntryKinds::describe);
    }

    private static String describe(LogRange range) {
        String log = "log " + Quoted.of(range.log());
        List<LogEntry> entries = range.entries();
        if (entries.isEmpty()) {
            return log + (range.newest() == 0 ? " has no entries" : " has no entry after " + range.newest());
        }
        long first = entries.getFirst().index();
        long last = entries.getLast().index();
        String some = last - first < entries.size() ? "" : entries.size() + " of the ";
        return (first == last ? "entry " + first : some + "entries " + first + " to " + last) + " of " + log
                + ", whose newest entry is " + range.newest();
    }
}
