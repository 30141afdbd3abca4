package io.quorate.protocol.replica;

import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.Signer;

/** A fast signature scheme for tests. Signatures bind key and message, but anyone can forge them. */
final class HashScheme implements SignatureScheme {
    private final int signatureBytes;
    /** Number of signatures checked so far. */
    int checks;

    HashScheme() {
        this(64);
    }

    HashScheme(int signatureBytes) {
        this.signatureBytes = signatureBytes;
    }

    @Override
    public String id() {
        return "hash";
    }

    @Override
    public int publicKeyLength() {
        return 32;
    }

    @Override
    public int signatureLength() {
        return signatureBytes;
    }

    @Override
    public int seedLength() {
        return 32;
    }

    @Override
    public boolean isCanonicalKey(PublicKey key) {
        return key.length() == 32;
    }

    @Override
    public boolean verify(PublicKey key, byte[] message, Signature signature) {
        checks++;
        return sign(key, message).equals(signature);
    }

    @Override
    public Signer signer(byte[] seed) {
        PublicKey key = PublicKey.of(Sha256.hash(seed).toBytes());
        return Signer.of(key, message -> sign(key, message));
    }

    private Signature sign(PublicKey key, byte[] message) {
        byte[] hash = Sha256.hash(key.toBytes(), message).toBytes();
        byte[] padded = new byte[signatureBytes];
        System.arraycopy(hash, 0, padded, 0, 32);
        return Signature.of(padded);
    }
}
