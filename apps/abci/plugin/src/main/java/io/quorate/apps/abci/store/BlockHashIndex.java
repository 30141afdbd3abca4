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

/** Finds blocks by their hashes. */
final class BlockHashIndex {
    static final int BLOCKS_PER_WRITE = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger("quorate.abci");

    private BlockHashIndex() {}

    /** The block with a hash, without its transactions and their results. */
    static Optional<AbciBlock> find(RocksDB rocks, ByteString hash) throws RocksDBException, IOException {
        byte[] key = rocks.get(AdapterKeys.blockHash(hash));
        byte[] value = key == null ? null : rocks.get(key);
        return value == null ? Optional.empty() : Optional.of(AbciBlock.parseFrom(value));
    }

    static void add(WriteBatch batch, AbciBlock block) throws RocksDBException {
        CopyState state = block.getAfter();
        batch.put(AdapterKeys.blockHash(state.getBlockHash()), AdapterKeys.block(state.getHeight()));
    }

    static void remove(WriteBatch batch, AbciBlock block) throws RocksDBException {
        batch.delete(AdapterKeys.blockHash(block.getAfter().getBlockHash()));
    }

    /** Builds the index once in a store that lacks it, or may have a stale one. If it is interrupted, the next call begins again. */
    static void migrate(AdapterDatabase database) {
        if (database.use(rocks -> rocks.keyExists(AdapterKeys.HASHES_COMPLETE))) {
            return;
        }
        database.write(false, (rocks, batch) -> batch.deleteRange(new byte[] {'h'}, new byte[] {'h' + 1}));
        database.use(rocks -> {
            byte[] start = AdapterKeys.block(0);
            try (RocksIterator blocks = rocks.newIterator()) {
                blocks.seek(start);
                if (AdapterKeys.heightAt(blocks, start) >= 0) {
                    LOG.info("indexing the blocks by their hashes");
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
        database.write(true, (rocks, batch) -> batch.put(AdapterKeys.HASHES_COMPLETE, new byte[0]));
    }
}
