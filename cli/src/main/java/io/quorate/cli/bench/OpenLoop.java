package io.quorate.cli.bench;

import java.util.List;

/**
 * Load at a fixed rate, independent of how fast the network is. The rate rises at the start (see {@link SendSchedule}),
 * and the nodes take turns. While no link is free, due transactions wait. Their latency counts from the scheduled time,
 * which avoids coordinated omission.
 */
final class OpenLoop implements LoadGenerator {

    private final Timeline timeline;
    private final List<NodeLink> links;
    private final Recorder recorder;
    private final long rampUp;
    private final double perSecond;

    private SendSchedule sendSchedule;
    private long sent;
    private int nextLink;
    private boolean timerSet;
    private boolean stopped;
    private long unsent;

    /**
     * Creates a load.
     *
     * @param rampUp time in nanoseconds until the rate is reached
     */
    OpenLoop(Timeline timeline, List<NodeLink> links, Recorder recorder, long rampUp, double perSecond) {

        this.timeline = timeline;
        this.links = List.copyOf(links);
        this.recorder = recorder;
        this.rampUp = rampUp;
        this.perSecond = perSecond;
        this.sendSchedule = new SendSchedule(0, rampUp, perSecond);
    }

    @Override
    public void start() {
        sendSchedule = new SendSchedule(timeline.nanos(), rampUp, perSecond);
        flush();
    }

    @Override
    public void stop() {
        if (!stopped) {
            long now = timeline.nanos();
            sendDue(now); // these wait only for the timer
            stopped = true;
            unsent = sendSchedule.dueBy(now) - sent;
        }
    }

    @Override
    public long unsent() {
        return unsent;
    }

    private void flush() {
        if (stopped || timerSet) {
            return;
        }
        long now = timeline.nanos();
        if (!sendDue(now)) {
            return; // the next link that becomes free calls flush again
        }
        timerSet = true;
        timeline.at(sendSchedule.intended(sent), () -> {
            timerSet = false;
            flush();
        });
    }

    /** Returns whether links were free for all transactions that are due. */
    private boolean sendDue(long now) {
        long due = sendSchedule.dueBy(now);
        while (sent < due) {
            int linkIndex = nextFree();
            if (linkIndex < 0) {
                return false;
            }
            nextLink = (linkIndex + 1) % links.size();
            send(links.get(linkIndex));
        }
        return true;
    }

    private int nextFree() {
        for (int i = 0; i < links.size(); i++) {
            int candidate = (nextLink + i) % links.size();
            if (links.get(candidate).free()) {
                return candidate;
            }
        }
        return -1;
    }

    private void send(NodeLink nodeLink) {
        long intended = sendSchedule.intended(sent++);
        recorder.sent(1);
        nodeLink.send(transactionOutcome -> {
            recorder.ended(intended, timeline.nanos(), transactionOutcome);
            flush();
        });
    }
}
