package io.quorate.simulator.scheme;

import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.Signer;
import java.nio.charset.StandardCharsets;

/** Keys that are derived from names, and so are the same in every run. */
public final class NamedKeys {
    private NamedKeys() {}

    /** The signer whose seed repeats the hash of a name. */
    public static Signer signer(SignatureScheme scheme, String name) {
        byte[] hash = Sha256.hash(name.getBytes(StandardCharsets.UTF_8)).toBytes();
        byte[] seed = new byte[scheme.seedLength()];
        for (int i = 0; i < seed.length; i++) {
            seed[i] = hash[i % hash.length];
        }
        return scheme.signer(seed);
    }
}
