package io.quorate.network.p2p.identity;

import java.util.Arrays;

/** Base58 with the Bitcoin alphabet, as peer ids are written. For short inputs: the time is quadratic. */
final class Base58 {
    private static final char[] ALPHABET = "123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz".toCharArray();
    private static final int[] DIGITS = new int[128];
    private static final int RADIX = 58;

    /**
     * Encoding works on groups of five digits, which takes a fifth of the divisions. A group holds more than 29 bits.
     */
    private static final int GROUP_DIGITS = 5;

    private static final int GROUP_RADIX = RADIX * RADIX * RADIX * RADIX * RADIX;
    private static final int GROUP_BITS = 29;

    static {
        Arrays.fill(DIGITS, -1);
        for (int i = 0; i < ALPHABET.length; i++) {
            DIGITS[ALPHABET[i]] = i;
        }
    }

    private Base58() {}

    static String encode(byte[] bytes) {
        int zeros = 0;
        while (zeros < bytes.length && bytes[zeros] == 0) {
            zeros++;
        }
        int[] groups = new int[bytes.length * 8 / GROUP_BITS + 1]; // least significant first
        int used = 0;
        for (int i = zeros; i < bytes.length; i++) {
            long carry = Byte.toUnsignedInt(bytes[i]);
            for (int j = 0; j < used; j++) {
                carry += (long) groups[j] << 8;
                long next = carry / GROUP_RADIX;
                groups[j] = (int) (carry - next * GROUP_RADIX);
                carry = next;
            }
            if (carry > 0) {
                groups[used++] = (int) carry;
            }
        }
        StringBuilder text = new StringBuilder(zeros + used * GROUP_DIGITS);
        for (int j = 0; j < used; j++) {
            int group = groups[j];
            // Only the most significant group has no leading zeros.
            for (int digit = 0; digit < GROUP_DIGITS && (group > 0 || j < used - 1); digit++) {
                text.append(ALPHABET[group % RADIX]);
                group /= RADIX;
            }
        }
        for (int i = 0; i < zeros; i++) {
            text.append(ALPHABET[0]);
        }
        return text.reverse().toString();
    }

    /**
     * The bytes of a text.
     *
     * @throws IllegalArgumentException if a character is not of the alphabet
     */
    static byte[] decode(String text) {
        int zeros = 0;
        while (zeros < text.length() && text.charAt(zeros) == ALPHABET[0]) {
            zeros++;
        }
        byte[] low = new byte[text.length()]; // least significant first
        int used = 0;
        for (int i = zeros; i < text.length(); i++) {
            int carry = digit(text.charAt(i));
            for (int j = 0; j < used; j++) {
                carry += Byte.toUnsignedInt(low[j]) * RADIX;
                low[j] = (byte) carry;
                carry >>>= 8;
            }
            while (carry > 0) {
                low[used++] = (byte) carry;
                carry >>>= 8;
            }
        }
        byte[] bytes = new byte[zeros + used];
        for (int i = 0; i < used; i++) {
            bytes[zeros + i] = low[used - 1 - i];
        }
        return bytes;
    }

    private static int digit(char c) {
        int digit = c < DIGITS.length ? DIGITS[c] : -1;
        if (digit < 0) {
            throw new IllegalArgumentException("'" + (c > ' ' && c < 127 ? c : '?') + "' is not a base58 character");
        }
        return digit;
    }
}
