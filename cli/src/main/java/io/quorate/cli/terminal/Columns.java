package io.quorate.cli.terminal;

import io.quorate.api.text.PrintableText;
import java.util.Locale;

/**
 * Prints the rows of a table. The widths are fixed, so that rows can be printed as they arrive, and a longer cell is
 * never cut. Cells may be untrusted: unprintable characters are replaced.
 *
 * @param layout a format with one specifier for each cell, such as {@code "%-16s %10s  %s"}
 */
public record Columns(String layout) {
    /** The text of one row, without spaces at its end. */
    public String row(Object... cells) {
        return PrintableText.of(String.format(Locale.ROOT, layout, cells)).stripTrailing();
    }

    /** Prints one row. */
    public void print(Terminal terminal, Object... cells) {
        terminal.print(row(cells));
    }
}
