package io.quorate.crypto.ssh;

import java.util.Base64;

/**
 * Base64 between two marker lines, as {@code ssh-keygen} writes signatures.
 *
 * @param label the words of the marker lines, such as {@code SSH SIGNATURE}
 */
public record Armor(String label) {
    private static final int LINE_LENGTH = 70;
    private static final String WHITE_SPACE = " \t\r\n";

    /** The text, which ends with a line feed. */
    public String write(byte[] bytes) {
        String base64 = Base64.getEncoder().encodeToString(bytes);
        StringBuilder text = new StringBuilder(begin()).append('\n');
        for (int at = 0; at < base64.length(); at += LINE_LENGTH) {
            text.append(base64, at, Math.min(at + LINE_LENGTH, base64.length())).append('\n');
        }
        return text.append(end()).append('\n').toString();
    }

    /** Whether the text begins with this armor's first line. */
    public boolean begins(String text) {
        return trim(text).startsWith(begin());
    }

    /**
     * Reads the text. White space may be anywhere outside the markers, because people paste it.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public byte[] read(String text) {
        String trimmed = trim(text);
        if (!trimmed.startsWith(begin())
                || !trimmed.endsWith(end())
                || trimmed.length() < begin().length() + end().length()) {
            throw new IllegalArgumentException("a signature begins with " + begin() + " and ends with " + end()
                    + ": give both lines and all between");
        }
        String body = trimmed.substring(begin().length(), trimmed.length() - end().length());
        return decodeBase64(body.replaceAll("[" + WHITE_SPACE + "]", ""), "the signature");
    }

    private String begin() {
        return "-----BEGIN " + label + "-----";
    }

    private String end() {
        return "-----END " + label + "-----";
    }

    /** Unlike {@link String#strip}, this does not depend on a version of Unicode. */
    static String trim(String text) {
        int from = 0;
        int to = text.length();
        while (from < to && WHITE_SPACE.indexOf(text.charAt(from)) >= 0) {
            from++;
        }
        while (from < to && WHITE_SPACE.indexOf(text.charAt(to - 1)) >= 0) {
            to--;
        }
        return text.substring(from, to);
    }

    /** Accepts only the one padded encoding of the bytes. */
    static byte[] decodeBase64(String text, String subject) {
        String problem = subject + " is malformed: it is not base64, or a part of it is missing";
        byte[] bytes;
        try {
            bytes = Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(problem, e);
        }
        if (!Base64.getEncoder().encodeToString(bytes).equals(text)) {
            throw new IllegalArgumentException(problem);
        }
        return bytes;
    }
}
