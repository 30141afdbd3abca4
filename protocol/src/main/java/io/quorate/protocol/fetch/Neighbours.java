package io.quorate.protocol.fetch;

import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import java.util.List;
import java.util.Optional;

/** The peers that a replica can ask. */
public interface Neighbours {
    /** Returns all connected peers, in the order of their ids. */
    List<PeerId> all();

    /** Returns a peer's index in a set, if it has proved that it holds one of its keys. */
    Optional<ValidatorIndex> validator(PeerId peer, ValidatorSet set);

    /** Returns whether a peer has shown that it has left a round. */
    boolean isAnyBeyond(Round round);
}
