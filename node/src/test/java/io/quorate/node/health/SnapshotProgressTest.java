package io.quorate.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class SnapshotProgressTest {
    private Duration now = Duration.ofDays(1);
    private final SnapshotProgress progress = new SnapshotProgress(() -> now.toNanos());

    private String after(long minutes) {
        now = now.plusMinutes(minutes);
        return progress.suffix();
    }

    @Test
    void theTimeLeftFollowsFromTheRateOfThisProcessAndGrowsWhileNothingArrives() {
        progress.staged(0.25);
        assertThat(after(10)).isEmpty();

        progress.staged(0.5);

        assertThat(after(0)).isEqualTo(" (40 % done, about 30 min left)");
        assertThat(after(50)).isEqualTo(" (40 % done, about 3 h left)");
    }

    @Test
    void itCountsDownWhileTheTreeIsBuiltButNeverEndsByItself() {
        progress.staged(0);
        after(80);
        progress.staged(1);

        assertThat(after(0)).endsWith("about 20 min left)");
        assertThat(after(15)).endsWith("about 5 min left)");
        assertThat(after(600)).startsWith(" (99 % done");
    }

    @Test
    void anotherDownloadBeginsAtZero() {
        progress.staged(0);
        after(1);
        progress.staged(0.5);

        progress.reset();

        assertThat(progress.done()).isZero();
        assertThat(progress.timeLeft()).isEmpty();
    }
}
