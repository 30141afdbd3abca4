package io.quorate.crypto.signature;

import org.bouncycastle.crypto.CryptoException;
import org.bouncycastle.crypto.params.MLDSAParameters;
import org.bouncycastle.crypto.params.MLDSAPrivateKeyParameters;
import org.bouncycastle.crypto.params.MLDSAPublicKeyParameters;
import org.bouncycastle.crypto.signers.MLDSASigner;

/**
 * ML-DSA-65 (FIPS 204) by BouncyCastle: the portable implementation, and the reference for the native one. Messages are
 * signed as they are, with an empty context. This implementation signs deterministically. Thread-safe.
 *
 * <p>Each string of 1952 bytes is the only encoding of a key. The standard's decoding refuses all but one encoding of a
 * signature.
 */
final class BouncyCastleMlDsa extends KeyedScheme<MLDSAPublicKeyParameters> {
    static final String ID = "ml-dsa-65";
    private static final MLDSAParameters PARAMETERS = MLDSAParameters.ml_dsa_65;

    BouncyCastleMlDsa() {
        super(new Format(ID, 1952, 3309, 32));
    }

    @Override
    public String library() {
        return BouncyCastle.version();
    }

    @Override
    boolean isCanonicalKey(byte[] key) {
        return true;
    }

    @Override
    boolean isCanonicalSignature(byte[] signature) {
        return true;
    }

    @Override
    MLDSAPublicKeyParameters parse(PublicKey canonicalKey) {
        return new MLDSAPublicKeyParameters(PARAMETERS, canonicalKey.toBytes());
    }

    @Override
    boolean verifies(MLDSAPublicKeyParameters key, byte[] message, byte[] signature) {
        MLDSASigner verifier = new MLDSASigner();
        verifier.init(false, key);
        verifier.update(message, 0, message.length);
        return verifier.verifySignature(signature);
    }

    @Override
    Signer signerOf(byte[] seed) {
        MLDSAPrivateKeyParameters secret = new MLDSAPrivateKeyParameters(PARAMETERS, seed);
        PublicKey key = PublicKey.of(secret.getPublicKey());
        return Signer.of(key, message -> {
            MLDSASigner signer = new MLDSASigner();
            signer.init(true, secret);
            signer.update(message, 0, message.length);
            try {
                return Signature.of(signer.generateSignature());
            } catch (CryptoException e) {
                throw new IllegalStateException("cannot sign with a valid key", e);
            }
        });
    }
}
