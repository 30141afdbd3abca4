package io.quorate.protocol.replica;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.port.VotingKeys;
import io.quorate.protocol.types.ValidatorSet;
import java.util.Optional;
import java.util.function.Function;

/** The key that this replica signs with in the current epoch, if it is a validator. */
final class EpochSigner implements Function<ValidatorSet, Optional<PublicKey>> {
    private final VotingKeys keys;
    private Optional<Signer> signer = Optional.empty();

    EpochSigner(VotingKeys keys) {
        this.keys = keys;
    }

    /** Chooses the key for an epoch with this set. */
    @Override
    public Optional<PublicKey> apply(ValidatorSet set) {
        signer = keys.in(set);
        return key();
    }

    Optional<Signer> get() {
        return signer;
    }

    Optional<PublicKey> key() {
        return signer.map(Signer::publicKey);
    }
}
