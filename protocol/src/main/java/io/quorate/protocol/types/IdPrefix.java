package io.quorate.protocol.types;

import io.quorate.crypto.hash.Hash;
import java.util.HexFormat;
import java.util.Locale;

/**
 * The first digits of an id, as logs and pages show them. Anybody can make a second id that begins with the same digits, so a
 * prefix serves only to look something up, and never to sign or verify it.
 *
 * @param digits 8 to 64 hexadecimal digits in lower case
 */
public record IdPrefix(String digits) {
    private static final int WHOLE = 2 * Hash.SIZE;

    /**
     * Checks the digits.
     *
     * @throws IllegalArgumentException if they are too few, too many or not hexadecimal
     */
    public IdPrefix {
        if (!digits.matches("[0-9a-f]{8,64}")) {
            throw new IllegalArgumentException("expected an id, or at least its first 8 hexadecimal digits");
        }
    }

    /** Reads digits in either case, which may end with the ellipsis of a shortened id. Throws like the constructor. */
    public static IdPrefix parse(String text) {
        return new IdPrefix(text.toLowerCase(Locale.ROOT).replaceFirst("(\\.{3}|\u2026)$", ""));
    }

    public boolean isWhole() {
        return digits.length() == WHOLE;
    }

    public boolean matches(Hash id) {
        return id.toHex().startsWith(digits);
    }

    /** The least id with this prefix. */
    public byte[] first() {
        return HexFormat.of().parseHex(digits + "0".repeat(WHOLE - digits.length()));
    }

    /** The least byte string after all ids with this prefix. It is one byte longer than an id. */
    public byte[] end() {
        return HexFormat.of().parseHex(digits + "f".repeat(WHOLE - digits.length()) + "00");
    }
}
