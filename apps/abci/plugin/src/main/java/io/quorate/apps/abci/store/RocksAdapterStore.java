package io.quorate.apps.abci.store;

import com.google.protobuf.ByteString;
import com.google.protobuf.Parser;
import io.quorate.apps.abci.core.AdapterStore;
import io.quorate.apps.abci.core.BatchFormat;
import io.quorate.apps.abci.proto.AbciProto.TxResult;
import io.quorate.apps.abci.proto.AdapterProto.AbciBlock;
import io.quorate.apps.abci.proto.AdapterProto.EntryRecord;
import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.port.StorageException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/**
 * The adapter's store on disk. Its cache and write buffers take 64 MiB outside the heap. One thread may write while any
 * number read. Methods throw a {@link StorageException} for the operator if the disk fails, and an {@link
 * IllegalStateException} after {@link #close}.
 */
public final class RocksAdapterStore implements AdapterStore, AutoCloseable {
    private static final byte[] FORMAT = "quorate.abci.store.v1".getBytes(StandardCharsets.US_ASCII);

    private final AdapterDatabase database;

    private RocksAdapterStore(AdapterDatabase database) {
        this.database = database;
    }

    /**
     * Opens and locks the store in a directory of its own, and creates both if they are missing.
     *
     * @throws StorageException if it is in use, is damaged, cannot be written or has another format
     */
    public static RocksAdapterStore open(Path directory) {
        AdapterDatabase database = AdapterDatabase.open(directory);
        try {
            database.write(true, (rocks, batch) -> {
                if (isEmpty(rocks)) {
                    batch.put(AdapterKeys.FORMAT, FORMAT);
                } else if (!Arrays.equals(rocks.get(AdapterKeys.FORMAT), FORMAT)) {
                    throw new StorageException("the database in " + directory + " has an unknown format: run the"
                            + " version that wrote it, or choose another --base-path");
                }
            });
            BlockHashIndex.migrate(database);
        } catch (StorageException e) {
            database.close();
            throw e;
        }
        return new RocksAdapterStore(database);
    }

    private static boolean isEmpty(RocksDB rocks) throws RocksDBException {
        try (RocksIterator iterator = rocks.newIterator()) {
            iterator.seekToFirst();
            iterator.status();
            return !iterator.isValid();
        }
    }

    @Override
    public Optional<AbciBlock> block(long height) {
        return read(height, true);
    }

    /** A block without the results of its transactions, which can be far longer than the rest. */
    public Optional<AbciBlock> blockWithoutTxResults(long height) {
        return read(height, false);
    }

    /** A block without its transactions and their results. */
    public Optional<AbciBlock> blockWithoutTxs(long height) {
        return get(AdapterKeys.block(height), AbciBlock.parser());
    }

    /** The same for the block with a hash, if it is not above a height. */
    public Optional<AbciBlock> blockWithoutTxs(ByteString hash, long maxHeight) {
        return database.use(rocks -> BlockHashIndex.find(rocks, hash))
                .filter(block -> block.getAfter().getHeight() <= maxHeight);
    }

    private Optional<AbciBlock> read(long height, boolean withResults) {
        return database.use(rocks -> {
            // One iterator sees one state of the database, even during a truncation.
            try (RocksIterator iterator = rocks.newIterator()) {
                iterator.seek(AdapterKeys.block(height));
                if (!isAt(iterator, AdapterKeys.block(height))) {
                    return Optional.empty();
                }
                AbciBlock.Builder block = AbciBlock.newBuilder().mergeFrom(iterator.value());
                iterator.seek(AdapterKeys.tx(height, 0));
                for (; isAt(iterator, AdapterKeys.tx(height, block.getTxsCount())); iterator.next()) {
                    ByteBuffer value = ByteBuffer.wrap(iterator.value());
                    block.addTxs(ByteString.copyFrom(value, value.getInt()));
                    if (withResults) {
                        block.getResultsBuilder().addTxResults(TxResult.parseFrom(value));
                    }
                }
                return Optional.of(block.build());
            }
        });
    }

    private static boolean isAt(RocksIterator iterator, byte[] key) throws RocksDBException {
        iterator.status();
        return iterator.isValid() && Arrays.equals(iterator.key(), key);
    }

    @Override
    public Optional<EntryRecord> entry(long index) {
        return get(AdapterKeys.entry(index), EntryRecord.parser());
    }

    private <M> Optional<M> get(byte[] key, Parser<M> parser) {
        return database.use(rocks -> {
            byte[] value = rocks.get(key);
            return value == null ? Optional.empty() : Optional.of(parser.parseFrom(value));
        });
    }

    @Override
    public boolean hasSucceeded(Hash tx, long maxHeight) {
        return first(tx, true, maxHeight).isPresent();
    }

