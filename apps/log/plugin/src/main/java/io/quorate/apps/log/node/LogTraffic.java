package io.quorate.apps.log.node;

import io.quorate.modules.log.LogNames;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/**
 * Counts the entries that pass through this node, and chooses the logs that have metrics (monitor.md, Metrics of each log). Each
 * kind of log has its own places, so that the logs of other members cannot displace those of this node's. Thread-safe.
 */
final class LogTraffic {
    /** How many logs of each kind are shown. */
    static final int PLACES = 128;

    /** A log that is in use keeps its place, or callers could make Prometheus store new series at every scrape. */
    static final Duration IDLE_TIME = Duration.ofHours(1);

    /** The label of the counts of all logs without a place. No log has this name. */
    static final String REST = "other";

    private final Places own = new Places();
    private final Places shared = new Places();
    private final Places foreign = new Places();
    private final Counts rest = new Counts();
    private volatile Optional<String> ownPrefix = Optional.empty();

    void appended(String log, long entries) {
        if (entries > 0) {
            placesOf(log).take(log).appended.add(entries);
        }
    }

    /** A read without entries takes no place, because it may name a log that does not exist. */
    void read(String log, long entries) {
        if (entries > 0) {
            placesOf(log).take(log).read.add(entries);
        }
    }

    long appendedTo(String label) {
        return countsOf(label).map(counts -> counts.appended.sum()).orElse(0L);
    }

    long readFrom(String label) {
        return countsOf(label).map(counts -> counts.read.sum()).orElse(0L);
    }

    private Optional<Counts> countsOf(String label) {
        return label.equals(REST)
                ? Optional.of(rest)
                : Optional.ofNullable(placesOf(label).used.get(label));
    }

    private Places placesOf(String log) {
        if (LogNames.isShared(log)) {
            return shared;
        }
        return ownPrefix.filter(log::startsWith).isPresent() ? own : foreign;
    }

    /**
     * Frees the places of idle logs where none is left, and returns the logs to show. Only one thread at a time may call it.
     *
     * @param member that of this node
     * @param unused logs for the places that no log in use has taken, in the order of preference
     */
    Set<String> choose(Optional<String> member, Collection<String> unused, long nowNanos) {
        ownPrefix = member.map(name -> name + "/");
        Set<String> shown = new TreeSet<>();
        List<Places> kinds = List.of(own, shared, foreign);
        kinds.forEach(Places::handOver);
        for (Places kind : kinds) {
            kind.freeIdle(nowNanos);
            Stream.concat(kind.names().stream(), unused.stream().filter(log -> placesOf(log) == kind))
                    .distinct()
                    .limit(PLACES)
                    .forEach(shown::add);
        }
        return shown;
    }

    /** The logs of one kind that are in use. */
    private final class Places {
        private final Map<String, Counts> used = new ConcurrentHashMap<>();

        Counts take(String log) {
            Counts known = used.get(log);
            return known != null ? known : admit(log, new Counts());
        }

        private synchronized Counts admit(String log, Counts counts) {
            return used.size() < PLACES ? used.computeIfAbsent(log, _ -> counts) : used.getOrDefault(log, rest);
        }

        synchronized List<String> names() {
            return new ArrayList<>(used.keySet());
        }

        /** A log changes its kind when the node learns its member. */
        void handOver() {
            new TreeMap<>(used).forEach((log, counts) -> {
                if (placesOf(log) != this) {
                    used.remove(log);
                    var _ = placesOf(log).admit(log, counts);
                }
            });
        }

        void freeIdle(long nowNanos) {
            used.values().forEach(counts -> counts.observe(nowNanos));
            if (used.size() >= PLACES) {
                used.values().removeIf(counts -> counts.isIdle(nowNanos));
            }
        }
    }

    /** Only the thread that chooses looks at the clock, and at the fields that are not final. */
    private static final class Counts {
        final LongAdder appended = new LongAdder();
        final LongAdder read = new LongAdder();
        private long observed = -1;
        private long usedNanos;

        void observe(long nowNanos) {
            long total = appended.sum() + read.sum();
            if (total != observed) {
                observed = total;
                usedNanos = nowNanos;
            }
        }

        boolean isIdle(long nowNanos) {
            return observed >= 0 && nowNanos - usedNanos >= IDLE_TIME.toNanos();
        }
    }
}
