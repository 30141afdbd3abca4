package io.quorate.cli.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;

/** A simulated node that ends every transaction after a virtual time. */
final class VirtualLink implements NodeLink {
    private final Timeline timeline;
    private final int connections;
    private final LongUnaryOperator finalAt;

    private final List<Long> times = new ArrayList<>();
    private TransactionOutcome transactionOutcome = new TransactionOutcome.Final();
    private int busy;

    /**
     * Creates a link.
     *
     * @param finalAt maps the time of sending to the time at which the transaction ends
     */
    VirtualLink(Timeline timeline, int connections, LongUnaryOperator finalAt) {
        this.timeline = timeline;
        this.connections = connections;
        this.finalAt = finalAt;
    }

    VirtualLink endingWith(TransactionOutcome other) {
        transactionOutcome = other;
        return this;
    }

    @Override
    public boolean free() {
        return busy < connections;
    }

    @Override
    public void send(Consumer<TransactionOutcome> ended) {
        busy++;
        times.add(timeline.nanos());
        timeline.at(finalAt.applyAsLong(timeline.nanos()), () -> {
            busy--;
            ended.accept(transactionOutcome);
        });
    }

    List<Long> times() {
        return times;
    }

    int transactions() {
        return times.size();
    }
}
