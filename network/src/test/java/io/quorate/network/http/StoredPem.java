package io.quorate.network.http;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** Reads the keys and certificates that OpenSSL has written into the resources of this package. */
final class StoredPem {
    private StoredPem() {}

    static String read(String name) {
        try (InputStream in = StoredPem.class.getResourceAsStream(name + ".pem")) {
            return new String(in.readAllBytes(), StandardCharsets.US_ASCII);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
