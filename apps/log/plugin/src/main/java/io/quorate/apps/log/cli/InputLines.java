package io.quorate.apps.log.cli;

import io.quorate.api.text.Utf8Text;
import io.quorate.apps.log.client.NewEntry;
import io.quorate.crypto.file.TextFile;
import io.quorate.modules.log.LogCalls;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.Bytes;
import java.nio.file.FileSystemException;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * The entries of {@code quorate log append --lines}. Each has an id, so that the command can be repeated. Neither the data
 * nor the ids depend on line ends, byte order marks or blank lines, which an editor may change between two attempts.
 */
final class InputLines extends AbstractList<NewEntry> {
    static final int MAX_INPUT_BYTES = 64 << 20;

    private final byte[] input;
    private final String idPrefix;

    /** For each entry, the offset of its line. */
    private final int[] starts;

    /** @throws OperatorException if any line could not be appended */
    InputLines(byte[] input, String idPrefix) {
        this.input = input;
        this.idPrefix = idPrefix;
        this.starts = IntStream.range(0, input.length)
                .filter(at -> startsLine(at) && !text(at).isBlank())
                .toArray();
        var unused = OperatorException.check(
                "--id, with the number of the last entry: ", () -> LogCalls.requireId(id(starts.length - 1)));
    }

    @Override
    public int size() {
        return starts.length;
    }

    @Override
    public NewEntry get(int entry) {
        return new NewEntry(id(entry), Bytes.ofText(text(starts[entry])));
    }

    /** The number that an editor shows for the line of an entry. */
    long lineOf(int entry) {
        return lineAt(starts[entry]);
    }

    private long lineAt(int start) {
        return IntStream.rangeClosed(0, start).filter(this::startsLine).count();
    }

    private boolean startsLine(int at) {
        return at == 0 || input[at - 1] == '\n' || (input[at - 1] == '\r' && input[at] != '\n');
    }

    private String id(int entry) {
        return idPrefix + "-" + (entry + 1);
    }

    private String text(int start) {
        int end = start;
        while (end < input.length && input[end] != '\n' && input[end] != '\r') {
            end++;
        }
        Bytes line;
        try {
            // Any line may have a byte order mark, because the input may be several files in a row.
            line = Bytes.of(TextFile.content(Arrays.copyOfRange(input, start, end), "the input"));
        } catch (FileSystemException e) {
            throw refusal(start, "is encoded in UTF-16: save the input as UTF-8");
        }
        if (line.length() > LogCalls.MAX_DATA_BYTES) {
            throw refusal(
                    start, "has " + line.length() + " bytes, and an entry has at most " + LogCalls.MAX_DATA_BYTES);
        }
        String text =
                Utf8Text.of(line).orElseThrow(() -> refusal(start, "is not valid UTF-8: save the input as UTF-8"));
        if (text.indexOf('\0') >= 0) {
            throw refusal(
                    start, "has a zero byte, as UTF-16 and binary files do: remove it, or save the input as UTF-8");
        }
        return text;
    }

    private OperatorException refusal(int start, String problem) {
        return OperatorException.usage("nothing was appended: line " + lineAt(start) + " " + problem);
    }
}
