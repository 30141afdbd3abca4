package io.quorate.protocol.port;

import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import java.util.Optional;

/** Verifies a block outside the replica's thread, once the replica has rebuilt it or knows that it needs it. */
public interface BlockVerifier {
    /**
     * Queues a proposal or an answer by id, at the cost of the peer that sent its parts. Never blocks. The result reaches the replica
     * as a message of that peer, unless a full queue drops it.
     */
    void verify(PeerId from, Message message);

    /** Queues a whole block that has arrived before the replica knew that it needs it. It comes back as an answer by id. */
    default void verifyNeeded(PeerId from, Block block) {
        verify(from, new Message.BlockResponse(block, Optional.empty(), true));
    }
}
