package io.quorate.apps.log.client;

import io.quorate.api.text.Quoted;
import io.quorate.client.OfflineVerifier;
import io.quorate.client.UnprovenException;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.receipt.TrustedBlock;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Verifies an exported log as a stream, whatever its size, and needs no node (log.md, Export). Not thread-safe. */
public final class ExportReader {
    private final DataInputStream in;
    private final Function<byte[], Outcome> verifier;
    private final Function<Outcome.Unproven, String> advice;
    private final Outcome.Proven first;
    private final WholeLog whole;

    /**
     * Verifies the first receipt of a file whose first line was read.
     *
     * @param advice ends the message about a receipt that is refused
     * @throws UnprovenException if the file is refused
     */
    public ExportReader(
            DataInputStream in,
            OfflineVerifier verifier,
            Optional<TrustedBlock> trusted,
            Function<Outcome.Unproven, String> advice)
            throws IOException {
        this(in, verifier, trusted, advice, Optional.empty(), Optional.empty());
    }

    /** Like the other constructor, but it accepts the export of a part, as {@link WholeLog#WholeLog(LogRange, Optional, Optional)} does. */
    public ExportReader(
            DataInputStream in,
            OfflineVerifier verifier,
            Optional<TrustedBlock> trusted,
            Function<Outcome.Unproven, String> advice,
            Optional<Long> from,
            Optional<Long> to)
            throws IOException {
        this.in = in;
        this.verifier = receipt -> verifier.verify(receipt, trusted);
        this.advice = advice;
        this.first = nextReceipt().orElseThrow(ExportReader::cutOff);
        this.whole = new WholeLog(rangeOf(first), from, to);
    }

    /**
     * Verifies a file that {@code quorate log export} has written.
     *
     * @param log the full name of the log that the file must be of
     * @param each gets the entries in their order. They are proven, but the log is complete only if the method returns
     * @throws UnprovenException if the file is refused
     */
    public static WholeLog verify(
            InputStream file,
            OfflineVerifier verifier,
            Optional<TrustedBlock> trusted,
            String log,
            Consumer<LogEntry> each)
            throws IOException {
        DataInputStream in = new DataInputStream(new BufferedInputStream(file));
        if (!ExportFile.begins(in)) {
            throw new UnprovenException("the file is not an exported log: write one with quorate log export");
        }
        ExportReader reader = new ExportReader(in, verifier, trusted, refused -> "");
        if (!reader.whole.name().equals(log)) {
            throw new UnprovenException(
                    "the export is of the log " + Quoted.of(reader.whole.name()) + ", and not of " + Quoted.of(log));
        }
        reader.readAll(range -> range.entries().forEach(each));
        return reader.whole;
    }

    /** The first receipt, as of whose block the file has the whole log. */
    public Outcome.Proven first() {
        return first;
    }

    /** The log's name, and the entries that were read so far. */
    public WholeLog whole() {
        return whole;
    }

    /**
     * Reads the file to its end.
     *
     * @throws UnprovenException if the file is refused
     */
    public void readAll(Consumer<LogRange> each) throws IOException {
        for (Optional<Outcome.Proven> next = Optional.of(first); next.isPresent(); next = nextReceipt()) {
            LogRange range = rangeOf(next.get());
            try {
                whole.add(range);
            } catch (IllegalArgumentException e) {
                throw new UnprovenException(String.valueOf(e.getMessage()));
            }
            each.accept(range);
        }
        if (!whole.isComplete()) {
            throw new UnprovenException("the file ends before entry " + (whole.last() + 1) + " of " + whole.name());
        }
    }

    private Optional<Outcome.Proven> nextReceipt() throws IOException {
        Optional<Outcome> outcome;
        try {
            outcome = ExportFile.next(in).map(verifier);
        } catch (EOFException e) {
            throw cutOff();
        }
        if (outcome.orElse(null) instanceof Outcome.Unproven refused) {
            throw new UnprovenException("a receipt fails the check "
                    + refused.check().id() + ": " + refused.reason() + advice.apply(refused));
        }
        return outcome.map(Outcome.Proven.class::cast);
    }

    private static UnprovenException cutOff() {
        return new UnprovenException("the file is cut off or damaged");
    }

    private static LogRange rangeOf(Outcome.Proven proven) throws UnprovenException {
        return LogRange.of(proven.claim())
                .orElseThrow(() -> new UnprovenException("a receipt of the file is not about a log"));
    }
}
