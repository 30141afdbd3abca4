package io.quorate.system.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a run of the test network has printed. The test network does the checking, so a test only makes sure from this
 * report that the run has reached the situations for which it exists.
 */
public record ManifestReport(String text) {
    /**
     * Runs a manifest of the directory {@code manifests}, and fails unless all its checks pass. The test is skipped if the
     * manifest needs root, and the user is another.
     *
     * @param directory takes the files of the run, below {@code run}
     */
    public static ManifestReport ofRun(String manifest, Path directory) {
        StringBuffer report = new StringBuffer();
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
        return new ManifestReport(report.toString());
    }

    /** The number that the first group of a regular expression finds. */
    public int number(String pattern) {
        Matcher found = Pattern.compile(pattern).matcher(text);
        assertThat(found.find()).as("%s in %s", pattern, text).isTrue();
        return Integer.parseInt(found.group(1));
    }
}
