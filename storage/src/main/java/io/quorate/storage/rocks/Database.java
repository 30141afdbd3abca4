package io.quorate.storage.rocks;

import io.quorate.protocol.checkpoint.StateDisk.Change;
import io.quorate.protocol.port.StorageException;
import io.quorate.storage.BasePath;
import io.quorate.storage.ClosedStoreException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Cache;
import org.rocksdb.Checkpoint;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactRangeOptions.BottommostLevelCompaction;
import org.rocksdb.CompactionOptionsUniversal;
import org.rocksdb.CompactionStyle;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.EnvOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.IngestExternalFileOptions;
import org.rocksdb.LRUCache;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.Snapshot;
import org.rocksdb.SstFileMetaData;
import org.rocksdb.SstFileWriter;
import org.rocksdb.Status;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteBufferManager;
import org.rocksdb.WriteOptions;

/**
 * Wraps RocksDB and manages the lifetime of its native objects, since using a closed one would crash the JVM.
 * Thread-safe. Calls after {@link #close} throw {@link IllegalStateException}. After a failed write all further writes
 * fail. A failed read or compaction is recorded as {@link #damage}, and writes continue.
 */
public final class Database implements AutoCloseable {

    private static final long LOG_BYTES = 1L << 20;
    private static final int LOG_FILES = 3;
    private static final int MAX_SPARE_BATCH_BYTES = 4 << 20;
    private static final int SCAN_BYTES = 1 << 19;
    private static final long WAL_BYTES = 128L << 20;
    private static final int FILTER_BITS = 10;
    private static final int CACHE_SHARD_BITS = 2;

    /** Share of the cache reserved for indexes and filters. */
    private static final double INDEX_SHARE = 0.8;

    /**
     * Number of new tables that triggers a compaction, in columns whose tables overlap. It is high because each
     * compaction rewrites older data.
     */
    private static final int LEVEL0_COMPACTION_TRIGGER = 8;

    private static final int MIN_MERGED_TABLES = 4;

    /** RocksDB limits a levelled compaction to 25 tables of 64 MiB. One from level 0 may be a little larger. */
    private static final long MAX_COMPACTION_BYTES = 2L << 30;

    /** A scan steps over deleted keys one by one. A table that has nothing else in so long a stretch is compacted. */
    static final int MAX_DELETED_IN_A_ROW = 200_000;

    /** Each column's write buffer grows in such steps, which count against the limit of all. */
    private static final long ARENA_BLOCK_BYTES = 256 << 10;

    private static final String INGESTED = "ingested";

    private final Path directory;
    private final Deque<AutoCloseable> natives;
    private final RocksDB rocks;
    private volatile Map<Column, ColumnFamilyHandle> columns;

    /** An empty batch with its buffer. The C library would map a new one anew each time it grows, and fault in all its pages. */
    private final AtomicReference<@Nullable WriteBatch> spareBatch = new AtomicReference<>();

    private final Function<Column, ColumnFamilyOptions> columnOptions;
    private final WriteOptions unsynced;
    private final WriteOptions synced;
    private final ReadOptions latest;
    private final CompactRangeOptions compaction;
    private final Options tableOptions;
    private final Set<View> views = ConcurrentHashMap.newKeySet();
    private final ReadWriteLock open = new ReentrantReadWriteLock();
    private final LongAdder reads = new LongAdder();
    private final LongAdder snapshots = new LongAdder();
    private final DamageRegistry damage;
    private final BackgroundWriter background = new BackgroundWriter();
    /** The columns that are not compacted any more, because a compaction failed. */
    private final Set<Column> uncompacted = ConcurrentHashMap.newKeySet();

    private boolean closed;
    private volatile @Nullable StorageException failure;

