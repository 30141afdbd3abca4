package io.quorate.kafka;

import io.quorate.kafka.LogReader.Page;
import io.quorate.sdk.Log;
import io.quorate.sdk.Quorate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;
import org.jspecify.annotations.Nullable;

/** Hands the pages of its logs to the worker. It holds at most one for each log. */
public final class QuorateSourceTask extends SourceTask {
    /** The worker can stop or pause the task only between two polls. */
    private static final Duration WAIT = Duration.ofMillis(200);

    private final BlockingQueue<Page> pages = new SynchronousQueue<>(true);
    private final ExecutorService readers = Executors.newVirtualThreadPerTaskExecutor();
    private final AtomicLong unwritten = new AtomicLong();
    private Optional<Quorate> client = Optional.empty();
    private Optional<Throwable> end = Optional.empty();

    /** Connect creates tasks by reflection. */
    public QuorateSourceTask() {}

    @Override
    public String version() {
        return ConnectorSettings.VERSION;
    }

    @Override
    public void start(Map<String, String> values) {
        ConnectorSettings settings = new ConnectorSettings(QuorateSourceConnector.definition(), values);
        Quorate quorate = settings.connect();
        client = Optional.of(quorate);
        boolean byKey = settings.getString(QuorateSourceConnector.ORDER).equals("key");
        List<String> logs = settings.getList(QuorateSourceConnector.LOGS);
        for (int at = 0; at < logs.size(); at++) {
            String name = logs.get(at);
            String topic = settings.getList(QuorateSourceConnector.TOPICS).get(at);
            Log log = quorate.log(name);
            Map<String, Object> offset = context.offsetStorageReader().offset(Map.of(QuorateSourceConnector.LOG, name));
            readers.execute(new LogReader(
                    name,
                    offset == null ? log.follow() : log.follow(QuorateSourceConnector.positionIn(offset)),
                    entry -> RecordMapping.toRecord(entry, name, topic, byKey),
                    settings.toleratesErrors(),
                    pages));
        }
    }

    @Override
    public @Nullable List<SourceRecord> poll() throws InterruptedException {
        if (end.isPresent()) {
            // A failure aborts the open transaction, and the position that its message names would skip those records.
            if (unwritten.get() <= 0) {
                throw new ConnectException(end.get().getMessage(), end.get());
            }
            Thread.sleep(WAIT);
            return null;
        }
        Page page = pages.poll(WAIT.toMillis(), TimeUnit.MILLISECONDS);
        if (page == null) {
            return null;
        }
        end = page.end();
        unwritten.addAndGet(page.records().size());
        return page.records().isEmpty() ? null : page.records();
    }

    @Override
    public void commitRecord(SourceRecord record, @Nullable RecordMetadata metadata) {
        unwritten.decrementAndGet();
    }

    @Override
    public void stop() {
        readers.shutdownNow();
        client.ifPresent(quorate -> quorate.close(Duration.ZERO));
    }
}
