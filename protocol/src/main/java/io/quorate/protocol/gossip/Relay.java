package io.quorate.protocol.gossip;

import io.quorate.protocol.port.Network;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;

/** The network of a replica, which holds messages back until the step that has caused them is durable. */
public interface Relay extends Network {
    /** Sends another validator's vote or proposal. It needs no sync, because it depends on nothing that this replica holds. */
    void forward(PeerId peer, Message message);

    /** Runs an action at the end of the step, when all entries of the journal but finalizations are durable. */
    void afterStep(Runnable action);
}
