package io.quorate.cli.bench;

import io.quorate.protocol.types.Transaction;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.function.Supplier;

/**
 * A queue of transactions signed in advance on a separate thread. Taking a transaction never waits for that thread: if
 * the queue is empty, the caller signs one itself. Thread-safe.
 */
final class PresignedTransactions implements Supplier<Transaction>, AutoCloseable {
    private static final long REFILL_MILLIS = 10;

    private final Supplier<Transaction> source;
    private final BlockingQueue<Transaction> ready;
    private final Thread signer;

    private PresignedTransactions(Supplier<Transaction> source, int capacity) {
        this.source = source;
        this.ready = new ArrayBlockingQueue<>(capacity);
        this.signer = new Thread(this::fill, "bench-signer");
        signer.setDaemon(true);
    }

    /** Fills the queue, then starts the thread that keeps it full. */
    static PresignedTransactions start(Supplier<Transaction> source, int capacity) {
        PresignedTransactions queue = new PresignedTransactions(source, capacity);
        for (int i = 0; i < capacity; i++) {
            queue.ready.add(source.get());
        }
        queue.signer.start();
        return queue;
    }

    private void fill() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                // Not a blocking put: each transaction that is taken would wake this thread.
                while (ready.remainingCapacity() > 0 && !Thread.currentThread().isInterrupted()) {
                    ready.add(source.get());
                }
                Thread.sleep(REFILL_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public Transaction get() {
        Transaction next = ready.poll();
        return next == null ? source.get() : next;
    }

    @Override
    public void close() {
        signer.interrupt();
    }
}
