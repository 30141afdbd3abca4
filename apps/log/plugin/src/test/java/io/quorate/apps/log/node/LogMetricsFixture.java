package io.quorate.apps.log.node;

import io.quorate.node.metrics.NodeMetrics;

/** Registers the metrics of logs without a node. */
public final class LogMetricsFixture {
    public static final String FINDING = DivergenceFindings.LABEL;
    public static final String KEY_FINDING = KeyPublisher.LABEL;

    private LogMetricsFixture() {}

    public static void addTo(NodeMetrics metrics) {
        LogMetrics logs = new LogMetrics();
        logs.showIn(metrics);
        logs.showNewest(metrics, "@shared", 1);
    }
}
