package io.quorate.node.runtime.clients;

import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.ingress.Verified;
import io.quorate.protocol.scheduling.Inbox;
import io.quorate.protocol.types.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.IntSupplier;

/**
 * Gives the replica the transactions of clients, and under load collects them first (consensus.md, Forwarding). Each input costs
 * a step here, and a message, a hand-over to a verifier and a step at every peer, however few transactions it has. Thread-safe.
 */
public final class ClientBatches {
    /** How long the first transaction of a batch waits. */
    public static final Duration DELAY = Duration.ofMillis(4);

    /** With fewer pending transactions, few others would join a batch, and a write is so short that its client would notice the wait. */
    static final int MIN_PENDING = 32;

    private final Inbox inbox;
    private final Executor delayed;
    private final IntSupplier pending;

    // guarded by this
    private final List<Verified<Transaction>> batch = new ArrayList<>();
    private final List<Runnable> refusals = new ArrayList<>();
    private boolean isScheduled;

    /**
     * Begins with an empty batch.
     *
     * @param delayed runs a task after {@link #DELAY}
     * @param pending returns the number of transactions in the mempool
     */
    public ClientBatches(Inbox inbox, Executor delayed, IntSupplier pending) {
        this.inbox = inbox;
        this.delayed = delayed;
        this.pending = pending;
    }

    /**
     * Adds transactions, which stay together and in their order.
     *
     * @param refuse runs if the inbox has no room for them, on any thread, and must not block
     */
    synchronized void add(List<Verified<Transaction>> group, Runnable refuse) {
        if (batch.size() + group.size() > Inbox.BULK_PER_STEP) {
            flush();
        }
        batch.addAll(group);
        refusals.add(refuse);
        if (pending.getAsInt() < MIN_PENDING) {
            flush();
        } else if (!isScheduled) {
            isScheduled = true;
            delayed.execute(this::onDelayOver);
        }
    }

    private synchronized void onDelayOver() {
        isScheduled = false;
        flush();
    }

    private void flush() {
        List<Verified<Transaction>> all = List.copyOf(batch);
        List<Runnable> unlessTaken = List.copyOf(refusals);
        batch.clear();
        refusals.clear();
        if (!all.isEmpty() && !inbox.submit(new Input.Submitted(all))) {
            unlessTaken.forEach(Runnable::run);
        }
    }
}
