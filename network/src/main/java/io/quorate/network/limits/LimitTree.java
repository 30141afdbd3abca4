package io.quorate.network.limits;

import io.quorate.network.limits.ResourceScope.Level;
import io.quorate.network.memory.MemoryBudget;
import io.quorate.network.transport.Clocks;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The limits of one node: what each scope uses of each {@link Resource}. Thread-safe. */
public final class LimitTree {
    private final Clocks clocks;
    private final MemoryBudget memory;
    private final Offenders offenders;
    private final Map<Resource, Capacity> capacities = new ConcurrentHashMap<>();
    private final Map<Resource, Rate> rates = new ConcurrentHashMap<>();
    private final Map<Counted, LongAdder> exceeded = new ConcurrentHashMap<>();

    private record Counted(Resource resource, Level branch) {}

    /** A tree whose queues have their full size. */
    public LimitTree(Clocks clocks) {
        this(clocks, MemoryBudget.FULL_QUEUES);
    }

    public LimitTree(Clocks clocks, MemoryBudget memory) {
        this.clocks = clocks;
        this.memory = memory;
        this.offenders = new Offenders(clocks.nanos());
    }

    /** The members that have recently exceeded their share or committed a fault. */
    public Offenders offenders() {
        return offenders;
    }

    /** The budget from which the limits in bytes follow. */
    public MemoryBudget memory() {
        return memory;
    }

    /** A resource that is held. */
    public Capacity capacity(Resource resource) {
        return capacities.computeIfAbsent(resource, first -> new Capacity(resource.limit(memory), counter(resource)));
    }

    /** Sets the numbers of a resource that is held. Call this before its first use. */
    public Capacity capacity(Resource resource, Limit limit) {
        Capacity capacity = new Capacity(limit, counter(resource));
        capacities.put(resource, capacity);
        return capacity;
    }

    /** A resource that is spent. */
    public Rate rate(Resource resource) {
        return rates.computeIfAbsent(resource, first -> new Rate(resource.limit(), clocks, counter(resource)));
    }

    private Consumer<ResourceScope> counter(Resource resource) {
        return scope -> {
            exceeded.computeIfAbsent(new Counted(resource, scope.branch()), first -> new LongAdder())
                    .increment();
            offenders.exceeded(resource, scope);
        };
    }

    /** How often scopes of one branch were refused, paused or evicted for a resource. */
    public record Exceeded(Resource resource, Level branch, long times) {}

    /** The counts so far, without those that are zero. */
    public Stream<Exceeded> exceeded() {
        return exceeded.entrySet().stream()
                .map(entry -> new Exceeded(
                        entry.getKey().resource(),
                        entry.getKey().branch(),
                        entry.getValue().sum()));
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
