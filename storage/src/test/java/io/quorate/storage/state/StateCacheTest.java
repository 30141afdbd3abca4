package io.quorate.storage.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.port.StateKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The cache returns the same values as the database and stays within its memory limit. */
class StateCacheTest {
    private static final StateKey A = StateKey.of("a");

    private static final StateKey B = StateKey.of("b");
    private static final StateKey C = StateKey.of("c");

    private final List<StateKey> read = new ArrayList<>();
    private final Map<StateKey, byte[]> database = new TreeMap<>();

    private Optional<byte[]> read(StateCache cache, StateKey key) {
        return cache.get(key, missed -> {
            read.add(missed);
            return Optional.ofNullable(database.get(missed));
        });
    }

    private void commit(StateCache cache, StateKey key, byte[] value) {
        database.put(key, value);
        cache.commit(Map.of(key, Optional.of(value)));
    }

    @Test
    void absenceIsCachedUntilTheKeyIsWritten() {
        StateCache cache = new StateCache(10_000);

        assertThat(read(cache, A)).isEmpty();
        assertThat(read(cache, A)).isEmpty();
        assertThat(read).containsExactly(A);

        commit(cache, A, new byte[] {7});
        assertThat(read(cache, A)).hasValue(new byte[] {7});
    }

    @Test
    void changedValuesStayCachedAndCreatedOnesAreReadOnDemand() {
        StateCache cache = new StateCache(10_000);
        commit(cache, A, new byte[] {1});
        assertThat(read(cache, A)).hasValue(new byte[] {1});
        assertThat(read).containsExactly(A);

        commit(cache, A, new byte[] {2});

        assertThat(read(cache, A)).hasValue(new byte[] {2});
        assertThat(read).containsExactly(A);
    }

    @Test
    void theLeastRecentlyUsedValueIsEvictedFirst() {
        StateCache cache = new StateCache(2_500);
        for (StateKey key : List.of(A, B, C)) {
            database.put(key, new byte[1_000]);
        }
        for (StateKey key : List.of(A, B, A, C, A)) {
            assertThat(read(cache, key)).isPresent();
        }
        assertThat(read).containsExactly(A, B, C);

        assertThat(read(cache, B)).isPresent();

        assertThat(read).as("only the evicted value is read again").containsExactly(A, B, C, B);
    }

    @Test
    void tooLargeValuesAreNotCached() {
        StateCache cache = new StateCache(2_000);
        commit(cache, A, new byte[10]);
        assertThat(read(cache, A)).hasValue(new byte[10]);

        commit(cache, A, new byte[1_500]);

        assertThat(read(cache, A)).hasValue(new byte[1_500]);
        assertThat(read(cache, A)).hasValue(new byte[1_500]);
        assertThat(read).containsExactly(A, A, A);
    }

    @Test
    void aValueReadBeforeAConcurrentCommitIsNotCached() {
        StateCache cache = new StateCache(10_000);
        cache.get(A, missed -> {
            // Another thread commits between this one's read of the database and its return.
            commit(cache, A, new byte[] {2});
            return Optional.of(new byte[] {1});
        });

        assertThat(read(cache, A)).hasValue(new byte[] {2});
    }

    @Test
    void randomReadsAndCommitsMatchTheDatabase() {
        for (long seed = 0; seed < 20; seed++) {
            Random random = new Random(seed);
            TreeMap<StateKey, byte[]> database = new TreeMap<>();
            StateCache cache = new StateCache(3_000);
            for (int step = 0; step < 2_000; step++) {
                StateKey key = StateKey.of("key " + random.nextInt(40));
                if (random.nextInt(3) == 0) {
                    Optional<byte[]> value =
                            random.nextInt(4) == 0 ? Optional.empty() : Optional.of(new byte[random.nextInt(300)]);
                    value.ifPresentOrElse(bytes -> database.put(key, bytes), () -> database.remove(key));
                    cache.commit(Map.of(key, value));
                } else {
                    assertThat(cache.get(key, missed -> Optional.ofNullable(database.get(missed))))
                            .as("seed %d, step %d", seed, step)
                            .isEqualTo(Optional.ofNullable(database.get(key)));
                }
                assertThat(cache.bytes()).as("seed %d, step %d", seed, step).isBetween(0L, 3_000L);
            }
        }
    }
}
