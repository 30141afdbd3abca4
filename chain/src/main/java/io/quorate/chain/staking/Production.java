package io.quorate.chain.staking;

import io.quorate.chain.proto.RecordsProto;
import io.quorate.chain.state.Overlay;
import io.quorate.chain.state.Space;
import io.quorate.chain.state.StateRecords;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.ValidatorIndex;
import java.nio.ByteBuffer;

/**
 * Counts the finalized blocks that each validator proposed in the current epoch. Each block updates one small record.
 */
public final class Production {
    private Production() {}

    public static void count(Overlay overlay, Epoch epoch, ValidatorIndex proposer) {
        StateRecords.put(
                overlay,
                keyOf(proposer),
                RecordsProto.Production.newBuilder()
                        .setEpoch(epoch.number())
                        .setBlocks(of(overlay, epoch, proposer) + 1));
    }

    /** Number of blocks that a validator has proposed in an epoch so far. */
    public static long of(ReadableState state, Epoch epoch, ValidatorIndex proposer) {
        RecordsProto.Production stored =
                StateRecords.getOrDefault(state, keyOf(proposer), RecordsProto.Production.getDefaultInstance());
        return stored.getEpoch() == epoch.number() ? stored.getBlocks() : 0;
    }

    private static StateKey keyOf(ValidatorIndex proposer) {
        return Space.PRODUCTION.key(
                ByteBuffer.allocate(Integer.BYTES).putInt(proposer.number()).array());
    }
}
