package io.quorate.api.text;

import java.util.HexFormat;
import java.util.function.IntFunction;
import java.util.regex.Pattern;

/**
 * Makes untrusted text safe for logs and terminals, by replacing characters with '?'. Use {@link Quoted} where the
 * reader needs the exact text.
 */
public final class PrintableText {
    /** The characters that can command a terminal, end a line or reverse the direction of text, and undefined ones. */
    public static final Pattern UNPRINTABLE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]");

    private static final Pattern NOT_ASCII = Pattern.compile("[^ -~]");

    private PrintableText() {}

    /** Replaces the {@link #UNPRINTABLE} characters, which leaves one line. */
    public static String of(String text) {
        return replace(text, character -> "?");
    }

    /** Whether a text has no {@link #UNPRINTABLE} character. */
    public static boolean isPrintable(String text) {
        return firstUnprintable(text, 0) == text.length();
    }

    /** Replaces each {@link #UNPRINTABLE} character by what a function makes of its code point. */
    public static String replace(String text, IntFunction<String> replacement) {
        StringBuilder out = new StringBuilder();
        int done = 0;
        for (int at = firstUnprintable(text, 0); at < text.length(); at = firstUnprintable(text, done)) {
            out.append(text, done, at).append(replacement.apply(text.codePointAt(at)));
            done = text.offsetByCodePoints(at, 1);
        }
        return done == 0 ? text : out.append(text, done, text.length()).toString();
    }

    // A loop rather than the regular expression, which would take most of the time of printing a log.
    private static int firstUnprintable(String text, int from) {
        int at = from;
        while (at < text.length()) {
            char unit = text.charAt(at);
            if (unit >= ' ' && unit <= '~') {
                at++;
            } else if (isPrintable(text.codePointAt(at))) {
                at += Character.charCount(text.codePointAt(at));
            } else {
                break;
            }
        }
        return at;
    }

    static boolean isPrintable(int character) {
        return switch (Character.getType(character)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.PRIVATE_USE,
                    Character.UNASSIGNED,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR -> false;
            default -> true;
        };
    }

    /** A character as JSON escapes it, by its UTF-16 code units. */
    public static String escape(int character) {
        StringBuilder out = new StringBuilder();
        for (char unit : Character.toChars(character)) {
            out.append("\\u").append(HexFormat.of().toHexDigits(unit));
        }
        return out.toString();
    }

    /** Replaces all but printable ASCII. */
    public static String ascii(String text) {
        return NOT_ASCII.matcher(text).replaceAll("?");
    }

    /** Replaces all but printable ASCII, and puts "..." in place of what follows the first {@code limit} characters. */
    public static String ascii(String text, int limit) {
        return ascii(text.length() <= limit ? text : text.substring(0, limit) + "...");
    }
}
