package io.quorate.modules.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.quorate.chain.ModuleSource;
import io.quorate.chain.snapshot.ChainSnapshots;
import io.quorate.chain.state.Overlay;
import io.quorate.chain.store.SideKeys;
import io.quorate.chain.store.TableReader;
import io.quorate.crypto.merkle.MerkleProof;
import io.quorate.crypto.merkle.MerkleTree;
import io.quorate.protocol.memory.MemorySortedState;
import io.quorate.protocol.memory.MemoryState;
import io.quorate.protocol.port.SortedState;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.port.StateEntry;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.port.StorageException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** log.md, The tree and Storage. */
class LogTreeTest extends Version3Chain {
    @Test
    void everyEntryHasItsProofAndItsKeyAfterAnyAppendsAndTrims() {
        Random random = new Random(1);
        List<byte[]> leaves = new ArrayList<>();
        for (int step = 0; step < 40; step++) {
            append(1 + random.nextInt(random.nextBoolean() ? 3 : 40));
            entries().page(leaves.size() + 1, 99, 1 << 20).forEach(entry -> leaves.add(entry.hash()));
            if (random.nextInt(3) == 0) {
                succeed(ANNA, LogCalls.trim(LOG, 1 + random.nextInt(leaves.size() + 1)));
            }

            LogEntries entries = entries();
            List<HashedEntry> kept = entries.page(entries.head().getOldest(), 9_999, 1 << 30);
            assertThat(LogTree.root(entries.head())).isEqualTo(MerkleTree.root(leaves));
            assertThat(kept)
                    .allMatch(entry -> MerkleProof.proves(
                            MerkleTree.root(leaves),
                            entry.hash(),
                            entry.index() - 1,
                            leaves.size(),
                            entries.path(entry)));
            assertThat(entries.withKey(indexes(), ByteString.copyFromUtf8("7"), 1, 999, 1 << 20))
                    .map(HashedEntry::index)
                    .isEqualTo(kept.stream()
                            .map(HashedEntry::index)
                            .filter(index -> index % 10 == 7)
                            .toList());
        }
    }

    @Test
    void entriesAddNoLeafToTheStateAndATrimLeavesNothingOfThem() {
        append(1);
        long leaves = count(StateKey::isProven);
        append(1_000);
        // The further leaves are those of the window of transactions.
        assertThat(count(StateKey::isProven)).isLessThan(leaves + 3);

        succeed(ANNA, LogCalls.trim(LOG, 1_002));
        assertThat(count(StateKey::isSideEntry)).as("the right edge").isOne();
    }

    @Test
    void aDamagedEntryIsAFaultOfTheNodeAndNoResult() {
        append(3);
        StateKey record = SideKeys.of(Segments.RECORDS, Segments.key(LOG, 1));
        byte[] changed = chain.entries().get(record).clone();
        changed[changed.length - 6] ^= 1;
        chain.plant(state -> state.put(record, changed));

        assertThatThrownBy(() -> entries().get(1))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("entry 1 of the log");
        assertThatThrownBy(() -> chain.apply(ANNA, LogCalls.trim(LOG, 2))).isInstanceOf(StorageException.class);
    }

    @Test
    void excerptsOfAnySizeRestoreTheEntriesAndTheirIndexes() {
        succeed(
                ANNA,
                batch(entry("kept id").setId("kept")),
                batch("anna/a", List.of(entry("other").build())));
        append(100);
        succeed(ANNA, LogCalls.trim(LOG, 20));
        append(30);

        for (int bytes : new int[] {1, 500, 1 << 20}) {
            MemoryState restored = withoutSideEntries();
            Overlay records = new Overlay(restored);
            long groups = excerpts(bytes).reversed().stream()
                    .mapToLong(excerpt -> layout().restore(records, List.of(excerpt, excerpt)))
                    .sum();
            restored.apply(new StateChanges(records.changes()));
            SortedState sorted = new MemorySortedState(new TreeMap<>(restored.entries()));
            Map<StateKey, Optional<byte[]>> derived = new LinkedHashMap<>();
            layout().deriveIndexes(restored, sorted, (key, value) -> derived.put(key, Optional.of(value)));
            restored.apply(new StateChanges(derived));

            LogEntries copy = new LogEntries(new TableReader(restored), LOG);
            assertThat(groups).isEqualTo(layout().records(restored, sorted).groups());
            assertThat(copy.page(20, 999, 1 << 20))
                    .map(copy::path)
                    .isEqualTo(entries().page(20, 999, 1 << 20).stream()
                            .map(entries()::path)
                            .toList());
            assertThat(copy.useOf("anna", "kept")
                            .orElseThrow()
                            .matches(entry("kept id").build()))
                    .isTrue();
            assertThat(derived.keySet()).allMatch(chain.entries()::containsKey).hasSize((int)
                    count(key -> key.isSideEntry() && key.toBytes()[0] != StateKey.RECORD));
        }
    }

    @Test
    void noChangedExcerptIsRestored() {
        append(20);
        StateEntry excerpt = excerpts(1).getLast();

        for (int at = 0; at < excerpt.value().length; at++) {
            byte[] changed = excerpt.value().clone();
            changed[at] ^= 2;
            Overlay records = new Overlay(withoutSideEntries());
            try {
                layout().restore(records, List.of(new StateEntry(excerpt.key(), changed)));
                assertThat(records.changes())
                        .as("byte %d", at)
                        .allSatisfy((key, value) ->
                                assertThat(value).contains(chain.entries().get(key)));
            } catch (IllegalArgumentException refused) {
                assertThat(records.changes()).isEmpty();
            }
        }
    }

    private ChainSnapshots layout() {
        return new ChainSnapshots(chain.genesis(), ModuleSource.of(MODULES));
    }

    private MemoryState withoutSideEntries() {
        Map<StateKey, byte[]> rest = new TreeMap<>(chain.entries());
        rest.keySet().removeIf(StateKey::isSideEntry);
        return MemoryState.of(rest);
    }

    private List<StateEntry> excerpts(int bytes) {
        SortedState carried = layout().carried(new MemorySortedState(new TreeMap<>(chain.entries())), chain.state());
        List<StateEntry> all =
                new ArrayList<>(carried.entries(ChainSnapshots.RECORDS.from(), ChainSnapshots.RECORDS.to(), bytes));
        while (all.addAll(carried.entries(all.getLast().key().successor(), ChainSnapshots.RECORDS.to(), bytes))) {
            assertThat(all).hasSizeLessThan(99);
        }
        return all;
    }

    private long count(Predicate<StateKey> kind) {
        return chain.entries().keySet().stream().filter(kind).count();
    }
}
