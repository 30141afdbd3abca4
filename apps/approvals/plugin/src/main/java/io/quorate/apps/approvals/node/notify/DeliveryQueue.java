package io.quorate.apps.approvals.node.notify;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The undelivered messages of one receiver, and the outcome of the last attempts (notifications.md, Delivery). Times
 * are arguments, in milliseconds. Not thread-safe.
 */
final class DeliveryQueue {
    static final int CAPACITY = 200;
    static final Duration MAX_AGE = Duration.ofDays(3);

    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(10);

    /** A message as it is sent at every attempt. */
    record Entry(String id, String origin, long queuedMillis, String body) {}

    /** The attempts that have failed since the last success. */
    private record Outage(long sinceMillis, String reason, Duration pause) {}

    private final List<Entry> entries = new ArrayList<>();
    private Optional<Outage> outage = Optional.empty();
    private long delivered;
    private long dropped;

    void add(Entry entry) {
        entries.add(entry);
        List<Entry> excess = FairEviction.excess(entries, CAPACITY, Entry::origin);
        entries.removeAll(excess);
        dropped += excess.size();
    }

    List<Entry> entries() {
        return List.copyOf(entries);
    }

    /** Drops the messages that are too old, and returns the one to send. */
    Optional<Entry> next(long nowMillis) {
        int before = entries.size();
        entries.removeIf(entry -> nowMillis - entry.queuedMillis() > MAX_AGE.toMillis());
        dropped += before - entries.size();
        return entries.stream().findFirst();
    }

    void delivered(Entry entry) {
        entries.remove(entry);
        outage = Optional.empty();
        delivered++;
    }

    /** Returns how long to wait before the next attempt. */
    Duration failed(Entry entry, String reason, long nowMillis) {
        // A filter at the receiver may refuse one signer's text for ever. The sort is stable, so each origin keeps its
        // order.
        entries.sort(Comparator.comparing(other -> other.origin().equals(entry.origin())));
        Duration doubled = outage.map(last -> last.pause().multipliedBy(2)).orElse(FIRST_PAUSE);
        Duration pause = doubled.compareTo(LONGEST_PAUSE) < 0 ? doubled : LONGEST_PAUSE;
        outage = Optional.of(new Outage(outage.map(Outage::sinceMillis).orElse(nowMillis), reason, pause));
        return pause;
    }

    ReceiverStatus status(String name, long nowMillis) {
        return new ReceiverStatus(
                name,
                entries.size(),
                delivered,
                dropped,
                outage.map(found -> new ReceiverStatus.Failing(
                        found.reason(), Duration.ofMillis(Math.max(0, nowMillis - found.sinceMillis())))));
    }
}
