package io.quorate.crypto.signature;

import java.security.SecureRandom;
import java.util.List;

/** A signature scheme. Thread-safe. */
public interface SignatureScheme {
    /** The scheme's name in genesis files, such as {@code ed25519}. */
    String id();

    /**
     * The schemes that keys may be of: only this one, unless a chain accepts several. Validators begin with a key of
     * the first, and replace it by one of the last.
     */
    default List<SignatureScheme> members() {
        return List.of(this);
    }

    /**
     * The last of the {@link #members}. Keys of accounts and instances are of it from the start, as they never rotate.
     */
    default SignatureScheme newest() {
        return members().getLast();
    }

    /** Length of the longest public key, in bytes. */
    int publicKeyLength();

    /** Length of the longest signature, in bytes. */
    int signatureLength();

    /** Length of the seed that a key pair is made from, in bytes. */
    int seedLength();

    /** Whether a key is in canonical encoding and of full order. {@link #verify} rejects all other keys. */
    boolean isCanonicalKey(PublicKey key);

    /** Whether the signature is valid. Returns false for malformed input and never throws. */
    boolean verify(PublicKey key, byte[] message, Signature signature);

    /**
     * Creates the signer for a seed, of the first of the {@link #members}.
     *
     * @throws IllegalArgumentException if the seed has another length
     */
    Signer signer(byte[] seed);

    default byte[] generateSeed(SecureRandom random) {
        byte[] seed = new byte[seedLength()];
        random.nextBytes(seed);
        return seed;
    }
}
