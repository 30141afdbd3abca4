package io.quorate.api.text;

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
        return UNPRINTABLE.matcher(text).replaceAll("?");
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
