package io.quorate.crypto.encryption;

import java.security.GeneralSecurityException;
import javax.crypto.KDF;
import javax.crypto.spec.HKDFParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.util.Arrays;

/** HKDF with SHA-256 (RFC 5869). Thread-safe. */
public final class Hkdf {

    private static final ThreadLocal<KDF> HKDF = ThreadLocal.withInitial(() -> {
        try {
            return KDF.getInstance("HKDF-SHA256");
        } catch (GeneralSecurityException e) {
            throw unavailable(e);
        }
    });

    private Hkdf() {}

    /**
     * The step Expand.
     *
     * @param key at least 32 bytes that are uniformly random
     * @param info is concatenated
     */
    public static byte[] expand(byte[] key, int length, byte[]... info) {
        try {
            return HKDF.get()
                    .deriveData(HKDFParameterSpec.expandOnly(
                            new SecretKeySpec(key, "Generic"), Arrays.concatenate(info), length));
        } catch (GeneralSecurityException e) {
            throw unavailable(e);
        }
    }

    private static IllegalStateException unavailable(GeneralSecurityException cause) {
        return new IllegalStateException("the Java platform has no HKDF-SHA256", cause);
    }
}
