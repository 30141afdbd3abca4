package io.quorate.apps.log.cli;

import io.quorate.cli.terminal.Terminal;
import java.util.function.LongSupplier;

/** One line on a terminal that says how far an export is, and is erased at the end. A pipe or file gets nothing. Not thread-safe. */
final class ExportProgress implements AutoCloseable {
    private final Terminal terminal;
    private final LongSupplier nanos;
    private final long began;
    private String shown = "";

    ExportProgress(Terminal terminal, LongSupplier nanos) {
        this.terminal = terminal;
        this.nanos = nanos;
        this.began = nanos.getAsLong();
    }

    /** @param done at least 1 */
    void show(long done, long total) {
        double elapsedSeconds = (nanos.getAsLong() - began) / 1e9;
        long seconds = (long) Math.ceil(elapsedSeconds * (total - done) / done);
        draw(done + " of " + total + " entries (" + (int) (100.0 * done / total) + "%), about "
                + (seconds < 120 ? seconds + " s" : seconds / 60 + " min") + " left");
    }

    private void draw(String line) {
        if (terminal.interactive() && !line.equals(shown)) {
            terminal.out().print("\r" + " ".repeat(shown.length()) + "\r" + line);
            terminal.out().flush();
            shown = line;
        }
    }

    @Override
    public void close() {
        draw("");
    }
}
