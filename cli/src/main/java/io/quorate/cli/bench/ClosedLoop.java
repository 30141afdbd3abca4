package io.quorate.cli.bench;

import java.util.List;

/**
 * Load from a fixed number of clients. Each client sends a transaction to its node, waits until it is final, and sends
 * the next.
 */
final class ClosedLoop implements LoadGenerator {
    /** Pause of a client after a failure, so that a stopped or overloaded node is not flooded. */
    static final long RETRY_DELAY_NANOS = 50_000_000;

    /** Delay between the first transactions of two clients, so that they do not all connect at once. */
    static final long STAGGER_NANOS = 200_000;

    private final Timeline timeline;
    private final List<NodeLink> links;
    private final Recorder recorder;
    private final int clients;
    private boolean stopped;

    ClosedLoop(Timeline timeline, List<NodeLink> links, Recorder recorder, int clients) {

        this.timeline = timeline;
        this.links = List.copyOf(links);
        this.recorder = recorder;
        this.clients = clients;
    }

    @Override
    public void start() {
        long now = timeline.nanos();
        for (int client = 0; client < clients; client++) {
            NodeLink nodeLink = links.get(client % links.size());
            timeline.at(now + client * STAGGER_NANOS, () -> next(nodeLink));
        }
    }

    @Override
    public void stop() {
        stopped = true;
    }

    @Override
    public long unsent() {
        return 0;
    }

    private void next(NodeLink nodeLink) {
        if (stopped) {
            return;
        }
        long start = timeline.nanos();
        recorder.sent(1);
        nodeLink.send(transactionOutcome -> {
            long now = timeline.nanos();
            recorder.ended(start, now, transactionOutcome);
            if (transactionOutcome instanceof TransactionOutcome.Final) {
                next(nodeLink);
            } else {
                timeline.at(now + RETRY_DELAY_NANOS, () -> next(nodeLink));
            }
        });
    }
}
