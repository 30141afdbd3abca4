package io.quorate.node.runtime.core;

import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.replica.Replica;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Message;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The single thread that owns the replica. In a loop it takes inputs and due timers, runs a step of the replica,
 * persists once for the whole batch, and then sends messages.
 *
 * <p>An exception from a step is fatal: the thread ends, sends nothing more, and passes the exception to {@code
 * onFatal}.
 */
public final class ReplicaThread {
    /**
     * Maximum number of inputs in one step, counting each transaction. More would delay the messages that
     * the first inputs cause.
     */
    private static final int MAX_BATCH = 512;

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
        thread.start();
    }

    private void run() {
        try {
            replica.start(now());
            publishPosition();
            publish();
            while (!stopping) {
                boolean busy = step();
                unpublished |= busy;
                long due = unpublished ? publishedNanos + PUBLISH_NANOS - System.nanoTime() : MAX_WAIT_NANOS;
                if (due <= 0) {
                    publish();
                } else if (!busy) {
                    inbox.await(Math.min(due, timers.nanosToNext(MAX_WAIT_NANOS)));
                }
            }
        } catch (Throwable e) {
            // Whatever the cause, the node must stop rather than continue in an unknown state.
            onFatal.accept(e);
        }
    }

    private boolean step() {
        // Timers that this step arms belong to the next one.
        long armed = timers.count();
        Timer timer = timers.poll(armed);
        Input input = inbox.poll();
        if (timer == null && input == null) {
            return false;
        }
        replica.step(now(), inputs -> feed(inputs, input, timer, armed));
        publishPosition();
        return true;
    }

    private void feed(Consumer<Input> inputs, @Nullable Input firstInput, @Nullable Timer firstTimer, long armed) {
        // Process inputs before timers: after a stall, a proposal that has arrived must not be nullified.
        int taken = 0;
        for (Input input = firstInput; input != null; input = taken < MAX_BATCH ? inbox.poll() : null) {
            taken += weight(input);
            inputs.accept(input);
        }
        for (Timer timer = firstTimer; timer != null; timer = timers.poll(armed)) {
            inputs.accept(new Input.Fired(timer));
        }
    }

    private static int weight(Input input) {
        if (input instanceof Input.Received received
                && received.message() instanceof Message.TransactionsMessage batch) {
            return Math.max(1, batch.transactions().size());
        }
        return input instanceof Input.Submitted submitted
                ? submitted.transactions().size()
                : 1;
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
        inbox.wake();
        if (Thread.currentThread() != thread) {
            thread.join(5_000);
        }
    }
}