    private Database(
            Path directory,
            Deque<AutoCloseable> natives,
            RocksDB rocks,
            Map<Column, ColumnFamilyHandle> columns,
            Function<Column, ColumnFamilyOptions> columnOptions,
            Options tableOptions,
            DamageRegistry damage) {
        this.damage = damage;
        this.tableOptions = tableOptions;
        this.directory = directory;
        this.natives = natives;
        this.rocks = rocks;
        this.columns = columns;
        this.columnOptions = columnOptions;
        this.unsynced = keep(natives, new WriteOptions());
        this.synced = keep(natives, new WriteOptions().setSync(true));
        this.latest = keep(natives, new ReadOptions());
        // A suggested compaction would skip the last level, which holds nearly all data.
        this.compaction = keep(natives, new CompactRangeOptions())
                .setExclusiveManualCompaction(false)
                .setBottommostLevelCompaction(BottommostLevelCompaction.kForceOptimized);
    }

    /**
     * Opens or creates a database.
     *
     * @param libraries see {@link RocksLibrary#load}
     */
    public static Database open(Path directory, Path libraries, RocksLimits limits) {
        RocksLibrary.load(libraries);
        DamageRegistry damage = new DamageRegistry(directory, true);
        try {
            boolean exists = BasePath.exists(directory.resolve("CURRENT"));
            List<Column> stored = exists ? columnsIn(directory) : List.of();
            List<Column> all = Stream.of(Column.values())
                    .filter(column -> !column.isSide() || stored.stream().anyMatch(Column::isSide))
                    .toList();
            if (exists) {
                damage.verifyKnown();
                try {
                    open(directory, limits, Mode.RECOVER, all, damage).close();
                } catch (RocksDBException e) {
                    if (!damage.confirms(e)) {
                        throw e;
                    }
                    open(directory, limits, Mode.RECOVER_WITHOUT_TABLES, all, damage)
                            .close();
                }
            }
            return open(directory, limits, Mode.READ_WRITE, all, damage);
        } catch (RocksDBException e) {
            throw explained(directory, "open", e);
        }
    }

    /** Opens an existing database without changing it: the write-ahead log is replayed into memory. */
    public static Database openReadOnly(Path directory, Path libraries, RocksLimits limits) {
        RocksLibrary.load(libraries);
        try {
            List<Column> present = columnsIn(directory);
            DamageRegistry damage = new DamageRegistry(directory, false);
            try {
                return open(directory, limits, Mode.READ_ONLY, present, damage);
            } catch (RocksDBException e) {
                if (!damage.confirms(e)) {
                    throw e;
                }
                return open(directory, limits, Mode.READ_ONLY_WITHOUT_TABLES, present, damage);
            }
        } catch (RocksDBException e) {
            throw explained(directory, "open", e);
        }
    }

    private static List<Column> columnsIn(Path directory) throws RocksDBException {
        try (Options options = new Options()) {
            Set<String> labels = new HashSet<>();
            RocksDB.listColumnFamilies(options, directory.toString())
                    .forEach(label -> labels.add(new String(label, StandardCharsets.US_ASCII)));
            // None are listed if the manifest is damaged. Opening then says why.
            return Stream.of(Column.values())
                    .filter(column -> labels.isEmpty() ? !column.isSide() : labels.contains(column.toString()))
                    .toList();
        }
    }

    private enum Mode {
        READ_ONLY,
        /** The same, if a table is damaged in a part that RocksDB reads to open it. */
        READ_ONLY_WITHOUT_TABLES,
        /**
         * Only flushes the write-ahead log to tables. That needs paranoid checks: without them RocksDB skips a damaged
         * record and applies the later ones, which would leave a gap in the chain.
         */
        RECOVER,
        /** The same, if a table is damaged in a part that RocksDB reads to open it. */
        RECOVER_WITHOUT_TABLES,
        /**
         * Without paranoid checks: see {@link BackgroundErrors}. Every read still verifies checksums. The log must be
         * empty.
         */
        READ_WRITE;

        boolean isReadOnly() {
            return this == READ_ONLY || this == READ_ONLY_WITHOUT_TABLES;
        }
    }

