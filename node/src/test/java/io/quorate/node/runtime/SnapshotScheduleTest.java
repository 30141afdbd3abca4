package io.quorate.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.Settings;
import io.quorate.protocol.types.Height;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** storage.md, Taking a snapshot: when a node copies its store. */
class SnapshotScheduleTest {
    private final AtomicLong time = new AtomicLong(Long.MAX_VALUE - 5);
    private final SnapshotSchedule schedule =
            new SnapshotSchedule(settings(Map.of("snapshot-interval", "100")), new Height(250), 0.5, time::get);

    private static NodeConfig.Storage settings(Map<String, String> given) {
        Map<String, String> all = new HashMap<>(given);
        all.put("chain", "local");
        return NodeConfig.of(Settings.of(Optional.empty(), Map.of(), all), Map.of("XDG_DATA_HOME", "/data"))
                .storage();
    }

    /** The seconds at which a node with the default settings takes snapshots, at 100 blocks a second. */
    private List<Integer> hourOfLoad(double jitter) {
        SnapshotSchedule usual = new SnapshotSchedule(settings(Map.of()), Height.ZERO, jitter, time::get);
        List<Integer> taken = new ArrayList<>();
        for (int second = 0; second < 3_600; second++) {
            if (usual.take(new Height(100L * second))) {
                taken.add(second);
            }
            time.addAndGet(Duration.ofSeconds(1).toNanos());
        }
        return taken;
    }

    @Test
    void anHourOfLoadHasSixSnapshotsAtTimesThatDifferBetweenNodes() {
        assertThat(hourOfLoad(0)).containsExactly(10, 610, 1_210, 1_810, 2_410, 3_010);
        assertThat(hourOfLoad(0.5)).containsExactly(280, 880, 1_480, 2_080, 2_680, 3_280);
        assertThat(hourOfLoad(1)).containsExactly(550, 1_150, 1_750, 2_350, 2_950, 3_550);
    }

    @Test
    void aSnapshotIsDueWhenTheChainHasPassedAMultiple() {
        assertThat(schedule.take(new Height(299))).isFalse();
        assertThat(schedule.take(new Height(301))).isTrue();
        assertThat(schedule.take(new Height(301))).isFalse();
    }

    @Test
    void aShortIntervalAllowsOneSnapshotPerMinute() {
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
