package io.quorate.protocol.checkpoint;

import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.types.Height;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Holds the state of the last checkpoint, and the {@linkplain StateLog log} of the blocks since. A block and its record in
 * the log are written together. Each method throws a {@link StorageException} if the disk fails or is damaged.
 */
public interface StateDisk {
    /** A key with its new value, which is empty if the key is deleted. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Change(byte[] key, Optional<byte[]> value) {}

    /** Makes the blocks and their log durable. */
    void sync();

    /** Changes the stored state atomically and durably. The changes are in the order of their keys. */
    void write(Iterator<Change> changes);

    /** Drops the records up to and including a height. A power loss may bring them back. */
    void truncateLog(Height last);

    /** Passes the records up to and including a height to {@code reader}, the oldest first. */
    void readLog(Height last, Consumer<byte[]> reader);
}
