package io.quorate.network.http;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;

/** A server's private key, of one of the two types that browsers accept. */
final class ServerKey {
    private static final byte[] MESSAGE = "quorate key check".getBytes(StandardCharsets.US_ASCII);

    private final PrivateKey key;
    private final String signatureAlgorithm;
    private final byte[] signature;

    private ServerKey(PrivateKeyInfo info, String keyAlgorithm, String signatureAlgorithm) {
        this.signatureAlgorithm = signatureAlgorithm;
        try {
            key = KeyFactory.getInstance(keyAlgorithm).generatePrivate(new PKCS8EncodedKeySpec(info.getEncoded()));
            Signature signer = Signature.getInstance(signatureAlgorithm);
            signer.initSign(key);
            signer.update(MESSAGE);
            signature = signer.sign();
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalArgumentException(
                    "the key is damaged or of an unsupported kind: use RSA, or EC on P-256, P-384 or P-521", e);
        }
    }

    /** @throws IllegalArgumentException if the key is of another type, or cannot sign */
    static ServerKey of(PrivateKeyInfo info) {
        ASN1ObjectIdentifier type = info.getPrivateKeyAlgorithm().getAlgorithm();
        if (type.equals(PKCSObjectIdentifiers.rsaEncryption)) {
            return new ServerKey(info, "RSA", "SHA256withRSA");
        }
        if (type.equals(X9ObjectIdentifiers.id_ecPublicKey)) {
            return new ServerKey(info, "EC", "SHA256withECDSA");
        }
        throw new IllegalArgumentException("the key is of an unsupported type: use RSA or EC");
    }

    PrivateKey key() {
        return key;
    }

    /** Whether the certificate was issued for this key. With another certificate, every handshake would fail. */
    boolean belongsTo(X509Certificate certificate) {
        try {
            Signature verifier = Signature.getInstance(signatureAlgorithm);
            verifier.initVerify(certificate.getPublicKey());
            verifier.update(MESSAGE);
            return verifier.verify(signature);
        } catch (GeneralSecurityException e) {
            return false; // the certificate's key is of another type or size
        }
    }
}
