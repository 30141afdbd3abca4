package io.quorate.crypto.keystore;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A passphrase that can be wiped from memory. It keeps the keys that were derived from it, so that key files with the
 * same salt take one derivation. Thread-safe.
 */
public final class Passphrase implements AutoCloseable {
    /** The keys of one directory share a salt, unless they were copied there. */
    static final int MAX_KEYS = 16;

    private static final String GENERATED_PREFIX = "quorate-random-";
    private static final int GENERATED_BYTES = 32;
    private static final Pattern GENERATED =
            Pattern.compile(GENERATED_PREFIX + "[0-9a-f]{" + 2 * GENERATED_BYTES + "}");

    private record Derivation(String salt, ScryptCost cost) {}

    private final char[] characters;

    @SuppressWarnings("HashKeys") // the derivations are those of the operator's key files
    private final Map<Derivation, byte[]> keys = new LinkedHashMap<>();

    private int derivations;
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

    /** Returns the text of a passphrase of 256 random bits. Its prefix tells a keystore that its keys need no costly derivation. */
    public static String generate(SecureRandom random) {
        byte[] bytes = new byte[GENERATED_BYTES];
        random.nextBytes(bytes);
        return GENERATED_PREFIX + HexFormat.of().formatHex(bytes);
    }

    /** Whether this passphrase has the form that {@link #generate} gives it. */
    synchronized boolean isGenerated() {
        try (Passphrase trimmed = trimmed()) {
            return GENERATED.matcher(CharBuffer.wrap(trimmed.characters)).matches();
        }
    }

    /** Whether it begins or ends with white space, which an editor does not show. */
    synchronized boolean hasOuterSpace() {
        try (Passphrase trimmed = trimmed()) {
            char[] text = trimmed.characters;
            return Character.isWhitespace(text[0]) || Character.isWhitespace(text[text.length - 1]);
        }
    }

    /** The key that scrypt derives from this passphrase. The caller wipes the array. */
    synchronized byte[] key(byte[] salt, ScryptCost cost) {
        Derivation derivation = new Derivation(HexFormat.of().formatHex(salt), cost);
        byte[] key = keys.remove(derivation);
        if (key == null) {
            key = derive(salt, cost);
        }
        keys.put(derivation, key);
        if (keys.size() > MAX_KEYS) {
            Iterator<byte[]> leastRecent = keys.values().iterator();
            Arrays.fill(leastRecent.next(), (byte) 0);
            leastRecent.remove();
        }
        return key.clone();
    }

    private byte[] derive(byte[] salt, ScryptCost cost) {
        try (Passphrase trimmed = trimmed()) {
            byte[] secret = trimmed.utf8();
            try {
                derivations++;
                return SeedCipher.derive(secret, salt, cost);
            } finally {
                Arrays.fill(secret, (byte) 0);
            }
        }
    }

    /** How often scrypt has run for this passphrase. */
    synchronized int derivations() {
        return derivations;
    }

    /**
     * A copy without what editors and {@code echo} add unseen: a byte order mark before it, and line ends after it.
     *
     * @throws KeystoreException if nothing else is there
     */
    private Passphrase trimmed() {
        requireUnwiped();
        int from = characters[0] == '\uFEFF' ? 1 : 0;
        int to = characters.length;
        while (to > from && (characters[to - 1] == '\n' || characters[to - 1] == '\r')) {
            to--;
        }
        return new Passphrase(Arrays.copyOfRange(characters, from, to));
    }

    /** Overwrites the characters and the derived keys; the passphrase can't be used any more. */
    public synchronized void wipe() {
        keys.values().forEach(key -> Arrays.fill(key, (byte) 0));
        keys.clear();
        Arrays.fill(characters, '\0');
        wiped = true;
    }

    @Override
    public void close() {
        wipe();
    }

    /** The UTF-8 bytes. The caller wipes the array. */
    synchronized byte[] utf8() {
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
