package io.quorate.node.runtime.core;

import io.quorate.protocol.replica.Replica;
import io.quorate.protocol.scheduling.Inbox;
import io.quorate.protocol.types.BlockTime;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The single thread that owns the replica. It alternates between a step for consensus inputs and due timers, and
 * a step for bulk inputs. Each step syncs the journal, usually once, and then sends its messages. So a vote waits for
 * at most one bulk step, whose size the {@link Inbox} bounds.
 *
 * <p>An exception from a step is fatal: the thread ends, sends nothing more, and passes the exception to {@code
 * onFatal}.
 */
public final class ReplicaThread {

    private static final long PUBLISH_NANOS = 20_000_000;
    private static final long MAX_WAIT_NANOS = 1_000_000_000;

    private final Replica replica;
    private final Published published;
    private final Inbox inbox;
    private final TimerQueue timers;
    private final LongSupplier wallMillis;
    private final Consumer<Throwable> onFatal;
    private final Runnable onEpoch;
    private final Thread thread;
    private volatile boolean stopping;
    private volatile boolean parked;
    private long publishedNanos;
    private boolean unpublished;

    public ReplicaThread(
            Replica replica,
            Published published,
            Inbox inbox,
            TimerQueue timers,
            LongSupplier wallMillis,
            Runnable onEpoch,
            Consumer<Throwable> onFatal) {
        this.replica = replica;
        this.published = published;
        this.inbox = inbox;
        this.timers = timers;
        this.wallMillis = wallMillis;
        this.onEpoch = onEpoch;
        this.onFatal = onFatal;
        published.update(replica);
        this.thread = new Thread(this::run, "replica");
        thread.setUncaughtExceptionHandler((t, e) -> onFatal.accept(e));
    }

    public void start() {
        inbox.onUrgent(this::wake);
        thread.start();
    }

    private void run() {
        try {
            replica.start(now());
            publishPosition();
            publish();
            while (!stopping) {
                boolean busy = !inbox.isEmpty() || timers.nanosToNext(MAX_WAIT_NANOS) == 0;
                if (busy) {
                    replica.step(now(), inputs -> inbox.takeStep(timers::takeDue, replica::longStepNanos, inputs));
                    publishPosition();
                }
                unpublished |= busy;
                long due = unpublished ? publishedNanos + PUBLISH_NANOS - System.nanoTime() : MAX_WAIT_NANOS;
                if (due <= 0) {
                    publish();
                } else if (!busy) {
                    await(Math.min(due, timers.nanosToNext(MAX_WAIT_NANOS)));
                }
            }
            publish(); // for the report of the transactions that the stop drops
        } catch (Throwable e) {
            // Whatever the cause, the node must stop rather than continue in an unknown state.
            onFatal.accept(e);
        }
    }

    /** Waits for an urgent input until the timeout. May return early. */
    private void await(long nanos) {
        parked = true;
        // The inbox is checked after the field is set, so that no input that arrives in between is missed.
        if (inbox.isEmpty() && !stopping) {
            LockSupport.parkNanos(this, nanos);
        }
        parked = false;
    }

    private void wake() {
        if (parked) {
            LockSupport.unpark(thread);
        }
    }

    private void publishPosition() {
        if (published.updatePosition(replica)) {
            onEpoch.run();
        }
    }

    private void publish() {
        published.update(replica);
        publishedNanos = System.nanoTime();
        unpublished = false;
    }

    private BlockTime now() {
        return new BlockTime(wallMillis.getAsLong());
    }

    /** Stops after the current step, so that its changes are persisted and its messages sent. */
    public void stop() throws InterruptedException {
        stopping = true;
        wake();
        if (Thread.currentThread() != thread) {
            thread.join(5_000);
        }
    }
}
