package io.quorate.node.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ActivityTest {
    private static final long MUCH = Activity.BUSY_BYTES_PER_SECOND;
    private static final long LITTLE = MUCH - 1;

    private final Activity activity = new Activity();
    private final List<Integer> releases = new ArrayList<>();
    private int second;

    @Test
    void aNodeWithoutLoadReturnsMemorySoonAfterItsStartAndThenRarely() {
        run(1_300, LITTLE);

        assertThat(releases).containsExactly(30, 630, 1_230);
    }

    @Test
    void singleBurstsAreNoLoad() {
        for (int i = 0; i < 100; i++) {
            run(1, MUCH);
            run(1, LITTLE);
        }

        assertThat(releases).containsExactly(60);
    }

    @Test
    void aBusyNodeReturnsMemoryOnlyAfterHalfAMinuteWithoutLoad() {
        run(1_000, MUCH);
        run(29, LITTLE);
        run(2, MUCH);
        run(100, LITTLE);

        assertThat(releases).containsExactly(1_061);
    }

    private void run(int seconds, long bytes) {
        for (int i = 0; i < seconds; i++) {
            second++;
            if (activity.record(bytes)) {
                releases.add(second);
            }
        }
    }
}