    /** A transaction's first success up to a height, or else its first failure. So no replay hides its result. */
    public Optional<ExecutedTx> tx(Hash tx, long maxHeight) {
        return first(tx, true, maxHeight).or(() -> first(tx, false, maxHeight)).flatMap(this::tx);
    }

    public Optional<ExecutedTx> tx(TxPosition position) {
        return database.use(rocks -> {
            byte[] stored = rocks.get(AdapterKeys.tx(position.height(), position.index()));
            return stored == null ? Optional.empty() : Optional.of(ExecutedTx.decode(position, stored));
        });
    }

    private Optional<TxPosition> first(Hash tx, boolean success, long maxHeight) {
        return database.use(rocks -> Optional.ofNullable(rocks.get(AdapterKeys.first(tx, success))))
                .map(AdapterKeys::position)
                .filter(position -> position.height() <= maxHeight);
    }

    /** Empty if the search needs more reads than it allows. */
    public Optional<TxSearch.Matches> search(TxSearch search) {
        return database.use(rocks -> {
            try (RocksIterator iterator = rocks.newIterator()) {
                return search.run(iterator);
            }
        });
    }

    @Override
    public void putBlock(AbciBlock block) {
        long height = block.getAfter().getHeight();
        AbciBlock.Builder head = block.toBuilder().clearTxs();
        if (block.hasResults()) {
            head.getResultsBuilder().clearTxResults();
        }
        database.write(true, (rocks, batch) -> {
            batch.put(AdapterKeys.block(height), head.build().toByteArray());
            BlockHashIndex.add(batch, block);
            // Backwards, so that the first of two equal transactions in this block stays in the index.
            for (int index = block.getTxsCount() - 1; index >= 0; index--) {
                ExecutedTx executed = ExecutedTx.of(block, index);
                byte[] key = AdapterKeys.tx(height, index);
                batch.put(key, executed.encode());
                byte[] first = firstKey(executed);
                if (!rocks.keyExists(first)) {
                    batch.put(first, key);
                }
            }
            for (Map.Entry<Hash, List<Integer>> term : terms(block).entrySet()) {
                batch.put(AdapterKeys.term(term.getKey(), height), TxSearch.encode(term.getValue()));
            }
        });
    }

    private static byte[] firstKey(ExecutedTx executed) {
        return AdapterKeys.first(
                BatchFormat.txHash(executed.tx()), executed.result().getCode() == 0);
    }

    /** The indexes of a block's transactions by their terms. */
    private static Map<Hash, List<Integer>> terms(AbciBlock block) {
        Map<Hash, List<Integer>> terms = new HashMap<>();
        for (int index = 0; index < block.getTxsCount(); index++) {
            terms.computeIfAbsent(TxSearch.ANY, first -> new ArrayList<>()).add(index);
            for (EventTerm term :
                    EventTerm.in(block.getResults().getTxResults(index).getEventsList(), true)) {
                terms.computeIfAbsent(term.hash(), first -> new ArrayList<>()).add(index);
            }
        }
        return terms;
    }

    @Override
    public void putEntry(EntryRecord entry) {
        database.write(false, (rocks, batch) -> batch.put(AdapterKeys.entry(entry.getIndex()), entry.toByteArray()));
    }

    @Override
    public void truncate(long height) {
        byte[] end = AdapterKeys.block(Long.MAX_VALUE);
        database.use(rocks -> {
            try (RocksIterator blocks = rocks.newIterator()) {
                for (blocks.seekForPrev(end); AdapterKeys.heightAt(blocks, end) > height; blocks.prev()) {
                    delete(block(AdapterKeys.heightAt(blocks, end)).orElseThrow());
                }
                return true;
            }
        });
    }

    private void delete(AbciBlock block) {
        long height = block.getAfter().getHeight();
        database.write(false, (rocks, batch) -> {
            batch.delete(AdapterKeys.block(height));
            BlockHashIndex.remove(batch, block);
            for (int index = 0; index < block.getTxsCount(); index++) {
                byte[] key = AdapterKeys.tx(height, index);
                batch.delete(key);
                byte[] first = firstKey(ExecutedTx.of(block, index));
                if (Arrays.equals(rocks.get(first), key)) {
                    batch.delete(first);
                }
            }
            for (Hash term : terms(block).keySet()) {
                batch.delete(AdapterKeys.term(term, height));
            }
        });
    }

    @Override
    public boolean isBlockOpen() {
        return database.use(rocks -> Arrays.equals(rocks.get(AdapterKeys.BLOCK_OPEN), new byte[] {1}));
    }

    @Override
    public void setBlockOpen(boolean open) {
        database.write(false, (rocks, batch) -> batch.put(AdapterKeys.BLOCK_OPEN, new byte[] {(byte) (open ? 1 : 0)}));
    }

    /** Waits for the calls in progress, and unlocks the directory. */
    @Override
    public void close() {
        database.close();
    }
}
