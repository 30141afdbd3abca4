package io.quorate.chain.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Empty;
import com.google.protobuf.Int64Value;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.StateReader;
import io.quorate.chain.module.Store;
import io.quorate.chain.module.Table;
import io.quorate.chain.state.Overlay;
import io.quorate.chain.work.WorkMeter;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A sorted table behaves like a sorted map. */
class SortedTableTest {
    private static final Empty NONE = Empty.getDefaultInstance();
    private static final Table<Int64Value> TABLE = Table.sorted("m", "t", Int64Value.getDefaultInstance());

    private final Overlay state = new Overlay(key -> Optional.empty());
    private final Store store = new TableStore(
            state, ModuleSchema.of("m", 1, NONE, NONE, NONE, NONE).withTables(TABLE));

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Integer.getInteger("sweep.depth", 1));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("full")
    @Tag("sweep")
    void itGrowsAndShrinksLikeATreeMapAndLeavesNothingBehind(long seed) {
        Random random = new Random(seed);
        TreeMap<String, Int64Value> model = new TreeMap<>();
        for (int step = 0; step < 12_000 || !model.isEmpty(); step++) {
            String key = Integer.toString(random.nextInt(5_000));
            if (random.nextInt(10) < (step % 8_000 < 4_000 ? 8 : 1)) {
                model.put(key, Int64Value.of(step % 3));
                store.put(TABLE, key, model.get(key));
            } else {
                String removed = step % 9 == 0 ? key : Objects.requireNonNullElse(model.floorKey(key), key);
                model.remove(removed);
                store.delete(TABLE, removed);
            }
            int limit = step % 1_000 == 0 ? Integer.MAX_VALUE : random.nextInt(20);
            assertThat(store.scan(TABLE, key, limit))
                    .as("step %d", step)
                    .isEqualTo(
                            model.tailMap(key).entrySet().stream().limit(limit).toList());
            String prefix = key.substring(0, random.nextInt(key.length() + 1));
            String from = step % 2 == 0 ? key : Integer.toString(random.nextInt(5_000));
            assertThat(store.scanPrefix(TABLE, prefix, from, limit))
                    .as("step %d", step)
                    .isEqualTo(model.subMap(prefix, prefix + "z").entrySet().stream()
                            .filter(entry -> entry.getKey().compareTo(from) >= 0)
                            .limit(limit)
                            .toList());
        }
        assertThat(state.changes().values()).containsOnly(Optional.empty());
    }

    @Test
    void keysAreOrderedByTheirUtf8Bytes() {
        List<String> ordered = List.of("", Table.sortable(9), Table.sortable(10), "a", "a\0", "\uffff", "\uD83D\uDE80");
        ordered.forEach(key -> store.put(TABLE, key, Int64Value.of(1)));

        assertThat(store.scan(TABLE, "", 10)).map(Map.Entry::getKey).isEqualTo(ordered);
    }

    @Test
    void aPrefixScanPaysForItsOwnEntriesAndNotForThoseAfterThem() {
        for (int number = 0; number < 2_000; number++) {
            store.put(TABLE, (number < 3 ? "a/" : "b/") + number, Int64Value.of(number));
        }

        long three = work(reader -> reader.scan(TABLE, "a/", 3));

        assertThat(work(reader -> reader.scanPrefix(TABLE, "a/", Integer.MAX_VALUE)))
                .isPositive()
                .isEqualTo(three);
        assertThat(work(reader -> reader.scanPrefix(TABLE, "aa", Integer.MAX_VALUE)))
                .isPositive()
                .isLessThan(three);
    }

    private long work(Consumer<StateReader> read) {
        Overlay metered = new Overlay(state);
        read.accept(new TableReader(metered));
        return metered.meter().used();
    }

    @Test
    void theWorkLimitEndsAPrefixScanWhateverItsOwnLimit() {
        for (int number = 0; number < 1_000; number++) {
            store.put(TABLE, "a/" + number, Int64Value.of(number));
        }
        StateReader limited = new TableReader(new Overlay(state, new WorkMeter(100_000)));

        assertThatThrownBy(() -> limited.scanPrefix(TABLE, "a/", Integer.MAX_VALUE))
                .isInstanceOf(WorkMeter.ExhaustedException.class);
    }

    @Test
    void aPrefixIsComparedByItsUtf8Bytes() {
        List.of("?", "a", "a/", "a/\uffff", "a/\uD83D\uDE80", "a0", "\uD83D\uDE80")
                .forEach(key -> store.put(TABLE, key, Int64Value.of(1)));

        assertThat(store.scanPrefix(TABLE, "a/", 10))
                .map(Map.Entry::getKey)
                .containsExactly("a/", "a/\uffff", "a/\uD83D\uDE80");
        assertThat(store.scanPrefix(TABLE, "\uD83D", 10)).isEmpty();
    }

    @Test
    void anImpossibleKeyHasNoValueAndCannotBeWritten() {
        store.put(TABLE, "ü".repeat(Table.MAX_KEY_BYTES / 2), Int64Value.of(1));
        store.put(TABLE, "?", Int64Value.of(1));
        for (String key : List.of("k".repeat(Table.MAX_KEY_BYTES + 1), "\uD83D")) {
            assertThat(store.get(TABLE, key)).isEmpty();
            assertThatThrownBy(() -> store.put(TABLE, key, Int64Value.of(1)))
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }
}
