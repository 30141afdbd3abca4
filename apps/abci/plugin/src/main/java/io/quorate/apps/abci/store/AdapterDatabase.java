package io.quorate.apps.abci.store;

import io.quorate.protocol.port.StorageException;
import io.quorate.storage.BasePath;
import io.quorate.storage.rocks.RocksLibrary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.CompressionType;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/** Owns RocksDB's native objects, whose use after their release would crash the process. Thread-safe. */
final class AdapterDatabase implements AutoCloseable {
    private static final long CACHE_BYTES = 32L << 20;
    private static final long WRITE_BUFFER_BYTES = 16L << 20;

    interface Access<T> {
        T apply(RocksDB rocks) throws RocksDBException, IOException;
    }

    interface Update {
        void fill(RocksDB rocks, WriteBatch batch) throws RocksDBException, IOException;
    }

    private final LRUCache cache = new LRUCache(CACHE_BYTES, 2);
    private final BloomFilter filter = new BloomFilter(10);
    private final WriteOptions unsynced = new WriteOptions();
    private final WriteOptions synced = new WriteOptions().setSync(true);
    private final Options options = new Options()
            .setCreateIfMissing(true)
            .setWriteBufferSize(WRITE_BUFFER_BYTES)
            .setMaxWriteBufferNumber(2)
            // Nearly every lookup of a transaction's hash finds nothing.
            .setMemtablePrefixBloomSizeRatio(0.02)
            .setMemtableWholeKeyFiltering(true)
            .setCompressionType(CompressionType.LZ4_COMPRESSION)
            .setMaxOpenFiles(256)
            .setTableCacheNumshardbits(0)
            .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
            .setMaxLogFileSize(1 << 20)
            .setKeepLogFileNum(2)
            // Indexes and filters grow with the history, so they are partitioned and count against the cache.
            .setTableFormatConfig(new BlockBasedTableConfig()
                    .setBlockCache(cache)
                    .setFilterPolicy(filter)
                    .setCacheIndexAndFilterBlocks(true)
                    .setIndexType(IndexType.kTwoLevelIndexSearch)
                    .setPartitionFilters(true));

    private final ReadWriteLock lock = new ReentrantReadWriteLock();
    private final Path directory;
    private final RocksDB rocks;
    private boolean closed;

    private AdapterDatabase(Path directory) {
        this.directory = directory;
        try {
            rocks = RocksDB.open(options, directory.toString());
        } catch (RocksDBException e) {
            releaseOptions();
            throw failure(e);
        }
    }

    static AdapterDatabase open(Path directory) {
        try {
            Files.createDirectories(directory);
        } catch (IOException e) {
            throw new StorageException("cannot create " + directory + BasePath.advised(e), e);
        }
        RocksLibrary.load(directory);
        return new AdapterDatabase(directory);
    }

    <T> T use(Access<T> access) {
        lock.readLock().lock();
        try {
            if (closed) {
                throw new IllegalStateException("the adapter's database is closed");
            }
            return access.apply(rocks);
        } catch (RocksDBException e) {
            throw failure(e);
        } catch (IOException e) {
            throw damaged(e); // only parsers throw it
        } finally {
            lock.readLock().unlock();
        }
    }

    /** Writes atomically. A durable write also makes all earlier ones durable. */
    void write(boolean durable, Update update) {
        use(open -> {
            try (WriteBatch batch = new WriteBatch()) {
                update.fill(open, batch);
                open.write(durable ? synced : unsynced, batch);
                return true;
            }
        });
    }

    private StorageException failure(RocksDBException e) {
        String reason = String.valueOf(e.getMessage());
        if (e.getStatus() != null && e.getStatus().getCode() == Status.Code.Corruption) {
            return damaged(e);
        }
        if (reason.startsWith("While lock file") || reason.startsWith("lock hold by")) {
            return new StorageException(
                    "another process uses " + directory + ": stop it, or choose another --base-path", e);
        }
        return new StorageException("cannot use the adapter's database in " + directory + BasePath.advised(reason), e);
    }

    private StorageException damaged(Exception e) {
        return new StorageException(
                "the adapter's database in " + directory + " is damaged (" + e.getMessage()
                        + "): restore it together with the application's data, or delete both to replay the log",
                e);
    }

    private void releaseOptions() {
        options.close();
        synced.close();
        unsynced.close();
        filter.close();
        cache.close();
    }

    @Override
    public void close() {
        lock.writeLock().lock();
        try {
            closed = true;
            rocks.close();
            releaseOptions();
        } finally {
            lock.writeLock().unlock();
        }
    }
}
