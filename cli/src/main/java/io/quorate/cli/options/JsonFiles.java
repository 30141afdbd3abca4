package io.quorate.cli.options;

import io.quorate.api.json.Json;
import io.quorate.cli.terminal.Draft;
import io.quorate.crypto.file.TextFile;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Reads and writes the small public files that travel between hosts. */
public final class JsonFiles {
    private static final int MAX_BYTES = 256 << 10;

    private JsonFiles() {}

    /** Reads a file strictly. For an error, {@code kind} says what it should be, with its article. */
    public static <T extends Record> T read(Path file, Class<T> type, String kind) {
        byte[] content = FileErrors.explain("cannot read " + file, () -> TextFile.read(file, MAX_BYTES));
        return OperatorException.check(file + " is not " + kind + ": ", () -> Json.parse(Json.read(content), type));
    }

    /** Never replaces a file: key files are JSON files too. */
    public static void write(Path file, Record content) {
        if (FileErrors.exists(file)) {
            throw OperatorException.usage(file + " exists already: choose another name or move it away");
        }
        FileErrors.explain(
                "cannot write " + file,
                () -> Draft.create(file, (Json.of(content).toPrettyString() + "\n").getBytes(StandardCharsets.UTF_8)));
    }
}
