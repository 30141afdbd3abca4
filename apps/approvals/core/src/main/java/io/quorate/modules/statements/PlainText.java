package io.quorate.modules.statements;

import io.quorate.chain.module.Encoding;
import java.util.Locale;

/** Checks texts that an approver must be able to read as they are (approvals.md, Plain text). */
public final class PlainText {
    /**
     * The first and last code point of each refused range, in ascending order: controls, line separators, bidirectional
     * controls and invisible characters. Java's character classes would not do, because they change with the version of
     * Unicode.
     */
    private static final int[][] REFUSED = {
        {0x0000, 0x001F},
        {0x007F, 0x009F},
        {0x061C, 0x061C},
        {0x200B, 0x200B},
        {0x200E, 0x200F},
        {0x2028, 0x202E},
        {0x2060, 0x206F},
        {0xFEFF, 0xFEFF},
        {0xE0000, 0xE007F}
    };

    private PlainText() {}

    /**
     * Requires one line of plain text.
     *
     * @param what the subject of the error's sentence, such as "a comment"
     * @throws IllegalArgumentException if it is anything else, or its length in UTF-8 is out of range
     */
    public static void requireLine(String what, String text, int minBytes, int maxBytes) {
        requireLength(what, text, minBytes, maxBytes);
        requireAllowed(what, text);
    }

    /** As {@link #requireLine}, for a text that may be empty and may have line feeds. */
    public static void requireLines(String what, String text, int maxBytes) {
        requireLength(what, text, 0, maxBytes);
        requireAllowed(what, text.replace('\n', ' '));
    }

    /**
     * Gives a text from any system the form that {@link #requireLines} accepts: line feeds, and four spaces for a tab.
     */
    public static String normalizeLines(String text) {
        return text.replace("\r\n", "\n")
                .replace('\r', '\n')
                .replace("\t", "    ")
                .replaceAll("\n+$", "");
    }

    /** As {@link #normalizeLines}, for {@link #requireLine}: line ends become spaces. */
    public static String normalizeLine(String text) {
        return normalizeLines(text).replace('\n', ' ');
    }

    private static void requireLength(String what, String text, int minBytes, int maxBytes) {
        int length = Encoding.utf8(text).length;
        if (length < minBytes || length > maxBytes) {
            throw new IllegalArgumentException(what + " has " + (minBytes == 0 ? "at most " : minBytes + " to ")
                    + maxBytes + " bytes, not " + length);
        }
    }

    /** A plain loop, because execution checks every text that it reads, and pays only for its bytes. */
    private static void requireAllowed(String what, String text) {
        for (int at = 0; at < text.length(); at++) {
            int character = text.codePointAt(at);
            if (isRefused(character)) {
                throw new IllegalArgumentException(String.format(
                        Locale.ROOT,
                        "%s may not contain control, bidirectional or invisible characters: remove U+%04X",
                        what,
                        character));
            }
        }
    }

    private static boolean isRefused(int character) {
        for (int[] range : REFUSED) {
            if (character <= range[1]) {
                return character >= range[0];
            }
        }
        return false;
    }
}
