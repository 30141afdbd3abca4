package io.quorate.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.chain.state.Overlay;
import io.quorate.chain.state.Space;
import io.quorate.crypto.hash.Hash;
import io.quorate.node.config.Chains;
import io.quorate.protocol.memory.MemoryBlockStore;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.tree.StateTree;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.storage.BasePath;
import io.quorate.storage.blocks.RocksBlockStore;
import io.quorate.storage.rocks.RocksLimits;
import io.quorate.storage.snapshot.StoreRestorer;
import io.quorate.storage.state.StateView;
import io.quorate.storage.tree.TreeDamageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntUnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The store writes the ledger's state late, and its tree only at checkpoints. No crash may show that. */
@Execution(ExecutionMode.CONCURRENT) // each test has its own store, and often waits for the disk
class StateRecoveryTest {
    private static final int KEYS = 2_000;
    private static final int SECTOR = 512;
    private static final String FIRST_TREE = "db/tree-000000001";

    /** Number of lengths at which a file may be cut. */
    private static final int CUTS = 64;

    private static final int DEPTH = Integer.getInteger("sweep.depth", 1);
    private static final int CRASHES = 25 * DEPTH;

    /** A sweep tries every so-manyth length and sector, and all of them from a depth of 16 on. */
    private static final int STRIDE = Math.max(1, 16 / DEPTH);

    @TempDir
    Path directory;

    private final Genesis genesis = Chains.load("local4");
    private final List<Hash> roots = new ArrayList<>();
    private final MemoryBlockStore neverCrashed = new MemoryBlockStore();
    private int maxValueBytes = 200;

    @Test
    @Tag("full")
    @Tag("sweep")
    void aStoreThatLostPowerManyTimesHasTheRootsOfOneThatNeverDid() throws IOException {
        Random random = new Random(1);
        int losses = 0;
        long written = -1;
        long durable = -1;
        for (int crash = 0; crash < CRASHES; crash++) {
            long syncedBytes;
            try (BasePath base = BasePath.open(directory);
                    RocksBlockStore store = open(base)) {
                assertThat(height(store)).as("crash %d", crash).isBetween(durable, written);
                losses += height(store) < written ? 1 : 0;
                grow(store, 1 + random.nextInt(3));
                store.sync();
                durable = height(store);
                syncedBytes = Files.size(newest(".log"));
                if (random.nextInt(4) == 0) {
                    // The crash may then undo the cut of the log, so that its changes are applied twice.
                    checkpoint(store);
                }
                grow(store, random.nextInt(3));
                written = height(store);
            }
            try (FileChannel log = FileChannel.open(newest(".log"), StandardOpenOption.WRITE)) {
                log.truncate(random.nextBoolean() ? syncedBytes : random.nextLong(syncedBytes, log.size() + 1));
            }
            // A checkpoint that was cut in the middle.
            Files.write(directory.resolve("db/ingested"), new byte[random.nextInt(10_000)]);
        }
        assertThat(losses).isGreaterThan(CRASHES * 3 / 10);
        try (BasePath base = BasePath.open(directory);
                RocksBlockStore store = open(base)) {
            grow(store, 5);
            assertThat(differences(store)).isEmpty();
            for (int number = 0; number < KEYS; number++) {
                StateKey key = Space.TABLE.numbered(number);
                assertThat(store.state().prove(key))
                        .isEqualTo(neverCrashed.state().prove(key));
            }
        }
    }

    /** A start reads the log in parts of 512 KiB. These blocks leave about 3 MB of values. */
    @Test
    void aStoreRecoversFromALogThatIsLongerThanOnePart() throws IOException {
        String table;
        try (BasePath base = BasePath.open(directory);
                RocksBlockStore store = open(base)) {
            grow(store, 40);
            checkpoint(store);
            table = name(".sst");
            maxValueBytes = 10_000;
            grow(store, 40);
        }
        assertThat(name(".sst")).as("the last checkpoint").isEqualTo(table);

        assertRecovers(files(), "a long log", 79, 79);
    }

