package io.quorate.kafka;

import io.quorate.sdk.Log;
import io.quorate.sdk.Quorate;
import io.quorate.sdk.QuorateException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.sink.ErrantRecordReporter;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Appends the records of its partitions. It never waits for the chain, so the consumer stays in its group through any outage. */
@SuppressWarnings({"NullAway.Init", "HashKeys"}) // Connect calls start first; the operator chooses the partitions
public final class QuorateSinkTask extends SinkTask {
    private static final Logger LOG = LoggerFactory.getLogger(QuorateSinkTask.class);

    /** Above this, the consumer is paused. It is half of the client's buffer, which may also hold records of revoked partitions. */
    private static final long MAX_UNPROVEN_BYTES = 16 << 20;

    /** How soon Connect calls again while records are unproven. */
    private static final long TICK_MILLIS = 20;

    private record BadRecord(TopicPartition partition, SinkRecord record, DataException why) {}

    private final Map<TopicPartition, PartitionWriter> writers = new HashMap<>();
    private final ExecutorService openers = Executors.newVirtualThreadPerTaskExecutor();
    private Optional<Quorate> client = Optional.empty();
    private Log log;
    private String connector;
    private boolean toleratesErrors;
    private boolean isPaused;

    /** Those that fail the task, once the records before them are proven. An operator who skips one thus skips nothing else. */
    private final Map<TopicPartition, BadRecord> fatal = new HashMap<>();

    /** Connect creates tasks by reflection. */
    public QuorateSinkTask() {}

    @Override
    public String version() {
        return ConnectorSettings.VERSION;
    }

    @Override
    public void start(Map<String, String> values) {
        ConnectorSettings settings = new ConnectorSettings(QuorateSinkConnector.definition(), values);
        Quorate quorate = settings.connect();
        client = Optional.of(quorate);
        log = quorate.log(settings.getString(QuorateSinkConnector.LOG)).ifExists();
        connector = String.valueOf(values.get("name"));
        toleratesErrors = settings.toleratesErrors();
    }

    /** Connect does not close a partition for which it has nothing to commit. */
    @Override
    public void open(Collection<TopicPartition> partitions) {
        close(partitions);
    }

    /** Whatever still arrives in the log is found there by the next owner. */
    @Override
    public void close(Collection<TopicPartition> partitions) {
        partitions.forEach(writers::remove);
        partitions.forEach(fatal::remove);
    }

    @Override
    public void put(Collection<SinkRecord> records) {
        records.forEach(this::take);
        writers.values().forEach(PartitionWriter::advance);
        for (BadRecord bad : fatal.values()) {
            if (writerOf(bad.partition()).bytes() == 0) {
                throw new DataException(
                        describe(bad) + ". To go on without it, stop the connector and set this partition's offset to "
                                + (bad.record().originalKafkaOffset() + 1) + ", or set errors.tolerance to all",
                        bad.why());
            }
        }
        long unproven =
                writers.values().stream().mapToLong(PartitionWriter::bytes).sum();
        boolean wasPaused = isPaused;
        isPaused = unproven > MAX_UNPROVEN_BYTES;
        if (isPaused) {
            context.pause(context.assignment().toArray(TopicPartition[]::new));
        } else if (wasPaused) {
            context.resume(context.assignment().toArray(TopicPartition[]::new));
        }
        if (unproven > 0) {
            context.timeout(TICK_MILLIS);
        }
    }

    private void take(SinkRecord record) {
        TopicPartition partition = new TopicPartition(record.originalTopic(), record.originalKafkaPartition());
        if (fatal.containsKey(partition)) {
            return;
        }
        try {
            writerOf(partition).add(record.originalKafkaOffset(), RecordMapping.toEntry(record));
        } catch (DataException e) {
            BadRecord bad = new BadRecord(partition, record, e);
            if (!toleratesErrors) {
                fatal.put(partition, bad);
                return;
            }
            ErrantRecordReporter reporter = context.errantRecordReporter();
            if (reporter == null) {
                LOG.warn("{}. It is skipped", describe(bad));
            } else {
                var _ = reporter.report(record, e); // Connect awaits the report before it commits
            }
        }
    }

    private static String describe(BadRecord bad) {
        return "offset " + bad.record().originalKafkaOffset() + " of " + bad.partition()
                + " cannot be appended, because " + bad.why().getMessage();
    }

    private PartitionWriter writerOf(TopicPartition partition) {
        return writers.computeIfAbsent(
                partition,
                _ -> new PartitionWriter(
                        partition, () -> openers.submit(() -> PartitionProducer.open(log, connector, partition))));
    }

    @Override
    public Map<TopicPartition, OffsetAndMetadata> preCommit(Map<TopicPartition, OffsetAndMetadata> consumed) {
        Map<TopicPartition, OffsetAndMetadata> proven = new HashMap<>();
        consumed.forEach((partition, next) -> {
            BadRecord bad = fatal.get(partition);
            long end = bad == null ? next.offset() : bad.record().originalKafkaOffset();
            proven.put(
                    partition,
                    new OffsetAndMetadata(Math.min(
                            next.offset(), writerOf(partition).unproven().orElse(end))));
        });
        return proven;
    }

    @Override
    public void stop() {
        openers.shutdownNow();
        try {
            client.ifPresent(quorate -> quorate.close(Duration.ZERO));
        } catch (QuorateException e) {
            LOG.debug("the next task takes over the records that are not proven", e);
        }
    }
}
