package io.quorate.storage.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.checkpoint.StateLog;
import io.quorate.protocol.memory.MemoryState;
import io.quorate.protocol.port.IndexedTransaction;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.port.StateEntry;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.tree.StateTree;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.storage.Records;
import io.quorate.storage.rocks.Column;
import io.quorate.storage.rocks.Database;
import io.quorate.storage.rocks.RocksLimits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecentStateTest {
    private static final int KEYS = 60;

    @TempDir
    private Path directory;

    private record Seen(StateView view, TreeMap<StateKey, byte[]> state) {}

    /** Small layers, so that checkpoints are written all the time. */
    @Test
    @Tag("full")
    @Tag("sweep")
    void everyViewShowsTheStateAtItsHeightWhateverIsWrittenMeanwhile() {
        for (int seed = 0; seed < 2 * Integer.getInteger("sweep.depth", 1); seed++) {
            Random random = new Random(seed);
            try (Database database = Database.open(directory.resolve("db" + seed), directory, RocksLimits.SMALL);
                    RecentState recent = new RecentState(database, Height.ZERO, Hash.ZERO, 5_000)) {
                TreeMap<StateKey, byte[]> state = new TreeMap<>();
                List<Seen> views = new ArrayList<>();
                for (int height = 1; height <= 300; height++) {
                    commit(recent, height, randomChanges(random, state));
                    if (random.nextInt(20) == 0) {
                        recent.beginCheckpoint(StateView::close);
                    }
                    if (random.nextInt(5) == 0) {
                        views.add(new Seen(recent.view(), new TreeMap<>(state)));
                    }
                    if (!views.isEmpty() && random.nextInt(5) == 0) {
                        Seen seen = views.remove(random.nextInt(views.size()));
                        assertShows(seen, random);
                        seen.view.close();
                    }
                    for (int i = 0; i < KEYS; i++) {
                        StateKey key = key(i);
                        Optional<byte[]> shared =
                                random.nextBoolean() ? recent.read(view -> view.get(key)) : recent.get(key);
                        assertThat(shared.map(ByteBuffer::wrap)).isEqualTo(value(state, i));
                        assertThat(recent.get(key).map(ByteBuffer::wrap)).isEqualTo(value(state, i));
                    }
                }
                views.forEach(seen -> assertShows(seen, random));
            }
        }
    }

    /** A health check that finds a validator's key must also find the account that the same block has created. */
    @Test
    void anotherThreadNeverSeesAPartOfABlock() {
        try (Database database = Database.open(directory.resolve("db"), directory, RocksLimits.SMALL);
                RecentState recent = new RecentState(database, Height.ZERO, Hash.ZERO, 16 << 20)) {
            List<StateKey> keys = IntStream.range(0, 1_000)
                    .mapToObj(number -> StateKey.of("k" + number))
                    .sorted()
                    .toList();
            CompletableFuture<Void> commits = CompletableFuture.runAsync(() -> {
                for (int height = 1; height <= 30; height++) {
                    TreeMap<StateKey, Optional<byte[]>> changes = new TreeMap<>();
                    for (StateKey key : keys) {
                        changes.put(key, Optional.of(new byte[height]));
                    }
                    commit(recent, height, new StateChanges(changes));
                }
            });
            List<Integer> heights = new ArrayList<>(List.of(0));
            do {
                for (StateKey key : List.of(keys.get(0), keys.get(keys.size() - 1))) {
                    recent.get(key)
                            .map(value -> value.length)
                            .filter(height -> !height.equals(heights.get(heights.size() - 1)))
                            .ifPresent(heights::add);
                }
            } while (!commits.isDone());
            commits.join();

            assertThat(heights).isSorted();
        }
    }

    /** RocksDB makes the name it is given a second name of the new table, and a kill may leave both. */
    @Test
    void aTableThatACrashLeftWithTwoNamesIsNotOverwritten() throws IOException {
        Path db = directory.resolve("db");
        try (Database database = Database.open(db, directory, RocksLimits.SMALL);
                RecentState recent = new RecentState(database, Height.ZERO, Hash.ZERO, 1 << 20)) {
            commit(recent, 1, put(1));
            recent.checkpoint();
            try (Stream<Path> tables =
                    Files.list(db).filter(file -> file.toString().endsWith(".sst"))) {
                Files.createLink(db.resolve("ingested"), tables.findFirst().orElseThrow());
            }
            commit(recent, 2, put(2));
            recent.checkpoint();
        }
        try (Database database = Database.open(db, directory, RocksLimits.SMALL)) {
            assertThat(database.get(Column.STATE, key(1).toBytes())).isPresent();
            assertThat(database.get(Column.STATE, key(2).toBytes())).isPresent();
        }
    }

    @Test
    void releasingMemoryWritesOnlyALargeStateAndKeepsOpenViews() {
        try (Database database = Database.open(directory.resolve("db"), directory, RocksLimits.SMALL);
                RecentState recent = new RecentState(database, Height.ZERO, Hash.ZERO, 16 << 20)) {
            commit(recent, 1, put(1));
            recent.releaseMemory(4 << 20);
            assertThat(database.get(Column.STATE, key(1).toBytes())).isEmpty();

            try (StateView view = recent.view()) {
                recent.releaseMemory(1 << 20);
                commit(recent, 2, put(2));

                assertThat(database.get(Column.STATE, key(1).toBytes())).isPresent();
                assertThat(view.get(key(1))).isPresent();
                assertThat(view.get(key(2))).isEmpty();
            }
        }
    }

    @Test
    void readsOfClientsCauseNoCheckpoint() {
        try (Database database = Database.open(directory.resolve("db"), directory, RocksLimits.SMALL)) {
            try (RecentState recent = new RecentState(database, Height.ZERO, Hash.ZERO, 50_000)) {
                commit(recent, 1, put(1));
                CompletableFuture.runAsync(
                                () -> IntStream.range(0, 5_000).forEach(i -> recent.get(StateKey.of("absent " + i))))
                        .join();
                commit(recent, 2, put(2));
            }
            assertThat(database.get(Column.STATE, key(1).toBytes())).isEmpty();
        }
    }

    @Test
    void anIdThatAnyThreadFoundAbsentIsNotReadFromTheDatabaseAgainAndIsFoundOnceItExecutes() {
        StateKey id = IndexedTransaction.key(new TransactionId(Hash.ZERO));
        Database database = Database.open(directory.resolve("db"), directory, RocksLimits.SMALL);
        try (RecentState recent = new RecentState(database, Height.ZERO, Hash.ZERO, 1 << 20)) {
            try (database) {
                assertThat(CompletableFuture.supplyAsync(() -> recent.get(id)).join())
                        .isEmpty();
            }

            assertThat(recent.get(id)).isEmpty();
            commit(recent, 1, new StateChanges(Map.of(id, Optional.of(new byte[8]))));
            assertThat(recent.get(id)).isPresent();
        }
    }

    @Test
    void theReadersOfOneHeightShareASnapshotAndReadAheadForExecution() {
        try (Database database = Database.open(directory.resolve("db"), directory, RocksLimits.SMALL);
                RecentState recent = new RecentState(database, Height.ZERO, Hash.ZERO, 1 << 20)) {
            commit(recent, 1, put(1));
            recent.checkpoint();
            long reads = database.reads();
            long snapshots = database.snapshots();

            for (int reader = 0; reader < 10; reader++) {
                assertThat(recent.<Optional<byte[]>>read(view -> view.get(key(1))))
                        .isPresent();
            }
            assertThat(recent.get(key(1))).isPresent();

            assertThat(database.reads() - reads).isEqualTo(1);
            assertThat(database.snapshots() - snapshots).isEqualTo(1);
            BooleanSupplier closed = database.whenViewsClosed();
            commit(recent, 2, put(2));
            assertThat(closed.getAsBoolean()).as("the next block ends the view").isTrue();
        }
    }

    @Test
    void aSlowReaderKeepsItsStateAndLeavesNoOldValueInTheCache() {
        try (Database database = Database.open(directory.resolve("db"), directory, RocksLimits.SMALL);
                RecentState recent = new RecentState(database, Height.ZERO, Hash.ZERO, 1 << 20)) {
            List<Optional<byte[]>> seen = recent.read(view -> {
                commit(recent, 1, put(1));
                Optional<byte[]> first = view.get(key(1));
                recent.checkpoint();
                commit(recent, 2, put(2));
                recent.checkpoint();
                return List.of(first, view.get(key(2)));
            });

            assertThat(seen).allMatch(Optional::isEmpty);
            assertThat(recent.get(key(1))).isPresent();
            assertThat(recent.get(key(2))).isPresent();
        }
    }

    @Test
    void aTransactionThatExpiresAfterAllStoredOnesIsKnownToBeNewWithoutARead() {
        Transaction stored = expiringAt(2_000);
        try (Database database = Database.open(directory.resolve("db"), directory, RocksLimits.SMALL)) {
            try (RecentState recent = new RecentState(database, Height.ZERO, Hash.ZERO, 1 << 20)) {
                commit(recent, 1, executing(stored));
                assertHasExecuted(recent, stored, true);
                recent.checkpoint();
                commit(recent, 2, executing(expiringAt(1_000)));
                recent.checkpoint();
                assertHorizonIsThatOf(stored, recent, database);
            }
            try (RecentState restarted = new RecentState(database, new Height(2), Hash.ZERO, 1 << 20)) {
                assertHorizonIsThatOf(stored, restarted, database);
            }
        }
    }

    @Test
    void theTransactionsThatCameWithASnapshotAreStillFound() {
        Transaction restored = expiringAt(2_000);
        try (Database database = Database.open(directory.resolve("db"), directory, RocksLimits.SMALL)) {
            try (Database.Changes changes = database.new Changes()) {
                executing(restored)
                        .forEach((key, value) -> changes.put(Column.TRANSACTIONS, key.toBytes(), value.orElseThrow()));
                changes.write();
            }
            try (RecentState recent = new RecentState(database, Height.ZERO, Hash.ZERO, 1 << 20)) {
                assertHorizonIsThatOf(restored, recent, database);
            }
        }
    }

    private static void assertHorizonIsThatOf(Transaction stored, RecentState recent, Database database) {
        long reads = database.reads();
        assertHasExecuted(recent, expiringAt(stored.expiry().millis() + 1), false);
        assertThat(database.reads()).isEqualTo(reads);

        assertHasExecuted(recent, stored, true);
        assertHasExecuted(recent, expiringAt(stored.expiry().millis() - 1), false);
        assertThat(database.reads()).as("each is read once").isEqualTo(reads + 2);
    }

    private static void assertHasExecuted(RecentState recent, Transaction transaction, boolean expected) {
        assertThat(recent.<Boolean>read(view -> view.hasExecuted(transaction))).isEqualTo(expected);
        assertThat(recent.hasExecuted(transaction)).isEqualTo(expected);
        assertThat(StateChanges.NONE.over(recent).hasExecuted(transaction)).isEqualTo(expected);
    }

    private static Transaction expiringAt(long millis) {
        Signer signer = SignatureSchemes.ed25519().signer(new byte[32]);
        Transaction.Draft draft = new Transaction.Draft(
                new ChainId(Hash.ZERO),
                signer.publicKey(),
                new Transaction.Salt(0, 0),
                new BlockTime(millis),
                List.of());
        return draft.signed(signer.sign(draft.signingBytes()));
    }

    private static StateChanges executing(Transaction transaction) {
        Map<StateKey, Optional<byte[]>> entries = new TreeMap<>();
        IndexedTransaction.write(
                new Height(1), List.of(transaction), (key, value) -> entries.put(key, Optional.of(value)));
        return new StateChanges(entries);
    }

    private static void commit(RecentState recent, int height, StateChanges entries) {
        StateChanges changes = StateChanges.of(recent, entries.entries());
        recent.commit(new Height(height), changes.over(recent).root(), changes, 0);
    }

    private static StateChanges put(int number) {
        return new StateChanges(new TreeMap<>(Map.of(key(number), Optional.of(new byte[10_000]))));
    }

    private static StateChanges randomChanges(Random random, Map<StateKey, byte[]> state) {
        TreeMap<StateKey, Optional<byte[]>> changes = new TreeMap<>();
        for (int i = random.nextInt(10); i >= 0; i--) {
            StateKey key = key(random.nextInt(KEYS));
            if (random.nextInt(3) == 0) {
                changes.put(key, Optional.empty());
                state.remove(key);
            } else {
                byte[] value = new byte[random.nextInt(100)];
                random.nextBytes(value);
                changes.put(key, Optional.of(value));
                state.put(key, value);
            }
        }
        return new StateChanges(changes);
    }

    private static void assertShows(Seen seen, Random random) {
        assertThat(seen.view.root()).isEqualTo(MemoryState.of(seen.state).root());
        assertThat(seen.view.<Long>readTree(StateTree::verify)).isEqualTo(seen.state.size());
        for (int i = 0; i < KEYS; i++) {
            assertThat(seen.view.get(key(i)).map(ByteBuffer::wrap)).isEqualTo(value(seen.state, i));
        }
        StateKey low = key(random.nextInt(KEYS));
        StateKey high = Collections.max(List.of(low, key(random.nextInt(KEYS))));
        assertThat(seen.view.entries(low.toBytes(), high.toBytes(), Integer.MAX_VALUE))
                .extracting(StateEntry::key)
                .containsExactlyElementsOf(
                        new TreeMap<>(seen.state).subMap(low, high).keySet());

        List<StateKey> keys = new ArrayList<>();
        byte[] from = {0};
        List<StateEntry> part = seen.view.entries(from, new byte[] {-1}, 1 + random.nextInt(500));
        while (!part.isEmpty()) {
            part.forEach(entry -> {
                assertThat(entry.value()).isEqualTo(seen.state.get(entry.key()));
                keys.add(entry.key());
            });
            byte[] last = part.get(part.size() - 1).key().toBytes();
            part = seen.view.entries(Arrays.copyOf(last, last.length + 1), new byte[] {-1}, 1 + random.nextInt(500));
        }
        assertThat(keys).containsExactlyElementsOf(seen.state.keySet());

        int bytes = 1 + random.nextInt(500);
        List<StateEntry> first = seen.view.entries(from, new byte[] {-1}, bytes);
        if (StateEntry.bytes(first) < bytes) {
            assertThat(first).as("callers take a short part for the last").hasSameSizeAs(keys);
        }
    }

    private static Optional<ByteBuffer> value(Map<StateKey, byte[]> state, int number) {
        return Optional.ofNullable(state.get(key(number))).map(ByteBuffer::wrap);
    }

    private static StateKey key(int number) {
        // Long common prefixes, keys that begin with others, and bytes of both signs.
        byte[] key = new byte[2 + number % 10];
        key[0] = 'k';
        key[key.length - 1] = (byte) (number / 10 * 51);
        return StateKey.of(key);
    }

    @Test
    void theLongestKeysWithEmptyAndLongValuesSurviveTheLogAndACheckpoint() {
        Map<StateKey, Optional<byte[]>> changes = Map.of(
                StateKey.of("a".repeat(StateKey.MAX_BYTES)), Optional.of(new byte[0]),
                StateKey.of("b".repeat(StateKey.MAX_BYTES)), Optional.of(new byte[128 * 1024]),
                StateKey.of("c".repeat(StateKey.MAX_BYTES)), Optional.empty());
        Consumer<ReadableState> check = state -> changes.forEach((key, value) ->
                assertThat(state.get(key).map(ByteBuffer::wrap)).isEqualTo(value.map(ByteBuffer::wrap)));
        Height height = new Height(1);
        Hash root = StateChanges.of(MerkleState.empty(), changes)
                .over(MerkleState.empty())
                .root();
        for (boolean crash : new boolean[] {false, true}) {
            try (Database database = Database.open(directory.resolve("db" + crash), directory, RocksLimits.SMALL)) {
                if (crash) {
                    try (Database.Changes log = database.new Changes()) {
                        log.put(Column.RECENT, Records.key(height), StateLog.encode(new StateChanges(changes)));
                        log.write();
                    }
                } else {
                    try (RecentState recent = new RecentState(database, Height.ZERO, Hash.ZERO, 1 << 22)) {
                        commit(recent, 1, new StateChanges(changes));
                        check.accept(recent::get);
                        recent.checkpoint();
                    }
                }
                try (RecentState reopened = new RecentState(database, height, root, 1 << 22)) {
                    assertThat(reopened.treeDamage()).isEmpty();
                    check.accept(reopened::get);
                    check.accept(reopened::get); // from the cache
                }
            }
        }
    }
}
