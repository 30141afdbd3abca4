package io.quorate.storage.blocks;

import static io.quorate.storage.StoredSamples.CHAIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.BlockStore.Commit;
import io.quorate.protocol.port.BlockStore.EpochStart;
import io.quorate.protocol.port.BlockStore.Location;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateSnapshot;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.storage.BasePath;
import io.quorate.storage.StoredSamples;
import io.quorate.storage.rocks.RocksLimits;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

public class RocksBlockStoreTest {
    private static final RocksLimits SMALL = new RocksLimits(4 << 20, 2 << 20, 1 << 20, 32);

    @TempDir
    Path directory;

    @Test
    void anEmptyStoreHasNoHead() {
        try (BasePath base = BasePath.open(directory);
                RocksBlockStore store = open(base)) {
            assertThat(store.head()).isEmpty();
            assertThat(store.block(Height.ZERO)).isEmpty();
            assertThatThrownBy(store::snapshot).isInstanceOf(IllegalStateException.class);
        }
    }

    @Test
    void releasingMemoryWritesTablesOnlyAfterManyChanges() {
        StoredSamples.Chain chain = new StoredSamples.Chain(7);
        List<Commit> model = new ArrayList<>(List.of(chain.next()));
        try (BasePath base = BasePath.open(directory);
                RocksBlockStore store = open(base)) {
            store.commit(model.get(0));
            long before = store.stateBytes();
            store.releaseMemory();
            assertThat(store.stateBytes()).isEqualTo(before);

            for (int i = 0; i < 50; i++) {
                Commit commit = chain.nextWithValue(100_000);
                store.commit(commit);
                model.add(commit);
            }
            store.releaseMemory();

            assertThat(store.stateBytes()).isGreaterThan(before);
            assertHolds(store, model, "after the release");
        }
    }

