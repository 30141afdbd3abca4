package io.quorate.system.nightly.attacks;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.system.harness.ManifestReport;
import java.nio.file.Path;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the test network with flood.toml and parents.toml. The guarantees hold only for nodes that have processors, so no other test runs meanwhile. */
@Isolated
@EnabledOnOs(OS.LINUX)
class FloodedNetworkTest {
    @ParameterizedTest
    @ValueSource(strings = {"flood", "parents"})
    void aValidatorThatFloodsSlowLinksAndWithholdsALargeBlockFailsNoWrite(
            String manifest, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) {
        ManifestReport report = ManifestReport.ofRun(manifest, directory);

        assertThat(report.number("All (\\d+) writes were final in time")).isGreaterThan(20);
    }
}
