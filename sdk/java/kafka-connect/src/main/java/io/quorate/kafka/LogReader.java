package io.quorate.kafka;

import io.quorate.sdk.GapException;
import io.quorate.sdk.LogConsumer;
import io.quorate.sdk.ProvenEntry;
import io.quorate.sdk.QuorateException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.function.Function;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Follows one log until it is interrupted or cannot go on. It proves the next page while the worker writes the last one. */
record LogReader(
        String log,
        LogConsumer consumer,
        Function<ProvenEntry, SourceRecord> mapping,
        boolean skipsUnreadable,
        BlockingQueue<Page> pages)
        implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(LogReader.class);
    private static final Duration WAIT = Duration.ofMinutes(1);
    private static final Duration PAUSE = Duration.ofSeconds(2);

    /** @param end why nothing follows these records */
    record Page(List<SourceRecord> records, Optional<Throwable> end) {}

    @Override
    public void run() {
        try {
            Page page;
            do {
                page = next();
                pages.put(page);
            } while (page.end().isEmpty());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Page next() throws InterruptedException {
        List<SourceRecord> records = new ArrayList<>();
        try {
            for (ProvenEntry entry : consumer.poll(WAIT)) {
                if (entry.isReadable()) {
                    records.add(mapping.apply(entry));
                    continue;
                }
                String problem =
                        "entry " + entry.index() + " of " + log + ", by " + entry.member() + ", cannot be decrypted";
                if (!skipsUnreadable) {
                    throw new ConnectException(problem + ". To go on without it, " + resumeAt(entry.position()));
                }
                LOG.warn("{}. It is skipped", problem);
            }
        } catch (QuorateException e) {
            if (!ConnectorSettings.isOutage(e)) {
                return new Page(records, Optional.of(new ConnectException(explain(e), e)));
            }
            LOG.warn("{} cannot be read now: {}", log, e.getMessage());
            Thread.sleep(PAUSE);
        } catch (RuntimeException | Error e) {
            // Otherwise this thread would end, and the task would look healthy.
            return new Page(records, Optional.of(e));
        }
        return new Page(records, Optional.empty());
    }

    private String explain(QuorateException failure) {
        if (failure instanceof GapException gap) {
            return "entries " + gap.firstMissing() + " to " + (gap.oldest() - 1) + " of " + log
                    + " were deleted before they were read. To go on without them, " + resumeAt(gap.end());
        }
        if (failure.reason() == QuorateException.Reason.HISTORY_CHANGED) {
            return "the history of " + log + " has changed: " + failure.getMessage()
                    + ". To go on if a restarted chain has all entries that the topic has, "
                    + resumeAt(consumer.position().toString().replaceFirst("^\\p{XDigit}{64}:", ""))
                    + ". Otherwise compare the topic with the log, and set the position to the last index that they share";
        }
        return log + " cannot be read: " + failure.getMessage();
    }

    private String resumeAt(Object position) {
        return "stop the connector and PATCH its offsets with {\"offsets\": [{\"partition\": {\"log\": \"" + log
                + "\"}, \"offset\": {\"position\": \"" + position + "\"}}]}";
    }
}
