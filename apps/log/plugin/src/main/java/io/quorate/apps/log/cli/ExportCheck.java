package io.quorate.apps.log.cli;

import io.quorate.api.json.Json;
import io.quorate.apps.log.client.LogEntry;
import io.quorate.apps.log.client.LogRange;
import io.quorate.cli.audit.ReceiptReport;
import io.quorate.cli.options.ReceiptTrust;
import io.quorate.cli.options.When;
import io.quorate.client.OfflineVerifier;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.receipt.TrustedBlock;
import io.quorate.protocol.types.BlockHeader;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.Optional;

/** Verifies an exported log, and prints its entries and the verdict (log.md, Export). */
record ExportCheck(Optional<TrustedBlock> trusted, ReceiptReport report, Demand demand) {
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
        } catch (EOFException e) {
            return refuse("the file is cut off or damaged");
        } catch (IllegalArgumentException e) {
            return refuse(String.valueOf(e.getMessage()));
        }
    }

    private void verify(DataInputStream in) throws IOException {
        OfflineVerifier verifier = new OfflineVerifier(report.genesis());
        Outcome.Proven first = prove(verifier, ExportFile.next(in).orElseThrow(EOFException::new));
        WholeLog whole = new WholeLog(rangeOf(first));
        requireDemand(whole.name(), whole.first(), Long.MAX_VALUE);
        Optional<Outcome.Proven> next = Optional.of(first);
        while (next.isPresent()) {
            LogRange range = rangeOf(next.get());
            whole.add(range);
            report.terminal().print(range.entries().stream().map(this::line));
            next = ExportFile.next(in).map(receipt -> prove(verifier, receipt));
        }
        if (!whole.isComplete()) {
            throw new IllegalArgumentException(
                    "the file ends before entry " + (whole.last() + 1) + " of " + whole.name());
        }
        requireDemand(whole.name(), whole.first(), whole.last());
        printVerdict(whole, first);
    }

    private void requireDemand(String log, long first, long last) {
        demand.unmetBy(log, first, last).ifPresent(problem -> {
            throw new IllegalArgumentException("the export is not the expected one, because " + problem);
        });
    }

    private Outcome.Proven prove(OfflineVerifier verifier, byte[] receipt) {
        Outcome outcome = verifier.verify(receipt, trusted);
        if (outcome instanceof Outcome.Unproven refused) {
            throw new IllegalArgumentException(
                    "a receipt fails the check " + refused.check().id() + ": " + refused.reason()
                            + ReceiptTrust.advice(refused).replace("quorate receipt", "quorate log export"));
        }
        return (Outcome.Proven) outcome;
    }

    private static LogRange rangeOf(Outcome.Proven proven) {
        return LogRange.of(proven.claim())
                .orElseThrow(() -> new IllegalArgumentException("a receipt of the file is not about a log"));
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
                .print("proven: " + whole.describe() + "; that includes all that it had in block " + block.height()
                        + ", at " + When.seconds(block.time()));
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
