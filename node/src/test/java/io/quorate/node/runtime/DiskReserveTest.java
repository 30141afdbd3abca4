package io.quorate.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.network.LogCapture;
import io.quorate.node.health.DiskSpace;
import io.quorate.node.health.DiskSpace.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** storage.md, A nearly full disk, and sizing.md, Watch the disk. */
class DiskReserveTest {
    private static final long MB = 1_000_000;
    private static final long GB = 1_000 * MB;

    private final AtomicLong size = new AtomicLong();
    private final AtomicLong free = new AtomicLong(10 * GB);
    private final AtomicLong nanos = new AtomicLong();

    private DiskReserve reserve(long total, long working) {
        size.set(total);
        return new DiskReserve(size::get, free::get, () -> working, nanos::get);
    }

    private Level levelAt(DiskReserve reserve, long bytes) {
        free.set(bytes);
        reserve.check();
        return reserve.space().level();
    }

    @Test
    void snapshotsGiveWayFirstAndTheLastTenthIsKeptUntilClearlyMoreIsFree() {
        DiskReserve reserve = reserve(20 * GB, 0);
        try (LogCapture log = new LogCapture("quorate.node")) {
            assertThat(levelAt(reserve, 2_500 * MB)).isEqualTo(Level.ENOUGH);
            assertThat(levelAt(reserve, 2 * GB)).isEqualTo(Level.NEAR_RESERVE);
            assertThat(levelAt(reserve, 2 * GB - 1)).isEqualTo(Level.AT_RESERVE);
            assertThat(levelAt(reserve, 2_499 * MB)).isEqualTo(Level.AT_RESERVE);
            assertThat(levelAt(reserve, 2_500 * MB)).isEqualTo(Level.ENOUGH);

            assertThat(log.lines()).singleElement().asString().contains("has 1999 MB free");
        }
    }

    @Test
    void aLargeDiskKeepsFiveGigabytesBesidesWhatTheStoreNeeds() {
        DiskReserve reserve = reserve(10_000 * GB, 2_000 * GB);

        assertThat(levelAt(reserve, 2_010 * GB)).isEqualTo(Level.ENOUGH);
        assertThat(levelAt(reserve, 2_005 * GB)).isEqualTo(Level.NEAR_RESERVE);
        assertThat(levelAt(reserve, 2_005 * GB - 1)).isEqualTo(Level.AT_RESERVE);
    }

    /** With a tenth alone, one merge filled disks of 1 GB, and the validators could not start again. */
    @Test
    void aSmallDiskKeepsRoomForTheLogsAndTheStoresWork() {
        DiskReserve reserve = reserve(GB, 100 * MB);

        levelAt(reserve, 399_999_999);

        assertThat(reserve.space())
                .isEqualTo(new DiskSpace(GB, 399_999_999, 400 * MB, Level.AT_RESERVE, Optional.empty()));
    }

    @Test
    void aDiskThatFillsSteadilyHasAForecastAfterTenMinutes() {
        DiskReserve reserve = reserve(20 * GB, 0);

        assertThat(forecast(reserve, 8, minute -> 10 * GB - minute * 10 * MB)).isEmpty();
        assertThat(forecast(reserve, 1, minute -> 10 * GB - minute * 10 * MB)).contains(Duration.ofMinutes(800 - 9));
    }

    @Test
    void whatPruningFreesAgainDoesNotCountAndOnlyTheLastDayDoes() {
        DiskReserve reserve = reserve(20 * GB, 0);
        forecast(reserve, 300, minute -> 10 * GB - minute * 10 * MB);

        Optional<Duration> left = forecast(reserve, 24 * 60, minute -> 7 * GB - minute % 30 * 10 * MB);

        assertThat(left).isEmpty();
        assertThat(forecast(reserve, 24 * 60, minute -> 7 * GB)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"2, 1", "5, 2", "60, 5", "1500, 60"})
    void oneLargeFileIsNoRateAtAnyTime(int begin, int minutesToWrite) {
        DiskReserve reserve = reserve(20 * GB, 0);
        LongUnaryOperator free =
                minute -> 10 * GB - 5 * GB * Math.max(0, Math.min(minutesToWrite, minute - begin)) / minutesToWrite;

        for (int minute = 0; minute < begin + 200; minute++) {
            assertThat(forecast(reserve, 1, free)).as("minute %d", minute).isEmpty();
        }
    }

    @Test
    void aLargeFileShortensTheForecastOnlyByItsSize() {
        assertThat(forecast(reserve(20 * GB, 0), 100, minute -> (minute < 50 ? 10 : 5) * GB - minute * MB))
                .contains(Duration.ofMinutes(3_000 - 100));
    }

    @Test
    void aLoadOfOfficeHoursThatArrivesInStepsIsARate() {
        LongUnaryOperator free = minute -> 10 * GB - Math.min(minute, 8 * 60) / 60 * 250 * MB;

        assertThat(forecast(reserve(20 * GB, 0), 24 * 60, free))
                .hasValueSatisfying(time -> assertThat(time).isBetween(Duration.ofDays(3), Duration.ofDays(6)));
    }

    @Test
    void anEnlargedDiskKeepsItsRateAndGetsTheReserveOfItsNewSize() {
        DiskReserve reserve = reserve(20 * GB, 0);
        forecast(reserve, 100, minute -> 10 * GB - minute * MB);

        size.set(40 * GB);

        for (int passed = 101; passed < 200; passed++) {
            assertThat(forecast(reserve, 1, minute -> 29 * GB - minute * MB))
                    .contains(Duration.ofMinutes(25_000 - passed));
        }
        assertThat(reserve.space().total()).isEqualTo(40 * GB);
        assertThat(reserve.space().reserve()).isEqualTo(4 * GB);
    }

    /** Lets minutes pass, with a function from the minute to the free space. */
    private Optional<Duration> forecast(DiskReserve reserve, int minutes, LongUnaryOperator freeAt) {
        for (int passed = 0; passed < minutes; passed++) {
            long now = nanos.addAndGet(Duration.ofMinutes(1).toNanos());
            levelAt(reserve, freeAt.applyAsLong(Duration.ofNanos(now).toMinutes()));
        }
        return reserve.space().timeLeft();
    }
}
