package io.quorate.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.types.Height;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** network.md, Snapshots, pruning: every so many heights, and not more than once a minute. */
class SnapshotScheduleTest {
    private final AtomicLong time = new AtomicLong(Long.MAX_VALUE - 5);
    private final SnapshotSchedule schedule = new SnapshotSchedule(100, new Height(250), time::get);

    @Test
    void aSnapshotIsDueWhenTheChainHasPassedAMultiple() {
        assertThat(schedule.take(new Height(299))).isFalse();
        assertThat(schedule.take(new Height(301))).isTrue();
        assertThat(schedule.take(new Height(301))).isFalse();
    }

    @Test
    void atMostOneSnapshotIsTakenPerMinute() {
        assertThat(schedule.take(new Height(300))).isTrue();
        time.addAndGet(Duration.ofSeconds(59).toNanos());
        assertThat(schedule.take(new Height(900))).isFalse();
        time.addAndGet(Duration.ofSeconds(1).toNanos());
        assertThat(schedule.take(new Height(900))).isTrue();
        time.addAndGet(Duration.ofMinutes(5).toNanos());
        assertThat(schedule.take(new Height(999)))
                .as("before the next multiple")
                .isFalse();
    }
}
