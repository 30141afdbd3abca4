package io.quorate.apps.log.cli;

import io.quorate.api.text.Utf8Text;
import io.quorate.apps.log.client.EntryHeader;
import io.quorate.apps.log.client.LogProducer;
import io.quorate.apps.log.client.NewEntry;
import io.quorate.crypto.file.TextFile;
import io.quorate.modules.log.BatchCalls;
import io.quorate.modules.log.LogCalls;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.nio.file.FileSystemException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Turns the input of {@code quorate log append --lines} into entries, as it arrives. Each has an id, so that the command can be repeated.
 * Neither the data nor the ids depend on line ends, byte order marks or blank lines, which an editor may change between two attempts.
 * Not thread-safe.
 */
final class InputLines {
    private static final int BYTE_ORDER_MARK_BYTES = 3;

    private final InputStream input;
    private final Labels labels;
    private final byte[] buffer = new byte[16 << 10];
    private final ByteArrayOutputStream begun = new ByteArrayOutputStream();
    private long number = 1;
    private long entries;
    private byte previous;

    /** @param number the one that an editor shows */
    record Line(long number, NewEntry entry) {}

    /**
     * What all entries get beside their data.
     *
     * @param idPrefix if there is a producer, its name
     */
    record Labels(String idPrefix, Optional<LogProducer> producer, Optional<Bytes> key, List<EntryHeader> headers) {}

    InputLines(InputStream input, Labels labels) {
        this.input = input;
        this.labels = labels;
    }

    /**
     * Waits for more input, and passes on the lines that it completes.
     *
     * @return false at the end of the input
     * @throws OperatorException at a line that could not be appended
     */
    boolean read(Consumer<Line> each) {
        int count = FileErrors.explain("cannot read line " + number, () -> input.read(buffer));
        for (int at = 0; at < count; at++) {
            byte next = buffer[at];
            if (next == '\r' || (next == '\n' && previous != '\r')) {
                endLine(each);
            } else if (next != '\n') {
                begun.write(next);
                requireLength(begun.size() - BYTE_ORDER_MARK_BYTES);
            }
            previous = next;
        }
        if (count < 0) {
            endLine(each);
        }
        return count >= 0;
    }

    /** Whether a part of a line was read, but not its end. */
    boolean isWithinLine() {
        return begun.size() > 0;
    }

    private void endLine(Consumer<Line> each) {
        String text = text(begun.toByteArray());
        if (!text.isBlank()) {
            String id = labels.idPrefix() + "-" + ++entries;
            var _ = OperatorException.check(
                    "--id is too long for the number of line " + number + ": ", () -> BatchCalls.requireId(id));
            NewEntry entry = OperatorException.check(
                    "line " + number + ": ",
                    () -> new NewEntry(id, Bytes.ofText(text), labels.key(), labels.headers()));
            each.accept(new Line(
                    number,
                    labels.producer().map(producer -> producer.number(entry)).orElse(entry)));
        }
        begun.reset();
        number++;
    }

    private String text(byte[] bytes) {
        Bytes line;
        try {
            // Any line may have a byte order mark, because the input may be several files in a row.
            line = Bytes.of(TextFile.content(bytes, "the input"));
        } catch (FileSystemException e) {
            throw refusal("is encoded in UTF-16: save the input as UTF-8");
        }
        requireLength(line.length());
        String text = Utf8Text.of(line).orElseThrow(() -> refusal("is not valid UTF-8: save the input as UTF-8"));
        if (text.indexOf('\0') >= 0) {
            throw refusal("has a zero byte, as UTF-16 and binary files do: remove it, or save the input as UTF-8");
        }
        return text;
    }

    private void requireLength(int bytes) {
        if (bytes > LogCalls.MAX_DATA_BYTES) {
            throw refusal("is longer than the " + LogCalls.MAX_DATA_BYTES + " bytes that an entry can have");
        }
    }

    private OperatorException refusal(String problem) {
        return OperatorException.usage("line " + number + " " + problem);
    }
}
