package io.quorate.crypto.ssh;

import io.quorate.crypto.hash.Sha256;
import java.math.BigInteger;
import java.util.Optional;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.params.ECDomainParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.signers.ECDSASigner;

/** ECDSA with the curve P-256 and SHA-256 (FIPS 186-5), by BouncyCastle. Thread-safe. */
final class P256 {
    /** The length of an uncompressed point. */
    static final int POINT_BYTES = 65;

    /** The first byte of an uncompressed point. */
    static final byte UNCOMPRESSED = 4;

    private static final ECDomainParameters DOMAIN = new ECDomainParameters(CustomNamedCurves.getByName("secp256r1"));

    private P256() {}

    static boolean isOnCurve(byte[] point) {
        return decode(point).isPresent();
    }

    /** Accepts both {@code s} and its negation, because OpenSSH and security keys produce both. */
    static boolean verifies(byte[] point, byte[] message, BigInteger r, BigInteger s) {
        Optional<ECPublicKeyParameters> key = decode(point);
        if (key.isEmpty()) {
            return false;
        }
        ECDSASigner verifier = new ECDSASigner();
        verifier.init(false, key.get());
        return verifier.verifySignature(Sha256.hash(message).toBytes(), r, s);
    }

    private static Optional<ECPublicKeyParameters> decode(byte[] point) {
        try {
            return Optional.of(new ECPublicKeyParameters(DOMAIN.getCurve().decodePoint(point), DOMAIN));
        } catch (IllegalArgumentException notOnTheCurve) {
            return Optional.empty();
        }
    }
}
