package io.quorate.chain.module;

import java.util.regex.Pattern;

/** Checks identifiers, which have 1 to 64 of the characters {@code A-Z a-z 0-9 . _ -}. */
public final class Identifiers {
    /** Maximum length of an identifier. */
    public static final int MAX_LENGTH = 64;

    private static final Pattern LOWER_CASE = Pattern.compile("[a-z][a-z0-9_-]{0,31}");

    private Identifiers() {}

    /**
     * Returns {@code id} if it is an identifier.
     *
     * @param what the subject of the error's sentence, such as "an order id"
     * @throws IllegalArgumentException if it is not
     */
    public static String require(String what, String id) {
        boolean valid = !id.isEmpty() && id.length() <= MAX_LENGTH;
        for (int at = 0; valid && at < id.length(); at++) {
            char c = id.charAt(at);
            valid = (c < 0x80 && Character.isLetterOrDigit(c)) || c == '.' || c == '_' || c == '-';
        }
        if (!valid) {
            throw new IllegalArgumentException(
                    what + " is 1 to " + MAX_LENGTH + " of the characters A-Z, a-z, 0-9, '.', '_' and '-'");
        }
        return id;
    }

    static String requireLowerCase(String what, String name) {
        if (!LOWER_CASE.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "the name of a " + what + " is 1 to 32 of a-z, 0-9, '_' and '-', and begins with a letter");
        }
        return name;
    }
}
