package io.quorate.storage.blocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.protocol.port.BlockStore.Commit;
import io.quorate.protocol.port.IndexedTransaction;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Receipt.Step;
import io.quorate.storage.BasePath;
import io.quorate.storage.StoredSamples;
import io.quorate.storage.rocks.RocksLimits;
import io.quorate.storage.state.StateView;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * network.md, Snapshots, pruning: old blocks are removed, but the blocks that connect the present to genesis are kept.
 */
@Tag("full")
class RemovalTest {
    private static final int BLOCKS = 300;
    private static final Height BELOW = new Height(203);

    @TempDir
    Path directory;

    private final List<Commit> commits = new ArrayList<>();

    private RocksBlockStore filled(BasePath base) {
        RocksBlockStore store = open(base);
        StoredSamples.Chain chain = new StoredSamples.Chain(1);
        for (int i = 0; i < BLOCKS; i++) {
            commits.add(chain.next());
            store.commit(commits.get(i));
        }
        store.sync();
        return store;
    }

    private static RocksBlockStore open(BasePath base) {
        return RocksBlockStore.open(base, StoredSamples.CHAIN, RocksLimits.DEFAULT);
    }

    @Test
    void oldBlocksAreRemovedExceptTheLastOfEachEpoch() {
        try (BasePath base = BasePath.open(directory);
                RocksBlockStore store = filled(base)) {
            int removed = store.pruner().pruneBlocks(BELOW, 1_000);

            assertThat(removed).isEqualTo(203 - (int) lastOfEpochs(BELOW));
            assertThat(store.oldest()).isEqualTo(BELOW);
            for (Commit commit : commits) {
                if (BELOW.isAfter(commit.block().height()) && commit.next().isEmpty()) {
                    assertGone(store, commit);
                } else {
                    assertWhole(store, commit);
                }
            }
        }
    }

    @Test
    void theProofOfAnEpochIsServedWithItsBlockAndOutlivesIt() {
        try (BasePath base = BasePath.open(directory)) {
            Step proof;
            try (RocksBlockStore store = filled(base)) {
                BlockHeader header = commits.get(7).block().header();
                proof = new Step(header, StoredSamples.certificate(new Random(1)), StoredSamples.set(1));
                store.putEpochProof(proof);
                assertThat(store.finalization(header.height())).contains(proof.certificate());

                store.pruner().pruneBlocks(BELOW, 1_000);
                assertGone(store, commits.get(7));
            }
            try (RocksBlockStore store = open(base)) {
                assertThat(store.epochProof(proof.header().epoch())).contains(proof);
                assertThat(store.epochProof(proof.header().epoch().next())).isEmpty();
            }
        }
    }

    /** The time for which a snapshot is served is computed from this size. */
    @Test
    void theSizeOfTheStateIncludesTheFilesOfItsTree() throws IOException {
        try (BasePath base = BasePath.open(directory)) {
            long withTree;
            try (RocksBlockStore store = filled(base)) {
                store.writeState();
            }
            try (RocksBlockStore store = RocksBlockStore.openReadOnly(base, StoredSamples.CHAIN, RocksLimits.SMALL)) {
                withTree = store.stateBytes();
                assertThat(store.workingBytes())
                        .as("what the disk's reserve holds for the store")
                        .isBetween(withTree / 2, withTree);
            }
            long treeBytes = 0;
            try (DirectoryStream<Path> files = Files.newDirectoryStream(base.database(), "tree-*")) {
                for (Path file : files) {
                    treeBytes += Files.size(file);
                    Files.delete(file);
                }
            }
            try (RocksBlockStore store = RocksBlockStore.openReadOnly(base, StoredSamples.CHAIN, RocksLimits.SMALL)) {
                assertThat(withTree - store.stateBytes()).isPositive().isEqualTo(treeBytes);
            }
        }
    }

    @Test
    void theSizeOnDiskHasTheTreeAndTheWriteAheadLogAlsoBehindALink(@TempDir Path volume) throws IOException {
        BasePath.mark(directory);
        Files.createSymbolicLink(directory.resolve(BasePath.DATABASE), volume);
        try (BasePath base = BasePath.open(directory)) {
            try (RocksBlockStore store = filled(base)) {
                store.writeState();
            }
            Files.write(volume.resolve("other"), new byte[1_000]);
            try (RocksBlockStore store = RocksBlockStore.openReadOnly(base, StoredSamples.CHAIN, RocksLimits.SMALL);
                    Stream<Path> listing = Files.list(volume)) {
                List<Path> files = listing.toList();

                assertThat(files.toString()).contains("tree-", ".log");
                assertThat(store.sizeOnDisk())
                        .isEqualTo(files.stream()
                                .mapToLong(file -> file.toFile().length())
                                .sum());
            }
        }
    }

    @Test
    void removalContinuesWithTheNextCallAndAfterARestart() {
        try (BasePath base = BasePath.open(directory)) {
            try (RocksBlockStore store = filled(base)) {
                int removed = store.pruner().pruneBlocks(BELOW, 100);

                assertThat(store.oldest()).isEqualTo(new Height(100));
                assertThat(removed).isEqualTo(100 - (int) lastOfEpochs(new Height(100)));
                store.sync();
            }
            try (RocksBlockStore store = open(base)) {
                assertThat(store.oldest()).isEqualTo(new Height(100));
                store.pruner().pruneBlocks(BELOW, 1_000);
                assertThat(store.pruner().pruneBlocks(BELOW, 1_000))
                        .as("a third time")
                        .isZero();
                assertThat(store.pruner().pruneBlocks(new Height(7), 1_000))
                        .as("below the removed blocks")
                        .isZero();
                assertThat(store.oldest()).isEqualTo(BELOW);
                assertWhole(store, commits.get(203));
            }
        }
    }

