package io.quorate.node.log;

import io.quorate.api.json.Json;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.health.Headroom;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes the lines of the access log on a thread of its own (access-log.md, Limits). Nobody waits for it: a line that
 * cannot be queued or written is counted, and a later line has the count. Thread-safe.
 */
public final class AccessLog implements AutoCloseable {
    /** The size of each of the ten files. */
    public static final long FILE_BYTES = 100_000_000;

    private static final Logger LOG = LoggerFactory.getLogger("quorate.rpc");
    private static final int QUEUED_LINES = 8_192;
    private static final int LINES_PER_STRANGER = 10;
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration WRITE_INTERVAL = Duration.ofMillis(100);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    private final RotatedFile file;
    private final InstantSource clock;
    private final BlockingQueue<ObjectNode> queue = new ArrayBlockingQueue<>(QUEUED_LINES);
    private final LogRateLimit eachStranger;
    private final LogRateLimit allStrangers;
    private final LogRateLimit reports;
    private final AtomicLong omitted = new AtomicLong();
    private final AtomicLong lost = new AtomicLong();
    private final CountDownLatch closing = new CountDownLatch(1);
    private final Thread writer =
            Thread.ofPlatform().daemon().name("access-log").unstarted(this::write);
    private volatile Instant lastLoss = Instant.MIN;

    private AccessLog(RotatedFile file, InstantSource clock, LongSupplier nanos) {
        this.file = file;
        this.clock = clock;
        this.eachStranger = new LogRateLimit(LINES_PER_STRANGER, MINUTE, nanos);
        this.allStrangers = new LogRateLimit(nanos);
        this.reports = new LogRateLimit(1, MINUTE, nanos);
    }

    /**
     * Creates the directory and the file if they are missing, and starts the thread.
     *
     * @throws io.quorate.node.errors.OperatorException if they cannot be written
     */
    public static AccessLog open(Path directory, long fileBytes, InstantSource clock, LongSupplier nanos) {
        AccessLog log = FileErrors.explain("cannot write to the directory of --access-log, " + directory, () -> {
            RotatedFile file = new RotatedFile(directory, "access.log", fileBytes);
            file.append(new byte[0]);
            return new AccessLog(file, clock, nanos);
        });
        log.writer.start();
        return log;
    }

    /** A new line with the present time, to be filled and added. */
    public ObjectNode line() {
        return Json.object()
                .put("time", clock.instant().truncatedTo(ChronoUnit.MILLIS).toString());
    }

    /** Queues a line, which the caller must not change any more. */
    public void add(ObjectNode line) {
        if (!queue.offer(line)) {
            lose(1);
        }
    }

    /** Whether a caller without a valid token may have a further line. If not, the line is counted as omitted. */
    public boolean admitsStranger(String who) {
        boolean admitted = eachStranger.tryLog(who) && allStrangers.tryLog("");
        if (!admitted) {
            omitted.incrementAndGet();
        }
        return admitted;
    }

    private void lose(long lines) {
        lost.addAndGet(lines);
        lastLoss = clock.instant();
    }

    private void write() {
        try {
            boolean isLast = false;
            while (!isLast) {
                isLast = closing.await(WRITE_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
                writeQueued(isLast);
            }
        } catch (InterruptedException e) {
            writer.interrupt();
        }
    }

    private void writeQueued(boolean isLast) {
        List<ObjectNode> lines = new ArrayList<>();
        int queued = queue.drainTo(lines);
        // Rationed, or strangers could fill the log with these counts.
        boolean reportsGap = omitted.get() + lost.get() > 0 && (isLast || reports.tryLog("gap"));
        long omittedLines = reportsGap ? omitted.getAndSet(0) : 0;
        long lostLines = reportsGap ? lost.getAndSet(0) : 0;
        if (reportsGap) {
            lines.add(line().put("outcome", "gap").put("omitted", omittedLines).put("lost", lostLines));
        }
        if (lines.isEmpty()) {
            return;
        }
        try {
            file.append(lines.stream()
                    .map(Json::printable)
                    .collect(Collectors.joining("\n", "", "\n"))
                    .getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            omitted.addAndGet(omittedLines);
            lose(queued + lostLines);
            if (reports.tryLog("failure")) {
                LOG.warn("cannot write the access log in {}: {}", file.directory(), FileErrors.reason(e));
            }
        }
    }

    /** It is low for an hour after a line was lost. */
    public Headroom headroom() {
        Instant last = lastLoss;
        boolean isLosing = last.isAfter(clock.instant().minus(Duration.ofHours(1)));
        return new Headroom(
                "access_log",
                isLosing ? 0 : 1,
                isLosing ? Headroom.Level.LOW : Headroom.Level.ENOUGH,
                isLosing
                        ? "the access log has lost lines, the last at " + last
                        : "the access log has lost no line in the last hour",
                "give the directory of --access-log more room, or a faster disk");
    }

    /** Writes what is queued, unless that takes more than two seconds. */
    @Override
    public void close() {
        closing.countDown();
        try {
            var _ = writer.join(CLOSE_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
