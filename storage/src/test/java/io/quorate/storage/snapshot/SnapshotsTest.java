package io.quorate.storage.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.protocol.port.BlockStore.Commit;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Height;
import io.quorate.storage.BasePath;
import io.quorate.storage.StoredSamples;
import io.quorate.storage.blocks.RocksBlockStore;
import io.quorate.storage.journal.CrashingJournal;
import io.quorate.storage.journal.FileSigningJournal;
import io.quorate.storage.journal.JournalLimits;
import io.quorate.storage.rocks.RocksLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class SnapshotsTest {
    @TempDir
    Path directory;

    private final StoredSamples.Chain chain = new StoredSamples.Chain(2);

    @Test
    void aSnapshotIsAnIndependentBasePath() {
        try (BasePath base = BasePath.open(directory);
                RocksBlockStore store = open(base)) {
            Commit last = commit(store, 8);
            Snapshots.Taken taken = new Snapshots(base, store, StoredSamples.CHAIN).take();
            commit(store, 5);

            assertThat(taken.path()).isEqualTo(base.snapshots().resolve("7"));
            assertThat(taken.head().block()).isEqualTo(last.block());
            try (BasePath copy = BasePath.open(taken.path());
                    RocksBlockStore copied = open(copy)) {
                assertThat(copied.head().orElseThrow().block()).isEqualTo(last.block());
                assertThat(copied.block(new Height(3))).isEqualTo(store.block(new Height(3)));
                copied.commit(chain(9).get(8));
            }
        }
    }

    @Test
    void onlyTheNewestSnapshotsAreKept() throws IOException {
        try (BasePath base = BasePath.open(directory);
                RocksBlockStore store = open(base)) {
            Snapshots snapshots = new Snapshots(base, store, StoredSamples.CHAIN);
            for (int i = 0; i < 5; i++) {
                commit(store, 3);
                snapshots.take();
                snapshots.take();
            }

            assertThat(names(base)).containsExactlyInAnyOrder("8", "11", "14");
        }
    }

    @Test
    void aSnapshotUsedByANodeIsNeverDeletedOrReplaced() throws IOException {
        try (BasePath base = BasePath.open(directory);
                RocksBlockStore store = open(base)) {
            Snapshots snapshots = new Snapshots(base, store, StoredSamples.CHAIN);
            commit(store, 3);
            Path used = snapshots.take().path();
            try (BasePath theirs = BasePath.open(used);
                    FileSigningJournal journal =
                            FileSigningJournal.open(theirs, StoredSamples.CHAIN, JournalLimits.DEFAULT)) {
                assertThatThrownBy(snapshots::take)
                        .isInstanceOf(StorageException.class)
                        .hasMessageContaining("was started in");
                for (int i = 0; i < 5; i++) {
                    commit(store, 1);
                    snapshots.take();
                }
                assertThat(CrashingJournal.entries(journal)).isEmpty();
            }
            assertThat(names(base)).containsExactlyInAnyOrder("2", "5", "6", "7");
        }
    }

    @Test
    void anOpenSnapshotIsDeletedLater() throws IOException {
        try (BasePath base = BasePath.open(directory);
                RocksBlockStore store = open(base)) {
            Snapshots snapshots = new Snapshots(base, store, StoredSamples.CHAIN);
            commit(store, 3);
            try (BasePath exported = BasePath.open(snapshots.take().path())) {
                assertThatThrownBy(snapshots::take)
                        .isInstanceOf(StorageException.class)
                        .hasMessageContaining("is in use");
                for (int i = 0; i < 4; i++) {
                    commit(store, 1);
                    snapshots.take();
                }
                assertThat(exported.database().resolve("CURRENT")).exists();
            }
            commit(store, 1);
            snapshots.take();
            assertThat(names(base)).containsExactlyInAnyOrder("5", "6", "7");
        }
    }

    @Test
    void unfinishedSnapshotsAreReplacedAndOtherFilesAreKept() throws IOException {
        try (BasePath base = BasePath.open(directory);
                RocksBlockStore store = open(base)) {
            commit(store, 2);
            Files.createDirectories(base.snapshots().resolve("unfinished/db"));
            Files.createDirectories(base.snapshots().resolve("of mine"));

            new Snapshots(base, store, StoredSamples.CHAIN).take();

            assertThat(names(base)).containsExactlyInAnyOrder("1", "of mine");
        }
    }

    @Test
    void noSnapshotEndsWithABlockWithoutItsOwnFinalization() {
        try (BasePath base = BasePath.open(directory);
                RocksBlockStore store = open(base)) {
            Snapshots snapshots = new Snapshots(base, store, StoredSamples.CHAIN);
            commit(store, 3);
            store.commit(with(chain.next(), Optional.empty()));

            assertThatThrownBy(snapshots::take)
                    .isInstanceOf(StorageException.class)
                    .hasMessageContaining("finalized by the certificate of a later one");
            commit(store, 1);
            assertThat(snapshots.take().head().block().height()).isEqualTo(new Height(4));
        }
    }

    @Test
    void theStoreRemainsUsableAfterAFailedSnapshot() throws IOException {
        try (BasePath base = BasePath.open(directory);
                RocksBlockStore store = open(base)) {
            commit(store, 2);
            Files.writeString(base.snapshots(), "a file");

            assertThatThrownBy(() -> new Snapshots(base, store, StoredSamples.CHAIN).take())
                    .isInstanceOf(StorageException.class)
                    .hasMessageContaining("snapshots");
            commit(store, 1);
        }
    }

    /** Commits blocks, the last one with its own finalization. */
    private Commit commit(RocksBlockStore store, int count) {
        for (int i = 1; i < count; i++) {
            store.commit(chain.next());
        }
        Commit last = with(chain.next(), Optional.of(StoredSamples.certificate(new Random(1))));
        store.commit(last);
        store.sync();
        return last;
    }

    private static Commit with(Commit commit, Optional<Certificate> finalization) {
        return new Commit(
                commit.block(),
                commit.results(),
                commit.changes(),
                commit.events(),
                finalization,
                commit.next(),
                commit.held());
    }

    private static List<Commit> chain(int count) {
        StoredSamples.Chain same = new StoredSamples.Chain(2);
        return Stream.generate(same::next).limit(count).toList();
    }

    private static List<String> names(BasePath base) throws IOException {
        try (Stream<Path> entries = Files.list(base.snapshots())) {
            return entries.map(path -> String.valueOf(path.getFileName())).toList();
        }
    }

    private static RocksBlockStore open(BasePath base) {
        return RocksBlockStore.open(base, StoredSamples.CHAIN, RocksLimits.SMALL);
    }
}
