package io.quorate.apps.abci.core;

import io.quorate.apps.abci.proto.AdapterProto.AbciBlock;
import io.quorate.apps.abci.proto.AdapterProto.EntryRecord;
import io.quorate.crypto.hash.Hash;
import java.util.Optional;

/**
 * The adapter's own data. Every write is atomic, and survives the end of the process. A power cut may lose the newest
 * writes, but none up to the last {@link #putBlock}. A failure is an unchecked exception, which ends the adapter.
 */
public interface AdapterStore {
    Optional<AbciBlock> block(long height);

    Optional<EntryRecord> entry(long index);

    /** Whether a stored block up to a height has a transaction with this SHA-256 hash and the result code 0. */
    boolean hasSucceeded(Hash tx, long maxHeight);

    /** Adds the block after the newest, and returns when it is durable. */
    void putBlock(AbciBlock block);

    /** Adds or replaces the record of an entry. */
    void putEntry(EntryRecord entry);

    /** Deletes the blocks above a height, the newest first. */
    void truncate(long height);

    /** Whether the application was sent FinalizeBlock, and has neither answered Commit nor ended since. */
    boolean isBlockOpen();

    void setBlockOpen(boolean open);
}
