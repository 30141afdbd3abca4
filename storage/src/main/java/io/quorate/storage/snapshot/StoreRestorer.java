package io.quorate.storage.snapshot;

import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.port.BlockStore.EpochStart;
import io.quorate.protocol.port.LeafSet;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StagingStore;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.port.StateEntry;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.port.StateRange;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Receipt.Step;
import io.quorate.storage.BasePath;
import io.quorate.storage.Records;
import io.quorate.storage.Records.HeadMark;
import io.quorate.storage.blocks.RocksBlockStore;
import io.quorate.storage.files.DiskDirectory;
import io.quorate.storage.rocks.Column;
import io.quorate.storage.rocks.Database;
import io.quorate.storage.rocks.RocksLimits;
import io.quorate.storage.state.RocksStateDisk;
import io.quorate.storage.state.StateView;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Writes a store that begins with a snapshot instead of genesis: first the state, in parts, then the block that it
 * follows. The store grows in the {@link StagingDirectory}, and moves to its place when it is complete. So an
 * interrupted restore can resume, and is never mistaken for a complete store. Only the root of the whole
 * state is verified here. Not thread-safe.
 */
public final class StoreRestorer implements StagingStore {

    private static final byte[] PROGRESS = "restoring".getBytes(StandardCharsets.US_ASCII);

    private final BasePath base;
    private final Database database;
    private Optional<LeafFile> leaves = Optional.empty();
    private boolean open = true;

    /** The root of the tree that was built last, unless an entry has changed since. */
    private Optional<Hash> builtRoot = Optional.empty();

    private StoreRestorer(BasePath base, Database database) {
        this.base = base;
        this.database = database;
    }

    /**
     * Begins to restore the store of a base path, or resumes after an interruption.
     *
     * @param limits those of its database
     */
    public static StoreRestorer open(BasePath base, ChainId chain, RocksLimits limits) {
        RocksBlockStore.refuseRemains(base);
        base.create();
        Path directory = StagingDirectory.in(base);
        StagingDirectory staging = new StagingDirectory(base, chain);
        if (BasePath.exists(directory.resolve(BasePath.SEAL))
                || (BasePath.exists(directory) && !BasePath.isIn(directory))) {
            staging.discard(); // installing or deleting it was interrupted
        }
        BasePath own = BasePath.open(directory);
        boolean opened = false;
        try {
            Database database = Database.open(own.database(), base.libraryFallback(), limits);
            RocksBlockStore.checkChain(own, database, chain);
            StoreRestorer restorer = new StoreRestorer(own, database);
            opened = true;
            if (restorer.progress().isPresent()
                    || restorer.last(new byte[] {0}, new byte[] {-1}).isEmpty()) {
                return restorer;
            }
            // An earlier restoration was interrupted in its final step, before the store was sealed, so it begins
            // again.
            restorer.close();
            staging.discard();
            return open(base, chain, limits);
        } finally {
            if (!opened) {
                own.close();
            }
        }
    }

    @Override
    public Optional<byte[]> progress() {
        return database.get(Column.META, PROGRESS);
    }

    @Override
    public ReadableState state() {
        return key -> database.get(Column.ofState(key.toBytes()), key.toBytes());
    }

    @Override
    public List<StateEntry> entries(byte[] from, byte[] to, int bytes) {
        return StateView.entries(database.range(Column.STATE, from, to, bytes));
    }

    @Override
    public Optional<StateKey> last(byte[] from, byte[] to) {
        return database.last(Column.ofState(from), from, to).map(StateKey::of);
    }

    @Override
    public void put(StateChanges entries, byte[] progress) {
        builtRoot = Optional.empty();
        RocksBlockStore.makeRoomFor(entries, base, database);
        try (Database.Changes changes = database.new Changes()) {
            entries.forEach((key, value) -> {
                if (value.isPresent()) {
                    changes.put(Column.ofState(key.toBytes()), key.toBytes(), value.get());
                } else {
                    changes.delete(Column.ofState(key.toBytes()), key.toBytes());
                }
            });
            changes.put(Column.META, PROGRESS, progress);
            changes.write();
        }
    }

