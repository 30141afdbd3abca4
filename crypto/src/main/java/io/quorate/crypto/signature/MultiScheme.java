package io.quorate.crypto.signature;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Several schemes side by side: a key is of the scheme that its length names, and so are its signatures. So the
 * validators of a running chain can change from one scheme to another, each with a new key. Thread-safe.
 */
final class MultiScheme implements LibraryScheme {
    private final List<LibraryScheme> schemes;

    /** The schemes have keys of different lengths. */
    MultiScheme(List<LibraryScheme> schemes) {
        this.schemes = List.copyOf(schemes);
    }

    private Optional<LibraryScheme> of(PublicKey key) {
        for (LibraryScheme scheme : schemes) {
            if (scheme.publicKeyLength() == key.length()) {
                return Optional.of(scheme);
            }
        }
        return Optional.empty();
    }

    @Override
    public List<SignatureScheme> members() {
        return List.copyOf(schemes);
    }

    @Override
    public String library() {
        return schemes.stream().map(LibraryScheme::library).distinct().collect(Collectors.joining(", "));
    }

    @Override
    public String id() {
        return schemes.stream().map(SignatureScheme::id).collect(Collectors.joining(","));
    }

    @Override
    public int publicKeyLength() {
        return schemes.stream().mapToInt(SignatureScheme::publicKeyLength).max().orElseThrow();
    }

    @Override
    public int signatureLength() {
        return schemes.stream().mapToInt(SignatureScheme::signatureLength).max().orElseThrow();
    }

    @Override
    public int seedLength() {
        return schemes.getFirst().seedLength();
    }

    @Override
    public boolean isCanonicalKey(PublicKey key) {
        return of(key).filter(scheme -> scheme.isCanonicalKey(key)).isPresent();
    }

    @Override
    public boolean verify(PublicKey key, byte[] message, Signature signature) {
        return of(key).filter(scheme -> scheme.verify(key, message, signature)).isPresent();
    }

    @Override
    public Signer signer(byte[] seed) {
        return schemes.getFirst().signer(seed);
    }
}
