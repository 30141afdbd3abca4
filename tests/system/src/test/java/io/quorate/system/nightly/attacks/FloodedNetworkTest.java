package io.quorate.system.nightly.attacks;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.system.harness.ManifestReport;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs the test network with flood.toml. */
@EnabledOnOs(OS.LINUX)
class FloodedNetworkTest {
    @Test
    void aValidatorThatFloodsSlowLinksAndWithholdsALargeBlockFailsNoWrite(
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) {
        ManifestReport report = ManifestReport.ofRun("flood", directory);

        assertThat(report.number("All (\\d+) writes were final in time")).isGreaterThan(20);
    }
}
