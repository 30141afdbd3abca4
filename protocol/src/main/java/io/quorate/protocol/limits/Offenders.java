package io.quorate.protocol.limits;

import java.time.Duration;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/**
 * Remembers which members have exceeded their share of this node, or committed a fault, in the last minute. No node
 * bans a member by itself, so the operators need these names in order to act (network.md, Defence). Thread-safe.
 */
public final class Offenders {
    /** How long an event is reported. */
    public static final Duration WINDOW = Duration.ofMinutes(1);

    /** What a member exceeds if its calls take far longer than their work. No node can throttle it by itself. */
    public static final String EXECUTION_TIME = "execution_time";

    /**
     * Only a member's own behaviour exceeds these. Other limits are also reached when this node or a link is slow, or
     * others send much.
     */
    private static final Set<Resource> REPORTED = EnumSet.of(
            Resource.PEER_READ_TIME,
            Resource.PEER_FRAMES,
            Resource.PEER_RECORDS,
            Resource.VERIFY_TIME,
            Resource.ADMISSION_TIME);

    /** Beyond this number of different events, the one that was seen first is forgotten. */
    private static final int MAX_EVENTS = 4_096;

    /**
     * A member's recent events.
     *
     * @param exceeded the labels of the resources whose share it exceeded
     * @param faults the labels of its nodes' faults
     */
    public record Offender(String member, SortedSet<String> exceeded, SortedSet<String> faults) {}

    private record Event(String member, boolean fault, String label) implements Comparable<Event> {
        private static final Comparator<Event> ORDER =
                Comparator.comparing(Event::member).thenComparing(Event::fault).thenComparing(Event::label);

        @Override
        public int compareTo(Event other) {
            return ORDER.compare(this, other);
        }
    }

    private final LongSupplier nanos;
    private final Map<Event, Long> lastSeen = new LinkedHashMap<>();

    Offenders(LongSupplier nanos) {
        this.nanos = nanos;
    }

    void exceeded(Resource resource, ResourceScope scope) {
        if (REPORTED.contains(resource)) {
            scope.memberName().ifPresent(member -> add(new Event(member, false, resource.label())));
        }
    }

    void executedSlowly(String member) {
        add(new Event(member, false, EXECUTION_TIME));
    }

    /** Records that the transactions of a member keep exceeding its allowance for gossip. */
    public void flooded(String member) {
        add(new Event(member, false, "gossip"));
    }

    /** Records a fault of one of a member's nodes. */
    public void faulted(String member, String fault) {
        add(new Event(member, true, fault));
    }

    private synchronized void add(Event event) {
        lastSeen.put(event, nanos.getAsLong());
        if (lastSeen.size() > MAX_EVENTS) {
            lastSeen.remove(lastSeen.keySet().iterator().next());
        }
    }

    /** The members with events in the last {@link #WINDOW}, ordered by name. */
    public synchronized List<Offender> recent() {
        long now = nanos.getAsLong();
        lastSeen.values().removeIf(time -> now - time > WINDOW.toNanos());
        Map<String, Offender> byName = new TreeMap<>();
        for (Event event : lastSeen.keySet()) {
            Offender offender = byName.computeIfAbsent(
                    event.member(), name -> new Offender(name, new TreeSet<>(), new TreeSet<>()));
            (event.fault() ? offender.faults() : offender.exceeded()).add(event.label());
        }
        return List.copyOf(byName.values());
    }
}
