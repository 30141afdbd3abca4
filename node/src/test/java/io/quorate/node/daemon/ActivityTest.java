package io.quorate.node.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ActivityTest {
    private static final long MUCH = Activity.BUSY_BYTES_PER_SECOND;
    private static final long LITTLE = MUCH - 1;

    private final Activity activity = new Activity();
    private final List<String> changes = new ArrayList<>();
    private int second;

    @Test
    void aNodeWithoutLoadBecomesIdleSoonAndOnlyOnce() {
        run(1_000, LITTLE);

        assertThat(changes).containsExactly("IDLE at 5");
    }

    @Test
    void singleBurstsDoNotMakeANodeBusy() {
        for (int i = 0; i < 100; i++) {
            run(1, MUCH);
            run(1, LITTLE);
        }

        assertThat(changes).containsExactly("IDLE at 5");
    }

    @Test
    void aBusyNodeBecomesIdleOnlyAfterAMinuteWithoutLoad() {
        run(100, MUCH);
        run(58, LITTLE);
        run(2, MUCH);
        run(100, LITTLE);
        run(2, MUCH);

        assertThat(changes).containsExactly("BUSY at 2", "IDLE at 220", "BUSY at 262");
    }

    private void run(int seconds, long bytes) {
        for (int i = 0; i < seconds; i++) {
            second++;
            if (activity.record(bytes)) {
                changes.add(activity.state() + " at " + second);
            }
        }
    }
}
