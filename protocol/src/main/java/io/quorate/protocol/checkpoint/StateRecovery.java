package io.quorate.protocol.checkpoint;

import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.port.StateIndex;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.types.Height;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Rebuilds the latest state from the last checkpoint and the log, at startup. The log may begin before the checkpoint:
 * applying a change twice does no harm. Not thread-safe.
 */
public final class StateRecovery {
    /** The index is rebuilt in batches of about this size, so that the heap need not hold all of it. */
    private static final int BATCH_BYTES = 1 << 19;

    /** Takes changes in memory. Reads see them first, and then the last checkpoint. */
    public interface Memory extends ReadableState {
        /** Sets the value of a key, or deletes it. */
        void put(StateKey key, Optional<byte[]> value);

        /** The keys that were put so far. Later calls of {@link #put} do not change the answer. */
        Iterator<StateKey> changed();
    }

    private final Memory memory;
    private long logBytes;

    private StateRecovery(Memory memory) {
        this.memory = memory;
    }

    /**
     * Puts into {@code memory} what the last checkpoint lacks of the state after {@code head}.
     *
     * @return the length of the log, in bytes
     * @throws IllegalArgumentException if the log is malformed
     * @throws IllegalStateException if the index of the checkpoint is incomplete
     */
    public static long recover(StateDisk disk, Height head, StateIndex index, Memory memory) {
        StateRecovery recovery = new StateRecovery(memory);
        disk.readLog(head, recovery::apply);
        recovery.rebuildIndex(index);
        return recovery.logBytes;
    }

    private void apply(byte[] record) {
        StateLog.decode(record, memory::put);
        logBytes += record.length;
    }

    private void rebuildIndex(StateIndex index) {
        Iterator<StateKey> keys = memory.changed();
        while (keys.hasNext()) {
            Map<StateKey, Optional<byte[]>> batch = new LinkedHashMap<>();
            for (long bytes = 0; bytes < BATCH_BYTES && keys.hasNext(); ) {
                StateKey key = keys.next();
                Optional<byte[]> value = memory.get(key);
                batch.put(key, value);
                bytes += key.length() + value.map(present -> present.length).orElse(0);
            }
            index.complete(memory, new StateChanges(batch)).forEach(memory::put);
        }
    }
}
