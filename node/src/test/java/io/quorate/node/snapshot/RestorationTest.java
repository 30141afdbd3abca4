package io.quorate.node.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.module.LoadedChain;
import io.quorate.chain.state.TreePages;
import io.quorate.chain.store.TableReader;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.modules.values.StoredValue;
import io.quorate.node.memory.MemoryBudget;
import io.quorate.protocol.codec.SnapshotContent.Offer;
import io.quorate.protocol.port.StagingStore;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.port.StateEntry;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.port.StateRange;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.sync.Restoration;
import io.quorate.protocol.sync.SnapshotVerifier;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.storage.BasePath;
import io.quorate.storage.blocks.RocksBlockStore;
import io.quorate.storage.rocks.RocksLimits;
import io.quorate.storage.snapshot.StagingDirectory;
import io.quorate.storage.state.StateView;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** network.md, Snapshots: a snapshot is verified part by part, and an interrupted transfer goes on. */
@Tag("full")
class RestorationTest {
    private static final SignatureScheme SCHEME = SnapshotSample.SCHEME;
    private static final Height HEIGHT = SnapshotSample.HEIGHT;

    @TempDir
    Path directory;

    private final SnapshotSample sample = new SnapshotSample();
    private final Genesis genesis = sample.genesis();
    private final Offer offer = sample.offer();

    @Test
    void anInterruptedRestorationGoesOnAndEndsWithAWholeStore() {
        List<StateEntry> entries = sample.entries();
        int half = entries.size() / 2;
        try (BasePath base = BasePath.open(directory)) {
            try (Restoration restoration = SnapshotService.restoration(LoadedChain.of(genesis), base)) {

                restoration.choose(offer.header());
                restoration.add(entries.subList(0, half));
            }
            try (Restoration restoration = SnapshotService.restoration(LoadedChain.of(genesis), base)) {
                assertThat(restoration.current().orElseThrow()).isEqualTo(offer.header());
                restoration.choose(offer.header());
                assertThat(restoration.last(new StateRange(new byte[] {0}, new byte[] {-1})))
                        .contains(entries.get(half - 1).key());
                assertThat(restoration.isComplete()).isFalse();
                restoration.add(entries.subList(half, entries.size()));
                assertThat(restoration.isComplete()).isTrue();
                install(restoration, base);
            }
            try (RocksBlockStore store = RocksBlockStore.open(base, genesis.chain(), RocksLimits.SMALL)) {
                assertThat(store.head().orElseThrow().block()).isEqualTo(offer.block());
                assertThat(store.oldest()).isEqualTo(HEIGHT);
                assertThat(StoredValue.find(new TableReader(store.state()), "alice/key7"))
                        .isPresent();
            }
        }
        assertThat(directory.resolve("restoring")).doesNotExist();
    }

    @Test
    void theProgressRisesToOneAndGoesOnAfterAnInterruption() {
        List<StateEntry> entries = sample.entries();
        List<Double> shares = new ArrayList<>();
        int third = entries.size() / 3;
        for (List<StateEntry> run :
                List.of(entries.subList(0, 2 * third), entries.subList(2 * third, entries.size()))) {
            try (BasePath base = BasePath.open(directory);
                    Restoration restoration = SnapshotService.restoration(LoadedChain.of(genesis), base)) {
                restoration.observe(shares::add);
                restoration.choose(offer.header());
                for (int from = 0; from < run.size(); from += 20) {
                    restoration.add(run.subList(from, Math.min(run.size(), from + 20)));
                }
            }
        }

        assertThat(shares).isSorted().containsOnlyOnce(1.0).endsWith(1.0);
        assertThat(shares.get(shares.size() / 2)).isBetween(0.6, 0.9);
    }

