package io.quorate.sdk;

import io.quorate.apps.log.client.LogProducer;
import io.quorate.apps.log.client.NewEntry;
import java.util.concurrent.CompletableFuture;

/**
 * Appends numbered entries to a log, so that a program can resume after a restart: it opens the producer again, and goes on after {@link
 * #lastSequence}. Opening it makes the appends of any earlier process fail with the code {@code PRODUCER_FENCED}. After a failed append, it takes no
 * further entry until it is opened again. Otherwise its appends behave like those of {@link Log}. Thread-safe.
 */
public final class NamedProducer {
    private final Log log;
    private final LogProducer producer;

    NamedProducer(Log log, LogProducer producer) {
        this.log = log;
        this.producer = producer;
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
        NewEntry entry = event.unnumbered();
        return log.add(
                () -> {
                    if (producer.isRetired()) {
                        throw new QuorateException(
                                FailureFacts.of(
                                                QuorateException.Reason.REJECTED,
                                                "an append of the producer " + producer.name()
                                                        + " has failed: open it again, and go on after its last number")
                                        .lasting(),
                                false,
                                null);
                    }
                    return producer.number(entry, sequence);
                },
                entry);
    }
}
