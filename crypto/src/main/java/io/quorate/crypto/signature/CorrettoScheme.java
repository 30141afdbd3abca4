package io.quorate.crypto.signature;

import io.quorate.crypto.provider.CorrettoProvider;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.HexFormat;
import java.util.Optional;

/**
 * A scheme by the Amazon Corretto Crypto Provider, see {@link CorrettoProvider}. Its checks of encodings, and the cases
 * that the provider can't handle, are BouncyCastle's. Thread-safe.
 */
final class CorrettoScheme extends KeyedScheme<CorrettoScheme.Key> {
    /** The provider has a limit on the length of messages. BouncyCastle handles longer ones. */
    private static final int MAX_NATIVE_MESSAGE_BYTES = 1 << 18;

    /**
     * The name of an algorithm and the DER of its keys, in hexadecimal digits.
     *
     * @param publicKey what precedes the public key in its X.509 encoding
     * @param seed what precedes the seed in its PKCS #8 encoding
     */
    private record Algorithm(String name, String publicKey, String seed) {
        /** RFC 8410. */
        static final Algorithm ED25519 =
                new Algorithm("Ed25519", "302a300506032b6570032100", "302e020100300506032b657004220420");

        /** RFC 9881. */
        static final Algorithm ML_DSA = new Algorithm(
                "ML-DSA",
                "308207b2300b0609608648016503040312038207a100",
                "3034020100300b060960864801650304031204228020");
    }

    private final Algorithm algorithm;
    private final Provider provider;
    private final KeyFactory keyFactory;
    /**
     * One verifier per thread. Reusing it frees the native memory of the previous key immediately instead of at garbage
     * collection.
     */
    private final ThreadLocal<java.security.Signature> verifiers;

    private final KeyedScheme<?> reference;

    /** A key parsed by the provider, with its bytes for the cases that BouncyCastle handles. */
    record Key(java.security.PublicKey parsed, PublicKey bytes) {}

    private CorrettoScheme(Algorithm algorithm, Provider provider, KeyFactory keyFactory, KeyedScheme<?> reference) {
        super(reference.format());
        this.algorithm = algorithm;
        this.provider = provider;
        this.keyFactory = keyFactory;
        this.reference = reference;
        this.verifiers = ThreadLocal.withInitial(this::signature);
    }

    /** Ed25519, if the native library loads on this machine and passes a self-test. */
    static Optional<CorrettoScheme> ed25519(BouncyCastleEd25519 reference) {
        return load(Algorithm.ED25519, reference);
    }

    /** ML-DSA-65, if the native library loads on this machine and passes a self-test. */
    static Optional<CorrettoScheme> mlDsa(BouncyCastleMlDsa reference) {
        return load(Algorithm.ML_DSA, reference);
    }

    private static Optional<CorrettoScheme> load(Algorithm algorithm, KeyedScheme<?> reference) {
        Optional<Provider> provider = CorrettoProvider.get();
        if (provider.isEmpty()) {
            return Optional.empty();
        }
        try {
            CorrettoScheme scheme = new CorrettoScheme(
                    algorithm, provider.get(), KeyFactory.getInstance(algorithm.name(), provider.get()), reference);
            return scheme.passesSelfTest() ? Optional.of(scheme) : Optional.empty();
        } catch (GeneralSecurityException | RuntimeException | LinkageError e) {
            // BouncyCastle is used instead; SignatureSchemes.library() says so.
            return Optional.empty();
        }
    }

    @Override
    public String library() {
        return "ACCP " + provider.getVersionStr();
    }

    @Override
    boolean isCanonicalKey(byte[] key) {
        return reference.isCanonicalKey(key);
    }

    @Override
    boolean isCanonicalSignature(byte[] signature) {
        return reference.isCanonicalSignature(signature);
    }

    @Override
    Key parse(PublicKey canonicalKey) {
        try {
            return new Key(
                    keyFactory.generatePublic(
                            new X509EncodedKeySpec(encoded(algorithm.publicKey(), canonicalKey.toBytes()))),
                    canonicalKey);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot parse a valid key", e);
        }
    }

    @Override
    boolean verifies(Key key, byte[] message, byte[] signature) {
        if (message.length > MAX_NATIVE_MESSAGE_BYTES) {
            return reference.verify(key.bytes(), message, Signature.of(signature));
        }
        java.security.Signature verifier = verifiers.get();
        try {
            verifier.initVerify(key.parsed());
            verifier.update(message);
            return verifier.verify(signature);
        } catch (GeneralSecurityException e) {
            // An error of the native library is not a verdict: ask BouncyCastle.
            verifiers.remove();
            return reference.verify(key.bytes(), message, Signature.of(signature));
        }
    }

    @Override
    Signer signerOf(byte[] seed) {
        try {
            return new CorrettoSigner(
                    keyFactory.generatePrivate(new PKCS8EncodedKeySpec(encoded(algorithm.seed(), seed))),
                    reference.signerOf(seed));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot parse a seed of the right length", e);
        }
    }

    private boolean passesSelfTest() {
        byte[] seed = new byte[seedLength()];
        Signer signer = signer(seed);
        Signer expected = reference.signer(seed);
        byte[] message = algorithm.name().getBytes(StandardCharsets.US_ASCII);
        Signature good = signer.sign(message);
        byte[] bad = good.toBytes();
        bad[0] ^= 1;
        return signer.publicKey().equals(expected.publicKey())
                && reference.verify(expected.publicKey(), message, good)
                && verify(expected.publicKey(), message, expected.sign(message))
                && !verify(expected.publicKey(), message, Signature.of(bad));
    }

    private java.security.Signature signature() {
        try {
            return java.security.Signature.getInstance(algorithm.name(), provider);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("the native library no longer supports " + algorithm.name(), e);
        }
    }

    private static byte[] encoded(String prefix, byte[] key) {
        return HexFormat.of().parseHex(prefix + HexFormat.of().formatHex(key));
    }

    /** Signs natively. Initializing a signature object with a key is expensive, so each thread keeps its own. */
    private final class CorrettoSigner implements Signer {
        private final Signer reference;
        private final ThreadLocal<java.security.Signature> signatures;

        CorrettoSigner(PrivateKey key, Signer reference) {
            this.reference = reference;
            this.signatures = ThreadLocal.withInitial(() -> {
                try {
                    java.security.Signature signature = signature();
                    signature.initSign(key);
                    return signature;
                } catch (GeneralSecurityException e) {
                    throw new IllegalStateException("the native library refuses a valid key", e);
                }
            });
        }

        @Override
        public PublicKey publicKey() {
            return reference.publicKey();
        }

        @Override
        public Signature sign(byte[] message) {
            if (message.length > MAX_NATIVE_MESSAGE_BYTES) {
                return reference.sign(message);
            }
            java.security.Signature signature = signatures.get();
            try {
                signature.update(message);
                return Signature.of(signature.sign());
            } catch (GeneralSecurityException e) {
                signatures.remove(); // its buffer may hold a part of this message
                return reference.sign(message);
            }
        }
    }
}