    /** Its leaves are looked up in a set, which each process fills anew. Those that a peer has disguised are not in it. */
    @Test
    void aLargeStateIsCheckedAndResumedAlike() {
        SnapshotSample large = new SnapshotSample()
                .with(IntStream.range(0, 6_000)
                        .mapToObj(i -> new StateEntry(StateKey.of("Mlarge" + i), new byte[] {(byte) i}))
                        .toList());
        List<StateEntry> all = large.entries();
        List<StateEntry> pages =
                all.stream().filter(entry -> !entry.key().isProven()).toList();
        List<StateEntry> proven = all.subList(pages.size(), all.size());
        List<StateEntry> tree = new ArrayList<>(SnapshotSample.disguised(pages.subList(0, 100)));
        tree.addAll(pages);
        tree.sort(Comparator.comparing(StateEntry::key));
        try (BasePath base = BasePath.open(directory)) {
            for (List<StateEntry> part :
                    List.of(tree, proven.subList(0, 3_000), proven.subList(3_000, proven.size()))) {
                try (Restoration restoration = SnapshotService.restoration(LoadedChain.of(genesis), base)) {
                    restoration.choose(large.offer().header());
                    StateKey last = part.get(part.size() - 1).key();
                    assertThat(restoration.add(List.of(new StateEntry(last, new byte[3]))))
                            .isPresent();
                    assertThat(Files.exists(directory.resolve("restoring/leaves")))
                            .isEqualTo(last.isProven());
                    assertThat(restoration.add(part)).isEmpty();
                }
            }
            try (Restoration restoration = SnapshotService.restoration(LoadedChain.of(genesis), base)) {
                restoration.choose(large.offer().header());
                assertThat(restoration.seal(large.offer())).isEmpty();
            }
        }
    }

    @Test
    void aMissingEntryIsNoticedAndMayComeLater() {
        List<StateEntry> entries = sample.entries();
        List<StateEntry> some = new ArrayList<>(entries);
        StateEntry missing = some.remove(some.size() - 5);
        try (BasePath base = BasePath.open(directory);
                Restoration restoration = SnapshotService.restoration(LoadedChain.of(genesis), base)) {
            restoration.choose(offer.header());
            restoration.add(some);
            assertThat(restoration.isComplete()).isFalse();
            restoration.add(some);
            assertThat(restoration.isComplete()).as("the same again").isFalse();
            restoration.add(List.of(missing));
            assertThat(restoration.isComplete()).isTrue();
        }
    }

    @Test
    void aPartWithAFalseEntryIsNotKept() {
        List<StateEntry> entries = sample.entries();
        StateEntry last = entries.get(entries.size() - 1);
        List<StateEntry> changed = new ArrayList<>(entries);
        changed.set(entries.size() - 1, new StateEntry(last.key(), new byte[] {1}));
        try (BasePath base = BasePath.open(directory);
                Restoration restoration = SnapshotService.restoration(LoadedChain.of(genesis), base)) {
            restoration.choose(offer.header());
            assertThat(restoration.add(changed).orElseThrow().reason()).contains("is not in the state");
            assertThat(restoration.last(new StateRange(new byte[] {0}, new byte[] {-1})))
                    .isEmpty();
        }
    }

    /**
     * A leaf in a page has the hash of a page below it that would hold only this leaf, and the same hash in its
     * neighbour's slot.
     */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLeafShownAsAPageBelowIsCorrected(boolean first) {
        List<StateEntry> entries = sample.entries();
        List<StateEntry> disguised = SnapshotSample.disguised(entries);
        assertThat(disguised).isNotEmpty();
        try (BasePath base = BasePath.open(directory);
                Restoration restoration = SnapshotService.restoration(LoadedChain.of(genesis), base)) {
            restoration.choose(offer.header());
            List<StateEntry> sent = new ArrayList<>(first ? disguised : entries);
            sent.addAll(first ? entries : disguised);
            sent.sort(Comparator.comparing(StateEntry::key)); // stable, so the one that was first remains first
            restoration.add(sent);
            restoration.add(disguised);
            assertThat(restoration.isComplete()).isTrue();
            install(restoration, base);
            try (RocksBlockStore store = RocksBlockStore.open(base, genesis.chain(), RocksLimits.SMALL)) {
                try (StateView view = store.snapshot()) {
                    for (StateEntry entry : entries) {
                        assertThat(new TreePages(view, view)
                                        .entries(
                                                entry.key().toBytes(),
                                                entry.key().successor(),
                                                1))
                                .as("%s", entry.key())
                                .extracting(StateEntry::value)
                                .containsExactly(entry.value());
                    }
                }
            }
        }
    }

    @Test
    void aLeafInItsNeighboursSlotIsRefused() {
        List<StateEntry> moved = SnapshotSample.moved(sample.entries());
        StateEntry last = moved.get(moved.size() - 1);
        try (BasePath base = BasePath.open(directory);
                Restoration restoration = SnapshotService.restoration(LoadedChain.of(genesis), base)) {
            restoration.choose(offer.header());
            restoration.add(sample.entries().stream()
                    .filter(entry -> entry.key().compareTo(last.key()) < 0)
                    .toList());
            assertThat(restoration.add(List.of(last)).orElseThrow().reason()).contains("is not in the state");
        }
    }

