package io.quorate.apps.abci.store;

import com.google.protobuf.ByteString;
import io.quorate.apps.abci.proto.AdapterProto.AbciBlock;
import io.quorate.apps.abci.proto.AdapterProto.CopyState;
import java.io.IOException;
import java.util.Optional;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds blocks by their hashes. Release 0.4.0 adds, deletes and replaces blocks without updating this index, so an
 * entry counts only if its block has that hash, and the index is completed whenever the store is opened.
 */
final class BlockHashIndex {
    static final int BLOCKS_PER_WRITE = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger("quorate.abci");

    private BlockHashIndex() {}

    /** The block with a hash, without its transactions and their results. */
    static Optional<AbciBlock> find(RocksDB rocks, ByteString hash) throws RocksDBException, IOException {
        byte[] key = rocks.get(AdapterKeys.blockHash(hash));
        byte[] value = key == null ? null : rocks.get(key);
        return value == null
                ? Optional.empty()
                : Optional.of(AbciBlock.parseFrom(value))
                        .filter(block -> block.getAfter().getBlockHash().equals(hash));
    }

    /** Adds the block after the newest of the index. */
    static void add(WriteBatch batch, AbciBlock block) throws RocksDBException {
        CopyState state = block.getAfter();
        batch.put(AdapterKeys.blockHash(state.getBlockHash()), AdapterKeys.block(state.getHeight()));
        batch.put(AdapterKeys.NEWEST_HASHED, state.getBlockHash().toByteArray());
    }

    /** Removes the newest block. */
    static void remove(RocksDB rocks, WriteBatch batch, AbciBlock block) throws RocksDBException {
        batch.delete(AdapterKeys.blockHash(block.getAfter().getBlockHash()));
        if (rocks.keyExists(AdapterKeys.block(block.getAfter().getHeight() - 1))) {
            batch.put(AdapterKeys.NEWEST_HASHED, block.getPreviousBlockHash().toByteArray());
        } else {
            batch.delete(AdapterKeys.NEWEST_HASHED);
        }
    }

    /** Adds the blocks that are missing. If it is interrupted, the next call continues the work. */
    static void complete(AdapterDatabase database) {
        database.use(rocks -> {
            byte[] start = AdapterKeys.block(completeUpTo(rocks) + 1);
            try (RocksIterator blocks = rocks.newIterator()) {
                blocks.seek(start);
                long first = AdapterKeys.heightAt(blocks, start);
                if (first >= 0) {
                    LOG.info("indexing the blocks from height {} on by their hashes", first);
                }
                while (AdapterKeys.heightAt(blocks, start) >= 0) {
                    database.write(false, (same, batch) -> {
                        for (int i = 0; i < BLOCKS_PER_WRITE && AdapterKeys.heightAt(blocks, start) >= 0; i++) {
                            add(batch, AbciBlock.parseFrom(blocks.value()));
                            blocks.next();
                        }
                    });
                }
                return true;
            }
        });
    }

    /** A block's hash depends on all earlier blocks, so if that block is still there, none of those was replaced. */
    private static long completeUpTo(RocksDB rocks) throws RocksDBException, IOException {
        byte[] newest = rocks.get(AdapterKeys.NEWEST_HASHED);
        return newest == null
                ? 0
                : find(rocks, ByteString.copyFrom(newest))
                        .map(block -> block.getAfter().getHeight())
                        .orElse(0L);
    }
}
