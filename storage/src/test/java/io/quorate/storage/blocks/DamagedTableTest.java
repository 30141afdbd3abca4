package io.quorate.storage.blocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Height;
import io.quorate.storage.BasePath;
import io.quorate.storage.StoredSamples;
import io.quorate.storage.rocks.Column;
import io.quorate.storage.rocks.Database;
import io.quorate.storage.rocks.DatabaseDamage;
import io.quorate.storage.rocks.RocksLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;

/** storage.md, A damaged database: a flipped bit in a table file fails the reads of that data, and nothing else. */
@Timeout(value = 90, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("full")
class DamagedTableTest {
    private static final int IN_FIRST_ENTRIES = 10;
    private static final int IN_FOOTER = -1;
    private static final byte[] KEY = {1};

    private final StoredSamples.Chain chain = new StoredSamples.Chain(1);

    @TempDir
    Path directory = Path.of("");

    @ParameterizedTest
    @EnumSource(names = {"BLOCKS", "IDS", "RESULTS", "EVENTS", "CERTIFICATES", "TRANSACTIONS", "EPOCHS", "ARCHIVE"})
    void aStoreWithDamagedHistoryStartsPrunesTakesSnapshotsAndCommits(Column column) throws Exception {
        try (BasePath base = BasePath.open(directory)) {
            Path table = writeHistory(base, column);
            flip(table, IN_FIRST_ENTRIES);
            try (RocksBlockStore store = open(base)) {
                store.pruner().pruneBlocks(new Height(150), 1_000);
                store.pruner().reclaimSpace();
                grow(store, 50);
                store.writeState();
                store.checkpoint(directory.resolve("copy"));

                assertThat(store.oldest()).isEqualTo(new Height(150));
                assertThat(store.block(new Height(149))).isEmpty();
                assertThat(store.block(new Height(151))).isPresent();
                assertReports(store, table);
            }
            try (BasePath other = BasePath.open(directory.resolve("copy"));
                    RocksBlockStore copy = open(other)) {
                assertReports(copy, table);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {IN_FIRST_ENTRIES, IN_FOOTER})
    void checkpointsGoOnWithADamagedTransactionIndex(int offset) throws Exception {
        try (BasePath base = BasePath.open(directory)) {
            flip(writeHistory(base, Column.TRANSACTIONS), offset);

            try (RocksBlockStore store = open(base)) {
                for (int checkpoint = 0; checkpoint < 10; checkpoint++) {
                    grow(store, 20);
                    store.writeState();
                }
                Block block = store.head().orElseThrow().block();
                assertThat(block.transactions())
                        .isNotEmpty()
                        .allMatch(each -> store.locate(each.id()).isPresent());
            }
        }
    }

    @Test
    void damageIsReportedAfterARestartUntilTheTableIsIntactAgain() throws Exception {
        try (BasePath base = BasePath.open(directory)) {
            Path table = writeHistory(base, Column.BLOCKS);
            flip(table, IN_FIRST_ENTRIES);
            try (RocksBlockStore store = open(base)) {
                assertThatThrownBy(() -> store.block(Height.ZERO)).hasMessageContaining("is damaged");
                assertThat(store.block(new Height(90))).isPresent();
            }
            try (RocksBlockStore store = open(base)) {
                assertReports(store, table);
            }
            flip(table, IN_FIRST_ENTRIES);
            try (RocksBlockStore store = open(base)) {
                assertThat(store.damage()).isEmpty();
            }
        }
    }

    @Test
    void anOldTableThatCannotBeOpenedDoesNotPreventTheStart() throws Exception {
        try (BasePath base = BasePath.open(directory)) {
            Path table = writeHistory(base, Column.BLOCKS);
            flip(table, IN_FOOTER);
            try (RocksBlockStore store = open(base)) {
                assertReports(store, table);
                assertThat(BlockStore.ifReadable(() -> store.block(new Height(90))))
                        .isEmpty();
                grow(store, 10);
                assertThat(store.block(new Height(199))).isPresent();
            }
        }
    }

    /** RocksDB blocks writes once a column has 36 tables that wait for a compaction. */
    @Test
    void writesGoOnAfterABackgroundCompactionHasMetTheDamage() throws Exception {
        try (Database database = database()) {
            writeTable(database);
            flip(oldestTable(Column.IDS), IN_FIRST_ENTRIES);
            for (int table = 0; table < 45; table++) {
                writeTable(database);
            }

            assertThat(database.damage()).singleElement().matches(DatabaseDamage::corrupt);
        }
    }

    @Test
    void aFailedFlushFailsAllLaterWrites() throws IOException {
        try (Database database = database()) {
            for (int number = 0; number < 100; number++) {
                Files.createDirectory(directory.resolve(String.format(Locale.ROOT, "db/%06d.sst", number)));
            }

            assertThatThrownBy(() -> writeTable(database)).isInstanceOf(StorageException.class);
            assertThatThrownBy(database::sync).hasMessageContainingAll(".sst", "check the disk");
        }
    }

    /** A link to itself stands for a missing permission, which root would ignore. */
    @Test
    void ioErrorOnOpeningATableIsNotReportedAsCorruption() throws Exception {
        try (BasePath base = BasePath.open(directory)) {
            Path table = writeHistory(base, Column.BLOCKS);
            Files.delete(table);
            Files.createSymbolicLink(table, table);

            assertThatThrownBy(() -> open(base))
                    .hasMessageStartingWith("cannot open the database")
                    .hasMessageNotContaining("away");
        }
    }

    private static void assertReports(RocksBlockStore store, Path table) {
        assertThat(store.damage())
                .allMatch(DatabaseDamage::corrupt)
                .extracting(DatabaseDamage::part)
                .containsExactly(String.valueOf(table.getFileName()));
    }

    private Database database() {
        if (Files.exists(directory.resolve("db/CURRENT"))) {
            // as a node does at its start
            Database.openReadOnly(directory.resolve("db"), directory, RocksLimits.SMALL)
                    .close();
        }
        return Database.open(directory.resolve("db"), directory, RocksLimits.SMALL);
    }

    private static void writeTable(Database database) {
        try (Database.Changes changes = database.new Changes()) {
            changes.put(Column.IDS, KEY, KEY);
            changes.write();
        }
        database.flush();
    }

    private static RocksBlockStore open(BasePath base) {
        return RocksBlockStore.open(base, StoredSamples.CHAIN, RocksLimits.DEFAULT);
    }

    /** Writes 200 blocks, and returns a column's table of the first 100. Each start moves the log into tables. */
    private Path writeHistory(BasePath base, Column column) throws IOException, RocksDBException {
        for (int start = 0; start < 2; start++) {
            try (RocksBlockStore store = open(base)) {
                grow(store, 100);
                store.writeState();
            }
        }
        return oldestTable(column);
    }

    private void grow(RocksBlockStore store, int blocks) {
        for (int i = 0; i < blocks; i++) {
            store.commit(chain.next());
        }
        store.sync();
    }

    private Path oldestTable(Column column) throws IOException, RocksDBException {
        try (Stream<Path> files = Files.list(directory.resolve("db"));
                Options options = new Options()) {
            for (Path table : files.filter(file -> file.toString().endsWith(".sst"))
                    .sorted()
                    .toList()) {
                try (SstFileReader reader = new SstFileReader(options)) {
                    reader.open(table.toString());
                    if (Arrays.equals(columnOf(reader), column.label())) {
                        return table;
                    }
                }
            }
        }
        throw new AssertionError("no table of " + column);
    }

    /** An ingested table does not name its column. */
    private static byte[] columnOf(SstFileReader table) throws RocksDBException {
        byte[] name = table.getTableProperties().getColumnFamilyName();
        if (name != null && name.length > 0) {
            return name;
        }
        try (ReadOptions options = new ReadOptions();
                var entries = table.newIterator(options)) {
            entries.seekToFirst();
            return Column.ofState(entries.key()).label();
        }
    }

    private static void flip(Path table, int offset) throws IOException {
        byte[] bytes = Files.readAllBytes(table);
        bytes[Math.floorMod(offset, bytes.length)] ^= 1;
        Files.write(table, bytes);
    }
}
