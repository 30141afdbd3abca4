package io.quorate.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class RecentItemsTest {
    @Test
    void theLastItemsAreKeptInOrder() {
        RecentItems<Integer> recentItems = new RecentItems<>(3);
        assertThat(recentItems.items()).isEmpty();
        recentItems.add(1);
        recentItems.add(2);
        assertThat(recentItems.items()).containsExactly(1, 2);
        recentItems.add(3);
        recentItems.add(4);
        assertThat(recentItems.items()).containsExactly(2, 3, 4);
    }

    /** An item that is overwritten during a read is left out, and not replaced by a later one. */
    @Test
    void concurrentReadsSeeItemsInOrder() {
        RecentItems<Integer> recentItems = new RecentItems<>(8);
        CompletableFuture<Void> adding = CompletableFuture.runAsync(() -> {
            for (int i = 0; i < 1_000_000; i++) {
                recentItems.add(i);
            }
        });
        while (!adding.isDone()) {
            List<Integer> items = recentItems.items();
            assertThat(items).isSorted().doesNotHaveDuplicates();
            assertThat(items.size()).isLessThanOrEqualTo(8);
        }
        adding.join();
        assertThat(recentItems.items()).hasSize(8).endsWith(999_999);
    }
}
