package io.quorate.cli.terminal;

import io.quorate.api.text.PrintableText;
import io.quorate.crypto.file.SmallFile;
import io.quorate.crypto.file.TextFile;
import io.quorate.node.config.UserPath;
import io.quorate.node.daemon.OutputPipe;
import io.quorate.node.errors.OperatorException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Input and output of a command.
 *
 * @param in standard input
 * @param out for results
 * @param err for messages
 * @param environment all environment variables
 * @param interactive whether {@code out} is a terminal, which allows colours and redrawing
 */
public record Terminal(
        InputStream in, PrintStream out, PrintStream err, Map<String, String> environment, boolean interactive) {
    private static final PrintStream STANDARD_OUTPUT = utf8(System.out);

    /** The process's own streams, in UTF-8 whatever the locale. */
    public static Terminal system() {
        return new Terminal(System.in, STANDARD_OUTPUT, utf8(System.err), System.getenv(), isTerminal());
    }

    private static PrintStream utf8(PrintStream stream) {
        return new PrintStream(stream, true, StandardCharsets.UTF_8);
    }

    private static boolean isTerminal() {
        try {
            String device = Files.readSymbolicLink(Path.of("/proc/self/fd/1")).toString();
            return device.startsWith("/dev/pts/") || device.startsWith("/dev/tty") || device.equals("/dev/console");
        } catch (IOException | UnsupportedOperationException e) {
            return false;
        }
    }

    /** Reads a text file of at most {@code limit} bytes; {@code -} is standard input. */
    public byte[] read(String file, int limit) throws IOException {
        return file.equals("-")
                ? TextFile.content(SmallFile.read(in, "standard input", limit), "standard input")
                : TextFile.read(UserPath.of(file), limit);
    }

    /** A view that prints to standard error, for what accompanies a result. */
    public Terminal messages() {
        return new Terminal(in, err, err, environment, false);
    }

    /** Prints a line. Like SIGPIPE, this ends a command whose output is lost; see {@link #requireWritten}. */
    public void print(String line) {
        out.println(line);
        requireWritten();
    }

    /** Prints lines in one write, which is much faster than one write for each. */
    public void print(Stream<String> lines) {
        write(lines.map(line -> line.getBytes(StandardCharsets.UTF_8)), "\n");
    }

    /** Writes exactly these bytes, each part followed by the terminator, in one write. */
    public void write(Stream<byte[]> parts, String terminator) {
        byte[] end = terminator.getBytes(StandardCharsets.UTF_8);
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        parts.forEach(part -> {
            all.writeBytes(part);
            all.writeBytes(end);
        });
        out.writeBytes(all.toByteArray());
        requireWritten();
    }

    /**
     * A {@code PrintStream} hides its errors, so a command would go on, and succeed although its result is lost.
     *
     * @throws OperatorException if a write of a result has failed. Lost {@linkplain #messages messages} do not count
     */
    public void requireWritten() {
        if (!out.equals(err) && out.checkError()) {
            throw cannotWrite();
        }
    }

    /** Like {@link #requireWritten}, for a command that waits for more to print, and may have nothing for hours. */
    public void requireReader() {
        requireWritten();
        if (out.equals(STANDARD_OUTPUT) && OutputPipe.isAbandoned()) {
            throw cannotWrite();
        }
    }

    private static OperatorException cannotWrite() {
        return OperatorException.failure("cannot write to standard output: it is closed, or its disk is full");
    }

    public void printf(String format, Object... values) {
        print(String.format(Locale.ROOT, format, values));
    }

    /**
     * Prints a line with untrusted text. Replaces control characters, so that the text cannot control the terminal or
     * fake another line.
     */
    public void show(String line) {
        print(PrintableText.of(line));
    }

    public boolean colour() {
        return interactive
                && !environment.containsKey("NO_COLOR")
                && !"dumb".equals(environment.getOrDefault("TERM", "dumb"));
    }
}
