package io.quorate.system.harness;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs the test network with wide-area.toml, which has real links. */
@EnabledOnOs(OS.LINUX)
class TestNetworkTest {
    @Test
    void distantSitesKeepTheGuaranteesThroughPartitionsAndAPowerLoss(
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) {
        ManifestReport report = ManifestReport.ofRun("wide-area", directory);

        assertThat(report.text()).contains("Stale reads at an isolated node break");
        assertThat(report.number("the commands have moved on: (\\d+)")).isOne();
        assertThat(report.number("the delay of their links: (\\d+)")).isPositive();
    }
}
