package io.quorate.apps.approvals.node;

import io.quorate.apps.approvals.node.notify.ReceiverStatus;
import io.quorate.node.metrics.NodeMetrics;
import java.util.List;
import java.util.Optional;

/** Registers the metrics of approvals without a node. */
public final class ApprovalMetrics {
    /** The label that approvals add to the metric of findings. */
    public static final String FINDING = WebhookReports.FINDING;

    private ApprovalMetrics() {}

    public static void addTo(NodeMetrics metrics) {
        var _ = new RequestGauges(metrics);
        new WebhookReports(() -> List.of(new ReceiverStatus("chat", 0, 0, 0, Optional.empty())))
                .showIn(metrics.registry());
    }
}
