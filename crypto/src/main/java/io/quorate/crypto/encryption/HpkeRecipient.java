package io.quorate.crypto.encryption;

import java.util.Optional;
import org.bouncycastle.crypto.AsymmetricCipherKeyPair;
import org.bouncycastle.crypto.InvalidCipherTextException;
import org.bouncycastle.crypto.hpke.HPKE;
import org.bouncycastle.crypto.hpke.HPKEContextWithEncapsulation;
import org.bouncycastle.util.Arrays;

/**
 * A key pair of HPKE (RFC 9180) in its base mode, with MLKEM768-X25519, HKDF-SHA256 and AES-256-GCM. A message is the encapsulated key, followed by
 * one ciphertext without associated data. Thread-safe.
 */
public final class HpkeRecipient {

    public static final int SEED_BYTES = 32;

    private static final int ENCAPSULATION_BYTES = 1_120;
    private static final byte[] NO_ASSOCIATED_DATA = {};

    private final AsymmetricCipherKeyPair pair;

    /** @param seed the private key, as the KEM serializes it */
    public HpkeRecipient(byte[] seed) {
        this.pair = suite().deserializePrivateKey(seed, null);
    }

    private static HPKE suite() {
        return new HPKE(HPKE.mode_base, HPKE.kem_MLKEM768_X25519, HPKE.kdf_HKDF_SHA256, HPKE.aead_AES_GCM256);
    }

    public byte[] publicKey() {
        return suite().serializePublicKey(pair.getPublic());
    }

    /**
     * Encrypts a message, with new randomness.
     *
     * @throws IllegalArgumentException if the bytes are no public key
     */
    public static byte[] seal(byte[] publicKey, byte[] info, byte[] plaintext) {
        HPKE suite = suite();
        try {
            HPKEContextWithEncapsulation sender = suite.setupBaseS(suite.deserializePublicKey(publicKey), info);
            return Arrays.concatenate(sender.getEncapsulation(), sender.seal(NO_ASSOCIATED_DATA, plaintext));
        } catch (InvalidCipherTextException | IllegalStateException e) {
            throw new IllegalArgumentException("the public key is invalid", e);
        }
    }

    /** Empty unless the message was sealed for this key with this info. */
    public Optional<byte[]> open(byte[] info, byte[] message) {
        try {
            return Optional.of(suite().setupBaseR(Arrays.copyOf(message, ENCAPSULATION_BYTES), pair, info)
                    .open(NO_ASSOCIATED_DATA, Arrays.copyOfRange(message, ENCAPSULATION_BYTES, message.length)));
        } catch (InvalidCipherTextException | IllegalArgumentException | IllegalStateException e) {
            return Optional.empty(); // X25519 refuses a point of small order with the last of these
        }
    }
}
