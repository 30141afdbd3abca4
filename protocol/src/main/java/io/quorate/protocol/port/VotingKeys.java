package io.quorate.protocol.port;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.types.SigningRequest;
import io.quorate.protocol.types.ValidatorSet;
import java.util.List;
import java.util.Optional;

/**
 * The consensus keys of this node's validator, in this process or at a signer; none in a full node. While a key is
 * being replaced, the node holds the old key and the new one. See validators.md, Keys.
 */
public interface VotingKeys {
    /** All keys that the node holds now. Those of a signer are unknown until it has first served this process. */
    List<PublicKey> held();

    /** Signs with a held key at once; empty if the key is at a signer. */
    Optional<Signer> local(PublicKey key);

    /**
     * Sends a request for a key that is not local, and does not wait. The verified signature is an input of a later
     * step. It may come late, twice or never.
     */
    void request(SigningRequest request);

    /**
     * The key that votes in an epoch with this set: the one that the set names. So a rotation is never equivocation.
     */
    default Optional<PublicKey> in(ValidatorSet set) {
        return held().stream().filter(key -> set.indexOf(key).isPresent()).findFirst();
    }

    /**
     * The key that a node switches to when an epoch with this set begins. Empty if it keeps the active one, which it
     * also does while it is outside the set. After a switch, the node must prove the new key to its peers.
     */
    default Optional<PublicKey> replacementFor(PublicKey active, ValidatorSet set) {
        return in(set).filter(key -> !key.equals(active));
    }

    /** Whether a key is held. */
    default boolean holds(PublicKey key) {
        return held().contains(key);
    }

    /** Local keys that never change. */
    static VotingKeys of(Signer... signers) {
        List<Signer> keys = List.of(signers);
        return new VotingKeys() {
            @Override
            public List<PublicKey> held() {
                return keys.stream().map(Signer::publicKey).toList();
            }

            @Override
            public Optional<Signer> local(PublicKey key) {
                return keys.stream()
                        .filter(signer -> signer.publicKey().equals(key))
                        .findFirst();
            }

            @Override
            public void request(SigningRequest request) {
                throw new IllegalArgumentException("key " + request.key().brief() + " is not at a signer");
            }
        };
    }
}
