package io.quorate.system.nightly.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.system.harness.ManifestReport;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs the test network with crashes.toml. */
@EnabledOnOs(OS.LINUX)
class CrashingNetworkTest {
    @Test
    void processesThatEndUnderLoadLoseNoAnsweredWriteAndNeverEquivocate(
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) {
        ManifestReport report = ManifestReport.ofRun("crashes", directory);

        assertThat(report.number("at least (\\d+) views of each validator")).isGreaterThan(5);
        assertThat(report.number("(\\d+) of them without the first entry's block"))
                .isOne();
        assertThat(report.number("printed them in order: (\\d+)")).isEqualTo(4);
        assertThat(report.number("for lack of an answer: (\\d+)")).isPositive();
        assertThat(report.number("(\\d+) of its writes shared a transaction")).isGreaterThan(20);
        assertThat(directory.resolve("run/plot.svg")).content().contains("median latency", "resident memory");
    }
}
