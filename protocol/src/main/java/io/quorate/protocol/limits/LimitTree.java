package io.quorate.protocol.limits;

import io.quorate.protocol.limits.ResourceScope.Level;
import io.quorate.protocol.port.ExecutionTimer;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** The limits of one node: what each scope uses of each {@link Resource}. Thread-safe. */
public final class LimitTree {
    private final WorkClocks clocks;
    private final NodeSize size;
    private final Offenders offenders;
    private final SlowCalls slowCalls;
    private final Function<Resource, Capacity> newCapacity;
    private final Function<Resource, Rate> newRate;
    private final Map<Resource, Capacity> capacities = Collections.synchronizedMap(new EnumMap<>(Resource.class));
    private final Map<Resource, Rate> rates = Collections.synchronizedMap(new EnumMap<>(Resource.class));

    // guarded by this
    @SuppressWarnings("HashKeys") // the keys consist of enums
    private final Map<Counted, Long> exceeded = new LinkedHashMap<>();

    private record Counted(Resource resource, Level branch) {}

    /** Creates the tree of a node of the default size. */
    public LimitTree(WorkClocks clocks) {
        this(clocks, NodeSize.DEFAULT);
    }

    public LimitTree(WorkClocks clocks, NodeSize size) {
        this.clocks = clocks;
        this.size = size;
        this.offenders = new Offenders(clocks.nanos());
        this.slowCalls = new SlowCalls(clocks, offenders);
        this.newCapacity = resource -> new Capacity(resource.limit(size), counter(resource));
        this.newRate = resource -> new Rate(resource.limit(size), clocks, counter(resource));
    }

    /** Reports the members whose calls take far longer than their work to {@link #offenders}. */
    public ExecutionTimer executionTimer() {
        return slowCalls;
    }

    /** The members that have recently exceeded their share or committed a fault. */
    public Offenders offenders() {
        return offenders;
    }

    /** Returns the resources from which the limits follow. */
    public NodeSize size() {
        return size;
    }

    /** Returns the time of the monotonic clock, in nanoseconds. */
    public long nanos() {
        return clocks.nanos().getAsLong();
    }

    /** A resource that is held. */
    public Capacity capacity(Resource resource) {
        return capacities.computeIfAbsent(resource, newCapacity);
    }

    /** Sets the numbers of a resource that is held. Call this before its first use. */
    public Capacity capacity(Resource resource, Limit limit) {
        Capacity capacity = new Capacity(limit, counter(resource));
        capacities.put(resource, capacity);
        return capacity;
    }

    /** A resource that is spent. */
    public Rate rate(Resource resource) {
        return rates.computeIfAbsent(resource, newRate);
    }

    private Consumer<ResourceScope> counter(Resource resource) {
        return scope -> {
            synchronized (this) {
                exceeded.merge(new Counted(resource, scope.branch()), 1L, Long::sum);
            }
            offenders.exceeded(resource, scope);
        };
    }

    /** How often scopes of one branch were refused, paused or evicted for a resource. */
    public record Exceeded(Resource resource, Level branch, long times) {}

    /** The counts so far, without those that are zero. */
    public synchronized Stream<Exceeded> exceeded() {
        return exceeded.entrySet().stream()
                .map(entry ->
                        new Exceeded(entry.getKey().resource(), entry.getKey().branch(), entry.getValue()))
                .toList()
                .stream();
    }

    /** Bytes of messages and requests that wait to be verified and used. */
    public long unverifiedBytes() {
        return Stream.of(
                        Resource.PARTIAL_MESSAGES,
                        Resource.CONSENSUS_QUEUE,
                        Resource.BULK_QUEUE,
                        Resource.TRANSACTION_QUEUE,
                        Resource.NEXT_EPOCH,
                        Resource.RPC_BUFFERS)
                .mapToLong(resource -> capacity(resource).used())
                .sum();
    }
}
