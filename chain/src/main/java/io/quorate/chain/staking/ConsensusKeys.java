package io.quorate.chain.staking;

import io.quorate.chain.state.Overlay;
import io.quorate.chain.state.Space;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateKey;
import java.util.Optional;

/**
 * Maps consensus keys to accounts. A key belongs to one account for ever, even after it was rotated away. See
 * validators.md, Change.
 */
public final class ConsensusKeys {
    private ConsensusKeys() {}

    public static Optional<PublicKey> owner(ReadableState state, PublicKey key) {
        return state.get(keyOf(key)).map(PublicKey::of);
    }

    /** The validator of a key that is or was in a validator set. */
    public static ValidatorAccount validator(ReadableState state, PublicKey key) {
        return ValidatorAccount.get(
                state,
                owner(state, key)
                        .orElseThrow(() -> new IllegalStateException("the key " + key + " of a set has no account")));
    }

    public static void bind(Overlay overlay, PublicKey key, PublicKey account) {
        overlay.put(keyOf(key), account.toBytes());
    }

    /** The state key contains the hash, because a consensus key may be longer than a state key. */
    static StateKey keyOf(PublicKey key) {
        return Space.CONSENSUS_KEY.key(Sha256.hash(key.toBytes()).toBytes());
    }
}