    private static Database open(
            Path directory, RocksLimits limits, Mode mode, List<Column> present, DamageRegistry damage)
            throws RocksDBException {
        Deque<AutoCloseable> natives = new ArrayDeque<>();
        try {
            BackgroundErrors errors = keep(natives, new BackgroundErrors());
            DBOptions options = options(natives, limits, mode);
            if (mode == Mode.READ_WRITE) {
                options.setParanoidChecks(false).setListeners(List.of(errors));
            }
            Cache cache = keep(natives, new LRUCache(limits.cacheBytes(), CACHE_SHARD_BITS, false, INDEX_SHARE));
            options.setWriteBufferManager(
                    keep(natives, new WriteBufferManager(jittered(limits.writeBufferBytes()), cache)));
            Options tableOptions =
                    keep(natives, new Options(options, columnOptions(natives, limits, cache, Column.STATE)));
            List<ColumnFamilyDescriptor> descriptors = new ArrayList<>();
            for (Column column : present) {
                descriptors.add(new ColumnFamilyDescriptor(
                        column.label(),
                        columnOptions(natives, limits, cache, column)
                                .setDisableAutoCompactions(mode != Mode.READ_WRITE)));
            }
            List<ColumnFamilyHandle> handles = new ArrayList<>();
            RocksDB rocks = keep(
                    natives,
                    mode.isReadOnly()
                            ? RocksDB.openReadOnly(options, directory.toString(), descriptors, handles)
                            : RocksDB.open(options, directory.toString(), descriptors, handles));
            handles.forEach(handle -> keep(natives, handle));
            Map<Column, ColumnFamilyHandle> columns = new EnumMap<>(Column.class);
            for (Column column : present) {
                columns.put(column, handles.get(columns.size()));
            }
            Database database = new Database(
                    directory,
                    natives,
                    rocks,
                    columns,
                    column -> columnOptions(natives, limits, cache, column),
                    tableOptions,
                    damage);
            if (mode.isReadOnly()) {
                database.failure = new StorageException("the database " + directory + " is open read-only");
            }
            errors.reportTo(database);
            return database;
        } catch (RocksDBException e) {
            release(natives);
            throw e;
        }
    }

    /**
     * Lowers a threshold for flushes by up to a fifth. Validators write the same bytes, so with equal thresholds they
     * would all flush, and then compact, at the same moment.
     */
    private static long jittered(long bytes) {
        return bytes - ThreadLocalRandom.current().nextLong(bytes / 5);
    }

    private static DBOptions options(Deque<AutoCloseable> natives, RocksLimits limits, Mode mode) {
        boolean withoutTables = mode == Mode.RECOVER_WITHOUT_TABLES || mode == Mode.READ_ONLY_WITHOUT_TABLES;
        Properties withoutSetter = new Properties();
        withoutSetter.setProperty("open_files_async", Boolean.toString(withoutTables));
        return keep(natives, DBOptions.getDBOptionsFromProps(withoutSetter))
                .setSkipStatsUpdateOnDbOpen(withoutTables)
                .setCreateIfMissing(!mode.isReadOnly())
                .setCreateMissingColumnFamilies(true)
                .setParanoidChecks(true)
                .setMaxOpenFiles(limits.openFiles())
                // By default the table cache has 64 shards. Five busy tables in one shard would then evict each other,
                // and each read would load a whole filter and index.
                .setTableCacheNumshardbits(0)
                .setMaxTotalWalSize(jittered(WAL_BYTES))
                // A large table that reached the disk all at once would delay the syncs of the signing journal.
                .setBytesPerSync(1 << 20)
                // Recovery flushes the log to table files, so writes that a killed process never synced are durable
                // after opening.
                .setAvoidFlushDuringRecovery(false)
                .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
                .setMaxLogFileSize(LOG_BYTES)
                .setKeepLogFileNum(LOG_FILES)
                .setStatsDumpPeriodSec(0)
                .setStatsPersistPeriodSec(0);
    }

