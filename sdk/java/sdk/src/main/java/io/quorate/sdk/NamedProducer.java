package io.quorate.sdk;

import io.quorate.apps.log.client.LogProducer;
import io.quorate.apps.log.client.NewEntry;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Appends numbered entries to a log, so that a program can resume after a restart: it opens the producer again, and goes on after {@link
 * #lastSequence}. Opening it makes the appends of any earlier process fail with the code {@code PRODUCER_FENCED}. After a failed append, it takes no
 * further entry until it is opened again. Its entries keep their order among themselves, and do not wait for other appends to the log.
 * Otherwise its appends behave like those of {@link Log}. Thread-safe.
 */
public final class NamedProducer {
    private final Log log;
    private final LogProducer producer;
    private final String lane;

    /** Numbers the repetitions. It stays behind the chain's producer, so a node looks their entries up and appends none. */
    private final LogProducer repeater;

    private final String repeatLane;
    private final long openedAt;

    NamedProducer(Log log, LogProducer producer, Supplier<String> lanes) {
        this.log = log;
        this.producer = producer;
        this.lane = lanes.get();
        this.repeater = producer.rewound();
        this.repeatLane = lanes.get();
        this.openedAt = producer.lastAppended();
    }

    /** The number of the last entry that is proven to be in the log; 0 if there is none. */
    public long lastSequence() {
        return producer.lastAppended();
    }

    /**
     * Appends an entry.
     *
     * @param sequence above all earlier numbers. It may leave some out, so an offset or a row's id can serve
     * @throws IllegalArgumentException if it is not
     */
    public CompletableFuture<Appended> append(long sequence, Event event) {
        return add(lane, producer, sequence, event);
    }

    /**
     * Proves that the log already has an entry under a number, and appends nothing. A program that reads its input again can thus check that it
     * is the same input. The future fails with the reason {@code ID_CONFLICT} if the entry with that number has other content, and with the code
     * {@code SEQUENCE_USED} if the number was left out or its entry is deleted.
     *
     * @param sequence at most the last number when the producer was opened, and above those of all earlier repetitions
     * @throws IllegalArgumentException if it is not
     */
    public CompletableFuture<Appended> repeat(long sequence, Event event) {
        if (sequence > openedAt) {
            throw new IllegalArgumentException("the producer " + producer.name() + " was opened at the number "
                    + openedAt + ", so it cannot repeat " + sequence);
        }
        return add(repeatLane, repeater, sequence, event);
    }

    private CompletableFuture<Appended> add(String via, LogProducer numbering, long sequence, Event event) {
        NewEntry entry = event.unnumbered();
        return log.add(
                via,
                () -> {
                    if (numbering.isRetired()) {
                        throw new QuorateException(
                                FailureFacts.of(
                                                QuorateException.Reason.REJECTED,
                                                "an append of the producer " + producer.name()
                                                        + " has failed: open it again, and go on after its last number")
                                        .lasting(),
                                false,
                                null);
                    }
                    return numbering.number(entry, sequence);
                },
                entry);
    }
}
