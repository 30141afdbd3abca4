package io.quorate.crypto.signature;

import java.util.Arrays;
import org.bouncycastle.math.ec.rfc8032.Ed25519;

/**
 * Ed25519 by BouncyCastle: the portable implementation, and the reference for the native one. Thread-safe.
 *
 * <p>All nodes apply one equation, the strict unbatched one (consensus.md, Evidence). A signature (R, S) of a message M
 * by a key A is valid exactly if A is canonical, on the curve and of full order; S is below the order of the group; R
 * is not the neutral element; and R is, byte for byte, the encoding of S·B - H(R, A, M)·A. It follows that R is
 * canonical and of full order, too.
 */
final class BouncyCastleEd25519 extends KeyedScheme<Ed25519.PublicPoint> {
    static final String ID = "ed25519";
    private static final Format FORMAT = new Format(ID, 32, 64, 32);

    /** The encoding of the neutral element. Anyone who knows the key can forge a signature with this R. */
    private static final byte[] NEUTRAL = neutral();

    BouncyCastleEd25519() {
        super(FORMAT);
    }

    @Override
    public String library() {
        return BouncyCastle.version();
    }

    @Override
    boolean isCanonicalKey(byte[] key) {
        return Ed25519.validatePublicKeyFull(key, 0);
    }

    @Override
    boolean isCanonicalSignature(byte[] signature) {
        return !Arrays.equals(signature, 0, NEUTRAL.length, NEUTRAL, 0, NEUTRAL.length);
    }

    @Override
    Ed25519.PublicPoint parse(PublicKey canonicalKey) {
        return Ed25519.validatePublicKeyPartialExport(canonicalKey.toBytes(), 0);
    }

    @Override
    boolean verifies(Ed25519.PublicPoint key, byte[] message, byte[] signature) {
        // BouncyCastle checks a multiple of the equation, so it also accepts an R that is off by a point of small
        // order. Only an R of full order solves the equation itself.
        return Ed25519.verify(signature, 0, key, message, 0, message.length)
                && Ed25519.validatePublicKeyFull(signature, 0);
    }

    @Override
    Signer signerOf(byte[] seed) {
        byte[] publicKey = new byte[FORMAT.key()];
        Ed25519.generatePublicKey(seed, 0, publicKey, 0);
        PublicKey key = PublicKey.of(publicKey);
        return Signer.of(key, message -> {
            byte[] signature = new byte[FORMAT.signature()];
            Ed25519.sign(seed, 0, publicKey, 0, message, 0, message.length, signature, 0);
            return Signature.of(signature);
        });
    }

    private static byte[] neutral() {
        byte[] neutral = new byte[FORMAT.key()];
        neutral[0] = 1;
        return neutral;
    }
}