    private static ColumnFamilyOptions columnOptions(
            Deque<AutoCloseable> natives, RocksLimits limits, Cache cache, Column column) {
        // Indexes and filters are partitioned. If they outgrow the cache, a lookup rereads one partition.
        BlockBasedTableConfig tables = new BlockBasedTableConfig()
                .setFilterPolicy(keep(natives, new BloomFilter(FILTER_BITS)))
                .setBlockCache(cache)
                .setCacheIndexAndFilterBlocks(true)
                .setCacheIndexAndFilterBlocksWithHighPriority(true)
                .setIndexType(IndexType.kTwoLevelIndexSearch)
                .setPartitionFilters(true)
                .setPinTopLevelIndexAndFilter(true);
        Properties withoutSetter = new Properties();
        withoutSetter.setProperty(
                "table_properties_collectors",
                "{{id=CompactOnDeletionCollector;window_size=" + MAX_DELETED_IN_A_ROW + ";deletion_trigger="
                        + MAX_DELETED_IN_A_ROW * 9 / 10 + "}}");
        ColumnFamilyOptions options = keep(natives, ColumnFamilyOptions.getColumnFamilyOptionsFromProps(withoutSetter))
                .setTableFormatConfig(tables)
                .setWriteBufferSize(jittered(limits.writeBufferBytes() / 2))
                .setArenaBlockSize(ARENA_BLOCK_BYTES)
                .setLevel0FileNumCompactionTrigger(LEVEL0_COMPACTION_TRIGGER)
                .setCompressionType(CompressionType.LZ4_COMPRESSION);
        return switch (column) {
            // Levelled compaction, the default, rewrites a bounded part of a column at a time. It needs a while to put
            // the tables of
            // a large database in order that universal compaction has left, and must not stop the writes meanwhile.
            case STATE, TRANSACTIONS, IDS, RECORDS, INDEXES ->
                options.setSoftPendingCompactionBytesLimit(0).setHardPendingCompactionBytesLimit(0);
            // Universal compaction also merges these tiny tables, which overlap nothing and are never pruned.
            case EPOCHS ->
                options.setCompactionStyle(CompactionStyle.UNIVERSAL)
                        .setCompactionOptionsUniversal(keep(natives, new CompactionOptionsUniversal())
                                .setMinMergeWidth(MIN_MERGED_TABLES)
                                .setSizeRatio(30));
            // The keys ascend, so a table overlaps no other. RocksDB moves it down at once. Only mergeSmallTables
            // rewrites it.
            case BLOCKS, RESULTS, EVENTS, CERTIFICATES -> options.setLevel0FileNumCompactionTrigger(1);
            default -> options;
        };
    }

    public boolean hasSideColumns() {
        return columns.containsKey(Column.INDEXES);
    }

    /** Creates the {@linkplain Column#isSide side columns} durably, where they are missing. For the thread that writes. */
    public void addSideColumns() {
        change(() -> {
            Map<Column, ColumnFamilyHandle> all = new EnumMap<>(columns);
            for (Column column : Column.values()) {
                if (!all.containsKey(column)) {
                    all.put(
                            column,
                            keep(
                                    natives,
                                    rocks.createColumnFamily(
                                            new ColumnFamilyDescriptor(column.label(), columnOptions.apply(column)))));
                }
            }
            columns = all;
        });
    }

    public Optional<byte[]> get(Column column, byte[] key) {
        return reading(column, () -> read(column, key, latest));
    }

    /** An entry of a column. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Entry(byte[] key, byte[] value) {}

    /**
     * The newest entries of a column in key order.
     *
     * @param from the first key
     * @param to the end key, exclusive
     * @param bytes the size limit; at least one entry is read
     */
    public List<Entry> range(Column column, byte[] from, byte[] to, int bytes) {
        return reading(column, () -> range(column, from, to, bytes, latest));
    }

    /** All entries of a half-open range, read in parts. Concurrent writes may or may not show. */
    public Iterator<Entry> scan(Column column, byte[] from, byte[] to) {
        return new Iterator<>() {
            private Iterator<Entry> part = range(column, from, to, SCAN_BYTES).iterator();

            @Override
            public boolean hasNext() {
                return part.hasNext();
            }

            @Override
            public Entry next() {
                Entry entry = part.next();
                if (!part.hasNext()) {
                    part = range(column, Arrays.copyOf(entry.key, entry.key.length + 1), to, SCAN_BYTES)
                            .iterator();
                }
                return entry;
            }
        };
    }

    public Path directory() {
        return directory;
    }