    @Override
    public LeafSet leafSet(long expected) {
        closeLeaves();
        LeafFile file = new LeafFile(new DiskDirectory(base.root(), false), expected);
        leaves = Optional.of(file);
        return file;
    }

    private void closeLeaves() {
        leaves.ifPresent(LeafFile::close);
        leaves = Optional.empty();
    }

    @Override
    public void delete(byte[] from, byte[] to) {
        builtRoot = Optional.empty();
        try (Database.Changes changes = database.new Changes()) {
            changes.deleteRange(Column.STATE, from, to);
            changes.deleteRange(Column.TRANSACTIONS, from, to);
            changes.write();
        }
    }

    /** Builds the tree of the entries that are written, and returns its root. */
    public Hash buildTree() {
        try (RocksStateDisk state = new RocksStateDisk(database)) {
            Hash root = state.rebuildTree();
            builtRoot = Optional.of(root);
            return root;
        }
    }

    @Override
    public void seal(Beginning beginning) {
        Block head = beginning.head();
        EpochStart epoch = beginning.epoch();
        StateRange pages = StagingStore.treeRange();
        closeLeaves(); // the tree takes their space
        if (!builtRoot.orElseGet(this::buildTree).equals(head.header().stateRoot())) {
            throw abandon(head);
        }
        try (Database.Changes changes = database.new Changes()) {
            put(changes, beginning.genesis().block());
            beginning.genesis().next().ifPresent(first -> put(changes, first));
            List<Step> origin = beginning.origin();
            origin.stream()
                    .filter(step -> step.header().id().equals(epoch.block()))
                    .forEach(boundary -> put(changes, boundary.header(), boundary.certificate()));
            put(changes, epoch);
            if (origin.isEmpty()) {
                changes.put(
                        Column.RESULTS,
                        Records.key(head.height()),
                        StoredForms.encode(beginning.genesis().results()));
            } else {
                put(changes, head.header(), origin.getLast().certificate());
                put(changes, head);
                changes.put(Column.META, RocksBlockStore.ORIGIN, StoredForms.encodeSteps(origin));
            }
            changes.put(Column.META, RocksBlockStore.OLDEST, Records.key(head.height()));
            changes.put(Column.META, RocksBlockStore.HEAD, Records.encode(new HeadMark(head.height(), epoch.epoch())));
            changes.deleteRange(Column.STATE, pages.from(), pages.to());
            changes.delete(Column.META, PROGRESS);
            changes.writeDurably();
        }
        close();
        BasePath.writeDurably(base.root(), BasePath.SEAL, head.height().number() + "\n");
    }

    /** Without its progress the store is not resumed: see {@link #open}. */
    private StorageException abandon(Block head) {
        try (Database.Changes changes = database.new Changes()) {
            changes.delete(Column.META, PROGRESS);
            changes.writeDurably();
        }
        return new StorageException(
                "the state that was written to " + base.root() + " does not match the root of block " + head.height()
                        + ", and will not be used: check the disk and the memory of this machine, then try again");
    }

    private static void put(Database.Changes changes, Block block) {
        byte[] height = Records.key(block.height());
        changes.put(Column.BLOCKS, height, StoredForms.encode(block));
        changes.put(Column.IDS, block.id().hash().toBytes(), height);
    }

    /** Writes only the header of a block. */
    private static void put(Database.Changes changes, BlockHeader header, Certificate finalization) {
        byte[] height = Records.key(header.height());
        changes.put(Column.BLOCKS, height, StoredForms.encode(Block.of(header, List.of())));
        changes.put(Column.CERTIFICATES, height, StoredForms.encode(finalization));
    }

    private static void put(Database.Changes changes, EpochStart start) {
        changes.put(Column.EPOCHS, Records.key(start.epoch()), Records.encode(start));
    }

    @Override
    public void close() {
        if (open) {
            open = false;
            database.close();
            base.close();
            closeLeaves();
        }
    }
}