    @Test
    void aRestorationThatWasInterruptedAtItsEndBeginsAgain() throws IOException {
        try (BasePath base = BasePath.open(directory)) {
            Path obstacle = directory.resolve("restoring/sealed/obstacle");
            try (Restoration restoration = SnapshotService.restoration(LoadedChain.of(genesis), base)) {
                restoration.choose(offer.header());
                restoration.add(sample.entries());
                Files.createDirectories(obstacle);
                assertThatThrownBy(() -> restoration.seal(offer)).isInstanceOf(StorageException.class);
            }
            Files.delete(obstacle);
            Files.delete(directory.resolve("restoring/sealed"));
            restoresAll(base);
        }
    }

    @Test
    void aDeletionThatWasInterruptedIsCompleted() throws IOException {
        try (BasePath base = BasePath.open(directory)) {
            try (Restoration restoration = SnapshotService.restoration(LoadedChain.of(genesis), base)) {
                restoration.choose(offer.header());
            }
            Files.delete(directory.resolve("restoring/format"));
            restoresAll(base);
        }
    }

    private void restoresAll(BasePath base) {
        try (Restoration restoration = SnapshotService.restoration(LoadedChain.of(genesis), base)) {
            restoration.choose(offer.header());
            restoration.add(sample.entries());
            assertThat(restoration.isComplete()).isTrue();
            install(restoration, base);
        }
        assertThat(directory.resolve("restoring")).doesNotExist();
    }

    @Test
    void theOldStoreStaysUntilTheSealedOneIsInstalledAndACrashInBetweenLosesNothing() throws IOException {
        try (BasePath base = BasePath.open(directory);
                Restoration restoration = SnapshotService.restoration(LoadedChain.of(genesis), base)) {
            Path old = Files.createFile(base.database().resolve("CURRENT"));
            restoration.choose(offer.header());
            restoration.add(sample.entries());
            assertThat(new StagingDirectory(base, genesis.chain()).sealed()).isEmpty();
            assertThat(restoration.seal(offer)).isEmpty();
            assertThat(old).isEmptyFile();
            Files.move(base.database(), directory.resolve("restoring/replaced")); // the first of two renames
        }
        try (BasePath base = BasePath.open(directory)) {
            StagingDirectory staging = new StagingDirectory(base, genesis.chain());
            assertThat(staging.sealed()).contains(HEIGHT);
            staging.install();
            try (RocksBlockStore store = RocksBlockStore.open(base, genesis.chain(), RocksLimits.SMALL)) {
                assertThat(store.oldest()).isEqualTo(HEIGHT);
            }
        }
    }

    @Test
    void aDatabaseOnAnotherVolumeStaysThereAndReplacesTheRemainsOfAnInterruptedCopy(@TempDir Path volume)
            throws IOException {
        BasePath.mark(directory);
        Files.createSymbolicLink(directory.resolve("db"), volume);
        Path foreign = Files.createDirectory(volume.resolve("lost+found"));
        try (BasePath base = BasePath.open(directory)) {
            try (Restoration restoration = SnapshotService.restoration(LoadedChain.of(genesis), base)) {
                restoration.choose(offer.header());
                restoration.add(sample.entries());
                Path remains = Files.createFile(volume.resolve("999999.sst"));

                install(restoration, base);

                assertThat(remains).doesNotExist();
            }
            try (RocksBlockStore store = RocksBlockStore.open(base, genesis.chain(), RocksLimits.SMALL)) {
                assertThat(store.head().orElseThrow().block()).isEqualTo(offer.block());
            }
        }
        assertThat(directory.resolve("db")).isSymbolicLink();
        assertThat(volume.resolve("CURRENT")).exists();
        assertThat(foreign).exists();
    }

