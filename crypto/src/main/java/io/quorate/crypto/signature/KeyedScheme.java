package io.quorate.crypto.signature;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.Optional;

/**
 * What the implementations of all schemes share: keys, signatures and seeds have fixed lengths, and a key is checked
 * and parsed once.
 *
 * @param <K> the library's type of a parsed key
 */
abstract class KeyedScheme<K> implements LibraryScheme {
    private static final int MAX_CACHED_KEYS = 16_384;

    /** Maximum total length of the cached keys. Libraries keep a few times as much. */
    private static final int MAX_CACHED_BYTES = 4 << 20;

    private final Format format;
    private final Cache<PublicKey, Optional<K>> keys;

    /** The name of a scheme and its lengths in bytes. */
    record Format(String id, int key, int signature, int seed) {}

    KeyedScheme(Format format) {
        this.format = format;
        this.keys = Caffeine.newBuilder()
                .maximumSize(Math.min(MAX_CACHED_KEYS, MAX_CACHED_BYTES / format.key()))
                .executor(Runnable::run)
                .build();
    }

    /** Whether a key of the right length is valid and in its only encoding. */
    abstract boolean isCanonicalKey(byte[] key);

    /** Whether a signature of the right length passes the checks that are done before the library is called. */
    abstract boolean isCanonicalSignature(byte[] signature);

    /** Parses a canonical key. */
    abstract K parse(PublicKey canonicalKey);

    /** Whether a canonical signature is valid. Never throws. */
    abstract boolean verifies(K key, byte[] message, byte[] signature);

    /** Creates the signer for a seed of the right length, which it may keep. */
    abstract Signer signerOf(byte[] seed);

    final Format format() {
        return format;
    }

    @Override
    public final String id() {
        return format.id();
    }

    @Override
    public final int publicKeyLength() {
        return format.key();
    }

    @Override
    public final int signatureLength() {
        return format.signature();
    }

    @Override
    public final int seedLength() {
        return format.seed();
    }

    @Override
    public final boolean isCanonicalKey(PublicKey key) {
        return parsed(key).isPresent();
    }

    @Override
    public final boolean verify(PublicKey key, byte[] message, Signature signature) {
        if (signature.length() != format.signature()) {
            return false;
        }
        byte[] bytes = signature.toBytes();
        return isCanonicalSignature(bytes)
                && parsed(key)
                        .filter(parsed -> verifies(parsed, message, bytes))
                        .isPresent();
    }

    @Override
    public final Signer signer(byte[] seed) {
        if (seed.length != format.seed()) {
            throw new IllegalArgumentException(
                    "a seed of " + format.id() + " has " + format.seed() + " bytes, not " + seed.length);
        }
        return signerOf(seed.clone());
    }

    // ledger.md, Transactions: a sender's key is canonical and of full order
    private Optional<K> parsed(PublicKey key) {
        if (key.length() != format.key()) {
            return Optional.empty();
        }
        return keys.get(
                key, unknown -> isCanonicalKey(unknown.toBytes()) ? Optional.of(parse(unknown)) : Optional.empty());
    }
}
