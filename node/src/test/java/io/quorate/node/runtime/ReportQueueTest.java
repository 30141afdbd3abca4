package io.quorate.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReportQueueTest {
    private final List<Runnable> scheduled = new ArrayList<>();
    private final List<Object> seen = new ArrayList<>();
    private long now;
    private final ReportQueue queue = new ReportQueue(scheduled::add, () -> now, () -> Instant.EPOCH.plusNanos(now));

    @Test
    void reportsRunLaterInOneTaskAndSeeTheTimesOfTheirEvents() {
        now = 1;
        queue.add(0, () -> seen.add(queue.nanos()));
        now = 2;
        queue.add(0, () -> seen.add(queue.instant()));
        now = 9;
        assertThat(seen).isEmpty();
        assertThat(scheduled).hasSize(1);

        scheduled.get(0).run();

        assertThat(seen).containsExactly(1L, Instant.EPOCH.plusNanos(2));
        assertThat(queue.nanos()).isEqualTo(9);
        queue.add(0, () -> {});
        assertThat(scheduled).hasSize(2);
    }

    @Test
    void aFullQueueIsRunByTheThreadThatAdds() {
        for (String report : List.of("first", "second", "third")) {
            queue.add(ReportQueue.MAX_BYTES / 2, () -> seen.add(report));
        }
        assertThat(seen).containsExactly("first", "second");

        queue.close();

        assertThat(seen).containsExactly("first", "second", "third");
    }
}
