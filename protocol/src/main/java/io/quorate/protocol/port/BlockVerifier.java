package io.quorate.protocol.port;

import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.PeerId;

/** Verifies a downloaded block outside the replica's thread, once the replica knows that it needs the block. */
public interface BlockVerifier {
    /**
     * Queues a block at the cost of the peer that sent it. Never blocks. The result reaches the replica as that peer's
     * answer to a request by id, unless a full queue drops it.
     */
    void verify(PeerId from, Block block);
}
