package io.quorate.api.text;

import io.quorate.crypto.hash.Blake3;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * Quotes untrusted text for use in a sentence, so that the text cannot pass for a part of the sentence and is
 * reproduced exactly.
 *
 * <p>The format is that of a JSON string. These characters are escaped: quotes and backslashes, characters that look
 * like quotes, control and format characters including those that change the writing direction, invisible characters,
 * and all spaces except the ordinary one.
 */
public final class Quoted {
    /** Maximum number of characters that are shown. */
    static final int MAX_LENGTH = 200;

    /** Characters that look like a double quote. */
    private static final String QUOTE_LOOKALIKES =
            "\u02ba\u02dd\u02ee\u02f6\u05f4\u1cd3\u201c\u201d\u201e\u201f\u2033\u2036\u275d\u275e\u3003\u301d\u301e\u301f\uff02";

    /** Invisible characters whose Unicode category does not say so. */
    private static final String INVISIBLE = "\u034f\u115f\u1160\u17b4\u17b5\u2800\u3164\uffa0";

    private Quoted() {}

    public static String whole(String text) {
        return quoted(text, Integer.MAX_VALUE);
    }

    /**
     * Quotes a text. A long text is cut, followed by the number of omitted characters and a hash of the whole text, so
     * that different texts always look different.
     */
    public static String of(String text) {
        int characters = text.codePointCount(0, text.length());
        if (characters <= MAX_LENGTH) {
            return whole(text);
        }
        return quoted(text, MAX_LENGTH) + " and " + (characters - MAX_LENGTH) + " more characters (BLAKE3 "
                + Blake3.hash(text.getBytes(StandardCharsets.UTF_8)) + ")";
    }

    /** Quotes bytes as text if they are valid UTF-8, otherwise as hexadecimal digits. */
    public static String of(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.UTF_8);
        if (Arrays.equals(text.getBytes(StandardCharsets.UTF_8), bytes)) {
            return of(text);
        }
        HexFormat hex = HexFormat.of();
        return bytes.length <= MAX_LENGTH
                ? "0x" + hex.formatHex(bytes)
                : "0x" + hex.formatHex(bytes, 0, MAX_LENGTH) + " and " + (bytes.length - MAX_LENGTH)
                        + " more bytes (BLAKE3 " + Blake3.hash(bytes) + ")";
    }

    private static String quoted(String text, int limit) {
        StringBuilder out = new StringBuilder("\"");
        text.codePoints().limit(limit).forEach(character -> {
            // A combining mark at the start would be drawn over the quote.
            if (isPlain(character) && !(out.length() == 1 && isMark(character))) {
                out.appendCodePoint(character);
            } else {
                escape(character, out);
            }
        });
        return out.append('"').toString();
    }

    private static boolean isPlain(int character) {
        return PrintableText.isPrintable(character)
                && (Character.getType(character) != Character.SPACE_SEPARATOR || character == ' ')
                && character != '"'
                && character != '\\'
                && QUOTE_LOOKALIKES.indexOf(character) < 0
                && INVISIBLE.indexOf(character) < 0
                && !isVariation(character);
    }

    /** Whether this is a variation selector, which is invisible by itself. */
    private static boolean isVariation(int character) {
        return (character >= 0xfe00 && character <= 0xfe0f)
                || (character >= 0x180b && character <= 0x180f)
                || (character >= 0xe0100 && character <= 0xe01ef);
    }

    private static boolean isMark(int character) {
        int type = Character.getType(character);
        return type == Character.NON_SPACING_MARK
                || type == Character.ENCLOSING_MARK
                || type == Character.COMBINING_SPACING_MARK;
    }

    private static void escape(int character, StringBuilder out) {
        switch (character) {
            case '"', '\\' -> out.append('\\').append((char) character);
            case '\n' -> out.append("\\n");
            case '\r' -> out.append("\\r");
            case '\t' -> out.append("\\t");
            default -> out.append(PrintableText.escape(character));
        }
    }
}
