package io.quorate.system.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the manifests of CI. The test network does the checking, and these tests only make sure from its report that each run has
 * reached the situations for which it exists.
 */
@EnabledOnOs(OS.LINUX)
class TestNetworkTest {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory = Path.of("");

    private final StringBuffer report = new StringBuffer();

    @Test
    void processesThatEndUnderLoadLoseNoAnsweredWriteAndNeverEquivocate() {
        run("crashes");

        assertThat(reported("at least (\\d+) views of each validator")).isGreaterThan(5);
        assertThat(reported("(\\d+) of them without the first entry's block")).isOne();
        assertThat(reported("printed them in order: (\\d+)")).isEqualTo(4);
        assertThat(reported("for lack of an answer: (\\d+)")).isPositive();
        assertThat(reported("(\\d+) of its writes shared a transaction")).isGreaterThan(20);
        assertThat(directory.resolve("run/plot.svg")).content().contains("median latency", "resident memory");
    }

    @Test
    void distantSitesKeepTheGuaranteesThroughPartitionsAndAPowerLoss() {
        run("wide-area");

        assertThat(report).contains("Stale reads at an isolated node break");
        assertThat(reported("the commands have moved on: (\\d+)")).isOne();
        assertThat(reported("the delay of their links: (\\d+)")).isPositive();
    }

    @Test
    void aValidatorThatFloodsSlowLinksAndWithholdsALargeBlockFailsNoWrite() {
        run("flood");

        assertThat(reported("All (\\d+) writes were final in time")).isGreaterThan(20);
    }

    private void run(String manifest) {
        int status = ManifestCommand.run(
                line -> {
                    System.out.println(manifest + ": " + line);
                    report.append(line).append('\n');
                },
                "manifests/" + manifest + ".toml",
                "--out=" + directory.resolve("run"));
        assumeFalse(
                status == ManifestCommand.REFUSED && report.indexOf("need root") >= 0, "the test network: " + report);
        assertThat(status).as(report::toString).isZero();
    }

    private int reported(String pattern) {
        Matcher found = Pattern.compile(pattern).matcher(report);
        assertThat(found.find()).as("%s in %s", pattern, report).isTrue();
        return Integer.parseInt(found.group(1));
    }
}
