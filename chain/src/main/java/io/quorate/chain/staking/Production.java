package io.quorate.chain.staking;

import io.quorate.chain.state.Overlay;
import io.quorate.chain.state.RecordReader;
import io.quorate.chain.state.RecordWriter;
import io.quorate.chain.state.Space;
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
        overlay.put(
                keyOf(proposer),
                new RecordWriter()
                        .number(epoch.number())
                        .number(of(overlay, epoch, proposer) + 1)
                        .toBytes());
    }

    /** Number of blocks that a validator has proposed in an epoch so far. */
    public static long of(ReadableState state, Epoch epoch, ValidatorIndex proposer) {
        return state.get(keyOf(proposer))
                .map(RecordReader::new)
                .filter(in -> in.number() == epoch.number())
                .map(RecordReader::number)
                .orElse(0L);
    }

    private static StateKey keyOf(ValidatorIndex proposer) {
        return Space.PRODUCTION.key(
                ByteBuffer.allocate(Integer.BYTES).putInt(proposer.number()).array());
    }
}
