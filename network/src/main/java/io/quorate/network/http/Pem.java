package io.quorate.network.http;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.pkcs.RSAPrivateKey;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.util.encoders.DecoderException;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemReader;

/**
 * Reads the certificates or the private key of a PEM text, and ignores its other blocks. Each method throws an {@link
 * IllegalArgumentException} whose message is for the operator and holds nothing of a key.
 */
final class Pem {
    private static final String PKCS_8 = "PRIVATE KEY";
    private static final String PKCS_1 = "RSA PRIVATE KEY";
    private static final String SEC_1 = "EC PRIVATE KEY";
    private static final String ENCRYPTED_PKCS_8 = "ENCRYPTED PRIVATE KEY";

    private Pem() {}

    /** At least one certificate, in the order of the text. */
    static List<X509Certificate> certificates(String pem) {
        List<X509Certificate> certificates = new ArrayList<>();
        for (PemObject block : blocks(pem, "certificate")) {
            if (block.getType().equals("CERTIFICATE")) {
                certificates.add(certificate(block));
            }
        }
        if (certificates.isEmpty()) {
            throw new IllegalArgumentException("the certificate file has no PEM block \"CERTIFICATE\"");
        }
        return certificates;
    }

    private static X509Certificate certificate(PemObject block) {
        try {
            return (X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(block.getContent()));
        } catch (CertificateException e) {
            throw new IllegalArgumentException("a certificate is damaged: " + e.getMessage(), e);
        }
    }

    /** The first private key of the text. */
    static ServerKey key(String pem) {
        PemObject block = blocks(pem, "key").stream()
                .filter(each -> each.getType().endsWith(PKCS_8))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("the key file has no private key in PEM format"));
        // In the two older formats, only encryption adds headers to a block.
        if (block.getType().equals(ENCRYPTED_PKCS_8) || !block.getHeaders().isEmpty()) {
            throw new IllegalArgumentException("the key is encrypted: decrypt it with openssl pkey -in OLD -out NEW");
        }
        if (!List.of(PKCS_8, PKCS_1, SEC_1).contains(block.getType())) {
            throw new IllegalArgumentException(
                    "the key is in an unsupported format: use an RSA or EC key in PKCS #8, PKCS #1 or SEC 1 format");
        }
        return ServerKey.of(asPkcs8(block));
    }

    private static PrivateKeyInfo asPkcs8(PemObject block) {
        try {
            return switch (block.getType()) {
                case PKCS_1 ->
                    new PrivateKeyInfo(
                            new AlgorithmIdentifier(PKCSObjectIdentifiers.rsaEncryption, DERNull.INSTANCE),
                            RSAPrivateKey.getInstance(block.getContent()));
                case SEC_1 -> {
                    ECPrivateKey key = ECPrivateKey.getInstance(block.getContent());
                    yield new PrivateKeyInfo(
                            new AlgorithmIdentifier(X9ObjectIdentifiers.id_ecPublicKey, key.getParametersObject()),
                            key);
                }
                default -> PrivateKeyInfo.getInstance(block.getContent());
            };
        } catch (IOException | RuntimeException e) {
            // Bouncy Castle reports a structure of another kind with several types of unchecked exception.
            throw new IllegalArgumentException(
                    "the key is damaged, or is not in the format that its PEM label names", e);
        }
    }

    private static List<PemObject> blocks(String pem, String file) {
        List<PemObject> blocks = new ArrayList<>();
        try (PemReader reader = new PemReader(new StringReader(pem))) {
            for (PemObject block = reader.readPemObject(); block != null; block = reader.readPemObject()) {
                blocks.add(block);
            }
        } catch (IOException | DecoderException e) {
            throw new IllegalArgumentException("a PEM block of the " + file + " file is incomplete or damaged", e);
        }
        return blocks;
    }
}
