package io.quorate.client;

import io.quorate.crypto.file.TextFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * The private certificate authorities that a client trusts, in place of the platform's. Their file is read again for
 * each new connection, so that it can be replaced while a program runs. Thread-safe.
 */
public final class Authorities {
    private static final int MAX_BYTES = 1 << 20;

    private final Path file;
    private volatile Loaded last;

    private record Loaded(ByteBuffer pem, TrustManagerFactory trust, SSLContext context) {}

    private Authorities(Path file, Loaded first) {
        this.file = file;
        this.last = first;
    }

    /**
     * Reads the certificates of a PEM file. A server's self-signed certificate serves as its own authority.
     *
     * @throws IOException if the file cannot be read or holds no certificate
     */
    public static Authorities read(Path file) throws IOException {
        return new Authorities(file, load(TextFile.read(file, MAX_BYTES)));
    }

    private Loaded current() {
        // A pipe can be read only once.
        if (Files.isRegularFile(file)) {
            try {
                byte[] pem = TextFile.read(file, MAX_BYTES);
                if (!last.pem().equals(ByteBuffer.wrap(pem))) {
                    last = load(pem);
                }
            } catch (IOException e) {
                return last; // it is being replaced
            }
        }
        return last;
    }

    private static Loaded load(byte[] pem) throws IOException {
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
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return new Loaded(ByteBuffer.wrap(pem), trust, context);
        } catch (GeneralSecurityException e) {
            throw new IOException("it is not a list of PEM certificates", e);
        }
    }

    /** What the file holds now, for another HTTP or WebSocket client. */
    public SSLContext context() {
        return current().context();
    }
}
