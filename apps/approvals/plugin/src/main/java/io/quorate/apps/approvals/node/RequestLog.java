package io.quorate.apps.approvals.node;

import io.quorate.api.text.Quoted;
import io.quorate.apps.approvals.client.AttemptSummary;
import io.quorate.node.log.LogRateLimit;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs each request or amendment whenever it begins to wait for this node's member, and once more after each start of
 * the node (approvers.md, Requests that wait). Not thread-safe.
 */
final class RequestLog {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.requests");
    private static final String LIST = "quorate approval list --waiting";
    private static final int MAX_PEOPLE = 5;
    private static final Duration REPEAT = Duration.ofMinutes(10);

    private final LogRateLimit warnings;

    /** Each signer of a pinned policy has their own limit, so that one cannot use up the lines of the others. */
    private final LogRateLimit signers;

    private Set<String> known = Set.of();

    RequestLog(LongSupplier nanoClock) {
        this.signers = new LogRateLimit(nanoClock);
        this.warnings = new LogRateLimit(1, REPEAT, nanoClock);
    }

    /** Logs the attempts that did not wait at the previous call. */
    void report(WaitingRequests waiting) {
        signers.summarize(LIST + " shows them", LOG::warn);
        for (WaitingRequests.Request request : waiting.requests()) {
            AttemptSummary attempt = request.attempt();
            String signer = Quoted.of(attempt.signer()) + " under policy " + attempt.policy();
            if (!known.contains(describe(attempt)) && signers.tryLog("a request of " + signer + " began to wait")) {
                write(request);
            }
        }
        known = waiting.requests().stream()
                .map(request -> describe(request.attempt()))
                .collect(Collectors.toSet());
        if (!waiting.complete() && warnings.tryLog("incomplete")) {
            LOG.warn(
                    "a signer of a pinned policy has too many open attempts to examine them all, so some that wait may be missing from the log and the metrics: {} shows the others",
                    LIST);
        }
        if (!waiting.unknownPins().isEmpty() && warnings.tryLog("unknown")) {
            LOG.warn(
                    "the chain has no policy {}: publish it, or correct the setting policies",
                    String.join(" and no policy ", waiting.unknownPins()));
        }
    }

    private static String describe(AttemptSummary attempt) {
        return (attempt.amendment() ? "amendment " : "request ") + Quoted.of(attempt.name()) + " (attempt "
                + attempt.attempt() + ") of policy " + attempt.policy();
    }

    /** The commands do not contain the name, because somebody may paste them into a shell. */
    private static void write(WaitingRequests.Request request) {
        LOG.info(
                "{} waits for a vote of {}, until {}: open the dashboard, or run {} and then quorate approve or quorate reject",
                describe(request.attempt()),
                names(request.people()),
                Instant.ofEpochMilli(request.attempt().deadlineMillis().millis()),
                LIST);
    }

    private static String names(List<String> people) {
        String first = people.stream().limit(MAX_PEOPLE).map(Quoted::of).collect(Collectors.joining(", "));
        return people.size() > MAX_PEOPLE ? first + " and " + (people.size() - MAX_PEOPLE) + " more" : first;
    }
}
