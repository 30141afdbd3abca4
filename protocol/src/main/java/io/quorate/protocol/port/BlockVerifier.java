package io.quorate.protocol.port;

import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;

/** Verifies a block outside the replica's thread, once the replica has rebuilt it or knows that it needs it. */
public interface BlockVerifier {
    /**
     * Queues a proposal or an answer by id, at the cost of the peer that sent its parts. Never blocks. The result reaches the replica
     * as a message of that peer, unless a full queue drops it.
     */
    void verify(PeerId from, Message message);
}
