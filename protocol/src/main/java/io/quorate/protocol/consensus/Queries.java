package io.quorate.protocol.consensus;

import io.quorate.protocol.port.EpochRules;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.Vote;
import java.util.List;
import java.util.Optional;

/** What consensus asks about the disk and the peers. No query changes anything. */
public interface Queries {
    /** Returns the rules for the block after the last one that was committed. */
    EpochRules rules();

    /** Returns this replica's own votes of an epoch that are in the journal, above its floor. */
    List<Vote> signedIn(Epoch epoch);

    /** Returns whether the store holds a block as final. */
    boolean isFinal(BlockId block);

    /** Returns the validator set of an epoch, or nothing if the store lacks it or cannot read it. */
    Optional<ValidatorSet> storedSet(Epoch epoch);

    /** Returns the finalization that is stored as the proof of an epoch, if there is one and it can be read. */
    Optional<Certificate> storedProof(Epoch epoch);

    /** Returns false if neither this replica nor, by its status, any of its peers is connected to a validator. */
    boolean mayReach(ValidatorIndex validator);
}
