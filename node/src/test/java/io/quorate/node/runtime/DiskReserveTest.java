package io.quorate.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.network.LogCapture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class DiskReserveTest {
    private static final long GB = 1_000_000_000;

    private final AtomicLong free = new AtomicLong(10 * GB);

    private boolean reachedAt(DiskReserve reserve, long bytes) {
        free.set(bytes);
        reserve.check();
        return reserve.isReached();
    }

    @Test
    void theLastTenthIsKeptUntilClearlyMoreIsFree() {
        DiskReserve reserve = new DiskReserve(20 * GB, free::get, () -> 0);

        try (LogCapture log = new LogCapture("quorate.node")) {
            assertThat(reachedAt(reserve, 2 * GB)).isFalse();
            assertThat(reachedAt(reserve, 2 * GB - 1)).isTrue();
            assertThat(reachedAt(reserve, 2 * GB + 1)).isTrue();
            assertThat(reachedAt(reserve, 3 * GB)).isFalse();
            assertThat(log.lines()).singleElement().asString().contains("has 1999 MB free");
        }
    }

    @Test
    void aLargeDiskKeepsFiveGigabytes() {
        DiskReserve reserve = new DiskReserve(4_000 * GB, free::get, () -> 0);

        assertThat(reachedAt(reserve, 5 * GB)).isFalse();
        assertThat(reachedAt(reserve, 5 * GB - 1)).isTrue();
    }

    /** With a tenth alone, one merge filled disks of 1 GB, and the validators could not start again. */
    @Test
    void thereIsRoomForMergesAndSnapshotsOfTheState() {
        DiskReserve reserve = new DiskReserve(GB, free::get, () -> GB / 10);

        assertThat(reachedAt(reserve, 600_000_000)).isFalse();
        assertThat(reachedAt(reserve, 599_999_999)).isTrue();
        assertThat(reserve.space()).isEqualTo(new DiskReserve.Space(GB, 599_999_999, 600_000_000, true));
    }
}
