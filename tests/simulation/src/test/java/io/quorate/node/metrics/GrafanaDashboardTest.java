package io.quorate.node.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.apps.approvals.node.ApprovalMetrics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/**
 * The Grafana dashboard and the Prometheus alerts in {@code config} use only metrics that exist, and keep nodes apart.
 */
class GrafanaDashboardTest {
    private static final Path CONFIG = Path.of("../..", "config");
    private static final Pattern NAME = Pattern.compile("\\b[a-z]+(_[a-z]+)+\\b(?!\\s*\\()");
    private static final String SELECTOR = "{job=\"$job\", instance=~\"$instance\"}";
    private static final Set<String> ABSENT_BEFORE_FIRST_GC = Set.of("jvm_gc_pause_seconds_sum");

    private static Set<String> existing() {
        Set<String> names = MetricsFixture.names(MetricsFixture.scrapeOfAll(ApprovalMetrics::addTo));
        names.addAll(ABSENT_BEFORE_FIRST_GC);
        return names;
    }

    private static Set<String> used(String expression) {
        Set<String> names = new TreeSet<>();
        Matcher matcher = NAME.matcher(expression.replaceAll("\"[^\"]*\"", ""));
        while (matcher.find()) {
            names.add(matcher.group());
        }
        return names;
    }

    @Test
    void theDashboardUsesOnlyMetricsThatExist() throws IOException {
        Set<String> used = new TreeSet<>();
        queries().forEach(query -> used.addAll(used(query)));
        assertThat(used).hasSizeGreaterThan(20);
        assertThat(existing()).containsAll(used);
    }

    /** Other Java programs in the same Prometheus have metrics with the same names. */
    @Test
    void everyMetricOfTheDashboardFollowsTheSelectors() throws IOException {
        for (String query : queries()) {
            assertThat(query).contains(SELECTOR);
            assertThat(used(query.replaceAll("\\w+" + Pattern.quote(SELECTOR), "")))
                    .as(query)
                    .isEmpty();
        }
    }

    /** A sum over nodes counts an event once for each node that saw it, and hides which node is slow. */
    @Test
    void noQueryAddsUpDifferentNodes() throws IOException {
        assertThat(queries())
                .noneMatch(Pattern.compile("\\bsum\\b(?! by \\(instance)").asPredicate());
    }

    private static List<String> queries() throws IOException {
        return new JsonMapper()
                .readTree(Files.readString(CONFIG.resolve("grafana").resolve("quorate.json")))
                .findValuesAsString("expr");
    }

    @Test
    void theAlertsUseOnlyMetricsThatExist() throws IOException {
        Set<String> used = new TreeSet<>();
        for (String line : Files.readAllLines(CONFIG.resolve("prometheus").resolve("alerts.yml"))) {
            if (line.strip().startsWith("expr:")) {
                used.addAll(used(line));
            }
        }
        assertThat(used).hasSizeGreaterThan(4);
        assertThat(existing()).containsAll(used);
    }
}
