package io.quorate.apps.log.cli;

import io.quorate.api.json.Json;
import io.quorate.apps.log.client.ExportFile;
import io.quorate.apps.log.client.LogEntry;
import io.quorate.apps.log.client.LogRange;
import io.quorate.cli.audit.Answer;
import io.quorate.cli.audit.ReceiptCheck;
import io.quorate.cli.audit.ReceiptReport;
import io.quorate.cli.terminal.Columns;
import io.quorate.cli.terminal.DataStreams;
import io.quorate.cli.terminal.Terminal;
import io.quorate.modules.log.LogNames;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.receipt.TrustedBlock;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/** Checks and shows the entries of a range or of an export in {@code quorate verify}. */
@Command(
        description =
                "A genuine receipt may be of any log, so name the entries that you expect with --log, --from and --to."
                        + " For a file of quorate log export, the command prints each entry once it is proven, and the verdict last. The export of a part of a log needs --from and --to.%n",
        footer = "  quorate verify orders.export --chain genesis.json --log acme/orders --from 1")
final class LogReceiptCheck implements ReceiptCheck {
    private static final Columns ENTRY = new Columns("%6d  %-24s  %-12s %s");

    @Option(names = "--log", paramLabel = "LOG", description = "Require a proof about the log with this full name.")
    private Optional<String> log = Optional.empty();

    @Option(names = "--from", paramLabel = "INDEX", description = "With --log: require this entry.")
    private Optional<Long> from = Optional.empty();

    @Option(
            names = "--to",
            paramLabel = "INDEX",
            description = "With --log: require this entry, and all from --from on.")
    private Optional<Long> to = Optional.empty();

    @Override
    public void checkOptions(boolean hasReceipt) {
        if (log.isEmpty() && (from.isPresent() || to.isPresent())) {
            throw OperatorException.usage("--from and --to require --log");
        }
        var _ = OperatorException.check("--log: ", () -> log.map(LogNames::require));
        from.ifPresent(index -> LogCommand.requirePositive("--from", index));
        if (to.isPresent() && to.get() < from.orElse(1L)) {
            throw OperatorException.usage("--to must be at least " + from.orElse(1L));
        }
    }

    @Override
    public Optional<String> question() {
        return log.map(given -> "--log");
    }

    @Override
    public void checkExpected(String expected) {
        ReceiptCheck.requireOneOf(expected, List.of(Answer.PRESENT, Answer.ABSENT));
    }

    @Override
    public OptionalInt judgeFile(BufferedInputStream file, Optional<TrustedBlock> trusted, ReceiptReport report)
            throws IOException {
        file.mark(1 << 10);
        DataInputStream in = new DataInputStream(file);
        if (ExportFile.begins(in)) {
            return OptionalInt.of(new ExportCheck(trusted, report, this::unmetDemand, from, to).run(in));
        }
        file.reset();
        return OptionalInt.empty();
    }

    @Override
    public void admit(Outcome.Proven proven, boolean expectsAbsence) {
        if (log.isEmpty()) {
            return;
        }
        LogRange range = LogRange.of(proven.claim())
                .orElseThrow(() -> OperatorException.failure("the receipt is genuine, but it is not about a log"));
        long first =
                range.entries().stream().mapToLong(LogEntry::index).findFirst().orElse(1);
        Optional<String> problem = expectsAbsence
                ? otherLog(range.log()).or(() -> unprovenAbsence(range))
                : unmetDemand(range.log(), first, first + range.entries().size() - 1);
        if (problem.isPresent()) {
            throw OperatorException.failure("the receipt is genuine, but " + problem.get());
        }
    }

    @Override
    public Optional<Answer> answer(Outcome.Proven proven) {
        return LogRange.of(proven.claim()).map(range -> range.entries().isEmpty() ? Answer.ABSENT : Answer.PRESENT);
    }

    /** Anybody can drop the entries of a receipt, so only the end of the log shows that one is absent. */
    private Optional<String> unprovenAbsence(LogRange range) {
        long index = from.or(() -> to).orElse(1L);
        return range.entries().isEmpty() && range.newest() >= index
                ? Optional.of("the log does not end before entry " + index + ": its newest is " + range.newest())
                : Optional.empty();
    }

    private Optional<String> otherLog(String name) {
        return log.filter(wanted -> !wanted.equals(name))
                .map(wanted -> "it is of the log " + name + ", and not of " + wanted);
    }

    /** Says why these entries are not those that the options demand. */
    private Optional<String> unmetDemand(String name, long first, long last) {
        return otherLog(name)
                .or(() -> Stream.concat(from.stream(), to.stream())
                        .filter(index -> index < first || index > last)
                        .findFirst()
                        .map(index -> "it lacks entry " + index + " of " + name + ": "
                                + (last < first
                                        ? "it has no entries"
                                        : index < first ? "it begins at " + first : "it ends at " + last)));
    }

    @Override
    public void print(Outcome.Proven proven, Terminal terminal) {
        LogRange.selection(proven.claim())
                .ifPresent(range -> terminal.print(range.entries().stream().map(LogReceiptCheck::line)));
    }

    @Override
    public void describe(Outcome.Proven proven, ObjectNode result) {
        LogRange.selection(proven.claim())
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
                entry.isSealed()
                        ? "0x... (encrypted, " + entry.dataHex().length() + " bytes)"
                        : DataStreams.escaped(entry.dataHex()));
    }
}
