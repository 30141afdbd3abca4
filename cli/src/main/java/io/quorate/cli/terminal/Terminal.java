package io.quorate.cli.terminal;

import io.quorate.api.text.PrintableText;
import io.quorate.crypto.file.SmallFile;
import io.quorate.crypto.file.TextFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;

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
    /** The process's own streams, in UTF-8 whatever the locale. */
    public static Terminal system() {
        return new Terminal(System.in, utf8(System.out), utf8(System.err), System.getenv(), isTerminal());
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
                : TextFile.read(Path.of(file), limit);
    }

    /** A view that prints to standard error, for what accompanies a result. */
    public Terminal messages() {
        return new Terminal(in, err, err, environment, false);
    }

    public void print(String line) {
        out.println(line);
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
