package io.quorate.cli.terminal;

import io.quorate.api.text.PrintableText;
import io.quorate.api.text.Quoted;
import io.quorate.api.text.Utf8Text;
import io.quorate.crypto.file.SmallFile;
import io.quorate.node.config.UserPath;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.Bytes;
import java.util.Optional;

/** Reads and writes the user's data, which may be any bytes. Only a terminal gets them escaped. */
public record DataStreams(Terminal terminal) {
    /** In place of an argument or of a file's name, this stands for standard input. */
    public static final String STANDARD_INPUT = "-";

    /** The UTF-8 bytes of an argument, or for {@code -} at most {@code limit} bytes of standard input. */
    public Bytes argument(String argument, int limit) {
        return argument.equals(STANDARD_INPUT) ? file(argument, limit) : Bytes.ofText(argument);
    }

    /**
     * All bytes of a file, or for {@code -} of standard input.
     *
     * @throws OperatorException if they cannot be read, or are more than {@code limit}
     */
    public Bytes file(String name, int limit) {
        return Bytes.of(
                name.equals(STANDARD_INPUT)
                        ? FileErrors.explain(
                                "cannot read standard input", () -> SmallFile.read(terminal.in(), name, limit))
                        : FileErrors.explain("cannot read " + name, () -> SmallFile.read(UserPath.of(name), limit)));
    }

    /**
     * Writes exactly these bytes to a pipe or file, and one {@linkplain #escaped escaped} line to a terminal.
     *
     * @throws OperatorException if they cannot be written
     */
    public void write(Bytes data) {
        if (terminal.interactive()) {
            terminal.print(escaped(data));
        } else {
            terminal.out().writeBytes(data.toBytes());
        }
        terminal.requireWritten();
    }

    /** Printable text as it is, other text as a JSON string, and anything else in hexadecimal after {@code 0x}. */
    public static String escaped(Bytes data) {
        Optional<String> text = Utf8Text.of(data);
        if (text.isEmpty()) {
            return "0x" + data;
        }
        String plain = text.get();
        boolean looksEscaped = plain.startsWith("\"") || plain.startsWith("0x");
        return looksEscaped || !PrintableText.isPrintable(plain) ? Quoted.whole(plain) : plain;
    }
}
