package io.quorate.benchmarks.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class FiguresTest {
    @Test
    void showsMediansTheirSpreadAndTheMedianRatioOfTheirRuns() {
        Figures figures = new Figures(List.of("new", "old"));
        for (double value : new double[] {900, 3_000, 1_000}) {
            figures.add("transactions/s", 0, value);
        }
        for (double value : new double[] {300, 400, 500}) {
            figures.add("transactions/s", 1, value);
        }
        figures.add("latency, ms", 0, 2);
        figures.add("latency, ms", 0, 3);

        assertThat(figures.table()).isEqualTo("""
                        | figure | new | old | ratio |
                        |---|---|---|---|
                        | transactions/s | 1,000 (900..3,000) | 400 (300..500) | 3.00 |
                        | latency, ms | 2.5 (2.0..3.0) | - | - |
                        """);
    }

    @Test
    void showsThreeBuildsWithoutARatio() {
        Figures figures = new Figures(List.of("one", "two", "three"));
        figures.add("operations/s", 2, 400);

        assertThat(figures.table()).isEqualTo("""
                        | figure | one | two | three |
                        |---|---|---|---|
                        | operations/s | - | - | 400 |
                        """);
    }

    @Test
    void showsOneFigureInPercentOfTheMedianOfAnother() {
        Figures figures = new Figures(List.of("new"));
        for (double value : new double[] {100, 200, 900}) {
            figures.add("small", 0, value);
            figures.add("large", 0, value / 2);
        }
        figures.addPercent("kept", "large", "small");

        assertThat(figures.table()).endsWith("| kept | 50.0 (25.0..225) |\n");
    }

    @Test
    void readsTheResultOfBench() {
        Load load = Load.of("""
                {"throughput": {"transactionsPerSecond": 50.5, "operationsPerSecond": 101},
                 "latencyMillis": {"p50": 4.5, "p99": 9},
                 "transactions": {"final": 200, "finalWhileMeasured": 144, "failed": 1, "unsent": 2},
                 "load": {"operations": 2, "senders": 16, "keysPerSender": 20}}""", Duration.ofMillis(100));

        assertThat(load).isEqualTo(new Load(50.5, 101, 4.5, 9, 320, 200, 144, 3, 500));
        assertThat(load.warmupRate(Duration.ofSeconds(20), 16)).isEqualTo(2);
    }
}