    /** The samples expire at the time of block 100. */
    @Test
    void theIdOfAPrunedTransactionStaysInTheIndexUntilItHasExpired() {
        StoredSamples.Chain chain = new StoredSamples.Chain(1);
        Stream.generate(chain::next).limit(102).forEach(commits::add);
        try (BasePath base = BasePath.open(directory);
                RocksBlockStore store = open(base)) {
            commits.subList(0, 101).forEach(store::commit);
            store.pruner().pruneBlocks(new Height(50), 1_000);
            store.pruner().reclaimSpace();
            commits.subList(0, 101).forEach(commit -> assertIndexed(store, commit, true));

            store.commit(commits.get(101));
            store.pruner().pruneBlocks(new Height(60), 1_000);
            store.pruner().reclaimSpace();
            commits.forEach(commit -> assertIndexed(
                    store, commit, store.block(commit.block().height()).isPresent()));
        }
    }

    private static void assertIndexed(RocksBlockStore store, Commit commit, boolean expected) {
        commit.block()
                .transactions()
                .forEach(each -> assertThat(store.state()
                                .get(IndexedTransaction.key(each.id()))
                                .isPresent())
                        .as("%s", commit.block())
                        .isEqualTo(expected));
    }

    @Test
    void theHeadIsNeverRemoved() {
        try (BasePath base = BasePath.open(directory);
                RocksBlockStore store = filled(base)) {
            assertThatThrownBy(() -> store.pruner().pruneBlocks(new Height(BLOCKS), 1_000))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("above the head");
            store.pruner().pruneBlocks(new Height(BLOCKS - 1), 1_000);
            assertWhole(store, commits.get(BLOCKS - 1));
        }
    }

    @Test
    void removedBlocksFreeTheirDiskSpace() throws IOException {
        int blocks = 2_000;
        try (BasePath base = BasePath.open(directory)) {
            long before = fill(base, blocks);
            try (RocksBlockStore store = open(base)) {
                store.pruner().pruneBlocks(new Height(blocks - 100), blocks);
                store.pruner().reclaimSpace();
                assertThat(store.block(new Height(blocks - 100))).isPresent();
            }

            // Of each five blocks one is the last of its epoch, and stays.
            assertThat(dataBytes(base)).isLessThan(before / 3);
        }
    }

    /** A running node always has such views: the snapshots that it serves to peers. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void spaceThatAViewHoldsIsFreedOnceItIsClosed(boolean restart) throws IOException {
        int blocks = 2_000;
        try (BasePath base = BasePath.open(directory)) {
            long before = fill(base, blocks);
            RocksBlockStore store = open(base);
            try (var view = store.snapshot()) {
                store.pruner().pruneBlocks(new Height(view.height().number() - 99), blocks);
                store.pruner().reclaimSpace();
                assertThat(store.pruner().canReclaimSpace()).isFalse();
            }
            if (restart) {
                store.close();
            }
            try (RocksBlockStore later = restart ? open(base) : store) {
                assertThat(later.pruner().canReclaimSpace()).isTrue();
                // A running node always holds a newer view: the snapshot that it serves.
                CompletableFuture<StateView> served = new CompletableFuture<>();
                later.snapshotOnDisk(served::complete);
                try (StateView newer = served.join()) {
                    later.pruner().reclaimSpace();
                    assertThat(newer.height().number()).isGreaterThanOrEqualTo(blocks - 1);
                }
                assertThat(later.pruner().canReclaimSpace()).isFalse();
            }

            assertThat(dataBytes(base)).isLessThan(before / 3);
        }
    }

    /** Commits blocks, closes the store, and returns its size. */
    private static long fill(BasePath base, int blocks) throws IOException {
        try (RocksBlockStore store = open(base)) {
            StoredSamples.Chain chain = new StoredSamples.Chain(1);
            for (int i = 0; i < blocks; i++) {
                store.commit(chain.next());
            }
        }
        return dataBytes(base);
    }

    /**
     * Size of the table files and of the log of writes. The store must be closed: while RocksDB merges files in the
     * background, the old ones and the new one are both there.
     */
    private static long dataBytes(BasePath base) throws IOException {
        try (Stream<Path> files = Files.list(base.database())) {
            return files.filter(file -> file.toString().matches(".*\\.(sst|log)"))
                    .mapToLong(file -> file.toFile().length())
                    .sum();
        }
    }

    private long lastOfEpochs(Height below) {
        return commits.stream()
                .filter(commit ->
                        below.isAfter(commit.block().height()) && commit.next().isPresent())
                .count();
    }

    private static void assertGone(RocksBlockStore store, Commit commit) {
        Block block = commit.block();
        assertThat(store.block(block.height())).isEmpty();
        assertThat(store.block(block.id())).isEmpty();
        assertThat(store.results(block.height())).isEmpty();
        assertThat(store.events(block.height())).isEmpty();
        assertThat(store.finalization(block.height())).isEmpty();
        block.transactions().forEach(each -> assertThat(store.locate(each.id())).isEmpty());
    }

    private static void assertWhole(RocksBlockStore store, Commit commit) {
        Block block = commit.block();
        assertThat(store.block(block.height())).contains(block);
        assertThat(store.block(block.id())).contains(block);
        assertThat(store.results(block.height())).contains(commit.results());
        assertThat(store.events(block.height())).isEqualTo(commit.events());
        assertThat(store.finalization(block.height())).isEqualTo(commit.finalization());
        block.transactions().forEach(each -> assertThat(store.locate(each.id())).isPresent());
    }
}