    /** Each entry is verified when it arrives, but the disk may change it while the download is interrupted. */
    @Test
    void aStoreThatDoesNotHaveTheRootOfItsBlockIsNeitherSealedNorResumed() {
        List<StateEntry> entries = sample.entries();
        try (BasePath base = BasePath.open(directory)) {
            StagingDirectory staging = new StagingDirectory(base, genesis.chain());
            try (Restoration restoration = SnapshotService.restoration(LoadedChain.of(genesis), base)) {
                restoration.choose(offer.header());
                restoration.add(entries);
            }
            try (StagingStore store = staging.open()) {
                store.put(
                        new StateChanges(new TreeMap<>(Map.of(StateKey.of("Mstray"), Optional.of(new byte[1])))),
                        store.progress().orElseThrow());
            }
            try (Restoration restoration = SnapshotService.restoration(LoadedChain.of(genesis), base)) {
                restoration.choose(offer.header());
                assertThatThrownBy(() -> restoration.seal(offer))
                        .isInstanceOf(StorageException.class)
                        .hasMessageContaining("does not match the root of block " + HEIGHT);
            }

            assertThat(staging.sealed()).isEmpty();
            try (Restoration restoration = SnapshotService.restoration(LoadedChain.of(genesis), base)) {
                assertThat(restoration.current()).isEmpty();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"512MB, 2", "4GB, 12"})
    void theBuffersOfTheStagedDatabaseFollowTheNodesMemory(String memory, long mebibytes) throws IOException {
        try (BasePath base = BasePath.open(directory);
                Restoration restoration =
                        SnapshotService.restoration(LoadedChain.of(genesis), base, MemoryBudget.parse(memory))) {
            restoration.choose(offer.header());
        }

        try (Stream<Path> files = Files.walk(directory.resolve("restoring"))) {
            Path options = files.filter(file -> file.getFileName().toString().startsWith("OPTIONS"))
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
            // storage.md, Background work: each database lowers the size by up to a fifth.
            assertThat(Files.readAllLines(options).stream()
                            .map(line -> line.strip().split("=", 2)))
                    .filteredOn(option -> option[0].equals("write_buffer_size"))
                    .isNotEmpty()
                    .allSatisfy(option -> assertThat(Long.parseLong(option[1]))
                            .isBetween((mebibytes << 20) * 4 / 5, mebibytes << 20));
        }
    }

    private void install(Restoration restoration, BasePath base) {
        assertThat(restoration.seal(offer)).isEmpty();
        new StagingDirectory(base, genesis.chain()).install();
    }

    @Test
    void theLongestKeysWithEmptyAndLongValuesSurviveRestoreAndExport() throws IOException {
        SnapshotSample extreme = new SnapshotSample().withExtremes();
        Path file = directory.resolve("snapshot");
        try (BasePath base = BasePath.open(directory.resolve("first"))) {
            try (Restoration restoration = SnapshotService.restoration(LoadedChain.of(genesis), base)) {
                restoration.choose(extreme.offer().header());
                assertThat(restoration.add(extreme.entries())).isEmpty();
                assertThat(restoration.seal(extreme.offer())).isEmpty();
                new StagingDirectory(base, genesis.chain()).install();
            }
            try (RocksBlockStore store = RocksBlockStore.open(base, genesis.chain(), RocksLimits.SMALL)) {
                SnapshotFile.write(store, genesis, Optional.empty(), file);
            }
        }
        assertThat(Files.readString(file, StandardCharsets.ISO_8859_1)).startsWith("quorate snapshot file 1\n");
        try (BasePath base = BasePath.open(directory.resolve("second"))) {
            restore(file, base);
            try (RocksBlockStore store = RocksBlockStore.open(base, genesis.chain(), RocksLimits.SMALL)) {
                for (StateEntry entry : SnapshotSample.EXTREMES) {
                    assertThat(store.state().get(entry.key())).contains(entry.value());
                }
            }
        }
    }

    @Test
    void aSnapshotFileOfAnotherFormatIsRefused() throws IOException {
        for (String mark : List.of("quorate snapshot 1", "quorate snapshot 2", "quorate snapshot file 3")) {
            Path file = Files.writeString(directory.resolve("snapshot"), mark + "\n" + "\0".repeat(64));
            try (BasePath base = BasePath.open(directory.resolve("base"))) {
                assertThatThrownBy(() -> restore(file, base))
                        .hasMessageStartingWith("not a snapshot file of this version");
            }
        }
    }

    private void restore(Path file, BasePath base) throws IOException {
        SnapshotFile.restore(
                file,
                LoadedChain.of(genesis),
                new SnapshotVerifier(genesis, SnapshotSample.SCHEME, Optional.empty(), Optional.empty()),
                base);
    }
}
