package io.quorate.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.apps.approvals.node.ApprovalMetrics;
import io.quorate.apps.log.node.LogMetricsFixture;
import io.quorate.cli.SourceTree;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Renders a row of a table for each finding. Its meaning is the Markdown comment of its definition. */
public final class FindingReference {
    private static final String SOURCES = "node/src/main/.*/FindingCode\\.java|apps/\\w+/plugin/src/main/.*\\.java";

    /** A comment, and below it a constant of {@link FindingCode} or an application's label. */
    private static final Pattern DEFINITION =
            Pattern.compile("(?m)((?:^ +/// .*\n)+) +(?:static final String \\w+ = \")?(\\w+)[(\"]");

    private static final List<String> OF_APPLICATIONS =
            List.of(ApprovalMetrics.FINDING, LogMetricsFixture.FINDING, LogMetricsFixture.KEY_FINDING);

    private FindingReference() {}

    /** The rows by their labels. The template groups them, and must have a place for each. */
    public static Map<String, String> sections() {
        Map<String, FindingCode> codes = new TreeMap<>();
        FindingCode.ofPlatform().forEach(code -> codes.put(code.label(), code));
        OF_APPLICATIONS.forEach(label -> codes.put(label, FindingCode.APPLICATION));
        Map<String, String> meanings = meanings();
        assertThat(meanings.keySet())
                .as("the findings whose definitions have a /// comment")
                .containsAll(codes.keySet());

        Map<String, String> rows = new TreeMap<>();
        codes.forEach((label, code) -> rows.put(
                label, "| `%s` | %s |%s | %s |".formatted(label, code.level(), probes(code), meanings.get(label))));
        return rows;
    }

    private static String probes(FindingCode code) {
        return (code.failsHealth() ? " `/health`" : "") + (code.failsReadiness() ? " `/ready`" : "");
    }

    private static Map<String, String> meanings() {
        Map<String, String> meanings = new TreeMap<>();
        SourceTree.files(SOURCES).stream()
                .flatMap(file -> DEFINITION.matcher(SourceTree.read(file)).results())
                .forEach(found -> meanings.put(found.group(2).toLowerCase(Locale.ROOT), inThePage(found.group(1))));
        return meanings;
    }

    private static String inThePage(String comment) {
        return comment.replaceAll("\\s*/// ", " ")
                .strip()
                .replace("](docs/reference/findings.md", "](")
                .replace("](docs/", "](../")
                .replace("](apps/", "](../../apps/");
    }
}
