package io.quorate.simulator.scheme;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.Signer;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * A fast signature scheme for simulations. A signature is a keyed hash of public key and message, under a secret that
 * only this object knows. Code that holds the {@link Signer} of one validator cannot forge the signatures of others.
 * Not for use outside a simulation: the object that verifies signatures could also make them.
 */
public final class SimulatedScheme implements SignatureScheme {
    private static final int KEY_BYTES = 32;
    private static final int SIGNATURE_BYTES = 64;

    private final byte[] secret;
    private final int signatureBytes;

    /** Creates a scheme from its secret. */
    public SimulatedScheme(long secret) {
        this(secret, SIGNATURE_BYTES);
    }

    /** Creates a scheme whose signatures are as long as those of a real one. */
    public SimulatedScheme(long secret, int signatureBytes) {
        this.signatureBytes = signatureBytes;
        this.secret = ByteBuffer.allocate(Long.BYTES).putLong(secret).array();
    }

    @Override
    public String id() {
        return "simulated";
    }

    @Override
    public int publicKeyLength() {
        return KEY_BYTES;
    }

    @Override
    public int signatureLength() {
        return signatureBytes;
    }

    @Override
    public int seedLength() {
        return KEY_BYTES;
    }

    @Override
    public boolean isCanonicalKey(PublicKey key) {
        return key.length() == KEY_BYTES;
    }

    @Override
    public boolean verify(PublicKey key, byte[] message, Signature signature) {

        return key.length() == KEY_BYTES && sign(key, message).equals(signature);
    }

    @Override
    public Signer signer(byte[] seed) {
        if (seed.length != KEY_BYTES) {
            throw new IllegalArgumentException("a seed has " + KEY_BYTES + " bytes, not " + seed.length);
        }
        PublicKey key = PublicKey.of(Sha256.hash(secret, seed).toBytes());
        return Signer.of(key, message -> sign(key, message));
    }

    /** The account of a name. It is the same in all runs, so that a module's settings can name it. */
    public static PublicKey account(String name) {
        return PublicKey.of(Sha256.hash(name.getBytes(StandardCharsets.UTF_8)).toBytes());
    }

    /** The signer of an {@link #account}. */
    public Signer signerOf(String name) {
        return Signer.of(account(name), message -> sign(account(name), message));
    }

    /** The signer whose seed is the hash of a name. */
    public Signer named(String name) {
        return signer(Sha256.hash(name.getBytes(StandardCharsets.UTF_8)).toBytes());
    }

    private Signature sign(PublicKey key, byte[] message) {
        byte[] wide = new byte[signatureBytes];
        System.arraycopy(Sha256.hash(secret, key.toBytes(), message).toBytes(), 0, wide, 0, Hash.SIZE);
        return Signature.of(wide);
    }
}
