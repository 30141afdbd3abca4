package io.quorate.network.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class BoundedMapTest {
    @Test
    void ofNewestEvictsTheFirstInserted() {
        Map<String, Integer> map = BoundedMap.fifo(2);
        fill(map);
        assertThat(map).containsOnlyKeys("b", "c");
    }

    @Test
    void ofLastUsedEvictsTheLeastRecentlyUsed() {
        Map<String, Integer> map = BoundedMap.lru(2);
        fill(map);
        assertThat(map).containsOnlyKeys("a", "c");
    }

    private static void fill(Map<String, Integer> map) {
        map.put("a", 1);
        map.put("b", 2);
        assertThat(map.get("a")).isEqualTo(1);
        map.put("c", 3);
    }
}
