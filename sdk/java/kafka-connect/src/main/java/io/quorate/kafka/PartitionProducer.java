package io.quorate.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.sdk.Event;
import io.quorate.sdk.Log;
import io.quorate.sdk.NamedProducer;
import io.quorate.sdk.QuorateException;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.Future;
import org.apache.kafka.common.TopicPartition;

/** The named producer with which a connector appends one partition. */
record PartitionProducer(NamedProducer producer, long openedAt) implements PartitionWriter.Session {
    private static final int MAX_NAME_LENGTH = 256;

    /** A node that has never answered fails a call at once, which must not make a busy loop. */
    private static final Duration PAUSE = Duration.ofSeconds(2);

    static PartitionWriter.Session open(Log log, String connector, TopicPartition partition)
            throws InterruptedException {
        try {
            NamedProducer producer = log.producer(name(log.name(), connector, partition));
            return new PartitionProducer(producer, producer.lastSequence());
        } catch (QuorateException e) {
            if (ConnectorSettings.isOutage(e)) {
                Thread.sleep(PAUSE);
            }
            throw e;
        }
    }

    /** The chain knows a partition's progress by this name, so it must not change. All members see it, even that of a private log. */
    static String name(String log, String connector, TopicPartition partition) {
        String plain = connector + "." + partition.topic() + "." + partition.partition();
        return connector.matches("[A-Za-z0-9_-]+") && plain.length() <= MAX_NAME_LENGTH && !log.contains("/+")
                ? plain
                : UUID.nameUUIDFromBytes((connector + "/" + partition.topic()).getBytes(UTF_8)) + "."
                        + partition.partition();
    }

    @Override
    public Future<?> send(long sequence, Event event) {
        return sequence <= openedAt ? producer.repeat(sequence, event) : producer.append(sequence, event);
    }
}
