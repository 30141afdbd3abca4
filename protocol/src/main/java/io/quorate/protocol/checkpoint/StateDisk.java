package io.quorate.protocol.checkpoint;

import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.tree.TreeNode;
import io.quorate.protocol.types.Height;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Holds the state of the last checkpoint, and the {@linkplain StateLog log} of the blocks since. A block and its record
 * in the log are written together. Each method throws a {@link StorageException} if the disk fails or is damaged.
 */
public interface StateDisk {
    /** A key with its new value, which is empty if the key is deleted. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Change(byte[] key, Optional<byte[]> value) {}

    /**
     * What the blocks since the last checkpoint have changed.
     *
     * @param last the height of the last of these blocks
     * @param root its state root
     * @param changes in the order of their keys
     * @param tree the delta of the tree
     */
    record Checkpoint(Height last, Hash root, Iterator<Change> changes, TreeNode tree) {}

    /** Makes the blocks and their log durable. */
    void sync();

    /**
     * Changes the stored state durably. After a crash each entry, and the tree as a whole, is the old or the new one.
     */
    void write(Checkpoint checkpoint);

    /** Drops the records up to and including a height. A power loss may bring them back. */
    void truncateLog(Height last);

    /** Passes the records up to and including a height to {@code reader}, the oldest first. */
    void readLog(Height last, Consumer<byte[]> reader);
}
