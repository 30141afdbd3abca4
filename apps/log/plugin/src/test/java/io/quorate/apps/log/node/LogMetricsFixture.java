package io.quorate.apps.log.node;

import io.quorate.modules.proto.LogProto.Log;
import io.quorate.node.metrics.NodeMetrics;
import java.util.Set;

/** Registers the metrics of logs without a node. */
public final class LogMetricsFixture {
    public static final String FINDING = DivergenceFindings.LABEL;
    public static final String KEY_FINDING = KeyPublisher.LABEL;

    private LogMetricsFixture() {}

    public static void addTo(NodeMetrics metrics) {
        new LogMetrics().showIn(metrics);
        new LogSeries(metrics.registry(), new LogTraffic()).show(Set.of("@shared"), _ -> Log.getDefaultInstance());
    }
}
