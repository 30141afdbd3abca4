package io.quorate.storage.journal;

import java.security.SecureRandom;
import java.util.HexFormat;

/** The random 128-bit id of a journal. It ties the journal file to its base path. */
record JournalId(long high, long low) {
    static final int BYTES = 2 * Long.BYTES;

    private static final SecureRandom RANDOM = new SecureRandom();

    static JournalId random() {
        return new JournalId(RANDOM.nextLong(), RANDOM.nextLong());
    }

    /**
     * Reads 32 hexadecimal digits.
     *
     * @throws IllegalArgumentException if the text is malformed
     */
    static JournalId fromHex(String hex) {
        if (hex.length() != 2 * BYTES) {
            throw new IllegalArgumentException("a journal id has " + 2 * BYTES + " digits");
        }
        return new JournalId(
                HexFormat.fromHexDigitsToLong(hex, 0, BYTES), HexFormat.fromHexDigitsToLong(hex, BYTES, 2 * BYTES));
    }

    @Override
    public String toString() {
        return HexFormat.of().toHexDigits(high) + HexFormat.of().toHexDigits(low);
    }
}
