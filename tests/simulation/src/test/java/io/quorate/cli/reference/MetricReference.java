package io.quorate.cli.reference;

import static java.util.stream.Collectors.joining;

import io.quorate.apps.abci.monitor.AdapterMetricsFixture;
import io.quorate.apps.approvals.node.ApprovalMetrics;
import io.quorate.apps.log.node.LogMetricsFixture;
import io.quorate.node.metrics.MetricsFixture;
import io.quorate.node.signer.SignerMetricsFixture;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Renders what the meter registries export. */
final class MetricReference {
    /** Name, help, type and first sample. */
    private static final Pattern FAMILY = Pattern.compile("# HELP (\\w+) (.*)\n# TYPE \\w+ (\\w+)\n(.*)");

    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"");

    /** Micrometer's own metrics, which differ between machines. */
    private static final Pattern STANDARD = Pattern.compile("(jvm|process|system|disk)_.*|.*_seconds_max");

    private MetricReference() {}

    static Map<String, String> sections() {
        return Map.of(
                "node",
                list(MetricsFixture.scrapeOfAll(metrics -> {
                    ApprovalMetrics.addTo(metrics);
                    LogMetricsFixture.addTo(metrics);
                })),
                "signer",
                list(SignerMetricsFixture.scrape()),
                "adapter",
                list(AdapterMetricsFixture.scrape()));
    }

    private static String list(String scrape) {
        return FAMILY.matcher(scrape)
                .results()
                .filter(family -> !STANDARD.matcher(family.group(1)).matches())
                .map(MetricReference::item)
                .sorted()
                .collect(joining("\n"));
    }

    private static String item(MatchResult family) {
        String labels = LABEL.matcher(family.group(4))
                .results()
                .map(label -> label.group(1))
                .filter(label -> !label.equals("le"))
                .collect(joining(","));
        return "- `" + family.group(1) + (labels.isEmpty() ? "" : "{" + labels + "}") + "` (" + family.group(3) + "): "
                + Markdown.text(family.group(2)) + ".";
    }
}
