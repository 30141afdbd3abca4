package io.quorate.apps.log.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.api.json.Json;
import io.quorate.apps.log.client.LogEntry;
import io.quorate.apps.log.client.LogRange;
import io.quorate.cli.audit.ReceiptCheck;
import io.quorate.cli.terminal.Columns;
import io.quorate.cli.terminal.DataStreams;
import io.quorate.cli.terminal.Terminal;
import io.quorate.protocol.receipt.Outcome;
import java.time.Instant;
import picocli.CommandLine.Command;

/** Shows the entries of a range in {@code quorate verify}. */
@Command
final class LogReceiptCheck implements ReceiptCheck {
    private static final Columns ENTRY = new Columns("%6d  %-24s  %-12s %s");

    @Override
    public void print(Outcome.Proven proven, Terminal terminal) {
        LogRange.of(proven.claim()).ifPresent(range -> range.entries().forEach(entry -> terminal.print(line(entry))));
    }

    @Override
    public void describe(Outcome.Proven proven, ObjectNode result) {
        LogRange.of(proven.claim())
                .ifPresent(range -> result.put("log", range.log())
                        .put("oldest", range.oldest())
                        .put("newest", range.newest())
                        .putArray("entries")
                        .addAll(range.entries().stream().map(Json::of).toList()));
    }

    /** An entry for people to read. Its data can neither end the line nor control a terminal. */
    static String line(LogEntry entry) {
        return ENTRY.row(
                entry.index(),
                Instant.ofEpochMilli(entry.timeMillis().millis()),
                entry.member(),
                DataStreams.escaped(entry.dataHex()));
    }
}
