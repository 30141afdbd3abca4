package io.quorate.node.config;

import io.quorate.crypto.keystore.KeyEntry;
import io.quorate.crypto.keystore.KeyPurpose;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.crypto.keystore.Passphrase;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.network.p2p.identity.Hello;
import io.quorate.protocol.port.VotingKeys;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.SigningRequest;
import io.quorate.protocol.types.ValidatorSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The validator's keys in the keystore: {@code consensus} votes, and {@code consensus-next} waits for the epoch whose
 * set names it. Then it replaces {@code consensus}, which is kept as {@code consensus-old} until the next rotation.
 * Further keys may be at a signer. Thread-safe. See validators.md, Keys.
 */
public final class ConsensusKeyring implements VotingKeys {
    private static final String CURRENT = KeyPurpose.CONSENSUS.id();
    private static final String NEXT = "consensus-next";
    private static final String OLD = "consensus-old";

    /** The names under which a validator's keys may be stored. */
    public static final List<String> NAMES = List.of(CURRENT, NEXT, OLD);

    private final Optional<Keystore> keystore;
    private final Optional<Passphrase> passphrase;
    private final SignatureScheme successor;
    private final Map<PublicKey, Hello.ValidatorProof> localProofs = new ConcurrentHashMap<>();
    private volatile List<Signer> local;

    /** The keys that the signer had in its latest session with this node. */
    private volatile List<PublicKey> remote = List.of();

    private volatile List<Hello.ValidatorProof> remoteProofs = List.of();
    private volatile Optional<Consumer<SigningRequest>> signer = Optional.empty();
    /** The key that the node proves to its peers. */
    private volatile Optional<PublicKey> active;

    private Optional<PublicKey> next = Optional.empty();

    private ConsensusKeyring(
            Optional<Keystore> keystore,
            Optional<Passphrase> passphrase,
            SignatureScheme successor,
            List<Signer> held) {
        this.keystore = keystore;
        this.passphrase = passphrase;
        this.successor = successor;
        this.local = List.copyOf(held);
        this.active = held.stream().findFirst().map(Signer::publicKey);
    }

    /** The keyring of a node that votes with a development key, or with none. */
    public static ConsensusKeyring fixed(Optional<KeyEntry> key) {
        return new ConsensusKeyring(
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
    static ConsensusKeyring open(
            Keystore keystore, Optional<Passphrase> passphrase, KeyEntry current, SignatureScheme votes) {
        SignatureScheme successor = votes.newest();
        List<Signer> held = new ArrayList<>(List.of(current.signer()));
        Optional<Signer> next = keystore.load(NEXT, passphrase).map(KeyEntry::signer);
        next.ifPresent(held::add);
        // After a power failure, the chain may have to end the old key's last epoch again.
        keystore.load(OLD, passphrase).map(KeyEntry::signer).ifPresent(held::add);
        ConsensusKeyring keyring = new ConsensusKeyring(Optional.of(keystore), passphrase, successor, held);
        keyring.next = next.map(Signer::publicKey);
        return keyring;
    }

    @Override
    public List<PublicKey> held() {
        return Stream.concat(local.stream().map(Signer::publicKey), remote.stream())
                .toList();
    }

    /** This is asked for most votes of peers. */
    @Override
    public boolean holds(PublicKey key) {
        return local(key).isPresent() || remote.contains(key);
    }

    @Override
    public Optional<Signer> local(PublicKey key) {
        for (Signer one : local) {
            if (one.publicKey().equals(key)) {
                return Optional.of(one);
            }
        }
        return Optional.empty();
    }

    @Override
    public void request(SigningRequest request) {
        signer.orElseThrow().accept(request);
    }

    /** Names where the requests for a signer's keys go. Call it before {@link #signerServes}. */
    public void useSigner(Consumer<SigningRequest> requests) {
        signer = Optional.of(requests);
    }

    /**
     * Holds the keys of these verified proofs from now on. Returns whether the node can prove other keys than before.
     */
    public boolean signerServes(List<Hello.ValidatorProof> proofs) {
        List<PublicKey> before =
                remoteProofs.stream().map(Hello.ValidatorProof::key).toList();
        remoteProofs = List.copyOf(proofs);
        remote = proofs.stream().map(Hello.ValidatorProof::key).toList();
        return !remote.equals(before);
    }

    /** Stops proving the signer's keys, so that peers turn to the node that votes. Returns whether it proved any. */
    public boolean signerServesAnother() {
        boolean proved = !remoteProofs.isEmpty();
        remoteProofs = List.of();
        return proved;
    }

    /** The handshake proof of the active key, for this node's own chain and peer id. Never waits for a signer. */
    public Optional<Hello.ValidatorProof> proof(ChainId chain, PeerId own) {
        return active.flatMap(key -> local(key)
                .map(one -> localProofs.computeIfAbsent(key, missing -> Hello.ValidatorProof.sign(one, chain, own)))
                .or(() -> remoteProofs.stream()
                        .filter(proof -> proof.key().equals(key))
                        .findFirst()));
    }

    /** The key that the node proves to its peers: the one that votes, or will vote once the validator joins. */
    public Optional<PublicKey> active() {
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
                .loadOrGenerate(NEXT, KeyPurpose.CONSENSUS, successor, passphrase)
                .signer();
        if (!holds(generated.publicKey())) {
            List<Signer> more = new ArrayList<>(local);
            more.add(generated);
            local = List.copyOf(more);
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
        Optional<PublicKey> replacement = active.map(key -> replacementFor(key, set))
                .orElseGet(() -> in(set).or(() -> held().stream().findFirst()));
        if (replacement.isPresent()) {
            active = replacement;
        }
        if (next.isPresent() && next.equals(in(set))) {
            next = Optional.empty();
            keystore.orElseThrow().replace(CURRENT, NEXT, OLD);
        }
        return replacement.isPresent();
    }
}
