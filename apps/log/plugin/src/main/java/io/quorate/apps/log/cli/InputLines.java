package io.quorate.apps.log.cli;

import io.quorate.apps.log.client.NewEntry;
import io.quorate.cli.terminal.DataStreams;
import io.quorate.modules.log.LogCalls;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.Bytes;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;

/** The input of {@code quorate log append --lines}. Every line has an id, so that the command can be repeated. */
final class InputLines extends AbstractList<NewEntry> {
    private static final int MAX_INPUT_BYTES = 64 << 20;

    private final byte[] input;

    /** For each line, the offset of its newline or of the input's end. */
    private final int[] ends;

    private final String idPrefix;

    private InputLines(byte[] input, int[] ends, String idPrefix) {
        this.input = input;
        this.ends = ends;
        this.idPrefix = idPrefix;
    }

    /** @throws OperatorException if any line could not be appended */
    static InputLines read(DataStreams streams, String file, Optional<String> id) {
        byte[] input = streams.file(file, MAX_INPUT_BYTES).toBytes();
        int[] ends = IntStream.rangeClosed(0, input.length)
                .filter(at -> at < input.length ? input[at] == '\n' : at > 0 && input[at - 1] != '\n')
                .toArray();
        InputLines lines =
                new InputLines(input, ends, id.orElseGet(() -> UUID.randomUUID().toString()));
        for (int line = 0; line < ends.length; line++) {
            if (lines.length(line) > LogCalls.MAX_DATA_BYTES) {
                throw OperatorException.usage("nothing was appended: line " + (line + 1) + " has " + lines.length(line)
                        + " bytes, and an entry has at most " + LogCalls.MAX_DATA_BYTES);
            }
        }
        var unused = OperatorException.check("--id: ", () -> id.map(LogCalls::requireId));
        var unusedToo = OperatorException.check(
                "--id, with the number of the last line: ", () -> LogCalls.requireId(lines.id(ends.length - 1)));
        return lines;
    }

    @Override
    public int size() {
        return ends.length;
    }

    @Override
    public NewEntry get(int line) {
        return new NewEntry(id(line), Bytes.of(Arrays.copyOfRange(input, ends[line] - length(line), ends[line])));
    }

    String idPrefix() {
        return idPrefix;
    }

    private String id(int line) {
        return idPrefix + "-" + (line + 1);
    }

    private int length(int line) {
        return ends[line] - (line == 0 ? 0 : ends[line - 1] + 1);
    }
}
