package io.quorate.simulator.check;

import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.replica.Replica;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.ValidatorSet;
import java.util.Optional;

/** What the checks of a whole cluster may read of one of its nodes. */
public interface CheckedNode {
    int number();

    /** The number of its validator, which twins share. */
    int validator();

    /** Empty while the node is down. */
    Optional<Replica> replica();

    BlockStore store();

    /** The validator set of an epoch, if the node has reached that epoch. */
    Optional<ValidatorSet> set(Epoch epoch);

    Penalties penalties();
}