    /**
     * Undoes the writes of a checkpoint one by one, the last first, and starts a store from what is left each time. The
     * database writes its log of commits, the table, the table under its final name, its list of tables, the tree's
     * file, and the cut.
     */
    @Test
    @Tag("full")
    @Tag("sweep")
    void aStoreRecoversFromAKillAtEachWriteOfACheckpoint() throws IOException {
        Map<String, byte[]> before;
        Map<String, byte[]> files;
        try (BasePath base = BasePath.open(directory);
                RocksBlockStore store = open(base)) {
            grow(store, 4);
            checkpoint(store);
            grow(store, 4);
            before = files();
            checkpoint(store);
            files = files();
        }
        String log = name(".log");
        String table = name(".sst");
        String tables = new String(file(files, "CURRENT"), StandardCharsets.US_ASCII).strip();
        files.remove("LOG"); // RocksDB's messages for people
        assertThat(files.keySet().stream().filter(name -> !Arrays.equals(files.get(name), before.get(name))))
                .containsExactlyInAnyOrder(log, table, tables, "tree-000000002");

        assertRecoversFromCuts(files, log, file(before, log).length, 7, 7);
        files.put("tree-000000001", file(before, "tree-000000001"));
        assertRecovers(files, "the old tree is not deleted", 7, 7);
        files.put("tree-unfinished", files.remove("tree-000000002"));
        assertRecoversFromCuts(files, "tree-unfinished", 0, 7, 7);
        files.put("ingested", file(files, table));
        assertRecoversFromCuts(files, tables, file(before, tables).length, 7, 7);
        files.remove(table);
        assertRecoversFromCuts(files, "ingested", 0, 7, 7);
    }

    /**
     * The disk may write the sectors of unsynced commits in any order, so one may be lost before others that are there.
     */
    @Test
    @Tag("full")
    @Tag("sweep")
    void aStoreRecoversFromTornAndLostWritesOfCommits() throws IOException {
        int synced;
        Map<String, byte[]> files;
        try (BasePath base = BasePath.open(directory);
                RocksBlockStore store = open(base)) {
            grow(store, 4);
            store.sync();
            checkpoint(store);
            synced = (int) Files.size(newest(".log"));
            grow(store, 3);
            files = files();
        }
        String log = name(".log");
        byte[] whole = file(files, log);
        for (int lost = synced; lost < whole.length; lost += STRIDE * SECTOR) {
            byte[] holed = whole.clone();
            Arrays.fill(holed, lost, Math.min(whole.length, (lost / SECTOR + 1) * SECTOR), (byte) 0);
            files.put(log, holed);
            assertRecovers(files, "a sector lost at " + lost, 3, 6);
        }
        files.put(log, whole);
        assertRecoversFromCuts(files, log, synced, 3, 6);
    }

    /** Shortens a file step by step, and leaves it with the shortest length. */
    private void assertRecoversFromCuts(Map<String, byte[]> files, String name, int shortest, long lowest, long highest)
            throws IOException {
        byte[] whole = file(files, name);
        int step = Math.max(1, (whole.length - shortest) * STRIDE / CUTS);
        for (int length = whole.length; length > shortest - step; length -= step) {
            files.put(name, Arrays.copyOf(whole, Math.max(shortest, length)));
            assertRecovers(files, name + " cut at " + length, lowest, highest);
        }
    }

    /**
     * A store with these files starts at one of these heights, goes on, and still has every value after another start.
     */
    private void assertRecovers(Map<String, byte[]> files, String crash, long lowest, long highest) throws IOException {
        for (String name : files().keySet()) {
            Files.delete(directory.resolve("db").resolve(name));
        }
        for (String name : files.keySet()) {
            Files.write(directory.resolve("db").resolve(name), file(files, name));
        }
        try (BasePath base = BasePath.open(directory)) {
            assertThat(treeDamage(base)).as(crash).isEmpty();
            try (RocksBlockStore store = open(base)) {
                assertThat(height(store)).as(crash).isBetween(lowest, highest);
                grow(store, (int) (highest + 2 - height(store)));
                checkpoint(store);
            }
            try (RocksBlockStore store = open(base)) {
                assertThat(height(store)).as(crash).isEqualTo(height(neverCrashed));
                assertThat(differences(store)).as(crash).isEmpty();
            }
        }
    }