    /** The last key of a column in a half-open range, if any. */
    public Optional<byte[]> last(Column column, byte[] from, byte[] to) {
        if (!columns.containsKey(column)) {
            return Optional.empty();
        }
        return reading(column, () -> {
            try (RocksIterator iterator = rocks.newIterator(handle(column), latest)) {
                iterator.seekForPrev(to);
                if (iterator.isValid() && Arrays.equals(iterator.key(), to)) {
                    iterator.prev();
                }
                iterator.status();
                return Optional.of(iterator)
                        .filter(RocksIterator::isValid)
                        .map(RocksIterator::key)
                        .filter(key -> Arrays.compareUnsigned(key, from) >= 0);
            }
        });
    }

    private List<Entry> range(Column column, byte[] from, byte[] to, int bytes, ReadOptions options)
            throws RocksDBException {
        if (!columns.containsKey(column)) {
            return List.of();
        }
        List<Entry> entries = new ArrayList<>();
        long read = 0;
        // Without the bound, the iterator would step over all deleted keys that follow the range.
        try (Slice end = new Slice(to);
                ReadOptions bounded = new ReadOptions(options).setIterateUpperBound(end);
                RocksIterator iterator = rocks.newIterator(handle(column), bounded)) {
            for (iterator.seek(from); iterator.isValid() && read < bytes; iterator.next()) {
                Entry entry = new Entry(iterator.key(), iterator.value());
                entries.add(entry);
                read += entry.key.length + entry.value.length;
            }
            iterator.status();
        }
        return entries;
    }

    /** The newest values of a column from a key on, in key order, up to a limit. */
    public List<byte[]> from(Column column, byte[] key, int limit) {
        if (!columns.containsKey(column)) {
            return List.of();
        }
        return reading(column, () -> {
            List<byte[]> values = new ArrayList<>();
            try (RocksIterator iterator = rocks.newIterator(handle(column), latest)) {
                for (iterator.seek(key); iterator.isValid() && values.size() < limit; iterator.next()) {
                    values.add(iterator.value());
                }
                iterator.status();
            }
            return values;
        });
    }

    /**
     * A batch of changes that are written together. Must be closed by the thread that created it. Holds a lock that
     * keeps the database open until then.
     */
    public final class Changes implements AutoCloseable {
        private final WriteBatch batch;

        public Changes() {
            open.readLock().lock();
            if (closed) {
                open.readLock().unlock();
                throw new ClosedStoreException();
            }
            batch = Optional.ofNullable(spareBatch.getAndSet(null)).orElseGet(WriteBatch::new);
        }

        public void put(Column column, byte[] key, byte[] value) {
            explain("write to", () -> batch.put(handle(column), key, value));
        }

        public void delete(Column column, byte[] key) {
            explain("write to", () -> batch.delete(handle(column), key));
        }

        /** Deletes the keys of a column in a half-open range. */
        public void deleteRange(Column column, byte[] from, byte[] to) {
            explain("write to", () -> batch.deleteRange(handle(column), from, to));
        }

        /** Deletes all keys of a column that are less than a key. */
        public void deleteBelow(Column column, byte[] key) {
            deleteRange(column, new byte[0], key);
        }

        /**
         * Writes the batch atomically. The changes are readable immediately, and durable after {@link Database#sync}.
         */
        public void write() {
            change(() -> rocks.write(unsynced, batch));
        }

        /** Writes the batch atomically and durably. */
        public void writeDurably() {
            change(() -> rocks.write(synced, batch));
        }

        @Override
        public void close() {
            boolean isKept = batch.getDataSize() <= MAX_SPARE_BATCH_BYTES;
            batch.clear();
            if (!isKept || !spareBatch.compareAndSet(null, batch)) {
                batch.close();
            }
            open.readLock().unlock();
        }
    }