    /** Commits that a killed process did not sync can be made durable by the next process. */
    @Test
    void aSyncAfterOpeningCoversUnsyncedCommitsOfTheLastProcess() {
        StoredSamples.Chain chain = new StoredSamples.Chain(7);
        try (BasePath base = BasePath.open(directory)) {
            try (RocksBlockStore store = open(base)) {
                store.commit(chain.next());
                store.sync();
                store.commit(chain.next());
            }
            try (RocksBlockStore store = open(base)) {
                store.sync();
            }
            assertThat(SyncedHeight.read(base.database())).contains(new Height(1));
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    @Tag("full")
    void keepsAllCommitsAcrossReopening(long seed) {
        Random random = new Random(seed);
        StoredSamples.Chain chain = new StoredSamples.Chain(seed);
        List<Commit> model = new ArrayList<>();
        try (BasePath base = BasePath.open(directory)) {
            for (int session = 0; session < 4; session++) {
                try (RocksBlockStore store = open(base)) {
                    assertHolds(store, model, "seed " + seed);
                    for (int commits = random.nextInt(30); commits >= 0; commits--) {
                        Commit commit = chain.next();
                        store.commit(commit);
                        model.add(commit);
                        if (random.nextBoolean()) {
                            store.sync();
                        }
                    }
                    assertHolds(store, model, "seed " + seed);
                    store.sync();
                }
            }
        }
    }

    /** consensus.md, Persist before send: to a reader, a block that is written in the background is like any other. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void largeBlocksAreReadableAtOnceAndReportedInOrder(long seed) {
        Random random = new Random(seed);
        StoredSamples.Chain chain = new StoredSamples.Chain(seed);
        List<Commit> model = new ArrayList<>();
        List<Commit> reported = new CopyOnWriteArrayList<>();

        try (BasePath base = BasePath.open(directory)) {
            try (RocksBlockStore store = open(base)) {
                for (int i = 0; i < 60; i++) {
                    Commit commit = random.nextInt(4) == 0
                            ? chain.next()
                            : chain.nextWithValue(RocksBlockStore.BACKGROUND_BYTES);
                    store.commit(commit);
                    model.add(commit);
                    store.whenWritten(() -> reported.add(commit));
                    if (random.nextInt(8) == 0) {
                        store.writeState();
                    }
                    assertThat(store.results(commit.block().height()))
                            .as("seed " + seed)
                            .isPresent();
                    assertThat(store.finalizationFrom(commit.block().height())).isEqualTo(commit.finalization());
                }
                store.archive(List.of(), List.of());
                assertThat(reported).isEqualTo(model);
                model.add(chain.nextWithValue(RocksBlockStore.BACKGROUND_BYTES));
                store.commit(model.get(model.size() - 1));
            }
            try (RocksBlockStore store = open(base)) {
                assertHolds(store, model, "after closing, seed " + seed);
            }
        }
    }

    @Test
    void certificatesAreReadInTheOrderOfRounds() {
        StoredSamples.Chain chain = new StoredSamples.Chain(4);
        List<Certificate> all = new ArrayList<>();
        Random random = new Random(4);
        try (BasePath base = BasePath.open(directory)) {
            try (RocksBlockStore store = open(base)) {
                for (int i = 0; i < 20; i++) {
                    Certificate held = StoredSamples.certificate(random);
                    all.add(held);
                    if (i % 2 == 0) {
                        store.commit(holding(chain.next(), List.of(held), Optional.empty()));
                    } else {
                        store.archive(List.of(held), List.of());
                    }
                }
            }
            all.sort(Comparator.comparing(Certificate::round).thenComparing(Certificate::kind));
            try (RocksBlockStore store = open(base)) {
                assertThat(store.certificates(Round.GENESIS, 100)).isEqualTo(all);
                assertThat(store.certificates(all.get(7).round(), 5)).isEqualTo(all.subList(7, 12));
            }
        }
    }

    @Test
    void archivedBlocksOutlastARestartAndEndWithTheirEpoch() {
        StoredSamples.Chain chain = new StoredSamples.Chain(4);
        StoredSamples.Chain other = new StoredSamples.Chain(5);
        List<Block> unfinal =
                Stream.generate(other::next).limit(200).map(Commit::block).toList();
        try (BasePath base = BasePath.open(directory)) {
            Commit genesis = chain.next();
            try (RocksBlockStore store = open(base)) {
                store.commit(genesis);
                store.archive(List.of(), unfinal);
            }
            try (RocksBlockStore store = open(base)) {
                List<Block> read = new ArrayList<>();
                store.unfinal(read::add);
                assertThat(read).isEqualTo(unfinal);

                Commit last = chain.next();
                BlockStore.EpochStart first = genesis.next().orElseThrow();
                store.commit(holding(
                        last,
                        List.of(),
                        Optional.of(new BlockStore.EpochStart(
                                first.epoch().next(),
                                last.block().id(),
                                last.block().height(),
                                first.time(),
                                first.stateRoot(),
                                first.set()))));
                store.unfinal(block -> fail("%s is still there", block));
            }
        }
    }

    @ParameterizedTest(name = "epochs of {0} h: certificates of {1} whole epochs are kept")
    @CsvSource({"1, 25", "48, 2"})
    void certificatesOlderThanTheEvidenceWindowAreRemoved(int hours, int kept) {
        StoredSamples.Chain chain = new StoredSamples.Chain(5);
        try (BasePath base = BasePath.open(directory);
                RocksBlockStore store = open(base)) {
            long length = Duration.ofHours(hours).toMillis();
            for (int epoch = 1; epoch <= 40; epoch++) {
                // Each epoch has one certificate, of its first view.
                EpochStart start = new EpochStart(
                        new Epoch(epoch),
                        VoteSubject.NO_BLOCK,
                        Height.ZERO,
                        new BlockTime(epoch * length),
                        Hash.ZERO,
                        StoredSamples.set(epoch));
                store.commit(holding(chain.next(), List.of(nullification(epoch)), Optional.of(start)));
                long oldest = Math.max(1, epoch - kept);
                assertThat(store.certificates(Round.GENESIS, 100))
                        .as("at the start of epoch %s", epoch)
                        .first()
                        .extracting(Certificate::round)
                        .isEqualTo(Round.of(oldest, 1));
            }
        }
    }

    private static Certificate nullification(long epoch) {
        return new Certificate(VoteSubject.nullify(Round.of(epoch, 1)), Signers.of(4, new BitSet()), List.of());
    }

    private static Commit holding(Commit commit, List<Certificate> held, Optional<EpochStart> next) {
        return new Commit(
                commit.block(),
                commit.results(),
                commit.changes(),
                commit.events(),
                commit.finalization(),
                next.or(commit::next),
                held);
    }

    @Test
    void aCommitThatDoesNotFollowTheHeadIsRefused() {
        try (BasePath base = BasePath.open(directory);
                RocksBlockStore store = open(base)) {
            StoredSamples.Chain chain = new StoredSamples.Chain(1);
            Commit genesis = chain.next();
            chain.next();
            Commit second = chain.next();
            assertThatThrownBy(() -> store.commit(second)).isInstanceOf(IllegalStateException.class);
            store.commit(genesis);
            assertThatThrownBy(() -> store.commit(second))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("does not follow");
            assertThat(store.block(new Height(2))).isEmpty();
        }
    }

    @Test
    void aStateSnapshotIsNotChangedByLaterCommits() {
        try (BasePath base = BasePath.open(directory);
                RocksBlockStore store = open(base)) {
            StoredSamples.Chain chain = new StoredSamples.Chain(1);
            store.commit(chain.next());
            store.commit(chain.next());
            try (StateSnapshot view = store.snapshot()) {
                Optional<byte[]> before = view.get(StoredSamples.key(0));
                store.commit(chain.next());
                assertThat(view.height()).isEqualTo(new Height(1));
                assertThat(text(view.get(StoredSamples.key(0)))).isEqualTo(text(before));
                assertThat(text(store.state().get(StoredSamples.key(0)))).isNotEqualTo(text(before));
            }
        }
    }

    @Test
    void concurrentReadersSeeOnlyCompleteCommits() throws Exception {
        try (BasePath base = BasePath.open(directory);
                RocksBlockStore store = open(base)) {
            StoredSamples.Chain chain = new StoredSamples.Chain(7);
            store.commit(chain.next());
            AtomicBoolean done = new AtomicBoolean();
            ExecutorService readers = Executors.newFixedThreadPool(3);
            try {
                Callable<Integer> reader = () -> {
                    int reads = 0;
                    while (!done.get() || reads == 0) {
                        checkOneWholeState(store);
                        checkOneWholeBlock(store);
                        reads++;
                    }
                    return reads;
                };
                List<Future<Integer>> running =
                        List.of(readers.submit(reader), readers.submit(reader), readers.submit(reader));
                for (int i = 0; i < 500; i++) {
                    store.commit(chain.next());
                    if (i % 50 == 0) {
                        store.sync();
                    }
                }
                done.set(true);
                for (Future<Integer> future : running) {
                    assertThat(future.get()).isPositive();
                }
            } finally {
                done.set(true);
                readers.shutdown();
            }
        }
    }

    private static void checkOneWholeState(RocksBlockStore store) {
        try (StateSnapshot view = store.snapshot()) {
            List<String> values = new ArrayList<>();
            for (int i = 0; i < StoredSamples.KEYS; i++) {
                values.add(text(view.get(StoredSamples.key(i))));
            }
            assertThat(values).containsOnly(values.get(0));
            assertThat(values.get(0)).isIn("none", view.height().toString());
        }
    }

    private static void checkOneWholeBlock(RocksBlockStore store) {
        Height height = store.head().orElseThrow().block().height();
        var block = store.block(height).orElseThrow();
        assertThat(store.results(height).orElseThrow()).hasSameSizeAs(block.transactions());
        assertThat(store.block(block.id())).contains(block);
    }

    @Test
    void aStoreOfAnotherChainIsRefusedWithAdvice() {
        try (BasePath base = BasePath.open(directory)) {
            open(base).close();
            assertThatThrownBy(() -> RocksBlockStore.open(base, StoredSamples.OTHER_CHAIN, SMALL))
                    .isInstanceOf(StorageException.class)
                    .hasMessageContaining("holds chain " + CHAIN + ", not " + StoredSamples.OTHER_CHAIN)
                    .hasMessageContaining("choose another --base-path, or the genesis file that it was created with");
            open(base).close();
        }
    }

    @Test
    void aDamagedTableFileIsReportedWithAdvice() throws IOException {
        try (BasePath base = BasePath.open(directory)) {
            try (RocksBlockStore store = open(base)) {
                StoredSamples.Chain chain = new StoredSamples.Chain(3);
                for (int i = 0; i < 50; i++) {
                    store.commit(chain.next());
                }
                store.sync();
            }
            // opening moves the log into table files
            open(base).close();
            List<Path> tables;
            try (Stream<Path> files = Files.list(base.database())) {
                tables = files.filter(file -> file.toString().endsWith(".sst")).toList();
            }
            assertThat(tables).isNotEmpty();
            for (Path table : tables) {
                byte[] bytes = Files.readAllBytes(table);
                for (int at = 0; at < Math.min(bytes.length, 1_000); at += 50) {
                    bytes[at] ^= 1;
                }
                Files.write(table, bytes);
            }
            assertThatThrownBy(() -> {
                        try (RocksBlockStore store = open(base)) {
                            for (int height = 0; height < 50; height++) {
                                store.block(new Height(height));
                            }
                        }
                    })
                    .isInstanceOf(StorageException.class)
                    .hasMessageContaining("is damaged")
                    .hasMessageContaining("move that directory away and start again");
        }
    }

    @Test
    void aDamagedLogWithDurableBlocksStopsTheStart() throws IOException {
        try (BasePath base = BasePath.open(directory)) {
            try (RocksBlockStore store = openWithLargeBuffers(base)) {
                StoredSamples.Chain chain = new StoredSamples.Chain(3);
                for (int i = 0; i < 50; i++) {
                    store.commit(chain.next());
                }
                store.sync();
            }
            Path log = largestLog(base);
            byte[] bytes = Files.readAllBytes(log);
            bytes[bytes.length / 2] ^= 1;
            Files.write(log, bytes);
            assertThatThrownBy(() -> openWithLargeBuffers(base))
                    .isInstanceOf(StorageException.class)
                    .hasMessageContaining("but height 49 was durable")
                    .hasMessageContaining("move that directory away and start again");
        }
    }

    @Test
    void aDamagedLogWithUnsyncedBlocksOnlyDoesNotStopTheStart() throws IOException {
        try (BasePath base = BasePath.open(directory)) {
            StoredSamples.Chain chain = new StoredSamples.Chain(3);
            List<Commit> model = new ArrayList<>();
            long durableBytes;
            try (RocksBlockStore store = openWithLargeBuffers(base)) {
                for (int i = 0; i < 50; i++) {
                    model.add(chain.next());
                    store.commit(model.get(i));
                }
                store.sync();
                durableBytes = Files.size(largestLog(base));
                store.commit(chain.next());
                store.commit(chain.next());
            }
            Path log = largestLog(base);
            byte[] bytes = Files.readAllBytes(log);
            bytes[(int) durableBytes + 20] ^= 1;
            Files.write(log, bytes);
            try (RocksBlockStore store = openWithLargeBuffers(base)) {
                assertHolds(store, model, "the torn end cut off");
            }
        }
    }

    /** Opens a store with write buffers so large that all commits stay in the log. */
    private static RocksBlockStore openWithLargeBuffers(BasePath base) {
        return RocksBlockStore.open(base, CHAIN, RocksLimits.DEFAULT);
    }

    private static Path largestLog(BasePath base) throws IOException {
        try (Stream<Path> files = Files.list(base.database())) {
            return files.filter(file -> file.toString().endsWith(".log"))
                    .max(Comparator.comparing(file -> file.toFile().length()))
                    .orElseThrow();
        }
    }

    @Test
    void aClosedStoreThrowsInsteadOfCrashingTheJvm() {
        try (BasePath base = BasePath.open(directory)) {
            RocksBlockStore store = open(base);
            store.commit(new StoredSamples.Chain(1).next());
            ReadableState state = store.state();
            StateSnapshot view = store.snapshot();
            store.close();
            assertThatThrownBy(() -> state.get(StoredSamples.key(1))).isInstanceOf(IllegalStateException.class);
            assertThatThrownBy(() -> view.get(StoredSamples.key(1))).isInstanceOf(IllegalStateException.class);
            view.close();
            store.close();
        }
    }

    public static RocksBlockStore open(BasePath base) {
        return RocksBlockStore.open(base, CHAIN, SMALL);
    }

    public static void assertHolds(RocksBlockStore store, List<Commit> model, String why) {
        if (model.isEmpty()) {
            assertThat(store.head()).as(why).isEmpty();
            return;
        }
        EpochStart epoch = null;
        for (Commit commit : model) {
            Height height = commit.block().height();
            BlockId id = commit.block().id();
            assertThat(store.block(height)).as(why).contains(commit.block());
            assertThat(store.header(height)).as(why).contains(commit.block().header());
            assertThat(store.block(id)).as(why).contains(commit.block());
            assertThat(store.finalization(height)).as(why).isEqualTo(commit.finalization());
            assertThat(store.finalizationFrom(height))
                    .as(why)
                    .isEqualTo(commit.finalization().or(() -> store.finalizationFrom(height.next())));
            assertThat(store.results(height).orElseThrow())
                    .as(why)
                    .usingRecursiveComparison()
                    .isEqualTo(commit.results());
            assertThat(store.events(height)).isEqualTo(commit.events());
            for (int i = 0; i < commit.block().transactions().size(); i++) {
                TransactionId transaction = commit.block().transactions().get(i).id();
                assertThat(store.locate(transaction)).as(why).contains(new Location(height, i));
            }
            if (commit.next().isPresent()) {
                epoch = commit.next().get();
                assertThat(store.epoch(epoch.epoch())).as(why).contains(epoch);
            }
        }
        Commit last = model.get(model.size() - 1);
        assertThat(store.head().orElseThrow().block()).as(why).isEqualTo(last.block());
        assertThat(store.head().orElseThrow().epoch()).as(why).isEqualTo(epoch);
        assertThat(store.block(last.block().height().next())).as(why).isEmpty();
        assertThat(store.epoch(new Epoch(1_000))).as(why).isEmpty();
        last.changes()
                .entries()
                .forEach((key, value) ->
                        assertThat(text(store.state().get(key))).as(why).isEqualTo(text(value)));
    }

    static String text(Optional<byte[]> value) {
        return value.map(bytes -> new String(bytes, StandardCharsets.UTF_8)).orElse("none");
    }
}
