package io.quorate.node.rpc.methods;

import io.quorate.chain.module.Names;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.keystore.KeyEntry;
import io.quorate.crypto.keystore.KeyPurpose;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.crypto.keystore.KeystoreException;
import io.quorate.crypto.keystore.Passphrase;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.Signer;
import io.quorate.node.health.Headroom;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The keys that the node signs with for its callers: those of the instances registered here, and the node's
 * operator key. An instance may get new keys, so the name of each key file also has a hash of the key, and the chain
 * says which one counts. Thread-safe.
 */
public final class InstanceKeys {
    /** The subdirectory of the node's keystore that has these keys. */
    public static final String DIRECTORY = "instances";

    private static final int LOCKS = 64;
    private static final int HASH_DIGITS = 16;

    /** What the name of a key file has room for beside the hash. */
    private static final int NAME_CHARACTERS = 47;

    private final Keystore keystore;
    private final Optional<Passphrase> passphrase;
    private final Signer operator;
    private final SignatureScheme scheme;
    private final int limit;
    private final SecureRandom random = new SecureRandom();
    private final Map<String, Signer> loaded = new ConcurrentHashMap<>();

    /** The key that was last created for an instance, so that the retry of a registration creates no further one. */
    private final Map<String, Signer> latest = new ConcurrentHashMap<>();

    private final AtomicInteger stored;
    /** Striped by the name of the file: decrypting one is slow, and should not block the keys of other instances. */
    private final List<Object> reading =
            Stream.generate(Object::new).limit(LOCKS).toList();

    /** Striped by the name of the instance. */
    private final List<Object> creating =
            Stream.generate(Object::new).limit(LOCKS).toList();

    /**
     * Uses a keystore that contains only instance keys, and the operator keys of adopted members.
     *
     * @param passphrase encrypts the keys; empty only on a development chain
     * @param operator the node's operator key
     * @param scheme of new keys
     * @param limit maximum number of keys
     * @throws KeystoreException if the keystore cannot be read
     */
    public InstanceKeys(
            Keystore keystore, Optional<Passphrase> passphrase, Signer operator, SignatureScheme scheme, int limit) {
        this.keystore = keystore;
        this.passphrase = passphrase;
        this.operator = operator;
        this.scheme = scheme;
        this.limit = limit;
        this.stored = new AtomicInteger(keystore.list().size());
    }

    /** The node's operator key, for operations that are not signed by an instance. */
    public Signer operator() {
        return operator;
    }

    /**
     * The operator key that signs for a full name: the one that this node has for the name's member, if it has adopted
     * that member (membership.md, Replace a tombstoned validator), and otherwise its own. Slow when it first decrypts a key.
     *
     * @throws KeystoreException if the file cannot be read
     */
    public Signer operatorFor(String name) {
        return Names.member(name)
                .map(InstanceKeys::adoptedKeyName)
                .flatMap(this::load)
                .orElse(operator);
    }

    /** The name of the operator key of an adopted member. No instance's key has such a name. */
    public static String adoptedKeyName(String member) {
        return "operator-"
                + Sha256.hash(member.getBytes(StandardCharsets.UTF_8)).toHex().substring(0, HASH_DIGITS);
    }

    /** The room for further keys. */
    public Headroom headroom() {
        return Headroom.of(
                "stored_instance_keys",
                "this node's store of instance keys",
                (long) limit - stored.get(),
                limit,
                "places",
                "let new instances keep their own keys, or register them at another node");
    }

    /**
     * This key of an instance, if this node has it.
     *
     * @throws KeystoreException if the file cannot be read
     */
    public Optional<Signer> find(String instance, PublicKey key) {
        return load(fileName(instance, key));
    }

    private Optional<Signer> load(String file) {
        return Optional.ofNullable(loaded.get(file)).or(() -> read(file));
    }

    static String fileName(String instance, PublicKey key) {
        String name = Names.local(instance);
        return name.substring(0, Math.min(name.length(), NAME_CHARACTERS)) + "."
                + Sha256.hash(key.address().toBytes()).toHex().substring(0, HASH_DIGITS);
    }

    /**
     * A durably stored key for an instance that the chain does not know yet. Empty if the maximum number of keys is
     * reached.
     *
     * @throws KeystoreException if the file cannot be written
     */
    Optional<Signer> unregistered(String instance, Predicate<PublicKey> isUnknown) {
        synchronized (lockOf(creating, instance)) {
            Optional<Signer> key = Optional.ofNullable(latest.get(instance))
                    .filter(signer -> isUnknown.test(signer.publicKey()))
                    .or(() -> create(instance));
            key.ifPresent(signer -> latest.put(instance, signer));
            return key;
        }
    }

    private Optional<Signer> read(String file) {
        synchronized (lockOf(reading, file)) {
            Optional<Signer> known = Optional.ofNullable(loaded.get(file));
            if (known.isPresent()) {
                return known;
            }
            Optional<Signer> read = keystore.load(file, passphrase).map(KeyEntry::signer);
            read.ifPresent(signer -> loaded.put(file, signer));
            return read;
        }
    }

    private static Object lockOf(List<Object> locks, String name) {
        return locks.get(Math.floorMod(name.hashCode(), LOCKS));
    }

    private Optional<Signer> create(String instance) {
        if (stored.incrementAndGet() > limit) {
            stored.decrementAndGet();
            return Optional.empty();
        }
        KeyEntry entry = KeyEntry.generate(KeyPurpose.INSTANCE, scheme, random);
        String name = fileName(instance, entry.publicKey());
        try {
            keystore.store(name, entry, passphrase);
        } catch (KeystoreException e) {
            stored.decrementAndGet();
            throw e;
        }
        loaded.put(name, entry.signer());
        return Optional.of(entry.signer());
    }
}
