package io.quorate.node.rpc.builtin;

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
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The keys that the node signs with for its callers: those of the instances registered here, and the node's
 * operator key. A guest's key is stored under the instance's id. A member's instance may get new keys, so the name of each
 * also has a hash of the key, and the chain says which one counts. Thread-safe.
 */
public final class InstanceKeys {
    private static final int LOCKS = 64;
    private static final int HASH_DIGITS = 16;

    /** What the name of a key file has room for beside the hash. */
    private static final int NAME_CHARACTERS = 47;

    private final Keystore keystore;
    private final Optional<Passphrase> passphrase;
    private final Signer account;
    private final SignatureScheme scheme;
    private final int limit;
    private final SecureRandom random = new SecureRandom();
    private final Map<String, Signer> loaded = new ConcurrentHashMap<>();

    /** The key that was last created for a member's instance, so that the retry of a registration creates no further one. */
    private final Map<String, Signer> latest = new ConcurrentHashMap<>();

    private final AtomicInteger stored;
    /** Locks striped by instance id: decrypting a key file is slow and should not block the keys of other instances. */
    private final List<Object> locks = Stream.generate(Object::new).limit(LOCKS).toList();

    /**
     * Uses a keystore that contains only instance keys.
     *
     * @param passphrase encrypts the keys; empty only on a development chain
     * @param account the node's operator key
     * @param scheme of new keys
     * @param limit maximum number of keys
     * @throws KeystoreException if the keystore cannot be read
     */
    public InstanceKeys(
            Keystore keystore, Optional<Passphrase> passphrase, Signer account, SignatureScheme scheme, int limit) {
        this.keystore = keystore;
        this.passphrase = passphrase;
        this.account = account;
        this.scheme = scheme;
        this.limit = limit;
        this.stored = new AtomicInteger(keystore.list().size());
    }

    /** The node's operator key, for operations that are not signed by an instance. */
    public Signer account() {
        return account;
    }

    /**
     * The key of a guest's instance, if this node has it.
     *
     * @throws KeystoreException if the file cannot be read
     */
    Optional<Signer> find(String instance) {
        Optional<Signer> known = Optional.ofNullable(loaded.get(instance));
        return known.isPresent() ? known : read(instance);
    }

    /** This key of a member's instance, if this node has it. */
    Optional<Signer> find(String instance, PublicKey key) {
        return find(fileName(instance, key));
    }

    private static String fileName(String instance, PublicKey key) {
        String name = Names.local(instance);
        return name.substring(0, Math.min(name.length(), NAME_CHARACTERS)) + "."
                + Sha256.hash(key.address().toBytes()).toHex().substring(0, HASH_DIGITS);
    }

    /**
     * A durably stored key for a member's instance that the chain does not know yet. Empty if the maximum number of keys is reached.
     *
     * @throws KeystoreException if the file cannot be written
     */
    Optional<Signer> unregistered(String instance, Predicate<PublicKey> isUnknown) {
        synchronized (lockOf(instance)) {
            Optional<Signer> key = Optional.ofNullable(latest.get(instance))
                    .filter(signer -> isUnknown.test(signer.publicKey()))
                    .or(() -> create(created -> fileName(instance, created)));
            key.ifPresent(signer -> latest.put(instance, signer));
            return key;
        }
    }

    private Optional<Signer> read(String instance) {
        synchronized (lockOf(instance)) {
            Optional<Signer> known = Optional.ofNullable(loaded.get(instance));
            if (known.isPresent()) {
                return known;
            }
            Optional<Signer> read = keystore.load(instance, passphrase).map(KeyEntry::signer);
            read.ifPresent(signer -> loaded.put(instance, signer));
            return read;
        }
    }

    private Object lockOf(String instance) {
        return locks.get(Math.floorMod(instance.hashCode(), LOCKS));
    }

    /**
     * The key of a guest's instance, created and durably stored if there is none. Empty if the maximum number of keys is reached.
     *
     * @throws KeystoreException if the file cannot be read or written
     */
    Optional<Signer> findOrCreate(String instance) {
        synchronized (lockOf(instance)) {
            Optional<Signer> existing = find(instance);
            return existing.isPresent() ? existing : create(key -> instance);
        }
    }

    private Optional<Signer> create(Function<PublicKey, String> naming) {
        if (stored.incrementAndGet() > limit) {
            stored.decrementAndGet();
            return Optional.empty();
        }
        KeyEntry entry = KeyEntry.generate(KeyPurpose.INSTANCE, scheme, random);
        String name = naming.apply(entry.publicKey());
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
