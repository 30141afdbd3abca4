package io.quorate.api.module.runtime;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;

/** Stands in for the search for a hash function, whose outcome would depend on a node's security providers. Stateless. */
public final class Digests {
    private static final List<String> ALGORITHMS = List.of("SHA-256", "SHA-384", "SHA-512", "SHA3-256", "SHA3-512");

    private Digests() {}

    public static MessageDigest getInstance(String algorithm) throws NoSuchAlgorithmException {
        if (!ALGORITHMS.contains(algorithm)) {
            throw new NoSuchAlgorithmException("a module has only the hash functions " + ALGORITHMS);
        }
        return MessageDigest.getInstance(algorithm);
    }
}
