package io.quorate.apps.log.cli;

import io.quorate.apps.log.client.LogProducer;
import io.quorate.cli.terminal.DataStreams;
import io.quorate.cli.terminal.Terminal;
import io.quorate.crypto.file.SmallFile;
import io.quorate.node.config.UserPath;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The input of {@code quorate log append --lines}. A regular file is read and checked as a whole, before anything is appended.
 *
 * @param isStream whether it is anything else, such as a pipe, which may never end and cannot be read again
 */
record LineSource(InputLines lines, String idPrefix, boolean isStream) {
    private static final int MAX_FILE_BYTES = 64 << 20;

    /** @throws OperatorException if it cannot be read, or is a regular file with a line that could not be appended */
    static LineSource open(String name, Terminal terminal, InputLines.Labels labels, boolean hasNewIds) {
        boolean isStandard = name.equals(DataStreams.STANDARD_INPUT);
        Path path = isStandard ? Path.of("/dev/stdin") : UserPath.of(name);
        String failure = "cannot read " + (isStandard ? "standard input" : name);
        boolean isStream = (isStandard && !terminal.in().equals(System.in)) || !Files.isRegularFile(path);
        if (isStream) {
            InputStream stream =
                    isStandard ? terminal.in() : FileErrors.explain(failure, () -> Files.newInputStream(path));
            return new LineSource(new InputLines(stream, labels), labels.idPrefix(), true);
        }
        if (path.toFile().length() > MAX_FILE_BYTES) {
            throw OperatorException.failure(failure + ": a file is checked as a whole, and may have " + MAX_FILE_BYTES
                    + " bytes: split it, or send it through a pipe");
        }
        byte[] content = FileErrors.explain(
                failure,
                () -> isStandard
                        ? SmallFile.read(terminal.in(), name, MAX_FILE_BYTES)
                        : SmallFile.read(path, MAX_FILE_BYTES));
        InputLines trial = new InputLines(new ByteArrayInputStream(content), labels);
        try {
            while (trial.read(line -> {})) {
                // Reading checks the lines.
            }
        } catch (OperatorException e) {
            throw OperatorException.usage("nothing was appended: " + e.getMessage());
        }
        // A stream gets no temporary producer, because the chain forgets one that is idle for a day.
        LogProducer producer = LogProducer.temporary();
        InputLines.Labels used = hasNewIds
                ? new InputLines.Labels(producer.name(), Optional.of(producer), labels.key(), labels.headers())
                : labels;
        return new LineSource(new InputLines(new ByteArrayInputStream(content), used), used.idPrefix(), false);
    }
}
