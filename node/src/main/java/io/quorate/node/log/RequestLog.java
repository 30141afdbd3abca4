package io.quorate.node.log;

import io.quorate.api.text.Quoted;
import io.quorate.node.health.WaitingRequests;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs each request once when it begins to wait for this node's member, and once more after each start of the node
 * (monitor.md, Requests that wait). Not thread-safe.
 */
public final class RequestLog {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.requests");
    private static final String LIST = "quorate decision list --waiting";
    private static final int MAX_INSTANCES = 5;
    private static final Duration REPEAT = Duration.ofMinutes(10);

    private final LongSupplier nanoClock;
    private final RepeatLimit<String> warnings;

    /** Each opening member has its own limit, so that one cannot use up the lines of the others. */
    private final Map<String, LogRateLimit> limits = new HashMap<>();

    private Set<String> knownTopics = Set.of();

    public RequestLog(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        this.warnings = new RepeatLimit<>(REPEAT, nanoClock);
    }

    /** Logs the requests that did not wait at the previous call. */
    public void report(WaitingRequests waiting) {
        limits.values().forEach(limit -> limit.suppressed().ifPresent(LOG::warn));
        for (WaitingRequests.Request request : waiting.requests()) {
            if (!knownTopics.contains(request.topic())
                    && limits.computeIfAbsent(request.opener(), this::newLimit).shouldWarn()) {
                write(request);
            }
        }
        knownTopics =
                waiting.requests().stream().map(WaitingRequests.Request::topic).collect(Collectors.toSet());
        if (!waiting.complete() && warnings.isDue("incomplete")) {
            LOG.warn("too many requests wait for this member to log and count them all; {} shows them", LIST);
        }
    }

    private LogRateLimit newLimit(String opener) {
        return new LogRateLimit("a request of member " + opener + " began to wait", LIST + " shows them", nanoClock);
    }

    /** The commands do not contain the topic, because somebody may paste them into a shell. */
    private static void write(WaitingRequests.Request request) {
        LOG.info(
                "request {} of member {} waits for a vote of {}, {}: open the dashboard, or run {} and then quorate"
                        + " approve or quorate reject",
                Quoted.of(request.topic()),
                request.opener(),
                names(request.instances()),
                request.deadline()
                        .map(end ->
                                "until " + Instant.ofEpochMilli(end.millis()).truncatedTo(ChronoUnit.SECONDS))
                        .orElse("without a deadline"),
                LIST);
    }

    private static String names(List<String> instances) {
        String first = instances.stream().limit(MAX_INSTANCES).collect(Collectors.joining(", "));
        return instances.size() > MAX_INSTANCES
                ? first + " and " + (instances.size() - MAX_INSTANCES) + " more"
                : first;
    }
}
