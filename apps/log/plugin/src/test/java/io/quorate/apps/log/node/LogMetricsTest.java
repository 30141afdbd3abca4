package io.quorate.apps.log.node;

import static io.quorate.apps.log.node.LogTraffic.PLACES;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.modules.proto.LogProto.Log;
import io.quorate.node.metrics.NodeMetrics;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** monitor.md, Metrics of each log. */
class LogMetricsTest {
    private static final Log HEAD = Log.newBuilder().setOldest(3).setNewest(7).build();

    private final LogTraffic traffic = new LogTraffic();

    @AutoClose
    private final NodeMetrics node = new NodeMetrics(Path.of("."));

    private LogSeries series = new LogSeries(node.registry(), traffic);

    private static List<String> many(String prefix) {
        return IntStream.range(0, 2 * PLACES).mapToObj(i -> prefix + i).toList();
    }

    private void update(Duration time, List<String> unused) {
        series.show(traffic.choose(Optional.of("alice"), unused, time.toNanos()), _ -> HEAD);
    }

    private List<String> scrapeAt(Duration time, List<String> unused) {
        update(time, unused);
        return node.scrape().lines().filter(line -> line.contains("{log=")).toList();
    }

    @Test
    void aLogIsShownIfItIsListedOrItsEntriesHavePassed() {
        traffic.appended("alice/orders", 2);
        traffic.read("bob/prices", 5);
        traffic.read("bob/misspelt", 0);

        assertThat(scrapeAt(Duration.ZERO, List.of("@shared", "alice/orders")))
                .contains(
                        "log_appended_entries_total{log=\"alice/orders\"} 2.0",
                        "log_read_entries_total{log=\"bob/prices\"} 5.0",
                        "log_newest_index{log=\"@shared\"} 7.0",
                        "log_oldest_index{log=\"@shared\"} 3.0")
                .noneMatch(line -> line.contains("misspelt"));
    }

    @Test
    void eachKindHasItsOwnPlacesAndTheRestIsCountedTogether() {
        update(Duration.ZERO, List.of());
        for (String prefix : List.of("alice2/", "@", "alice/")) {
            many(prefix).forEach(log -> traffic.read(log, 1));
        }

        assertThat(scrapeAt(Duration.ZERO, many("alice/unused")))
                .hasSize(4 * 3 * PLACES + 2)
                .contains(
                        "log_read_entries_total{log=\"alice/0\"} 1.0",
                        "log_read_entries_total{log=\"other\"} " + 3.0 * PLACES)
                .noneMatch(line -> line.contains("unused"));
    }

    @Test
    void onlyALogThatHasBeenIdleForAnHourGivesUpItsPlace() {
        many("bob/").forEach(log -> traffic.read(log, 1));
        update(Duration.ZERO, List.of());
        traffic.read("bob/0", 1);
        traffic.read("bob/late", 1);
        assertThat(scrapeAt(Duration.ofMinutes(59), List.of()))
                .hasSize(4 * PLACES + 2)
                .noneMatch(line -> line.contains("late"));

        update(Duration.ofHours(1), List.of());
        traffic.read("bob/late", 1);

        assertThat(scrapeAt(Duration.ofDays(1), List.of()))
                .hasSize(4 * 2 + 2)
                .contains("log_read_entries_total{log=\"bob/0\"} 2.0", "log_read_entries_total{log=\"bob/late\"} 1.0");
    }

    @Test
    void aLogIsShownAgainAfterARestartFromASnapshot() {
        traffic.appended("@shared", 1);
        update(Duration.ZERO, List.of());

        try (NodeMetrics restarted = new NodeMetrics(Path.of("."))) {
            series = new LogSeries(restarted.registry(), traffic);
            update(Duration.ZERO, List.of());

            assertThat(restarted.scrape())
                    .contains(
                            "log_newest_index{log=\"@shared\"} 7.0", "log_appended_entries_total{log=\"@shared\"} 1.0");
        }
    }
}
