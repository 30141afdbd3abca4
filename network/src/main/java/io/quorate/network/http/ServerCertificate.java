package io.quorate.network.http;

import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLException;

/**
 * A certificate chain with its private key, ready to serve TLS 1.3 and 1.2.
 *
 * @param chain the server's certificate, followed by its issuer and so on
 */
public record ServerCertificate(SslContext context, List<X509Certificate> chain) {
    /** Copies the list. */
    public ServerCertificate {
        chain = List.copyOf(chain);
    }

    /**
     * Parses PEM texts, which may be the same text. The dates of the certificates are not checked.
     *
     * @param chainPem the certificates of the server and of intermediate authorities, in any order
     * @throws IllegalArgumentException if they cannot be used; the message says why, and holds nothing of the key
     */
    public static ServerCertificate parse(String chainPem, String keyPem) {
        List<X509Certificate> certificates = Pem.certificates(chainPem);
        ServerKey key = Pem.key(keyPem);
        List<X509Certificate> chain = ordered(own(key, certificates), certificates);
        return new ServerCertificate(context(key.key(), chain), chain);
    }

    /** The certificate of the chain that becomes valid last. */
    public X509Certificate lastToBegin() {
        return Collections.max(chain, Comparator.comparing(X509Certificate::getNotBefore));
    }

    /** The certificate of the chain that expires first. */
    public X509Certificate firstToExpire() {
        return Collections.min(chain, Comparator.comparing(X509Certificate::getNotAfter));
    }

    private static X509Certificate own(ServerKey key, List<X509Certificate> certificates) {
        // If an authority has the same key as the server, the server's certificate is the one that issued no other.
        return certificates.stream()
                .filter(key::belongsTo)
                .min(Comparator.comparing(candidate ->
                        certificates.stream().anyMatch(other -> !other.equals(candidate) && issued(candidate, other))))
                .orElseThrow(() -> new IllegalArgumentException(
                        "the key does not belong to the certificate: use the key for which it was issued"));
    }

    private static List<X509Certificate> ordered(X509Certificate own, List<X509Certificate> certificates) {
        List<X509Certificate> chain = new ArrayList<>();
        List<X509Certificate> rest = new ArrayList<>(certificates);
        Optional<X509Certificate> next = Optional.of(own);
        while (next.isPresent()) {
            X509Certificate last = next.get();
            chain.add(last);
            rest.removeIf(last::equals);
            next = rest.stream().filter(issuer -> issued(issuer, last)).findFirst();
        }
        if (!rest.isEmpty()) {
            throw new IllegalArgumentException(
                    "the certificate of " + rest.getFirst().getSubjectX500Principal()
                            + " is not part of the chain of the key: remove it, or add the certificate of "
                            + chain.getLast().getIssuerX500Principal());
        }
        return chain;
    }

    private static boolean issued(X509Certificate issuer, X509Certificate certificate) {
        return issuer.getSubjectX500Principal().equals(certificate.getIssuerX500Principal());
    }

    private static SslContext context(PrivateKey key, List<X509Certificate> chain) {
        try {
            return SslContextBuilder.forServer(key, chain)
                    .protocols("TLSv1.3", "TLSv1.2")
                    .build();
        } catch (SSLException e) {
            throw new IllegalArgumentException("TLS cannot use them: " + e.getMessage(), e);
        }
    }
}
