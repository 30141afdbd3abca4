package io.quorate.api.json;

import java.util.Base64;
import java.util.HexFormat;

/** How an answer gives bytes (rpc.md, Lean answers). */
public enum JsonStyle {
    /** In hexadecimal, even if another member has them as text. */
    FULL,
    /** Only as text if another member has them so, and otherwise in hexadecimal. */
    LEAN,
    /** Like {@link #LEAN}, but more than {@value #MAX_HEX_BYTES} bytes are in base64, after {@value #BASE64_PREFIX}. */
    BASE64;

    public static final String BASE64_PREFIX = "base64:";

    /** Hashes and addresses stay readable. */
    private static final int MAX_HEX_BYTES = 32;

    public String format(byte[] bytes) {
        return this == BASE64 && bytes.length > MAX_HEX_BYTES
                ? BASE64_PREFIX + Base64.getEncoder().encodeToString(bytes)
                : HexFormat.of().formatHex(bytes);
    }

    /**
     * Reads bytes of any style.
     *
     * @throws IllegalArgumentException if they are malformed
     */
    public static byte[] parse(String text) {
        return text.startsWith(BASE64_PREFIX)
                ? Base64.getDecoder().decode(text.substring(BASE64_PREFIX.length()))
                : HexFormat.of().parseHex(text);
    }
}
