package io.quorate.crypto.signature;

import java.security.SecureRandom;
import java.util.Arrays;
import org.bouncycastle.crypto.AsymmetricCipherKeyPair;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.params.ParametersWithRandom;
import org.bouncycastle.crypto.prng.DigestRandomGenerator;
import org.bouncycastle.pqc.crypto.falcon.FalconKeyGenerationParameters;
import org.bouncycastle.pqc.crypto.falcon.FalconKeyPairGenerator;
import org.bouncycastle.pqc.crypto.falcon.FalconParameters;
import org.bouncycastle.pqc.crypto.falcon.FalconPrivateKeyParameters;
import org.bouncycastle.pqc.crypto.falcon.FalconPublicKeyParameters;
import org.bouncycastle.pqc.crypto.falcon.FalconSigner;

/**
 * Falcon-1024 by BouncyCastle, as submitted to the third round of NIST's competition (specification 1.2). FIPS 206 will
 * differ, so the id names the version. Thread-safe.
 *
 * <p>Keys and signatures are encoded as in sections 3.11.3 and 3.11.4 of the specification. Signatures have the padded
 * format, so all have one length.
 */
final class BouncyCastleFalcon extends KeyedScheme<FalconPublicKeyParameters> {
    static final String ID = "falcon-1024-round3";
    private static final Format FORMAT = new Format(ID, 1793, 1280, 48);
    private static final FalconParameters PARAMETERS = FalconParameters.falcon_1024;
    private static final byte KEY_HEADER = 0x0a;
    private static final byte SIGNATURE_HEADER = 0x3a;
    private static final int NONCE_BYTES = 40;
    private static final int COEFFICIENT_BITS = 14;
    private static final int MODULUS = 12_289;

    private final boolean deterministic;

    /**
     * Creates the scheme.
     *
     * @param deterministic whether signatures depend on seed and message only. Real keys need fresh randomness for
     *     each: a library that computed one signature in two ways would reveal the key
     */
    BouncyCastleFalcon(boolean deterministic) {
        super(FORMAT);
        this.deterministic = deterministic;
    }

    @Override
    public String library() {
        return BouncyCastle.version();
    }

    /** Whether all coefficients are below the modulus, which BouncyCastle checks only when it verifies. */
    @Override
    boolean isCanonicalKey(byte[] key) {
        int bits = 0;
        int bitCount = 0;
        for (int i = 1; i < key.length; i++) {
            bits = bits << Byte.SIZE | Byte.toUnsignedInt(key[i]);
            bitCount += Byte.SIZE;
            if (bitCount >= COEFFICIENT_BITS) {
                bitCount -= COEFFICIENT_BITS;
                if ((bits >>> bitCount & (1 << COEFFICIENT_BITS) - 1) >= MODULUS) {
                    return false;
                }
            }
        }
        return key[0] == KEY_HEADER;
    }

    @Override
    boolean isCanonicalSignature(byte[] signature) {
        return signature[0] == SIGNATURE_HEADER;
    }

    @Override
    FalconPublicKeyParameters parse(PublicKey canonicalKey) {
        return new FalconPublicKeyParameters(PARAMETERS, Arrays.copyOfRange(canonicalKey.toBytes(), 1, FORMAT.key()));
    }

    @Override
    boolean verifies(FalconPublicKeyParameters key, byte[] message, byte[] signature) {
        // BouncyCastle knows the format without padding only. That one never ends with a zero.
        int length = signature.length;
        while (signature[length - 1] == 0) {
            length--;
        }
        if (length <= 1 + NONCE_BYTES) {
            return false;
        }
        FalconSigner verifier = new FalconSigner();
        verifier.init(false, key);
        return verifier.verifySignature(message, Arrays.copyOf(signature, length));
    }

    @Override
    Signer signerOf(byte[] seed) {
        FalconKeyPairGenerator generator = new FalconKeyPairGenerator();
        generator.init(new FalconKeyGenerationParameters(new Seed(seed), PARAMETERS));
        AsymmetricCipherKeyPair pair = generator.generateKeyPair();
        FalconPrivateKeyParameters secret = (FalconPrivateKeyParameters) pair.getPrivate();
        byte[] encoded = new byte[FORMAT.key()];
        encoded[0] = KEY_HEADER;
        System.arraycopy(((FalconPublicKeyParameters) pair.getPublic()).getH(), 0, encoded, 1, FORMAT.key() - 1);
        PublicKey key = PublicKey.of(encoded);
        return Signer.of(key, message -> {
            FalconSigner signer = new FalconSigner();
            signer.init(
                    true, deterministic ? new ParametersWithRandom(secret, new HashedRandom(seed, message)) : secret);
            byte[] signature = signer.generateSignature(message);
            // The specification repeats the few signatures that are too long for the padded format.
            while (signature.length > FORMAT.signature()) {
                signature = signer.generateSignature(message);
            }
            return Signature.of(Arrays.copyOf(signature, FORMAT.signature()));
        });
    }

    /** Random bytes that depend on a seed and a message only. */
    private static final class HashedRandom extends SecureRandom {
        private final DigestRandomGenerator generator = new DigestRandomGenerator(new SHA256Digest());

        HashedRandom(byte[] seed, byte[] message) {
            generator.addSeedMaterial(seed);
            generator.addSeedMaterial(message);
        }

        @Override
        public void nextBytes(byte[] bytes) {
            generator.nextBytes(bytes);
        }
    }

    /** Gives the key generator its seed, for which it asks once. */
    private static final class Seed extends SecureRandom {
        private final byte[] seed;

        Seed(byte[] seed) {
            this.seed = seed;
        }

        @Override
        public void nextBytes(byte[] bytes) {
            if (bytes.length != seed.length) {
                throw new IllegalStateException("the library's key generation has changed: unexpected seed length");
            }
            System.arraycopy(seed, 0, bytes, 0, seed.length);
        }
    }
}
