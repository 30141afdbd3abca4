package io.quorate.crypto.keystore;

import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Publicly known keys for development chains. A node refuses them on any other chain (validators.md, Keys).
 *
 * <p>Each seed is the SHA-256 hash of the text {@code quorate development key: NAME PURPOSE}, such as {@code quorate
 * development key: alice node}. For the consensus key, PURPOSE is the word {@code validator}. Longer seeds go on with
 * the hashes of this text followed by {@code  2}, {@code  3} and so on. Node keys are always of Ed25519.
 */
public enum DevelopmentKeys {
    ALICE,
    BOB,
    CHARLIE,
    DAVE,
    EVE,
    FERDIE;

    /** The addresses of the keys, by the scheme of votes. */
    private static final ConcurrentMap<String, Set<PublicKey>> KNOWN = new ConcurrentHashMap<>();

    /** The name on the command line, such as {@code alice}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    public KeyEntry node() {
        return key(KeyPurpose.NODE);
    }

    /** The consensus key on chains that vote with Ed25519. */
    public KeyEntry consensus() {
        return key(KeyPurpose.CONSENSUS);
    }

    /** The consensus key on chains that vote with this scheme. */
    public KeyEntry consensus(SignatureScheme votes) {
        return key(KeyPurpose.CONSENSUS, votes);
    }

    public KeyEntry operator() {
        return key(KeyPurpose.INSTANCE);
    }

    /** The operator key on chains that vote with this scheme. */
    public KeyEntry operator(SignatureScheme votes) {
        return key(KeyPurpose.INSTANCE, votes.newest());
    }

    /** The owner key on chains that vote with Ed25519. Its address names the member's account. */
    public KeyEntry owner() {
        return key(KeyPurpose.OWNER);
    }

    /** The owner key on chains that vote with this scheme. */
    public KeyEntry owner(SignatureScheme votes) {
        return key(KeyPurpose.OWNER, votes.newest());
    }

    public KeyEntry key(KeyPurpose purpose) {
        return key(purpose, SignatureSchemes.ed25519());
    }

    private KeyEntry key(KeyPurpose purpose, SignatureScheme scheme) {
        String text = "quorate development key: " + id() + " "
                + (purpose == KeyPurpose.CONSENSUS ? "validator" : purpose.id());
        ByteBuffer seed = ByteBuffer.allocate(scheme.seedLength());
        for (int part = 1; seed.hasRemaining(); part++) {
            byte[] hash = Sha256.hash((part == 1 ? text : text + " " + part).getBytes(StandardCharsets.US_ASCII))
                    .toBytes();
            seed.put(hash, 0, Math.min(hash.length, seed.remaining()));
        }
        return KeyEntry.of(purpose, scheme, seed.array());
    }

    public static Optional<DevelopmentKeys> byName(String name) {
        return Stream.of(values()).filter(keys -> keys.id().equals(name)).findFirst();
    }

    /** Whether a key is one of the publicly known keys of a chain that votes with this scheme. */
    public static boolean isDevelopmentKey(SignatureScheme votes, PublicKey key) {
        return KNOWN.computeIfAbsent(votes.id(), _ -> publicKeys(votes)).contains(key.address());
    }

    private static Set<PublicKey> publicKeys(SignatureScheme votes) {
        return Stream.of(values())
                .flatMap(keys -> Stream.concat(
                        votes.members().stream()
                                .flatMap(one -> Stream.of(keys.consensus(one), keys.operator(one), keys.owner(one))),
                        Arrays.stream(KeyPurpose.values()).map(keys::key)))
                .map(entry -> entry.publicKey().address())
                .collect(Collectors.toSet());
    }
}
