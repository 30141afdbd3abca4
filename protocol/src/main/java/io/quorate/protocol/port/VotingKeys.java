package io.quorate.protocol.port;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.types.ValidatorSet;
import java.util.List;
import java.util.Optional;

/**
 * The consensus keys of this node's validator; none in a full node. While a key is being replaced, the node holds the
 * old key and the new one. See validators.md, Keys.
 */
@FunctionalInterface
public interface VotingKeys {
    /** All keys that the node holds now. A key is held before the chain learns of it. */
    List<Signer> held();

    /**
     * The key that votes in an epoch with this set: the one that the set names. So a rotation is never equivocation.
     * Called once for each epoch.
     */
    default Optional<Signer> in(ValidatorSet set) {
        return held().stream()
                .filter(key -> set.indexOf(key.publicKey()).isPresent())
                .findFirst();
    }

    /**
     * The key that a node switches to when an epoch with this set begins. Empty if it keeps the active one, which it also
     * does while it is outside the set. After a switch, the node must prove the new key to its peers.
     */
    default Optional<Signer> replacementFor(PublicKey active, ValidatorSet set) {
        return in(set).filter(key -> !key.publicKey().equals(active));
    }

    /** Whether a key is held. */
    default boolean holds(PublicKey key) {
        return held().stream().anyMatch(signer -> signer.publicKey().equals(key));
    }

    /** Keys that never change. */
    static VotingKeys of(Signer... signers) {
        List<Signer> keys = List.of(signers);
        return () -> keys;
    }
}
