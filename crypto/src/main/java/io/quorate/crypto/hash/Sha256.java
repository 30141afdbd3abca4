package io.quorate.crypto.hash;

import io.quorate.crypto.provider.CorrettoProvider;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.security.DigestException;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.util.Optional;

/**
 * SHA-256 (FIPS 180-4). The JDK's implementation is the fastest for short inputs, but only with the optimizing
 * compiler. Without that compiler it is six times slower than the native provider, which is then used where it loads.
 * Thread-safe.
 */
public final class Sha256 {
    private static final String ALGORITHM = "SHA-256";
    private static final boolean OPTIMIZED =
            !System.getProperty("java.vm.info", "").contains("emulated-client");
    private static final ThreadLocal<MessageDigest> DIGEST = ThreadLocal.withInitial(
            () -> OPTIMIZED ? jdkDigest() : nativeDigest().orElseGet(Sha256::jdkDigest));

    private Sha256() {}

    /** Hashes the concatenation of the parts. */
    public static Hash hash(byte[]... parts) {
        MessageDigest digest = DIGEST.get();
        digest.reset();
        for (byte[] part : parts) {
            digest.update(part);
        }
        return Hash.wrap(digest.digest());
    }

    /** Hashes a tag and all that a buffer has left. */
    public static Hash hash(byte[] tag, ByteBuffer content) {
        MessageDigest digest = DIGEST.get();
        digest.reset();
        digest.update(tag);
        digest.update(content);
        return Hash.wrap(digest.digest());
    }

    /** Hashes all that a stream has left, without holding it in memory. */
    public static Hash hash(InputStream in) throws IOException {
        MessageDigest digest = DIGEST.get();
        digest.reset();
        in.transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), digest));
        return Hash.wrap(digest.digest());
    }

    /** Hashes the input, and writes the 32 bytes into an array at an offset. */
    public static void hashInto(byte[] input, byte[] out, int offset) {
        MessageDigest digest = DIGEST.get();
        digest.reset();
        digest.update(input);
        try {
            digest.digest(out, offset, Hash.SIZE);
        } catch (DigestException e) {
            throw new IllegalStateException("cannot write the digest", e);
        }
    }

    static Optional<MessageDigest> nativeDigest() {
        Optional<Provider> provider = CorrettoProvider.get();
        if (provider.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(MessageDigest.getInstance(ALGORITHM, provider.get()));
        } catch (NoSuchAlgorithmException e) {
            return Optional.empty();
        }
    }

    static MessageDigest jdkDigest() {
        try {
            return MessageDigest.getInstance(ALGORITHM);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("the Java platform has no SHA-256", e);
        }
    }
}
