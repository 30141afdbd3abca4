package io.quorate.apps.abci.store;

import static io.quorate.apps.abci.store.AbciBlocks.block;
import static io.quorate.apps.abci.store.AbciBlocks.blockHash;
import static io.quorate.apps.abci.store.AbciBlocks.hash;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.apps.abci.proto.AdapterProto.AbciBlock;
import io.quorate.apps.abci.proto.AdapterProto.CopyState;
import io.quorate.apps.abci.proto.AdapterProto.EntryRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksIterator;

@Tag("full")
class RocksAdapterStoreTest {
    @TempDir
    Path directory;

    private RocksAdapterStore store;

    @BeforeEach
    void open() {
        store = RocksAdapterStore.open(directory);
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void keepsEverythingAcrossARestart() {
        EntryRecord entry =
                EntryRecord.newBuilder().setIndex(9).setMember("bob").build();
        assertThat(store.isBlockOpen()).isFalse();
        store.putBlock(block(5));
        store.putBlock(block(6, "a=1", "!b=2"));
        store.putEntry(entry.toBuilder().setMember("replaced").build());
        store.putEntry(entry);
        store.setBlockOpen(true);
        close();
        open();
        assertThat(store.block(4)).isEmpty();
        assertThat(store.block(5)).contains(block(5));
        assertThat(store.block(6)).contains(block(6, "a=1", "!b=2"));
        assertThat(store.entry(9)).contains(entry);
        assertThat(store.entry(8)).isEmpty();
        assertThat(store.isBlockOpen()).isTrue();
        store.setBlockOpen(false);
        assertThat(store.isBlockOpen()).isFalse();
    }

    @Test
    void findsTheFirstSuccessUpToAHeightOrElseTheFirstFailure() {
        store.putBlock(block(1, "!a=1"));
        store.putBlock(block(2, "!a=1", "a=1", "a=1"));
        store.putBlock(block(3, "a=1", "!a=1"));
        assertThat(store.tx(hash("a=1"), 3).map(ExecutedTx::position)).contains(new TxPosition(2, 1));
        assertThat(store.tx(hash("a=1"), 1)).contains(ExecutedTx.of(block(1, "!a=1"), 0));
        assertThat(store.tx(hash("a=1"), 0)).isEmpty();
        assertThat(store.hasSucceeded(hash("a=1"), 1)).isFalse();
        assertThat(store.hasSucceeded(hash("a=1"), 2)).isTrue();
    }

    @Test
    void aTruncationLeavesExactlyWhatWasThereBefore() {
        store.putBlock(block(1, "a=1", "!b=2"));
        List<String> before = contents();
        store.putBlock(block(2, "a=1", "b=2", "b=2", "!c=3"));
        store.putBlock(block(3));
        store.putBlock(block(4, "!a=1", "!b=2", "a=1,d=4"));
        store.truncate(1);
        store.truncate(1);
        assertThat(contents()).isEqualTo(before);
        store.truncate(0);
        assertThat(contents()).as("only the format, and the mark of the index").hasSize(2);
    }

    @Test
    void findsABlockByItsHashUpToAHeight() {
        store.putBlock(block(5));
        store.putBlock(block(6, "a=1"));
        assertThat(store.blockWithoutTxs(blockHash(6), 6)).contains(block(6));
        assertThat(store.blockWithoutTxs(blockHash(6), 5)).isEmpty();
        assertThat(store.blockWithoutTxs(blockHash(4), 6)).isEmpty();
    }

    @Test
    void findsTheBlocksOfAStoreThatHasNoIndexOrAnIncompleteOne() {
        int many = 2 * BlockHashIndex.BLOCKS_PER_WRITE + 1;
        putWithoutTheIndex(IntStream.rangeClosed(1, many).mapToObj(AbciBlocks::block));
        store.putBlock(block(many + 1));
        putWithoutTheIndex(Stream.of(block(many + 2), block(many + 3)));

        for (int height = 1; height <= many + 3; height++) {
            assertThat(store.blockWithoutTxs(blockHash(height), Long.MAX_VALUE)).contains(block(height));
        }
    }

    @Test
    void forgetsTheHashOfABlockThatWasReplacedWithoutTheIndex() {
        IntStream.rangeClosed(1, 3).forEach(height -> store.putBlock(block(height)));
        List<AbciBlock> others = Stream.of(2, 3)
                .map(height -> block(height).toBuilder()
                        .mergeAfter(CopyState.newBuilder()
                                .setBlockHash(blockHash(10 + height))
                                .build())
                        .build())
                .toList();
        putWithoutTheIndex(others.stream());

        assertThat(IntStream.of(1, 2, 3, 12, 13)
                        .mapToObj(name -> store.blockWithoutTxs(blockHash(name), 3))
                        .flatMap(Optional::stream))
                .containsExactly(block(1), others.get(0), others.get(1));
    }

    /** Leaves the store as an older one, in which a block without transactions may have only this key. */
    private void putWithoutTheIndex(Stream<AbciBlock> blocks) {
        close();
        try (AdapterDatabase database = AdapterDatabase.open(directory)) {
            database.write(false, (rocks, batch) -> {
                batch.delete(AdapterKeys.HASHES_COMPLETE);
                for (AbciBlock block : blocks.toList()) {
                    batch.put(AdapterKeys.block(block.getAfter().getHeight()), block.toByteArray());
                }
            });
        }
        open();
    }

    private List<String> contents() {
        close();
        try (AdapterDatabase database = AdapterDatabase.open(directory)) {
            return database.use(rocks -> {
                List<String> all = new ArrayList<>();
                try (RocksIterator each = rocks.newIterator()) {
                    for (each.seekToFirst(); each.isValid(); each.next()) {
                        all.add(Arrays.toString(each.key()) + Arrays.toString(each.value()));
                    }
                }
                return all;
            });
        } finally {
            open();
        }
    }

    @Test
    void aSearchFindsWhatAScanFinds() {
        Random random = new Random(1);
        List<ExecutedTx> all = new ArrayList<>();
        for (int height = 1; height <= 30; height++) {
            AbciBlock block = block(
                    height,
                    Stream.generate(() ->
                                    "a=" + random.nextInt(2) + ",b=" + random.nextInt(3) + ",b=" + random.nextInt(5))
                            .limit(random.nextInt(5))
                            .toArray(String[]::new));
            store.putBlock(block);
            IntStream.range(0, block.getTxsCount()).forEach(index -> all.add(ExecutedTx.of(block, index)));
        }
        for (int round = 0; round < 1_000; round++) {
            List<String> pairs = Stream.generate(() -> (random.nextBoolean() ? "a=" : "b=") + random.nextInt(3))
                    .limit(random.nextInt(4))
                    .toList();
            List<EventTerm> terms = pairs.stream()
                    .map(pair -> EventTerm.of("app." + pair.charAt(0), pair.substring(2)))
                    .toList();
            TxSearch search = new TxSearch(
                    terms, random.nextInt(10), random.nextInt(35), random.nextBoolean(), random.nextInt(6), 5, 1_000);
            List<TxPosition> expected = all.stream()
                    .filter(tx -> pairs.stream().allMatch(tx.tx().toStringUtf8()::contains))
                    .map(ExecutedTx::position)
                    .filter(at -> at.height() >= search.minHeight() && at.height() <= search.maxHeight())
                    .collect(Collectors.toCollection(ArrayList::new));
            if (search.descending()) {
                Collections.reverse(expected);
            }
            assertThat(store.search(search))
                    .as("%s", search)
                    .contains(new TxSearch.Matches(
                            expected.stream().skip(search.skip()).limit(5).toList(), expected.size()));
        }
    }

    @Test
    void theRarestTermDeterminesTheWorkWhichIsBounded() {
        IntStream.rangeClosed(1, 20).forEach(height -> store.putBlock(block(height, "a=1,memo=x,b=" + height)));
        assertThat(countInSixReads(EventTerm.of("app.a", "1"))).isEmpty();
        assertThat(countInSixReads(EventTerm.of("app.a", "1"), EventTerm.of("app.b", "10")))
                .contains(1L);
        assertThat(countInSixReads(EventTerm.of("app.memo", "x"))).contains(0L);
        assertThat(countInSixReads(EventTerm.of("app.b1", "0"))).contains(0L);
    }

    @Test
    void transactionsThatAreReadForTheirEventsCountAsWork() {
        store.putBlock(block(1, Collections.nCopies(5, "a=1,b=2").toArray(String[]::new)));
        assertThat(countInSixReads(EventTerm.of("app.a", "1"))).contains(5L);
        assertThat(countInSixReads(EventTerm.of("app.a", "1"), EventTerm.of("app.b", "2")))
                .isEmpty();
    }

    private Optional<Long> countInSixReads(EventTerm... terms) {
        return store.search(new TxSearch(List.of(terms), 1, 20, false, 0, 1, 6)).map(TxSearch.Matches::total);
    }

    @Test
    void refusesASecondUserAndUseAfterClosing() {
        assertThatThrownBy(() -> RocksAdapterStore.open(directory))
                .hasMessageStartingWith("another process uses " + directory);
        close();
        assertThatThrownBy(() -> store.block(1)).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> store.putBlock(block(1))).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void refusesAnotherFormatAndDamage() throws IOException {
        close();
        try (AdapterDatabase database = AdapterDatabase.open(directory)) {
            database.write(true, (rocks, batch) -> batch.put(AdapterKeys.FORMAT, new byte[] {2}));
        }
        assertThatThrownBy(this::open).hasMessageContaining("has an unknown format");
        Files.writeString(directory.resolve("CURRENT"), "damaged");
        assertThatThrownBy(this::open).hasMessageContainingAll("is damaged", "replay the log");
    }
}
