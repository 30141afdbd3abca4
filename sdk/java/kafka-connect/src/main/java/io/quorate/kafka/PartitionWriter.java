package io.quorate.kafka;

import io.quorate.kafka.RecordMapping.Content;
import io.quorate.sdk.Event;
import io.quorate.sdk.QuorateException;
import io.quorate.sdk.QuorateException.Reason;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings the records of one partition into the log, as a named producer whose numbers are the offsets plus one. It keeps each record until
 * that is proven. A record whose number the producer has used is compared with its entry, and never taken for granted. After an outage or a
 * fence it opens the producer again, which makes both like a restart. No method blocks. Not thread-safe.
 */
final class PartitionWriter {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionWriter.class);

    /** The objects of a record here and in the client. */
    private static final int OVERHEAD_BYTES = 500;

    /** An opened producer. */
    interface Session {
        /** The producer's last number when it was opened. */
        long openedAt();

        /** Appends an entry, or repeats it if its number is not above {@link #openedAt}. */
        Future<?> send(long sequence, Event event);
    }

    private record Item(long offset, Content content) {
        long sequence() {
            return offset + 1;
        }
    }

    private record Sent(Item item, Future<?> proof) {}

    private final TopicPartition partition;
    private final Supplier<Future<Session>> opener;
    private final Deque<Sent> sent = new ArrayDeque<>();
    private final Deque<Item> waiting = new ArrayDeque<>();
    private Optional<Future<Session>> session = Optional.empty();
    private long lastSent;
    private long bytes;

    PartitionWriter(TopicPartition partition, Supplier<Future<Session>> opener) {
        this.partition = partition;
        this.opener = opener;
    }

    void add(long offset, Content content) {
        waiting.add(new Item(offset, content));
        bytes += content.bytes() + OVERHEAD_BYTES;
    }

    /** The memory of the records that are not proven yet. */
    long bytes() {
        return bytes;
    }

    /** The lowest offset that is not proven yet. It is not the first one if the consumer has gone back. */
    OptionalLong unproven() {
        return Stream.concat(sent.stream().map(Sent::item), waiting.stream())
                .mapToLong(Item::offset)
                .min();
    }

    /**
     * Takes the outcomes that have arrived, and sends what can be sent.
     *
     * @throws ConnectException if the partition cannot go on
     */
    void advance() {
        while (!sent.isEmpty() && sent.getFirst().proof().state() == Future.State.SUCCESS) {
            bytes -= sent.removeFirst().item().content().bytes() + OVERHEAD_BYTES;
        }
        if (!sent.isEmpty() && sent.getFirst().proof().state() == Future.State.FAILED) {
            recover(sent.getFirst().item(), sent.getFirst().proof().exceptionNow());
        } else if (!waiting.isEmpty()) {
            Future<Session> opening = session.orElseGet(opener);
            session = Optional.of(opening);
            if (opening.state() == Future.State.FAILED) {
                recover(waiting.getFirst(), opening.exceptionNow());
            } else if (opening.isDone()) {
                send(opening.resultNow());
            }
        }
    }

    private void send(Session open) {
        while (!waiting.isEmpty()) {
            Item next = waiting.getFirst();
            boolean goesBack = next.sequence() <= lastSent;
            // Nothing new follows repetitions that may still turn out to be of another topic.
            boolean endsRepetitions = lastSent <= open.openedAt() && next.sequence() > open.openedAt();
            if ((goesBack || endsRepetitions) && !sent.isEmpty()) {
                return;
            }
            if (goesBack) {
                startOver();
                return;
            }
            try {
                sent.add(
                        new Sent(next, open.send(next.sequence(), next.content().event())));
            } catch (QuorateException e) {
                // The client's buffer is full, or an earlier append has failed, whose own future says why.
                if (e.reason() != Reason.TIMED_OUT && sent.isEmpty()) {
                    sent.add(new Sent(waiting.removeFirst(), CompletableFuture.failedFuture(e)));
                }
                return;
            }
            lastSent = waiting.removeFirst().sequence();
        }
    }

    private void recover(Item item, Throwable thrown) {
        if (!(thrown instanceof QuorateException failure)) {
            throw cannotAppend(item, thrown);
        }
        String code = failure.code().orElse("");
        boolean isTaken = failure.reason() == Reason.ID_CONFLICT || code.equals("SEQUENCE_USED");
        long openedAt = session.filter(open -> open.state() == Future.State.SUCCESS)
                .map(open -> open.resultNow().openedAt())
                .orElse(0L);
        if (isTaken && item.sequence() <= openedAt) {
            throw new ConnectException(
                    "this connector has appended " + partition + " up to offset " + (openedAt - 1)
                            + ", but the log has "
                            + (failure.reason() == Reason.ID_CONFLICT ? "another record" : "no record") + " for offset "
                            + item.offset()
                            + ". If the topic was created again or is of another Kafka cluster, copy it with a connector of another name."
                            + " If it is the same topic, and the log was trimmed or a converter or transform has changed, stop the"
                            + " connector and set this partition's offset to " + openedAt,
                    failure);
        }
        if (!isTaken && !code.equals("PRODUCER_FENCED") && !ConnectorSettings.isOutage(failure)) {
            throw cannotAppend(item, failure);
        }
        LOG.warn("{} begins again at offset {}: {}", partition, item.offset(), failure.getMessage());
        startOver();
    }

    private ConnectException cannotAppend(Item item, Throwable cause) {
        return new ConnectException(
                "offset " + item.offset() + " of " + partition + " cannot be appended: " + cause.getMessage(), cause);
    }

    private void startOver() {
        while (!sent.isEmpty()) {
            waiting.addFirst(sent.removeLast().item());
        }
        session = Optional.empty();
        lastSent = 0;
    }
}
