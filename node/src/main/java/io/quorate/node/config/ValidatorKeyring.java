package io.quorate.node.config;

import io.quorate.crypto.keystore.KeyEntry;
import io.quorate.crypto.keystore.KeyPurpose;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.crypto.keystore.Passphrase;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.port.VotingKeys;
import io.quorate.protocol.types.ValidatorSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The validator's keys in the keystore: {@code validator} votes, and {@code validator-next} waits for the epoch whose
 * set names it. Then it replaces {@code validator}, which is kept as {@code validator-old} until the next rotation.
 * Thread-safe. See validators.md, Keys.
 */
public final class ValidatorKeyring implements VotingKeys {
    private static final String CURRENT = KeyPurpose.VALIDATOR.id();
    private static final String NEXT = "validator-next";
    private static final String OLD = "validator-old";

    private final Optional<Keystore> keystore;
    private final Optional<Passphrase> passphrase;
    private final SignatureScheme successor;
    private volatile List<Signer> held;
    /** The key that the node proves to its peers. */
    private volatile Optional<Signer> active;

    private Optional<PublicKey> next = Optional.empty();

    private ValidatorKeyring(
            Optional<Keystore> keystore,
            Optional<Passphrase> passphrase,
            SignatureScheme successor,
            List<Signer> held) {
        this.keystore = keystore;
        this.passphrase = passphrase;
        this.successor = successor;
        this.held = List.copyOf(held);
        this.active = held.stream().findFirst();
    }

    /** The keyring of a node that votes with a development key, or with none. */
    public static ValidatorKeyring fixed(Optional<KeyEntry> key) {
        return new ValidatorKeyring(
                Optional.empty(),
                Optional.empty(),
                SignatureSchemes.ed25519(),
                key.map(KeyEntry::signer).stream().toList());
    }

    /**
     * Adds the keys that a rotation left in the keystore to the current key.
     *
     * @param votes the chain's schemes. A rotation generates a key of the last one
     */
    static ValidatorKeyring open(
            Keystore keystore, Optional<Passphrase> passphrase, KeyEntry current, SignatureScheme votes) {
        SignatureScheme successor = votes.newest();
        List<Signer> held = new ArrayList<>(List.of(current.signer()));
        Optional<Signer> next = keystore.load(NEXT, passphrase).map(KeyEntry::signer);
        next.ifPresent(held::add);
        // After a power failure, the chain may have to end the old key's last epoch again.
        keystore.load(OLD, passphrase).map(KeyEntry::signer).ifPresent(held::add);
        ValidatorKeyring keyring = new ValidatorKeyring(Optional.of(keystore), passphrase, successor, held);
        keyring.next = next.map(Signer::publicKey);
        return keyring;
    }

    @Override
    public List<Signer> held() {
        return held;
    }

    /** The key that the node proves to its peers: the one that votes, or will vote once the validator joins. */
    public Optional<Signer> active() {
        return active;
    }

    /**
     * The key that replaces the current one. It is stored and held before the chain learns of it. A key that an earlier
     * attempt left is used again. Empty if the node votes with a development key.
     *
     * @throws io.quorate.crypto.keystore.KeystoreException if it cannot be stored
     */
    public synchronized Optional<Signer> next() {
        if (keystore.isEmpty()) {
            return Optional.empty();
        }
        Signer generated = keystore.get()
                .loadOrGenerate(NEXT, KeyPurpose.VALIDATOR, successor, passphrase)
                .signer();
        if (!holds(generated.publicKey())) {
            List<Signer> more = new ArrayList<>(held);
            more.add(generated);
            held = List.copyOf(more);
        }
        next = Optional.of(generated.publicKey());
        return Optional.of(generated);
    }

    /**
     * Called when an epoch begins, and at the start. If the set names the next key, it replaces the current one in the
     * keystore.
     *
     * @return whether the node votes with another key than before
     * @throws io.quorate.crypto.keystore.KeystoreException if a file cannot be moved; the node holds all keys anyway
     */
    public synchronized boolean begin(ValidatorSet set) {
        Optional<Signer> replacement = active.flatMap(key -> replacementFor(key.publicKey(), set));
        if (replacement.isPresent()) {
            active = replacement;
        }
        if (next.isPresent() && next.equals(in(set).map(Signer::publicKey))) {
            next = Optional.empty();
            keystore.orElseThrow().replace(CURRENT, NEXT, OLD);
        }
        return replacement.isPresent();
    }
}
