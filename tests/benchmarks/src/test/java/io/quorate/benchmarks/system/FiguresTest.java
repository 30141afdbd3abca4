package io.quorate.benchmarks.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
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
    void readsTheResultOfBenchUnlessTransactionsFailed() throws IOException {
        String json = """
                {"latencyMillis": {"p50": 4.5, "p99": 9}, "transactions": {"final": 200, "failed": %d, "unsent": %d}}""";

        assertThat(Load.of(json.formatted(0, 0))).isEqualTo(new Load(4.5, 9));
        assertThatIOException().isThrownBy(() -> Load.of(json.formatted(1, 2))).withMessage("3 transactions failed");
    }
}