    /**
     * The keys at which a store's values differ from those of the one that never crashed. Fails if the trees differ.
     * Verifying the whole tree reads every node once, which is much faster than a proof for each key.
     */
    private List<StateKey> differences(BlockStore store) {
        List<StateKey> different = Stream.concat(
                        neverCrashed.keys().stream(), LongStream.range(0, KEYS).mapToObj(Space.TABLE::numbered))
                .filter(key -> !store.state()
                        .get(key)
                        .map(Bytes::of)
                        .equals(neverCrashed.state().get(key).map(Bytes::of)))
                .toList();
        assertThat(store.state().root()).isEqualTo(neverCrashed.state().root());
        long leaves = store.state().readTree(StateTree::verify);
        assertThat(leaves).isEqualTo(neverCrashed.state().<Long>readTree(StateTree::verify));
        return different;
    }

    /** The content of the database's files, by name. */
    private Map<String, byte[]> files() throws IOException {
        Map<String, byte[]> files = new TreeMap<>();
        try (Stream<Path> paths = Files.list(directory.resolve("db"))) {
            for (Path path : paths.toList()) {
                files.put(String.valueOf(path.getFileName()), Files.readAllBytes(path));
            }
        }
        return files;
    }

    private static byte[] file(Map<String, byte[]> files, String name) {
        return Objects.requireNonNull(files.get(name), name);
    }

    private String name(String suffix) throws IOException {
        return String.valueOf(newest(suffix).getFileName());
    }

    @Test
    void damagedValuesWithoutATreeStopTheStartAndSayWhatToDo() throws IOException {
        writeDamagedCheckpoint(3, length -> 100);
        Files.delete(directory.resolve(FIRST_TREE));

        assertRefused("checksum");
    }

    @Test
    void aRestartWritesNoTreeAndAStartWithoutOneRebuildsIt() throws IOException {
        try (BasePath base = BasePath.open(directory)) {
            try (RocksBlockStore store = open(base)) {
                grow(store, 20);
                checkpoint(store);
                grow(store, 5);
            }
            byte[] tree = Files.readAllBytes(directory.resolve(FIRST_TREE));
            open(base).close();
            assertThat(directory.resolve(FIRST_TREE)).hasBinaryContent(tree);

            Files.delete(directory.resolve(FIRST_TREE));
            assertThat(treeDamage(base)).isPresent();
            open(base).close();
        }

        assertRecovers(files(), "a rebuilt tree", 24, 24);
    }

    @ParameterizedTest
    @ValueSource(strings = {"block", "client", "checkpoint", "unreadable"})
    void aRunningStoreRebuildsItsTreeWhoeverFindsTheDamage(String finder) throws IOException {
        List<String> rebuilds = new CopyOnWriteArrayList<>();
        try (BasePath base = BasePath.open(directory);
                RocksBlockStore store = open(base)) {
            store.onTreeRebuild(damage -> rebuilds.add(damage.getMessage()));
            grow(store, 20);
            checkpoint(store);
            grow(store, 1);
            try (FileChannel tree = FileChannel.open(directory.resolve(FIRST_TREE), StandardOpenOption.WRITE)) {
                tree.write(ByteBuffer.allocate(20 * SECTOR), SECTOR);
                if (finder.equals("unreadable")) {
                    // A block then reads beyond the end of the mapped file, which fails as a bad sector does.
                    tree.truncate(0);
                }
            }

            if (finder.equals("client")) {
                try (StateView view = store.snapshot()) {
                    assertThatThrownBy(() -> view.readTree(StateTree::verify))
                            .isInstanceOf(StorageException.class)
                            .hasMessageContaining("a running node rebuilds it");
                }
            } else if (finder.equals("checkpoint")) {
                checkpoint(store);
            }
            grow(store, 5);

            String damage = finder.equals("unreadable") ? "cannot read" : "checksum mismatch in";
            assertThat(rebuilds).singleElement().asString().contains(damage + " tree-000000001");
            assertThat(differences(store)).isEmpty();
        }
    }

    private Optional<TreeDamageException> treeDamage(BasePath base) {
        try (RocksBlockStore store = RocksBlockStore.openReadOnly(base, genesis.chain(), RocksLimits.SMALL)) {
            return store.treeDamage();
        }
    }

    /** A start reads only a little of a large checkpoint. */
    @Test
    void damageThatTheStartDoesNotReadIsFoundByALaterRead() throws IOException {
        writeDamagedCheckpoint(60, length -> length / 2);

        try (BasePath base = BasePath.open(directory);
                RocksBlockStore store = open(base)) {
            assertThatThrownBy(() -> differences(store))
                    .isInstanceOf(StorageException.class)
                    .hasMessageContainingAll("is damaged", "checksum", "move that directory away");
        }
    }

