package io.quorate.storage.rocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.protocol.checkpoint.StateDisk;
import io.quorate.protocol.types.Height;
import io.quorate.storage.Records;
import io.quorate.storage.files.DiskDirectory;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class DatabaseTest {
    private static final byte[] KEY = {1};

    @TempDir
    Path directory = Path.of("");

    /** The node may stop during an operator's maintenance. */
    @Test
    void closingWaitsForAnOpenBatchOfChanges() throws InterruptedException {
        Database database = Database.open(directory.resolve("db"), directory, RocksLimits.SMALL);
        Thread closer = new Thread(database::close);
        try (Database.Changes changes = database.new Changes()) {
            closer.start();
            while (closer.getState() != Thread.State.WAITING && closer.getState() != Thread.State.TERMINATED) {
                Thread.onSpinWait();
            }
            assertThat(closer.getState()).isEqualTo(Thread.State.WAITING);
            changes.put(Column.META, KEY, KEY);
            changes.delete(Column.META, KEY);
            changes.write();
        }
        closer.join();

        assertThatThrownBy(() -> database.new Changes())
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("closed");
    }

    /** To open a table of the state reads its whole filter and index. Each block that had to do so took 300 ms. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void allTablesStayOpenWhileTheyAreFewerThanTheLimit() throws IOException {
        int tables = 40;
        Path files = directory.toRealPath().resolve("db");
        try (Database database = Database.open(directory.resolve("db"), directory, RocksLimits.SMALL)) {
            for (int table = 0; table < tables; table++) {
                StateDisk.Change change = new StateDisk.Change(new byte[] {(byte) table}, Optional.of(new byte[1]));
                database.ingest(Column.STATE, List.of(change).iterator());
            }
            for (int table = 0; table < tables; table++) {
                assertThat(database.get(Column.STATE, new byte[] {(byte) table}))
                        .isPresent();
            }

            assertThat(openTables(files)).isEqualTo(tables);
        }
    }

    @Test
    void tablesOfBlocksAreRewrittenOnlyToMergeManySmallOnes() throws IOException {
        Set<String> seen = new HashSet<>();
        // At 36 tables RocksDB blocks writes until it has compacted or moved some.
        int tables = 64;
        try (Database database = Database.open(directory.resolve("db"), directory, RocksLimits.SMALL)) {
            for (int height = 0; height < tables; height++) {
                database.mergeSmallTables(Column.BLOCKS);
                try (Database.Changes changes = database.new Changes()) {
                    changes.put(Column.BLOCKS, Records.key(new Height(height)), new byte[10_000]);
                    changes.write();
                }
                database.flush();
                seen.addAll(tableNames());
            }
            assertThat(tableNames()).hasSize(tables).containsExactlyInAnyOrderElementsOf(seen);

            database.mergeSmallTables(Column.BLOCKS);

            assertThat(database.from(Column.BLOCKS, Records.key(Height.ZERO), 2 * tables))
                    .hasSize(tables);
        }
        assertThat(tableNames()).hasSize(1);
    }

    /** A scan that steps over millions of deleted keys outlasts the time for which a peer waits for a part of a snapshot. */
    @Test
    @Timeout(value = 2, unit = TimeUnit.MINUTES)
    void aLongStretchOfDeletedKeysIsCompactedAway() {
        try (Database database = Database.open(directory.resolve("db"), directory, RocksLimits.SMALL)) {
            database.ingest(
                    Column.STATE,
                    List.of(change(0, Optional.of(KEY)), change(Integer.MAX_VALUE, Optional.of(KEY)))
                            .iterator());
            long withoutDeletions = database.tableBytes(Column.STATE);
            try (Database.Changes changes = database.new Changes()) {
                for (int key = 1; key <= Database.MAX_DELETED_IN_A_ROW; key++) {
                    changes.delete(Column.STATE, change(key, Optional.empty()).key());
                }
                changes.write();
            }
            database.flush();

            while (database.tableBytes(Column.STATE) > 2 * withoutDeletions) {
                assertThat(Thread.currentThread().isInterrupted())
                        .as("timed out")
                        .isFalse();
                Thread.yield();
            }
        }
    }

    private static StateDisk.Change change(int key, Optional<byte[]> value) {
        return new StateDisk.Change(Records.key(new Height(key)), value);
    }

    /** Pruning keeps all epochs, so a table for each would accumulate for as long as the chain exists. */
    @Test
    void tablesOfEpochsAreMerged() throws IOException {
        // At 36 tables RocksDB blocks writes until it has compacted or moved some.
        int epochs = 100;
        try (Database database = Database.open(directory.resolve("db"), directory, RocksLimits.SMALL)) {
            for (int epoch = 0; epoch < epochs; epoch++) {
                try (Database.Changes changes = database.new Changes()) {
                    changes.put(Column.EPOCHS, new byte[] {(byte) epoch}, new byte[100]);
                    changes.write();
                }
                database.flush();
            }
        }

        assertThat(tableNames()).hasSizeLessThan(epochs / 2);
    }

    private List<String> tableNames() throws IOException {
        return new DiskDirectory(directory.resolve("db"), true)
                .list().stream().filter(name -> name.endsWith(".sst")).toList();
    }

    private static long openTables(Path files) throws IOException {
        Set<Path> open = new HashSet<>();
        try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(Path.of("/proc/self/fd"))) {
            for (Path descriptor : descriptors) {
                try {
                    open.add(Files.readSymbolicLink(descriptor));
                } catch (NoSuchFileException e) {
                    // Another thread has closed it.
                }
            }
        }
        return open.stream()
                .filter(file -> file.startsWith(files) && file.toString().endsWith(".sst"))
                .count();
    }
}
