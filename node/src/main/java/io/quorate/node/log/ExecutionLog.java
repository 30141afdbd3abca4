package io.quorate.node.log;

import io.quorate.node.health.ExecutionMonitor;
import io.quorate.node.health.ExecutionMonitor.Notice;
import io.quorate.node.health.Finding;
import io.quorate.node.health.FindingCode;
import io.quorate.node.health.NodeHealth;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Logs what the {@link ExecutionMonitor} finds: a stuck execution once a minute with its stack, and an incident once. Not
 * thread-safe.
 */
public final class ExecutionLog {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.module");

    /** The innermost frames show the loop. */
    private static final int MAX_FRAMES = 20;

    private final LogRateLimit repeats;
    private List<Notice> last = List.of();

    public ExecutionLog(LongSupplier nanos) {
        this.repeats = new LogRateLimit(1, Duration.ofMinutes(1), nanos);
    }

    /** Logs what has changed since the last call. The text about a stuck execution changes with its age. */
    public void report(List<Notice> notices) {
        for (Notice notice : notices) {
            if (!last.contains(notice) && repeats.tryLog(notice.subject())) {
                Finding found = notice.finding();
                LOG.atLevel(found.code() == FindingCode.STUCK ? Level.ERROR : Level.WARN)
                        .log(
                                "{}{}{}",
                                found.text(),
                                found.remedy().map(NodeHealth.ADVICE::concat).orElse(""),
                                notice.thread().map(ExecutionLog::stack).orElse(""));
            }
        }
        last = notices;
    }

    private static String stack(Thread thread) {
        return Arrays.stream(thread.getStackTrace())
                .limit(MAX_FRAMES)
                .map(StackTraceElement::toString)
                .collect(Collectors.joining(" < ", "; stack: ", ""));
    }
}
