package io.quorate.apps.approvals.node.notify;

import io.quorate.apps.approvals.node.notify.DeliveryFailure.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/**
 * The undelivered messages of one receiver, and when to send which (notifications.md, Delivery). A failure of the
 * receiver pauses the whole queue. A message that it rejects again is only set aside, until the next round in which
 * all such messages are tried in their order. Times are arguments, in milliseconds. Not thread-safe.
 */
final class DeliveryQueue {
    static final int CAPACITY = 200;
    static final Duration MAX_AGE = Duration.ofDays(3);

    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(10);

    /** A message as it is sent at every attempt. */
    record Entry(String id, String origin, long queuedMillis, String body) {}

    /** The attempts that have failed since the receiver last had accepted all that it was sent. */
    private record Outage(long sinceMillis, String reason) {}

    private record Round(long dueMillis, Duration pause) {
        Duration left(long nowMillis) {
            long left = dueMillis - nowMillis;
            // More than the pause is left only if the clock has been set back.
            return left < 0 || left > pause.toMillis() ? Duration.ZERO : Duration.ofMillis(left);
        }
    }

    private final BiConsumer<Entry, String> onDrop;
    private final List<Entry> entries = new ArrayList<>();

    /** The ids of the entries that have been rejected, and of those among them that wait for the next round. */
    private final Set<String> rejected = new HashSet<>();

    private final Set<String> setAside = new HashSet<>();
    private Round round = new Round(0, Duration.ZERO);
    private Optional<Outage> outage = Optional.empty();
    private Duration pause = Duration.ZERO;
    private boolean throttled;
    private boolean disabled;
    private boolean acceptsOthers;
    private long delivered;
    private long dropped;

    /** @param onDrop is told of each message that is given up, and why */
    DeliveryQueue(BiConsumer<Entry, String> onDrop) {
        this.onDrop = onDrop;
    }

    void add(Entry entry) {
        // If the receiver has recovered meanwhile, this finds that out before the new message overtakes.
        entries.stream()
                .filter(other -> other.origin().equals(entry.origin()))
                .findFirst()
                .ifPresent(oldest -> setAside.remove(oldest.id()));
        entries.add(entry);
        drop(FairEviction.excess(entries, CAPACITY, Entry::origin), "the queue is full");
    }

    private void drop(List<Entry> lost, String reason) {
        for (Entry entry : lost) {
            remove(entry);
            dropped++;
            onDrop.accept(entry, reason);
        }
    }

    private void remove(Entry entry) {
        entries.remove(entry);
        setAside.remove(entry.id());
        if (rejected.remove(entry.id()) && rejected.isEmpty()) {
            round = new Round(0, Duration.ZERO);
            if (acceptsOthers) {
                outage = Optional.empty();
            }
        }
    }

    List<Entry> entries() {
        return List.copyOf(entries);
    }

    /** Drops the messages that are too old, and returns the one to send now. */
    Optional<Entry> next(long nowMillis) {
        drop(
                entries.stream()
                        .filter(entry -> nowMillis - entry.queuedMillis() > MAX_AGE.toMillis())
                        .toList(),
                "it was not accepted in three days");
        if (disabled) {
            return Optional.empty();
        }
        // A round begins only when nothing else is left, because one that is slow would otherwise never end.
        if (setAside.size() == entries.size() && round.left(nowMillis).isZero()) {
            setAside.clear();
        }
        return entries.stream().filter(entry -> !setAside.contains(entry.id())).findFirst();
    }

    /** The time until the messages that are set aside are due; empty if there are none. */
    Optional<Duration> untilRound(long nowMillis) {
        return disabled || setAside.isEmpty() ? Optional.empty() : Optional.of(round.left(nowMillis));
    }

    /** Returns how long to wait before the next attempt. */
    Duration delivered(Entry entry) {
        if (rejected.contains(entry.id())) {
            setAside.clear();
        }
        remove(entry);
        delivered++;
        acceptsOthers = true;
        pause = Duration.ZERO;
        if (rejected.isEmpty()) {
            outage = Optional.empty();
        }
        throttled &= entries.size() > setAside.size();
        return throttled ? FIRST_PAUSE : Duration.ZERO;
    }

    /** Returns how long to wait before the next attempt, whichever message that has. */
    Duration failed(Entry entry, DeliveryFailure failure, long nowMillis) {
        outage = Optional.of(new Outage(outage.map(Outage::sinceMillis).orElse(nowMillis), failure.reason()));
        throttled |= failure.kind() == Kind.OVERLOADED;
        disabled = failure.kind() == Kind.GONE;
        if (disabled) {
            acceptsOthers = false;
            return Duration.ZERO;
        }
        Duration wait = failure.kind() == Kind.REJECTED ? reject(entry, nowMillis) : backOff(entry);
        return wait.compareTo(failure.retryAfter()) > 0 ? wait : failure.retryAfter();
    }

    private Duration reject(Entry entry, long nowMillis) {
        if (!entries.contains(entry)) {
            return FIRST_PAUSE; // dropped during the attempt
        }
        if (rejected.add(entry.id())) {
            acceptsOthers = false;
            return FIRST_PAUSE; // a single error changes no order
        }
        if (round.left(nowMillis).isZero()) {
            Duration longer = doubled(round.pause());
            round = new Round(nowMillis + longer.toMillis(), longer);
        }
        setAside.add(entry.id());
        return Duration.ZERO;
    }

    private Duration backOff(Entry entry) {
        // A filter at the receiver may cut the connection for one signer's text. The sort is stable, so each origin
        // keeps its order.
        entries.sort(Comparator.comparing(other -> other.origin().equals(entry.origin())));
        acceptsOthers = false;
        pause = doubled(pause);
        return pause;
    }

    private static Duration doubled(Duration last) {
        Duration doubled = last.isZero() ? FIRST_PAUSE : last.multipliedBy(2);
        return doubled.compareTo(LONGEST_PAUSE) < 0 ? doubled : LONGEST_PAUSE;
    }

    /** Sends nothing until {@link #retryAll}, as after the status 410. */
    void disable(long nowMillis) {
        disabled = true;
        outage = Optional.of(new Outage(nowMillis, "it answered with HTTP status 410"));
    }

    /** The operator has changed something, so every message deserves another attempt. */
    void retryAll() {
        if (disabled && rejected.isEmpty()) {
            outage = Optional.empty();
        }
        disabled = false;
        setAside.clear();
    }

    ReceiverStatus status(String name, long nowMillis) {
        return new ReceiverStatus(
                name,
                entries.size(),
                delivered,
                dropped,
                outage.map(found -> new ReceiverStatus.Failing(
                        found.reason() + detail(),
                        Duration.ofMillis(Math.max(0, nowMillis - found.sinceMillis())),
                        disabled)));
    }

    private String detail() {
        if (disabled) {
            return "; it is disabled";
        }
        return acceptsOthers
                ? entries.stream()
                        .map(Entry::id)
                        .filter(rejected::contains)
                        .limit(1)
                        .collect(Collectors.joining("", "; it accepts other messages, but not ", ""))
                : "";
    }
}
