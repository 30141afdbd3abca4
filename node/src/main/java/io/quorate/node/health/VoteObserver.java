package io.quorate.node.health;

import io.quorate.protocol.port.Observer;
import io.quorate.protocol.types.Vote;

/** An observer to which all votes are alike: the node's own, those that it counts, and those that it only hears. */
interface VoteObserver extends Observer {
    @Override
    void heard(Vote vote);

    @Override
    default void cast(Vote vote) {
        heard(vote);
    }

    @Override
    default void counted(Vote vote) {
        heard(vote);
    }
}
