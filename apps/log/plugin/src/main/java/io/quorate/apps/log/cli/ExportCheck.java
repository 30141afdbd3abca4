package io.quorate.apps.log.cli;

import io.quorate.api.json.Json;
import io.quorate.apps.log.client.ExportReader;
import io.quorate.apps.log.client.LogEntry;
import io.quorate.apps.log.client.WholeLog;
import io.quorate.cli.audit.ReceiptReport;
import io.quorate.cli.options.ReceiptTrust;
import io.quorate.cli.options.When;
import io.quorate.client.OfflineVerifier;
import io.quorate.client.UnprovenException;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.receipt.TrustedBlock;
import io.quorate.protocol.types.BlockHeader;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.Optional;

/** Verifies an exported log, and prints its entries and the verdict (log.md, Export). */
record ExportCheck(
        Optional<TrustedBlock> trusted, ReceiptReport report, Demand demand, Optional<Long> from, Optional<Long> to) {
    /** What the caller expects of the file. */
    interface Demand {
        /** Says why these entries are not the expected ones. */
        Optional<String> unmetBy(String log, long first, long last);
    }

    /** Reads the receipts that follow the first line, and returns the exit status. */
    int run(DataInputStream in) throws IOException {
        try {
            verify(in);
            return 0;
        } catch (UnprovenException e) {
            return refuse(String.valueOf(e.getMessage()));
        }
    }

    private void verify(DataInputStream in) throws IOException {
        ExportReader export = new ExportReader(
                in,
                new OfflineVerifier(report.genesis()),
                trusted,
                refused -> ReceiptTrust.advice(refused).replace("quorate receipt", "quorate log export"),
                from,
                to);
        WholeLog whole = export.whole();
        requireDemand(whole.name(), whole.first(), Long.MAX_VALUE);
        export.readAll(range -> report.terminal().print(range.entries().stream().map(this::line)));
        requireDemand(whole.name(), whole.first(), whole.last());
        printVerdict(whole, export.first());
    }

    private void requireDemand(String log, long first, long last) throws UnprovenException {
        Optional<String> problem = demand.unmetBy(log, first, last);
        if (problem.isPresent()) {
            throw new UnprovenException("the export is not the expected one, because " + problem.get());
        }
    }

    private String line(LogEntry entry) {
        return report.json() ? Json.printable(Json.of(entry)) : LogReceiptCheck.line(entry);
    }

    private void printVerdict(WholeLog whole, Outcome.Proven first) {
        BlockHeader block = first.under();
        if (report.json()) {
            report.terminal()
                    .print(Json.printable(Json.object()
                            .put("proven", true)
                            .put("log", whole.name())
                            .put("first", whole.first())
                            .put("last", whole.last())
                            .put("height", block.height().number())
                            .put("timeMillis", block.time().millis())
                            .put("pinned", first.pinned())));
            return;
        }
        report.terminal()
                .print("proven: " + whole.describe()
                        + (whole.isWhole()
                                ? "; that includes all that it had in block "
                                : "; that is a part of what it had in block ")
                        + block.height() + ", at " + When.seconds(block.time()));
        report.printAssumptions(first);
    }

    private int refuse(String reason) {
        if (report.json()) {
            report.terminal()
                    .print(Json.printable(Json.object().put("proven", false).put("reason", reason)));
        } else {
            report.terminal().show("REFUSED: " + reason);
        }
        return 1;
    }
}
