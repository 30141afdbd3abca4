package io.quorate.simulator.check;

import io.quorate.protocol.codec.MessageSize;
import io.quorate.protocol.ingress.MessageFootprint;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.Resource;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.sending.SendStep;
import io.quorate.protocol.types.Message;

/**
 * Charges the gossip of honest nodes to the shares of their receivers, and checks that none has to pause reading, which would
 * hold up the votes behind that gossip (network.md, Shares).
 */
public final class ReadPauseCheck {
    /** The assumed time to read a frame, and to decrypt and decode a byte of its content in memory. */
    private static final long NANOS_PER_FRAME = 30_000;

    private static final long NANOS_PER_BYTE = 20;

    private ReadPauseCheck() {}

    /** A node with these limits reads a message of gossip from an honest peer. */
    public static void read(int node, LimitTree limits, ResourceScope from, Message message) {
        long frames = 1 + MessageSize.of(message) / SendStep.CHUNK_BYTES;
        long nanos = frames * NANOS_PER_FRAME + MessageFootprint.of(message) * NANOS_PER_BYTE;
        if (limits.rate(Resource.PEER_FRAMES).charge(from, frames) > 0
                || limits.rate(Resource.PEER_READ_TIME).charge(from, nanos) > 0) {
            throw new Violation(Invariant.READ_PAUSE, "node " + node + " has to pause reading " + from);
        }
    }
}
