package io.quorate.apps.abci.rpc;

import io.quorate.network.limits.WorkerPool;
import io.quorate.protocol.limits.Capacity;
import io.quorate.protocol.limits.Lease;
import io.quorate.protocol.limits.Limit;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.Rate;
import io.quorate.protocol.limits.Resource;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.limits.Scheduler;
import io.quorate.protocol.limits.Slice;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * The RPC's threads, which callers get in fair turns. Requests are limited when they arrive, so the rest of one that
 * has begun is never dropped. Each request and each WebSocket has at most one task in the queue. Thread-safe.
 */
final class CometWorkers implements AutoCloseable {
    static final int MAX_REQUESTS = 2_000;

    private static final int THREADS = 3;
    private static final long ANSWER_BYTES = 64L << 20;

    /** Short answers are still given while long ones have all the room. */
    private static final int FREE_BYTES = 4_096;

    /** A call does not begin later than this, when its caller has probably given up. */
    private static final Duration MAX_DELAY = Duration.ofSeconds(30);

    private final Capacity requests = shared(MAX_REQUESTS);
    private final Capacity answers = shared(ANSWER_BYTES);
    private final Capacity unlimited = new Capacity(Limit.NONE);
    private final Rate time;
    private final Scheduler<Slice> queue;
    private final WorkerPool pool;

    CometWorkers(LimitTree limits) {
        time = limits.rate(Resource.CALL_TIME);
        queue = new Scheduler<>(time::waitNanos);
        pool = new WorkerPool("abci-call", THREADS, queue);
    }

    /** These leases cannot be evicted, so one network gets only a third. */
    static Capacity shared(long amount) {
        return new Capacity(Limit.ofCallers(amount).and(ResourceScope.Level.NETWORK, amount / 3));
    }

    /** Empty if too many requests are pending. */
    Optional<Ticket> admit(ResourceScope scope) {
        return requests.reserve(scope, 1).map(Ticket::new);
    }

    /** Callers on this machine have no limit on their processor time. */
    void execute(ResourceScope scope, Runnable task) {
        Slice whole = () -> {
            if (scope.isReserved()) {
                task.run();
            } else {
                time.run(scope, task);
            }
            return () -> {};
        };
        queue.add(new Scheduler.Task<>(scope, unlimited, 1, whole, () -> {}));
    }

    @Override
    public void close() {
        pool.close();
    }

    /** What one request holds until its answer is sent. It runs the request's work. */
    final class Ticket implements Executor {
        private final Lease slot;
        private final Lease memory;
        private final long arrival = time.nanos();

        private Ticket(Lease slot) {
            this.slot = slot;
            this.memory = answers.open(slot.scope(), FREE_BYTES);
        }

        ResourceScope scope() {
            return slot.scope();
        }

        boolean isLate() {
            return time.nanos() - arrival > MAX_DELAY.toNanos();
        }

        /** Counts the memory of an answer, or throws a {@link CometException}. */
        void hold(int bytes) {
            if (!memory.tryReserve(bytes)) {
                throw CometException.unavailable(
                        "the call has been carried out, but there is no memory for its answer: ask again later");
            }
        }

        @Override
        public void execute(Runnable task) {
            CometWorkers.this.execute(scope(), task);
        }

        void release() {
            memory.close();
            slot.close();
        }
    }
}
