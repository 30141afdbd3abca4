package io.quorate.crypto.keystore;

import io.quorate.crypto.encryption.AesGcm;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import org.bouncycastle.crypto.generators.SCrypt;

/** Encrypts seeds with AES-256-GCM. The key is derived from a passphrase with scrypt. */
final class SeedCipher {
    static final int SALT_BYTES = 32;
    static final int NONCE_BYTES = AesGcm.NONCE_BYTES;
    static final int TAG_BYTES = AesGcm.TAG_BYTES;
    private static final int KEY_BYTES = 32;
    private static final HexFormat HEX = HexFormat.of();

    private SeedCipher() {}

    static byte[] newSalt(SecureRandom random) {
        byte[] salt = new byte[SALT_BYTES];
        random.nextBytes(salt);
        return salt;
    }

    /** Seeds may share a salt, and so a key, because each gets a random nonce (NIST SP 800-38D, section 8.2.2). */
    static StoredSeed.Encrypted encrypt(
            byte[] seed,
            byte[] associatedData,
            Passphrase passphrase,
            ScryptCost cost,
            byte[] salt,
            SecureRandom random) {
        byte[] nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        byte[] ciphertext = encrypt(seed, associatedData, passphrase.key(salt, cost), nonce);
        return new StoredSeed.Encrypted(cost, HEX.formatHex(salt), HEX.formatHex(nonce), HEX.formatHex(ciphertext));
    }

    /** Wipes the key. */
    static byte[] encrypt(byte[] plaintext, byte[] associatedData, byte[] key, byte[] nonce) {
        try {
            return AesGcm.encrypt(key, nonce, associatedData, plaintext);
        } finally {
            Arrays.fill(key, (byte) 0);
        }
    }

    /** Decrypts a seed. Empty if the passphrase is wrong or the file was modified: the two cannot be told apart. */
    static Optional<byte[]> decrypt(StoredSeed.Encrypted stored, byte[] associatedData, Passphrase passphrase) {
        byte[] key = passphrase.key(HEX.parseHex(stored.salt()), stored.cost());
        return decrypt(HEX.parseHex(stored.ciphertext()), associatedData, key, HEX.parseHex(stored.nonce()));
    }

    /** Wipes the key. */
    static Optional<byte[]> decrypt(byte[] ciphertext, byte[] associatedData, byte[] key, byte[] nonce) {
        try {
            return AesGcm.decrypt(key, nonce, associatedData, ciphertext);
        } finally {
            Arrays.fill(key, (byte) 0);
        }
    }

    /** One at a time: each takes 64 MiB, and the heap of a small node has no room for two. */
    static synchronized byte[] derive(byte[] secret, byte[] salt, ScryptCost cost) {
        return SCrypt.generate(secret, salt, cost.n(), cost.r(), cost.p(), KEY_BYTES);
    }
}
