package io.quorate.node.rpc;

import io.quorate.node.transport.Origin;
import io.quorate.node.transport.WorkBudget;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;

/** Runs calls on the workers. Calls of clients that have exceeded their {@link WorkBudget} are delayed. */
public final class ThrottledCalls {
    /** A delayed call outlives its connection, so the connection limit does not bound their number. */
    private static final int MAX_DELAYED = 1_024;

    /** A caller would not wait longer, and its call would waste a slot. */
    private static final Duration MAX_DELAY = Duration.ofSeconds(30);

    private final Workers workers;
    private final WorkBudget budget;
    private final Semaphore localSlots = new Semaphore(MAX_DELAYED);
    private final Semaphore remoteSlots = new Semaphore(MAX_DELAYED);

    /** Creates a throttle that charges calls to this budget. */
    public ThrottledCalls(Workers workers, WorkBudget budget) {
        this.workers = workers;
        this.budget = budget;
    }

    /**
     * Queues a call.
     *
     * @param refuse runs instead of the call if the queue is full, too many calls are delayed, or the delay would be long
     */
    public void run(Origin from, Runnable call, Runnable refuse) {
        // Rejections are charged too, since a client can cause any number of them.
        run(budget.nanos() + MAX_DELAY.toNanos(), from, call, () -> budget.run(from, 1, refuse));
    }

    private void run(long deadline, Origin from, Runnable call, Runnable refuse) {
        // Checked by the worker, not when queued: earlier calls of the client may have used up its budget meanwhile.
        workers.run(
                from,
                () -> {
                    long wait = budget.waitNanos(from);
                    if (wait > 0) {
                        retry(deadline, Duration.ofNanos(wait), from, call, refuse);
                        return;
                    }
                    budget.run(from, 1, call);
                },
                refuse);
    }

    private void retry(long deadline, Duration wait, Origin from, Runnable call, Runnable refuse) {
        Semaphore slots = from.equals(Origin.LOOPBACK) ? localSlots : remoteSlots;
        if (deadline - budget.nanos() < wait.toNanos() || !slots.tryAcquire()) {
            refuse.run();
            return;
        }
        try {
            var unused = workers.after(wait, () -> {
                slots.release();
                run(deadline, from, call, refuse);
            });
        } catch (RejectedExecutionException e) {
            refuse.run(); // the server is closing
        }
    }
}
