package io.quorate.storage.blocks;

import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.checkpoint.StateLog;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.BlockStore.Commit;
import io.quorate.protocol.port.BlockStore.EpochStart;
import io.quorate.protocol.port.BlockStore.Head;
import io.quorate.protocol.port.BlockStore.Location;
import io.quorate.protocol.port.IndexedTransaction;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.IdPrefix;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.storage.BasePath;
import io.quorate.storage.Records;
import io.quorate.storage.Records.HeadMark;
import io.quorate.storage.rocks.BackgroundWriter;
import io.quorate.storage.rocks.Column;
import io.quorate.storage.rocks.Database;
import io.quorate.storage.rocks.DatabaseDamage;
import io.quorate.storage.rocks.RocksLimits;
import io.quorate.storage.state.RecentState;
import io.quorate.storage.state.StateView;
import io.quorate.storage.tree.TreeDamageException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Stores the finalized chain and its state in RocksDB. Each commit is one write batch; one sync makes all earlier
 * commits durable. The batch of a large block is written in the background, while the caller goes on with the next
 * view. Reads that need it, and all later writes, wait for it.
 *
 * <p>If the machine crashes, unsynced commits may be lost: a commit is lost completely, and with all later ones. See
 * {@link BlockStore} for threads. Reading a damaged value throws a {@link StorageException} that tells the operator
 * what to do, and shows in {@link #damage}.
 */
public final class RocksBlockStore implements BlockStore, AutoCloseable {
    static final byte[] CHAIN = "chain".getBytes(StandardCharsets.US_ASCII);
    public static final byte[] HEAD = "head".getBytes(StandardCharsets.US_ASCII);
    public static final byte[] OLDEST = "oldest".getBytes(StandardCharsets.US_ASCII);
    public static final byte[] ORIGIN = "origin".getBytes(StandardCharsets.US_ASCII);

    /** No entry of an index by id is longer. */
    private static final int ID_ENTRY_BYTES = 64;

    /**
     * A block is written in the background if its body and its changes have this many bytes. A smaller one is written
     * at once, because its client would wait longer for another thread than for the write.
     */
    static final int BACKGROUND_BYTES = 16 << 10;

    /** Less memory than this is not worth new tables. */
    private static final long MIN_RELEASED_BYTES = 4 << 20;

    private static final String WRITE_TARGET = "the database";

    private final BasePath base;
    private final Database database;
    private final BackgroundWriter background;
    private final PendingWrite pendingWrite = new PendingWrite();
    private final PendingWrite backgroundWrite = new PendingWrite();

    private final StoredValues values;
    private final BlockPruner pruner;
    private final ConsensusArchive archive;
    private final RecentState recent;

    /** Empty if the store is read-only. */
    private final Optional<SyncedHeight> synced;

    private volatile Optional<Head> head;

    private boolean unsynced;
    private Consumer<Commit> listener = commit -> {};

    /** @param checked the same store as it was read before, whose state need not be recovered again */
    private RocksBlockStore(
            BasePath base, Database database, RocksLimits limits, boolean writable, Optional<RocksBlockStore> checked) {
        this.base = base;
        this.database = database;
        this.background = database.background();
        this.values = new StoredValues(database);

        this.head = readHead();
        this.unsynced = head.isPresent();
        this.pruner = new BlockPruner(this, database, values);
        this.archive = new ConsensusArchive(this, database, values);
        SyncedHeight.read(base.database()).ifPresent(this::checkNotLost);
        this.recent = checked.filter(before -> before.headId().equals(headId()))
                .map(before -> new RecentState(database, before.recent))
                .orElseGet(() -> recoverState(limits));
        if (writable && recent.treeDamage().isPresent()) {
            try {
                recent.checkpoint();
            } catch (RuntimeException e) {
                recent.close();
                throw e;
            }
        }
        this.synced = writable ? Optional.of(SyncedHeight.open(base.database())) : Optional.empty();
    }

    private Optional<BlockId> headId() {
        return head.map(last -> last.block().id());
    }

    /**
     * Recovers the state after the head from the last checkpoint and the log, and compares its root with the header.
     */
    private RecentState recoverState(RocksLimits limits) {
        Optional<BlockHeader> header = head.map(held -> held.block().header());
        try {
            return new RecentState(
                    database,
                    header.map(BlockHeader::height).orElse(Height.ZERO),
                    header.map(BlockHeader::stateRoot).orElse(Hash.ZERO),
                    limits.checkpointBytes());
        } catch (IllegalArgumentException e) {
            throw database.damaged("its newest state: " + e.getMessage());
        }
    }

    /**
     * Opens or creates the store of a base path. A store that is refused is not changed, except that a damaged tree is
     * rebuilt first.
     *
     * @param chain the chain id
     * @throws StorageException if it holds another chain, is damaged, or cannot be read or written
     */
    public static RocksBlockStore open(BasePath base, ChainId chain, RocksLimits limits) {
        return open(base, chain, limits, findReadOnly(base, chain, limits));
    }

    /**
     * The same for a caller that has made its own checks first.
     *
     * @param checked the result of {@link #findReadOnly}; it is closed
     */
    public static RocksBlockStore open(
            BasePath base, ChainId chain, RocksLimits limits, Optional<RocksBlockStore> checked) {
        checked.ifPresent(RocksBlockStore::close);
        base.create();
        Database database = Database.open(base.database(), base.libraryFallback(), limits);
        try {
            checkChain(base, database, chain);
            if (database.hasSideColumns()) {
                BasePath.markSideEntries(base.root()); // the database may have come from another base path
            }
            return new RocksBlockStore(base, database, limits, true, checked);
        } catch (RuntimeException e) {
            database.close();
            throw e;
        }
    }

    /**
     * Opens the store of a stopped node without changing it. Writes fail.
     *
     * @throws StorageException if there is none, it holds another chain, is damaged, or cannot be read
     */
    public static RocksBlockStore openReadOnly(BasePath base, ChainId chain, RocksLimits limits) {
        return findReadOnly(base, chain, limits)
                .orElseThrow(() -> new StorageException(
                        "base path " + base.root() + " holds no chain: pass the base path of a node that has run"));
    }

    /** Like {@link #openReadOnly}; empty if the base path has no store. */
    public static Optional<RocksBlockStore> findReadOnly(BasePath base, ChainId chain, RocksLimits limits) {
        if (!base.hasDatabase()) {
            refuseRemains(base);
            return Optional.empty();
        }
        Database database = Database.openReadOnly(base.database(), base.libraryFallback(), limits);
        try {
            if (database.get(Column.META, CHAIN).isPresent()) {
                checkChain(base, database, chain);
            }
            return Optional.of(new RocksBlockStore(base, database, limits, false, Optional.empty()));
        } catch (RuntimeException e) {
            database.close();
            throw e;
        }
    }

    /** A new store must not destroy what is left of a damaged one. */
    public static void refuseRemains(BasePath base) {
        String[] data =
                base.database().toFile().list((directory, name) -> name.endsWith(".sst") || name.endsWith(".log"));
        if (!base.hasDatabase() && data != null && data.length > 0) {
            throw new StorageException("the database " + base.database()
                    + " has data but no file CURRENT: move that directory away, and try again");
        }
    }

    @Override
    public Optional<Head> head() {
        return head;
    }

    @Override
    public Height oldest() {
        return pruner.oldest();
    }

    @Override
    public Optional<Block> block(Height height) {
        Optional<Block> newest =
                head.map(Head::block).filter(block -> block.height().equals(height));
        // Of the blocks before a snapshot, only some headers are here.
        return newest.isPresent()
                ? newest
                : values.read(Column.BLOCKS, Records.key(height), bytes -> block(height, bytes))
                        .filter(block ->
                                block.transactions().size() == block.header().transactionCount());
    }

    @Override
    public Optional<BlockHeader> header(Height height) {
        Optional<BlockHeader> newest = head.map(known -> known.block().header())
                .filter(header -> header.height().equals(height));
        return newest.isPresent()
                ? newest
                : values.read(Column.BLOCKS, Records.key(height), bytes -> header(height, bytes));
    }

    @Override
    public Optional<Block> block(BlockId id) {
        return heightOf(id).flatMap(this::block);
    }

    @Override
    public Optional<Height> heightOf(BlockId id) {
        return values.read(Column.IDS, id.hash().toBytes(), Records::height);
    }

    @Override
    public Optional<List<TransactionResult>> results(Height height) {
        return values.read(Column.RESULTS, Records.key(height), StoredForms::results);
    }

    @Override
    public List<Application.Event> events(Height height) {
        return values.read(Column.EVENTS, Records.key(height), EventRecords::decode)
                .orElse(List.of());
    }

    @Override
    public Optional<Certificate> finalization(Height height) {
        return values.read(Column.CERTIFICATES, Records.key(height), StoredForms::certificate);
    }

    @Override
    public Optional<Certificate> finalizationFrom(Height height) {
        return values.decode(
                Column.CERTIFICATES,
                values.find(() -> database.from(Column.CERTIFICATES, Records.key(height), 1).stream()
                        .findFirst()),
                StoredForms::certificate);
    }

    @Override
    public List<Certificate> certificates(Round from, int limit) {
        return archive.certificates(from, limit);
    }

    @Override
    public Optional<Location> locate(TransactionId id) {
        return values.decode(Column.TRANSACTIONS, recent.get(IndexedTransaction.key(id)), IndexedTransaction::fromBytes)
                .flatMap(IndexedTransaction::location)
                .filter(pruner::isKept);
    }

    @Override
    public List<BlockId> blockIds(IdPrefix prefix, int limit) {
        background.await();
        return database.range(Column.IDS, prefix.first(), prefix.end(), limit * ID_ENTRY_BYTES).stream()
                .limit(limit)
                .map(entry -> new BlockId(Hash.of(entry.key())))
                .toList();
    }

    @Override
    public List<TransactionId> transactionIds(IdPrefix prefix, int limit) {
        return recent
                .indexKeys(
                        IndexedTransaction.key(prefix.first()),
                        IndexedTransaction.key(prefix.end()),
                        limit * ID_ENTRY_BYTES)
                .stream()
                .map(IndexedTransaction::id)
                .filter(id -> locate(id).isPresent())
                .limit(limit)
                .toList();
    }

    @Override
    public Optional<EpochStart> epoch(Epoch epoch) {
        return values.read(Column.EPOCHS, Records.key(epoch), bytes -> Records.epochStart(epoch, bytes));
    }

    @Override
    public Optional<Receipt.Step> epochProof(Epoch epoch) {
        return values.read(Column.EPOCHS, Records.proofKey(epoch), StoredForms::steps)
                .map(steps -> steps.getFirst());
    }

    @Override
    public void putEpochProof(Receipt.Step proof) {
        BlockHeader header = proof.header();
        write(changes -> {
            changes.put(Column.EPOCHS, Records.proofKey(header.epoch()), StoredForms.encodeSteps(List.of(proof)));
            // The proof also replaces the block's certificate, so that peers that catch up receive it with the block.
            changes.put(Column.CERTIFICATES, Records.key(header.height()), StoredForms.encode(proof.certificate()));
        });
    }

    @Override
    public List<Receipt.Step> origin() {
        return values.read(Column.META, ORIGIN, StoredForms::steps).orElse(List.of());
    }

    @Override
    public MerkleState state() {
        return recent;
    }

    /** What is wrong with the state tree. A store that is open for writing rebuilds it. */
    public Optional<TreeDamageException> treeDamage() {
        return recent.treeDamage();
    }

    /** Sets a listener that gets the damage when a rebuild of the tree begins, on another thread. */
    public void onTreeRebuild(Consumer<TreeDamageException> listener) {
        recent.onTreeRebuild(listener);
    }

    @Override
    public StateView snapshot() {
        if (head.isEmpty()) {
            throw new IllegalStateException("there is no state before genesis");
        }
        return recent.view();
    }

    @Override
    public <T> T read(Function<ReadableState, T> reader) {
        return recent.read(reader);
    }

    /**
     * Gives {@code reader} a snapshot of the state after the head, on another thread, once it is written. Unlike that
     * of {@link #snapshot}, it may stay open for long: it takes no memory. Call it from the thread that commits.
     */
    public void snapshotOnDisk(Consumer<StateView> reader) {
        pendingWrite.run(WRITE_TARGET, () -> recent.beginCheckpoint(reader));
    }

    @Override
    public void commit(Commit commit) {
        Block block = commit.block();
        EpochStart epoch = nextEpoch(commit);
        byte[] log = StateLog.encode(commit.changes(), (key, value) -> !RecentState.bypassesLog(key, value));
        pendingWrite.run(WRITE_TARGET, () -> makeRoomFor(commit.changes(), base, database));
        Consumer<Database.Changes> batch = changes -> put(changes, commit, epoch, log);
        // consensus.md, Persist before send: the last block of an epoch is written before the first vote of the next
        // one.
        if (commit.next().isEmpty() && block.header().bodySize() + log.length >= BACKGROUND_BYTES) {
            pendingWrite.run(
                    WRITE_TARGET,
                    () -> background.start(() -> backgroundWrite.run(WRITE_TARGET, () -> writeBatch(batch))));
        } else {
            write(batch);
        }
        pendingWrite.run(
                WRITE_TARGET,
                () -> recent.commit(block.height(), block.header().stateRoot(), commit.changes(), log.length));
        unsynced = true;
        head = Optional.of(new Head(block, epoch));
        listener.accept(commit);
    }

    private void put(Database.Changes changes, Commit commit, EpochStart epoch, byte[] log) {
        Block block = commit.block();
        byte[] height = Records.key(block.height());
        changes.put(Column.BLOCKS, height, StoredForms.encode(block));
        changes.put(Column.IDS, block.id().hash().toBytes(), height);
        changes.put(Column.RESULTS, height, StoredForms.encode(commit.results()));
        if (!commit.events().isEmpty()) {
            changes.put(Column.EVENTS, height, EventRecords.encode(commit.events()));
        }
        commit.finalization().ifPresent(own -> changes.put(Column.CERTIFICATES, height, StoredForms.encode(own)));

        ConsensusArchive.archive(changes, commit.held());
        commit.next().ifPresent(next -> {
            changes.put(Column.EPOCHS, Records.key(next.epoch()), Records.encode(next));
            archive.beginEpoch(changes, next);
        });
        changes.put(Column.RECENT, height, log);
        commit.changes().forEach((key, value) -> {
            if (RecentState.bypassesLog(key, value)) {
                byte[] bytes = key.toBytes();
                changes.put(Column.ofState(bytes), bytes, value.orElseThrow());
            }
        });
        changes.put(Column.META, HEAD, Records.encode(new HeadMark(block.height(), epoch.epoch())));
    }

    /** Prepares a base path and its database for the first changes that have a side entry. */
    public static void makeRoomFor(StateChanges changes, BasePath base, Database database) {
        if (!database.hasSideColumns()) {
            changes.forEach((key, _) -> {
                if (key.isSideEntry() && !database.hasSideColumns()) {
                    BasePath.markSideEntries(base.root());
                    database.addSideColumns();
                }
            });
        }
    }

    /** Whether the state has ever had a side entry. Thread-safe. */
    public boolean hasSideEntries() {
        return database.hasSideColumns();
    }

    /** Writes a batch on the thread that commits, after the one in the background. */
    private void write(Consumer<Database.Changes> batch) {
        pendingWrite.run(WRITE_TARGET, () -> {
            background.drain();
            writeBatch(batch);
        });
    }

    private void writeBatch(Consumer<Database.Changes> batch) {
        try (Database.Changes changes = database.new Changes()) {
            batch.accept(changes);
            changes.write();
        }
    }

    /**
     * Runs an action once all commits so far are written, so that they outlast this process. Actions run in order, on
     * this thread or on the writer's, and never after a failed write. Call it from the thread that commits.
     */
    public void whenWritten(Runnable action) {
        background.afterWrite(action);
    }

    @Override
    public void archive(List<Certificate> certificates, List<Block> unfinal) {
        write(changes -> {
            ConsensusArchive.archive(changes, certificates);
            ConsensusArchive.archiveUnfinal(changes, unfinal);
        });
        unsynced = true;
    }

    @Override
    public void unfinal(Consumer<Block> reader) {
        archive.unfinal(reader);
    }

    /**
     * Sets a listener that is called after each commit by the thread that commits, before the next one:
     * {@link #snapshot} then is the state after this block. Set it before the first commit.
     */
    public void onCommit(Consumer<Commit> newListener) {
        listener = newListener;
    }

    /** The size of the state's tables and of its tree's files, in bytes. Thread-safe. */
    public long stateBytes() {
        return recent.treeBytes()
                + Stream.of(Column.STATE, Column.TRANSACTIONS, Column.RECORDS, Column.INDEXES)
                        .mapToLong(database::tableBytes)
                        .sum();
    }

    /**
     * The free space that the store needs to work, in bytes: for a compaction, and for a rebuild of the tree, whose old files stay
     * until it ends. Thread-safe.
     */
    public long workingBytes() {
        return database.compactionBytes() + recent.treeBytes();
    }

    /** Removes old blocks, and frees their space. */
    public BlockPruner pruner() {
        return pruner;
    }

    /** The size of all files in the database's directory, in bytes. It reads that directory. Thread-safe. */
    public long sizeOnDisk() {
        return DirectorySize.of(database.directory());
    }

    /** The number of single values that were read from RocksDB so far. Thread-safe. */
    public long reads() {
        return database.reads();
    }

    /** The number of RocksDB snapshots that were taken so far. Thread-safe. */
    public long snapshots() {
        return database.snapshots();
    }

    @Override
    public void sync() {
        if (unsynced) {
            pendingWrite.run(WRITE_TARGET, () -> {
                database.sync();
                head.ifPresent(
                        durable -> synced.orElseThrow().write(durable.block().height()));
            });
            unsynced = false;
        }
    }

    /** The write that the committing thread waits for. That thread may run its other writes through it, too. */
    public PendingWrite pendingWrite() {
        return pendingWrite;
    }

    /** The oldest write that has not returned yet, in the background or on the committing thread. Thread-safe. */
    public Optional<PendingWrite.Write> unfinishedWrite() {
        return backgroundWrite.current().or(pendingWrite::current);
    }

    /** The parts of the database that reads or compactions could not read. Thread-safe; never waits for the disk. */
    public List<DatabaseDamage> damage() {
        return database.damage();
    }

    /**
     * Reads all table files, also the indexes and events that no header proves.
     *
     * @throws StorageException if one does not match its checksums
     */
    public void verifyChecksums() {
        database.verifyChecksums();
    }

    /** Writes the newest state to the database, so that a copy need not rebuild it. Takes up to a few seconds. */
    public void writeState() {
        recent.checkpoint();
    }

    /**
     * Like {@link #snapshotOnDisk}, but for any thread, and returns only after {@code reader} has run. Blocks may be
     * committed meanwhile, so only the snapshot itself tells its height.
     */
    public void writeState(Consumer<StateView> reader) {
        recent.checkpoint(reader);
    }

    /**
     * Writes the recent state and the write buffers to tables, unless they are small, and drops the memory that held
     * them. Takes up to a few seconds. For the same thread as {@link BlockPruner#pruneBlocks}.
     */
    public void releaseMemory() {
        recent.releaseMemory(MIN_RELEASED_BYTES);
        if (database.writeBufferBytes() >= MIN_RELEASED_BYTES) {
            database.flush();
        }
    }

    /** Writes the recent state and the write buffers to tables, so that the next start replays nothing. Call it after the last commit. */
    public void flush() {
        recent.checkpoint();
        database.flush();
    }

    /**
     * Creates a new base path with the current content of this store and nothing else. Takes milliseconds, because
     * table files are hard-linked. Thread-safe: a concurrent commit is included completely or not at all.
     *
     * @param directory must not exist
     * @throws StorageException if it fails; this store remains usable
     */
    public void checkpoint(Path directory) {
        BasePath.mark(directory);
        recent.copyTo(directory.resolve(BasePath.DATABASE));
        if (database.hasSideColumns()) {
            BasePath.markSideEntries(directory);
        }
    }

    /** Waits for running reads and closes the database. */
    @Override
    public void close() {
        recent.close();
        database.close();
        synced.ifPresent(SyncedHeight::close);
    }

    /** Checks that the commit follows the head, and returns the epoch of the next block. */
    private EpochStart nextEpoch(Commit commit) {
        Block block = commit.block();
        Optional<Head> before = head;
        boolean follows = before.isPresent()
                ? block.height().equals(before.get().block().height().next())
                        && block.header().parent().equals(before.get().block().id())
                : block.height().equals(Height.ZERO);
        if (!follows) {
            throw new IllegalStateException(block + " does not follow "
                    + before.map(known -> known.block().toString()).orElse("nothing"));
        }
        return commit.next()
                .or(() -> before.map(Head::epoch))
                .orElseThrow(() -> new IllegalStateException("the genesis commit does not start an epoch"));
    }

    private Optional<Head> readHead() {
        return values.read(Column.META, HEAD, Records::headMark).map(mark -> {
            Block block = values.read(Column.BLOCKS, Records.key(mark.height()), bytes -> block(mark.height(), bytes))
                    .orElseThrow(() -> database.damaged("block " + mark.height() + ", its head, is missing"));
            EpochStart epoch = epoch(mark.epoch())
                    .orElseThrow(() -> database.damaged("epoch " + mark.epoch() + ", its newest, is missing"));
            return new Head(block, epoch);
        });
    }

    /** Checks that the last durable block still exists. */
    private void checkNotLost(Height durable) {
        boolean lost = head.isEmpty() || head.get().block().height().number() < durable.number();
        if (lost) {
            String end = head.map(known -> known.block().toString()).orElse("nothing");
            throw database.damaged("it ends with " + end + ", but height " + durable + " was durable");
        }
    }

    private static BlockHeader header(Height height, byte[] bytes) {
        BlockHeader header = StoredForms.headerOf(bytes);
        if (!header.height().equals(height)) {
            throw new IllegalArgumentException("it is the header of block " + header.height());
        }
        return header;
    }

    private static Block block(Height height, byte[] bytes) {
        Block block = StoredForms.block(bytes);
        if (!block.height().equals(height)) {
            throw new IllegalArgumentException("it is " + block);
        }
        return block;
    }

    public static void checkChain(BasePath base, Database database, ChainId chain) {
        Optional<byte[]> known = database.get(Column.META, CHAIN);
        if (known.isEmpty()) {
            try (Database.Changes changes = database.new Changes()) {
                changes.put(Column.META, CHAIN, chain.hash().toBytes());
                changes.writeDurably();
            }
            return;
        }
        if (known.get().length != Hash.SIZE) {
            throw database.damaged("its chain id has " + known.get().length + " bytes");
        }
        ChainId held = new ChainId(Hash.of(known.get()));
        if (!held.equals(chain)) {
            throw new StorageException("base path " + base.root() + " holds chain " + held + ", not " + chain
                    + ": choose another --base-path, or the genesis file that it was created with (for a built-in"
                    + " chain of a release before 0.6.0, that file is in config/chains of that release's sources)");
        }
    }
}
