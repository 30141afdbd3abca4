package io.quorate.client;

import io.quorate.crypto.file.TextFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** The private certificate authorities that a client trusts, in place of the platform's. */
public final class Authorities {
    private static final int MAX_BYTES = 1 << 20;

    private final TrustManagerFactory trust;
    private final SSLContext context;

    private Authorities(KeyStore certificates) throws GeneralSecurityException {
        trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(certificates);
        context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
    }

    /**
     * Reads the certificates of a PEM file. A server's self-signed certificate serves as its own authority.
     *
     * @throws IOException if the file cannot be read or holds no certificate
     */
    public static Authorities read(Path file) throws IOException {
        byte[] pem = TextFile.read(file, MAX_BYTES);
        try {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (Certificate each :
                    CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(pem))) {
                store.setCertificateEntry("authority-" + store.size(), each);
            }
            if (store.size() == 0) {
                throw new CertificateException("the file is empty");
            }
            return new Authorities(store);
        } catch (GeneralSecurityException e) {
            throw new IOException("it is not a list of PEM certificates", e);
        }
    }

    /** For another HTTP or WebSocket client. */
    public TrustManagerFactory trustManagers() {
        return trust;
    }

    /** For another HTTP or WebSocket client. */
    public SSLContext context() {
        return context;
    }
}
