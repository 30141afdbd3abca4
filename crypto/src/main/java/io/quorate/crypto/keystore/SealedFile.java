package io.quorate.crypto.keystore;

import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Optional;

/**
 * Encrypts and authenticates any bytes with a passphrase, in the way of a key file. The result is the label, scrypt's n, r and p in
 * four bytes each, the salt, the nonce, and the ciphertext with its tag. Thread-safe.
 */
public final class SealedFile {
    private static final int HEADER_BYTES = 3 * Integer.BYTES + SeedCipher.SALT_BYTES + SeedCipher.NONCE_BYTES;

    private SealedFile() {}

    /**
     * Returns the file for this content.
     *
     * @param label names the kind of the file and its version
     * @param cost unless the passphrase was {@linkplain Passphrase#generate generated}
     */
    public static byte[] seal(byte[] label, byte[] content, Passphrase passphrase, ScryptCost cost) {
        SecureRandom random = new SecureRandom();
        ScryptCost chosen = passphrase.isGenerated() ? ScryptCost.LEAST : cost;
        byte[] salt = SeedCipher.newSalt(random);
        byte[] nonce = new byte[SeedCipher.NONCE_BYTES];
        random.nextBytes(nonce);
        byte[] ciphertext = SeedCipher.encrypt(content, label, passphrase.key(salt, chosen), nonce);
        return ByteBuffer.allocate(label.length + HEADER_BYTES + ciphertext.length)
                .put(label)
                .putInt(chosen.n())
                .putInt(chosen.r())
                .putInt(chosen.p())
                .put(salt)
                .put(nonce)
                .put(ciphertext)
                .array();
    }

    /**
     * Returns the content; empty if the passphrase is wrong or the file is damaged, which cannot be told apart.
     *
     * @throws IllegalArgumentException if the file does not begin with the label
     */
    public static Optional<byte[]> open(byte[] label, byte[] file, Passphrase passphrase) {
        if (!Arrays.equals(label, Arrays.copyOf(file, label.length))) {
            throw new IllegalArgumentException("the file is of another kind");
        }
        if (file.length < label.length + HEADER_BYTES + SeedCipher.TAG_BYTES) {
            return Optional.empty();
        }
        ByteBuffer rest = ByteBuffer.wrap(file).position(label.length);
        ScryptCost cost;
        try {
            cost = new ScryptCost(rest.getInt(), rest.getInt(), rest.getInt());
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
        byte[] key = passphrase.key(take(rest, SeedCipher.SALT_BYTES), cost);
        byte[] nonce = take(rest, SeedCipher.NONCE_BYTES);
        return SeedCipher.decrypt(take(rest, rest.remaining()), label, key, nonce);
    }

    private static byte[] take(ByteBuffer buffer, int length) {
        byte[] bytes = new byte[length];
        buffer.get(bytes);
        return bytes;
    }
}
