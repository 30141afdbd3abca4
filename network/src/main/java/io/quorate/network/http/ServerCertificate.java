package io.quorate.network.http;

import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bouncycastle.util.encoders.DecoderException;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemReader;

/** A certificate chain with its private key, ready to serve TLS 1.3 and 1.2. */
public record ServerCertificate(SslContext context, Instant expiry) {
    /** The kinds of key that browsers accept, each with an algorithm that can check a pair. */
    private static final Map<String, String> SIGNATURES = Map.of("RSA", "SHA256withRSA", "EC", "SHA256withECDSA");

    /**
     * Parses PEM texts.
     *
     * @param chainPem the server's certificate first, then those of intermediate authorities
     * @throws IllegalArgumentException if they cannot be used; the message says why, and holds nothing of the key
     */
    public static ServerCertificate parse(String chainPem, String keyPem) {
        try {
            List<X509Certificate> chain = certificates(chainPem);
            X509Certificate own = chain.get(0);
            SslContext context = SslContextBuilder.forServer(keyOf(own.getPublicKey(), keyPem), chain)
                    .protocols("TLSv1.3", "TLSv1.2")
                    .build();
            return new ServerCertificate(context, own.getNotAfter().toInstant());
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalArgumentException("TLS cannot use them: " + e.getMessage(), e);
        }
    }

    private static List<X509Certificate> certificates(String pem) throws CertificateException {
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        List<X509Certificate> chain = new ArrayList<>();
        for (byte[] encoded : blocks(pem, "CERTIFICATE")) {
            chain.add((X509Certificate) factory.generateCertificate(new ByteArrayInputStream(encoded)));
        }
        if (chain.isEmpty()) {
            throw new IllegalArgumentException("the certificate file has no PEM block \"CERTIFICATE\"");
        }
        return chain;
    }

    private static PrivateKey keyOf(PublicKey certified, String pem) throws GeneralSecurityException {
        String algorithm = Optional.ofNullable(SIGNATURES.get(certified.getAlgorithm()))
                .orElseThrow(() -> new IllegalArgumentException(
                        "the certificate is for a key of type " + certified.getAlgorithm() + ": use RSA or EC"));
        byte[] encoded = blocks(pem, "PRIVATE KEY").stream()
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("the key file has no PEM block \"PRIVATE KEY\":"
                        + " convert the key to unencrypted PKCS #8 with openssl pkey -in OLD -out NEW"));
        String mismatch = "the key does not belong to the first certificate";
        PrivateKey key;
        try {
            key = KeyFactory.getInstance(certified.getAlgorithm()).generatePrivate(new PKCS8EncodedKeySpec(encoded));
        } catch (InvalidKeySpecException e) {
            throw new IllegalArgumentException(mismatch, e);
        }
        if (!isPair(key, certified, algorithm)) {
            throw new IllegalArgumentException(mismatch);
        }
        return key;
    }

    /** A renewal replaces two files, one after the other. In between, every handshake would fail. */
    private static boolean isPair(PrivateKey key, PublicKey certified, String algorithm)
            throws GeneralSecurityException {
        byte[] message = "quorate key check".getBytes(StandardCharsets.US_ASCII);
        Signature signer = Signature.getInstance(algorithm);
        signer.initSign(key);
        signer.update(message);
        Signature verifier = Signature.getInstance(algorithm);
        verifier.initVerify(certified);
        verifier.update(message);
        return verifier.verify(signer.sign());
    }

    private static List<byte[]> blocks(String pem, String type) {
        List<byte[]> found = new ArrayList<>();
        try (PemReader reader = new PemReader(new StringReader(pem))) {
            for (PemObject block = reader.readPemObject(); block != null; block = reader.readPemObject()) {
                if (block.getType().equals(type)) {
                    found.add(block.getContent());
                }
            }
        } catch (IOException | DecoderException e) {
            throw new IllegalArgumentException("a PEM block is incomplete or damaged", e);
        }
        return found;
    }
}