    @Test
    void aStateThatIsNotThatOfTheHeadStopsTheStart() {
        try (BasePath base = BasePath.open(directory);
                RocksBlockStore store = open(base)) {
            grow(store, 3);
            commit(store, Hash.ZERO, StateChanges.NONE);
        }

        assertRefused("its state does not match the root of block 3");
    }

    @Test
    void aSnapshotDoesNotReplaceTheRemainsOfADatabase() throws IOException {
        try (BasePath base = BasePath.open(directory)) {
            try (RocksBlockStore store = open(base)) {
                grow(store, 3);
            }
            Files.delete(directory.resolve("db/CURRENT"));

            assertThatThrownBy(() -> StoreRestorer.open(base, genesis.chain(), RocksLimits.SMALL))
                    .hasMessageContaining("move that directory away");
        }
    }

    /** Flips a bit of the checkpoint's table, at a place that follows from the table's length. */
    private void writeDamagedCheckpoint(int blocks, IntUnaryOperator place) throws IOException {
        try (BasePath base = BasePath.open(directory);
                RocksBlockStore store = open(base)) {
            grow(store, blocks);
            checkpoint(store);
        }
        Path table = newest(".sst");
        byte[] bytes = Files.readAllBytes(table);
        bytes[place.applyAsInt(bytes.length)] ^= 1;
        Files.write(table, bytes);
    }

    private void assertRefused(String reason) {
        try (BasePath base = BasePath.open(directory)) {
            assertThatThrownBy(() -> open(base))
                    .isInstanceOf(StorageException.class)
                    .hasMessageContainingAll("is damaged", reason, "move that directory away");
        }
    }

    private RocksBlockStore open(BasePath base) {
        return RocksBlockStore.open(base, genesis.chain(), RocksLimits.DEFAULT);
    }

    private static void checkpoint(RocksBlockStore store) {
        CompletableFuture<StateView> written = new CompletableFuture<>();
        store.snapshotOnDisk(written::complete);
        written.join().close();
    }

    private Path newest(String suffix) throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve("db"))) {
            return files.filter(file -> file.toString().endsWith(suffix))
                    .max(Path::compareTo)
                    .orElseThrow();
        }
    }

    private void grow(BlockStore store, int blocks) {
        for (int i = 0; i < blocks; i++) {
            Hash root = addBlock(store);
            if (height(store) == roots.size()) {
                roots.add(addBlock(neverCrashed));
            }
            assertThat(root).isEqualTo(roots.get((int) height(store)));
        }
    }

    /** Writes and deletes keys that follow from the height. */
    private Hash addBlock(BlockStore store) {
        Random random = new Random(height(store));
        Overlay overlay = new Overlay(store.state());
        for (int i = 0; i < 20; i++) {
            overlay.delete(Space.TABLE.numbered(random.nextInt(KEYS)));
            overlay.put(Space.TABLE.numbered(random.nextInt(KEYS)), new byte[random.nextInt(maxValueBytes)]);
        }
        StateChanges changes = StateChanges.of(store.state(), overlay.changes());
        Hash root = changes.over(store.state()).root();
        commit(store, root, changes);
        return root;
    }

    private void commit(BlockStore store, Hash root, StateChanges changes) {
        Hash set = genesis.validators().hash();
        BlockId parent = store.head().map(head -> head.block().id()).orElse(new BlockId(Hash.ZERO));
        Block block = Block.of(
                new BlockHeader(
                        BlockHeader.VERSION,
                        genesis.chain(),
                        new Epoch(1),
                        new Height(height(store) + 1),
                        parent,
                        new ValidatorIndex(0),
                        BlockTime.EPOCH,
                        0,
                        0,
                        0,
                        Hash.ZERO,
                        Hash.ZERO,
                        root,
                        set,
                        set),
                List.of());
        Optional<BlockStore.EpochStart> epoch = store.head().isPresent()
                ? Optional.empty()
                : Optional.of(new BlockStore.EpochStart(
                        new Epoch(1), block.id(), Height.ZERO, BlockTime.EPOCH, root, genesis.validators()));
        store.commit(new BlockStore.Commit(block, List.of(), changes, List.of(), Optional.empty(), epoch, List.of()));
    }

    private static long height(BlockStore store) {
        return store.head().map(head -> head.block().height().number()).orElse(-1L);
    }
}