    /**
     * Writes changes atomically and durably as one table file, bypassing the write-ahead log and the memtables.
     *
     * @param changes in the order of their keys
     */
    public void ingest(Column column, Iterator<Change> changes) {
        if (!changes.hasNext()) {
            return;
        }
        Path file = directory.resolve(INGESTED);
        change(() -> {
            try {
                // After a crash it may be a hard link to a table that is in use.
                Files.deleteIfExists(file);
            } catch (IOException e) {
                throw new StorageException("cannot delete " + file + BasePath.advised(e), e);
            }
            try (EnvOptions environment = new EnvOptions();
                    SstFileWriter writer = new SstFileWriter(environment, tableOptions);
                    IngestExternalFileOptions ingestion = new IngestExternalFileOptions().setMoveFiles(true)) {
                writer.open(file.toString());
                while (changes.hasNext()) {
                    Change change = changes.next();
                    Optional<byte[]> value = change.value();
                    if (value.isPresent()) {
                        writer.put(change.key(), value.get());
                    } else {
                        writer.delete(change.key());
                    }
                }
                writer.finish();
                readAhead(file);
                rocks.ingestExternalFile(handle(column), List.of(file.toString()), ingestion);
            }
        });
    }

    /**
     * The writer drops its file from the page cache. Without this, the next blocks would wait for the disk at each key.
     */
    private static void readAhead(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] part = new byte[1 << 16];
            while (in.read(part) >= 0) {
                // Reading warms the page cache.
            }
        } catch (IOException e) {
            throw new StorageException("cannot read " + file + BasePath.advised(e), e);
        }
    }

    /** Starts to flush the memtable of a column in the background. */
    public void flushAsync(Column column) {
        flush(List.of(handle(column)), false);
    }

    /** Flushes the memtables of all columns. This frees the log, which is long if one column changes rarely. */
    public void flush() {
        flush(List.copyOf(columns.values()), true);
    }

    private void flush(List<ColumnFamilyHandle> handles, boolean wait) {
        whileOpen("write to", () -> {
            try (FlushOptions options = new FlushOptions().setWaitForFlush(wait).setAllowWriteStall(true)) {
                rocks.flush(options, handles);
                return true;
            }
        });
    }

    /** Reads all table files, and compares them with their checksums. */
    public void verifyChecksums() {
        whileOpen("read", () -> {
            rocks.verifyChecksum();
            return true;
        });
    }

    /**
     * Rewrites the table files that hold keys of a range, which frees the space of deleted entries. Takes long if the
     * files are large. A column whose compaction has failed is left as it is.
     *
     * @return false if it ended early, because the database is being closed
     */
    public boolean compact(Column column, byte[] from, byte[] to) {
        return whileOpen("write to", () -> {
            try {
                if (!uncompacted.contains(column)) {
                    rocks.compactRange(handle(column), from, to, compaction);
                }
            } catch (RocksDBException e) {
                if (BackgroundErrors.isPermanent(e.getStatus())) {
                    compactionFailed(column, e.getStatus());
                } else if (!compaction.canceled()) {
                    throw e;
                }
            }
            return !compaction.canceled();
        });
    }

    /**
     * Merges one run of {@linkplain SmallTables small tables} in a column whose keys ascend, if it has one. Takes up to a few seconds.
     */
    public void mergeSmallTables(Column column) {
        List<SstFileMetaData> tables = whileOpen(
                "read",
                () -> rocks.getColumnFamilyMetaData(handle(column)).levels().stream()
                        .flatMap(level -> level.files().stream())
                        .toList());
        SmallTables.find(tables).ifPresent(run -> compact(column, run.firstKey(), run.lastKey()));
    }

    /** The space that a compaction takes on the disk until it deletes its input, in bytes. Only one runs at a time. */
    public long compactionBytes() {
        long largest = Stream.of(Column.STATE, Column.TRANSACTIONS, Column.IDS, Column.RECORDS, Column.INDEXES)
                .mapToLong(this::tableBytes)
                .max()
                .orElseThrow();
        return Math.max(tableBytes(Column.EPOCHS), Math.min(largest, MAX_COMPACTION_BYTES));
    }

    /**
     * Copies the current content to a new database, whose directory must not exist yet. Table files are hard-linked.
     */
    public void checkpoint(Path target) {
        background.await();
        whileOpen("read", () -> {
            try (Checkpoint checkpoint = Checkpoint.create(rocks)) {
                checkpoint.createCheckpoint(target.toString());
                damage.saveIn(target);
                return true;
            } catch (RocksDBException e) {
                throw new StorageException(
                        "cannot create a checkpoint of the database in " + target + BasePath.advised(e.getMessage()),
                        e);
            }
        });
    }

    /** The size of a column's table files, in bytes. */
    public long tableBytes(Column column) {
        return columns.containsKey(column)
                ? whileOpen("read", () -> rocks.getLongProperty(handle(column), "rocksdb.live-sst-files-size"))
                : 0;
    }

    /** The number of single values that were read so far, whether they were found or not. */
    public long reads() {
        return reads.sum();
    }

    /** The number of views that were opened so far. */
    public long snapshots() {
        return snapshots.sum();
    }

    /** The memory of all memtables, in bytes. */
    public long writeBufferBytes() {
        return whileOpen("read", () -> rocks.getAggregatedLongProperty("rocksdb.cur-size-all-mem-tables"));
    }

    /** The writer of batches for which their caller need not wait. Syncs, copies and {@link #close} wait for it. */
    public BackgroundWriter background() {
        return background;
    }

    /** Blocks until all writes so far are durable, including the one in the {@link #background}. */
    public void sync() {
        background.await();
        change(rocks::syncWal);
    }

    /**
     * Tells whether all views that are open now have been closed. Until then they keep what was deleted after they
     * began.
     */
    public BooleanSupplier whenViewsClosed() {
        List<View> now = List.copyOf(views);
        return () -> now.stream().noneMatch(views::contains);
    }

    /** A consistent view of the current content. */
    public View view() {
        return whileOpen("read", View::new);
    }

    /** A consistent view of the database that later writes do not change. Keeps old data on disk until it is closed. */
    public final class View implements AutoCloseable {
        private final Snapshot snapshot = rocks.getSnapshot();
        private final ReadOptions at = new ReadOptions().setSnapshot(snapshot);

        private View() {
            views.add(this);
            snapshots.increment();
        }

        public Optional<byte[]> get(Column column, byte[] key) {
            return reading(column, () -> {
                requireOpen();
                return read(column, key, at);
            });
        }

        /** Entries as by {@link Database#range}. */
        public List<Entry> range(Column column, byte[] from, byte[] to, int bytes) {
            return reading(column, () -> {
                requireOpen();
                return Database.this.range(column, from, to, bytes, at);
            });
        }

        /** See {@link Database#damaged(Column, String)}. */
        public StorageException damaged(Column column, String what) {
            return Database.this.damaged(column, what);
        }

        /** Throws if this view or the database is closed. */
        public void requireOpen() {
            if (!views.contains(this)) {
                throw closed ? new ClosedStoreException() : new IllegalStateException("this view is closed");
            }
        }

        /** Must not be called during a {@link #get} of this view. */
        @Override
        public void close() {
            Lock lock = open.readLock();
            lock.lock();
            try {
                release();
            } finally {
                lock.unlock();
            }
        }

        private void release() {
            if (views.remove(this)) {
                at.close();
                rocks.releaseSnapshot(snapshot);
                snapshot.close();
            }
        }
    }

    /** Waits for running calls, then closes the database. Writes that were not synced may be lost, as in a crash. */
    @Override
    public void close() {
        if (compaction.isOwningHandle()) {
            compaction.setCanceled(true);
        }
        background.close();
        Lock lock = open.writeLock();
        lock.lock();
        try {
            if (!closed) {
                closed = true;
                List.copyOf(views).forEach(View::release);
                Optional.ofNullable(spareBatch.getAndSet(null)).ifPresent(WriteBatch::close);
                release(natives);
            }
        } finally {
            lock.unlock();
        }
    }

    /** The parts that could not be read. Never waits for the disk. */
    public List<DatabaseDamage> damage() {
        return damage.all();
    }

    /**
     * Disables compaction for a column. That also lifts RocksDB's limit on level-0 tables, at which writes would block.
     */
    void compactionFailed(Column column, Status status) {
        unlessClosing(() -> {
            if (uncompacted.add(column)) {
                damage.add(column, String.valueOf(status.getState()), DamageRegistry.provesCorruption(status));
                rocks.setOptions(
                        handle(column),
                        MutableColumnFamilyOptions.builder()
                                .setDisableAutoCompactions(true)
                                .build());
            }
        });
    }

    /** Fails all further writes, and those that wait for a flush. */
    void writeFailed(Status status) {
        if (failure == null) {
            failure = explained(directory, "write to", new RocksDBException(status));
        }
        unlessClosing(() -> rocks.cancelAllBackgroundWork(false));
    }

    /** For RocksDB's threads. They must not wait for the lock, as {@link #close} holds it while it waits for them. */
    private void unlessClosing(Write call) {
        Lock lock = open.readLock();
        if (lock.tryLock()) {
            try {
                if (!closed) {
                    call.run();
                }
            } catch (RocksDBException e) {
                failure = explained(directory, "write to", e);
            } finally {
                lock.unlock();
            }
        }
    }

    /** Records that a column holds a wrong value or lacks one, and returns the exception for the reader. */
    public StorageException damaged(Column column, String what) {
        damage.add(column, what, true);
        return damaged(what);
    }

    public StorageException damaged(String what) {
        return new StorageException("the database " + directory + " is damaged (" + what + ")" + REPAIR);
    }

    private static final String REPAIR = ": " + DatabaseDamage.REPLACE;

    private <T> T reading(Column column, Call<T> read) {
        return whileOpen("read", () -> {
            try {
                return read.run();
            } catch (RocksDBException e) {
                damage.add(column, String.valueOf(e.getMessage()), DamageRegistry.provesCorruption(e.getStatus()));
                throw e;
            }
        });
    }

    private Optional<byte[]> read(Column column, byte[] key, ReadOptions options) throws RocksDBException {
        reads.increment();
        return columns.containsKey(column)
                ? Optional.ofNullable(rocks.get(handle(column), options, key))
                : Optional.empty();
    }

    private ColumnFamilyHandle handle(Column column) {
        return Objects.requireNonNull(columns.get(column), "a column is not open");
    }

    private interface Call<T> {
        T run() throws RocksDBException;
    }

    private interface Write {
        void run() throws RocksDBException;
    }

    private void explain(String what, Write change) {
        try {
            change.run();
        } catch (RocksDBException e) {
            throw explained(directory, what, e);
        }
    }

    private <T> T whileOpen(String what, Call<T> call) {
        Lock lock = open.readLock();
        lock.lock();
        try {
            if (closed) {
                throw new ClosedStoreException();
            }
            return call.run();
        } catch (RocksDBException e) {
            throw explained(directory, what, e);
        } finally {
            lock.unlock();
        }
    }

    private void change(Write change) {
        whileOpen("write to", () -> {
            StorageException before = failure;
            if (before != null) {
                throw new StorageException("after an earlier failure: " + before.getMessage(), before);
            }
            try {
                explain("write to", change);
                return true;
            } catch (StorageException e) {
                // A write that waited for a failed flush learns only that it was cancelled.
                StorageException first = Objects.requireNonNullElse(failure, e);
                failure = first;
                throw first;
            }
        });
    }

    private static StorageException explained(Path directory, String what, RocksDBException e) {
        if (DamageRegistry.provesCorruption(e.getStatus())) {
            return new StorageException(
                    "the database " + directory + " is damaged (" + e.getMessage() + ")" + REPAIR, e);
        }
        return new StorageException(
                "cannot " + what + " the database " + directory + BasePath.advised(e.getMessage())
                        + ", then restart the node",
                e);
    }

    private static <T extends AutoCloseable> T keep(Deque<AutoCloseable> natives, T object) {
        natives.push(object);
        return object;
    }

    /**
     * Closes native objects in the reverse order of creation: columns before the database, the database before its
     * options.
     */
    private static void release(Deque<AutoCloseable> natives) {
        while (!natives.isEmpty()) {
            try {
                natives.pop().close();
            } catch (Exception e) {
                throw new IllegalStateException("cannot close a native object", e);
            }
        }
    }
}
