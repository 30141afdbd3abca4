package io.quorate.node.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class SharedReadingTest {
    private final Deque<Runnable> tasks = new ArrayDeque<>();
    private int reading;

    @Test
    void concurrentScrapesShareTheNextReadingAndNeverGetAnOlderOne() {
        SharedReading<String> shared = new SharedReading<>(tasks::add, () -> "reading " + ++reading);
        List<CompletableFuture<String>> first = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            first.add(shared.next());
        }
        assertThat(tasks).hasSize(1);
        tasks.remove().run();
        assertThat(first).allMatch(answer -> answer.join().equals("reading 1"));

        CompletableFuture<String> later = shared.next();
        tasks.remove().run();
        assertThat(later.join()).isEqualTo("reading 2");
    }
}
