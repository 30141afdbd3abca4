package io.quorate.api.text;

/** A value that a person or a program has kept in a file (client.md, Files and saved values). */
public final class SavedText {
    private SavedText() {}

    /** The text without a byte order mark, and without the white space around it. */
    public static String trimmed(String text) {
        return (text.startsWith("\uFEFF") ? text.substring(1) : text).strip();
    }

    /** The first line that is not blank, without the white space around it; empty if there is none. */
    public static String firstLine(String text) {
        return trimmed(text).lines().findFirst().orElse("").strip();
    }
}
