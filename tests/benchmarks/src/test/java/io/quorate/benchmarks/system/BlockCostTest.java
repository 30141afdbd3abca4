package io.quorate.benchmarks.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
@Tag("full")
class BlockCostTest {
    private static final int SIGNATURE_BYTES = 64;

    /** The launcher would start a second build during this one. */
    private static final List<String> QUORATE = List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            "io.quorate.dist.Main");

    @Test
    void fourValidatorsEachCheckAndSendVotes() throws Exception {
        Map<String, Double> figures = new HashMap<>();
        try (MeasuredCluster network = new MeasuredCluster(QUORATE)) {
            network.start(4, Duration.ofSeconds(1));
            assertThat(network.nodes())
                    .hasSize(4)
                    .allSatisfy(node -> assertThat(node.peers()).hasSize(3));

            BlockCost.measure(network, Duration.ofSeconds(1), figures::put);
        }

        assertThat(figures.get("blocks in a run")).isGreaterThanOrEqualTo(1);
        assertThat(figures.get(BlockCost.LATENCY)).isPositive();
        assertThat(figures.get(BlockCost.CPU)).isPositive();
        // A quorum needs the votes of two others. If validators shared their results, they would check fewer.
        assertThat(figures.get(BlockCost.CHECKS)).isGreaterThanOrEqualTo(2);
        assertThat(figures.get("of them: vote")).isGreaterThan(3 * SIGNATURE_BYTES);
        assertThat(figures.entrySet().stream()
                        .filter(figure -> figure.getKey().startsWith("of them: "))
                        .mapToDouble(Map.Entry::getValue)
                        .sum())
                .isCloseTo(figures.get(BlockCost.SENT), withinPercentage(0.001));
    }

    @Test
    void aSetThatNeedsTooManyOpenFilesIsRefused() {
        assertThatThrownBy(() -> EmbeddedValidator.checkOpenFiles(100_000))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("ulimit -n");
    }

    @Test
    void theCompilersOfThisProcessAreFound() throws IOException {
        assertThat(ThreadTimes.now().compilers()).isPositive();
    }
}
