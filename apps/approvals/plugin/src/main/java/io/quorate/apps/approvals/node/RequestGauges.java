package io.quorate.apps.approvals.node;

import io.quorate.node.metrics.NodeMetrics;

/** The metrics of the requests that wait for this node's member. Thread-safe. */
final class RequestGauges {
    private volatile int waitingRequests;
    private volatile double longestWaitSeconds;

    RequestGauges(NodeMetrics metrics) {
        metrics.gauge(
                "approval.requests.waiting",
                "Requests and amendments of the pinned policies that wait for a person of this node's member",
                () -> waitingRequests);
        metrics.gauge(
                "approval.longest.wait.seconds",
                "Block time since the oldest request or amendment that waits for this node's member was opened; 0 if none waits",
                () -> longestWaitSeconds);
    }

    void report(WaitingRequests waiting) {
        waitingRequests = waiting.requests().size();
        longestWaitSeconds = waiting.longestWait().toMillis() / 1e3;
    }
}
