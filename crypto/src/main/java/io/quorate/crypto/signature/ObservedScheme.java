package io.quorate.crypto.signature;

import java.util.List;

/**
 * A signature scheme that runs an action before each verification, for example to count it. Thread-safe if the action
 * is.
 */
public record ObservedScheme(SignatureScheme scheme, Runnable onVerify) implements SignatureScheme {
    @Override
    public String id() {
        return scheme.id();
    }

    @Override
    public List<SignatureScheme> members() {
        return scheme.members();
    }

    @Override
    public int publicKeyLength() {
        return scheme.publicKeyLength();
    }

    @Override
    public int signatureLength() {
        return scheme.signatureLength();
    }

    @Override
    public int seedLength() {
        return scheme.seedLength();
    }

    @Override
    public boolean isCanonicalKey(PublicKey key) {
        return scheme.isCanonicalKey(key);
    }

    @Override
    public boolean verify(PublicKey key, byte[] message, Signature signature) {
        onVerify.run();
        return scheme.verify(key, message, signature);
    }

    @Override
    public Signer signer(byte[] seed) {
        return scheme.signer(seed);
    }
}
