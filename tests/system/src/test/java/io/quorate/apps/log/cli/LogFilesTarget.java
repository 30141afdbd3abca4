package io.quorate.apps.log.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.apps.log.client.ExportFile;
import io.quorate.apps.log.client.LogPosition;
import io.quorate.chain.ModuleSchemas;
import io.quorate.cli.audit.ReceiptReport;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.OfflineVerifier;
import io.quorate.client.SampleLog;
import io.quorate.crypto.hash.Hash;
import io.quorate.system.fuzz.FuzzTarget;
import io.quorate.system.fuzz.Oracles;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What the reader of a log stores: a position, and an export, which is accepted only if it has the whole log. */
public final class LogFilesTarget implements FuzzTarget {
    private final SampleLog log = new SampleLog();
    private final ModuleSchemas schemas = new OfflineVerifier(log.genesis()).schemas();
    private final List<String> whole;

    public LogFilesTarget() throws IOException {
        whole = proven(export(5)).orElseThrow();
    }

    @Override
    public List<byte[]> seeds() throws IOException {
        LogPosition position = new LogPosition(Optional.of(log.genesis().chain()), 5, Optional.of(Hash.ZERO));
        return List.of(export(5), export(2), export(1), position.toString().getBytes(UTF_8));
    }

    private byte[] export(int entriesPerReceipt) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        ExportFile.begin(out);
        for (long from = 1; from <= 5; from += entriesPerReceipt) {
            ExportFile.add(out, log.receipt(from, entriesPerReceipt));
        }
        return bytes.toByteArray();
    }

    @Override
    public boolean accepts(byte[] input) throws IOException {
        Optional<LogPosition> position = Oracles.decoded(() -> LogPosition.parse(new String(input, UTF_8)));
        position.ifPresent(read -> Oracles.require(
                LogPosition.parse(read.toString()).equals(read), "a position is read as it is written"));
        Optional<List<String>> lines = proven(input);
        lines.ifPresent(
                shown -> Oracles.require(shown.equals(whole), "an export shows the whole log, and nothing else"));
        return position.isPresent() || lines.isPresent();
    }

    /** What {@code quorate verify} prints, if it accepts the file. */
    private Optional<List<String>> proven(byte[] file) throws IOException {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(printed, true, UTF_8);
        Terminal terminal = new Terminal(InputStream.nullInputStream(), out, out, Map.of(), false);
        ReceiptReport report = new ReceiptReport(log.genesis(), schemas, terminal, false, List.of());
        ExportCheck check = new ExportCheck(
                Optional.empty(), report, (name, first, last) -> Optional.empty(), Optional.empty(), Optional.empty());
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(file));
        boolean accepted = ExportFile.begins(in) && check.run(in) == 0;
        List<String> lines = printed.toString(UTF_8).lines().toList();
        lines.forEach(Oracles::requirePrintable);
        return Optional.of(lines).filter(any -> accepted);
    }
}
