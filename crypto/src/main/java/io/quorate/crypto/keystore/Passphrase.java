package io.quorate.crypto.keystore;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** A passphrase that can be wiped from memory. Not thread-safe. */
public final class Passphrase implements AutoCloseable {
    private final char[] characters;
    private boolean wiped;

    private Passphrase(char[] characters) {
        if (characters.length == 0) {
            throw new KeystoreException("the passphrase is empty: choose one of at least one character");
        }
        this.characters = characters;
    }

    /**
     * Copies the characters. The caller wipes its own array.
     *
     * @throws KeystoreException if {@code characters} is empty
     */
    public static Passphrase of(char[] characters) {

        return new Passphrase(characters.clone());
    }

    /**
     * A copy without what editors and {@code echo} add unseen: a byte order mark before it, and line ends after it.
     *
     * @throws KeystoreException if nothing else is there
     */
    Passphrase trimmed() {
        requireUnwiped();
        int from = characters[0] == '\uFEFF' ? 1 : 0;
        int to = characters.length;
        while (to > from && (characters[to - 1] == '\n' || characters[to - 1] == '\r')) {
            to--;
        }
        return new Passphrase(Arrays.copyOfRange(characters, from, to));
    }

    /** Overwrites the characters; the passphrase can't be used any more. */
    public void wipe() {
        Arrays.fill(characters, '\0');
        wiped = true;
    }

    @Override
    public void close() {
        wipe();
    }

    /** The UTF-8 bytes. The caller wipes the array. */
    byte[] utf8() {
        requireUnwiped();
        CharsetEncoder encoder = StandardCharsets.UTF_8
                .newEncoder()
                .onMalformedInput(CodingErrorAction.REPLACE)
                .onUnmappableCharacter(CodingErrorAction.REPLACE);
        byte[] buffer = new byte[(int) Math.ceil(characters.length * (double) encoder.maxBytesPerChar())];
        ByteBuffer encoded = ByteBuffer.wrap(buffer);
        encoder.encode(CharBuffer.wrap(characters), encoded, true);
        encoder.flush(encoded);
        byte[] bytes = Arrays.copyOf(buffer, encoded.position());
        Arrays.fill(buffer, (byte) 0);
        return bytes;
    }

    @Override
    public String toString() {
        return "Passphrase";
    }

    private void requireUnwiped() {
        if (wiped) {
            throw new IllegalStateException("the passphrase was wiped before its use");
        }
    }
}
