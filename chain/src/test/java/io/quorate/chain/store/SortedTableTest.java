package io.quorate.chain.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Empty;
import com.google.protobuf.Int64Value;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.Store;
import io.quorate.chain.module.Table;
import io.quorate.chain.state.Overlay;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A sorted table behaves like a sorted map. */
class SortedTableTest {
    private static final Empty NONE = Empty.getDefaultInstance();
    private static final Table<Int64Value> TABLE = Table.sorted("m", "t", Int64Value.getDefaultInstance());

    private final Overlay state = new Overlay(key -> Optional.empty());
    private final Store store = new TableStore(
            state, ModuleSchema.of("m", 1, NONE, NONE, NONE, NONE).withTables(TABLE));

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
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
