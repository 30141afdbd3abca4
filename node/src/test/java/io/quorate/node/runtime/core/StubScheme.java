package io.quorate.node.runtime.core;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import java.util.function.Predicate;

/** Has the shapes of Ed25519; a test decides what it means to verify a signature. */
final class StubScheme implements SignatureScheme {
    private final Predicate<Signature> check;
    private final SignatureScheme real = SignatureSchemes.ed25519();

    StubScheme(Predicate<Signature> check) {
        this.check = check;
    }

    @Override
    public String id() {
        return real.id();
    }

    @Override
    public int publicKeyLength() {
        return real.publicKeyLength();
    }

    @Override
    public int signatureLength() {
        return real.signatureLength();
    }

    @Override
    public int seedLength() {
        return real.seedLength();
    }

    @Override
    public boolean isCanonicalKey(PublicKey key) {
        return real.isCanonicalKey(key);
    }

    @Override
    public boolean verify(PublicKey key, byte[] message, Signature signature) {
        return check.test(signature);
    }

    @Override
    public Signer signer(byte[] seed) {
        return real.signer(seed);
    }
}
