package io.quorate.storage.rocks;

import io.quorate.protocol.port.StorageException;
import io.quorate.storage.ClosedStoreException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;

/**
 * Runs one write at a time on its own thread, so that the caller can go on. The backlog is that one write: the next one
 * waits for it. After a write has failed, every later wait throws its exception.
 *
 * <p>One thread calls {@link #start}, {@link #afterWrite} and {@link #drain}. Any thread may call the other methods.
 */
public final class BackgroundWriter {
    private final ExecutorService thread = Executors.newSingleThreadExecutor(task -> {
        Thread writer = new Thread(task, "block-writer");
        writer.setDaemon(true);
        return writer;
    });
    private volatile CompletableFuture<Void> write = CompletableFuture.completedFuture(null);

    /** Completes when the write and the actions that follow it have run. */
    private CompletableFuture<Void> actions = write;

    BackgroundWriter() {}

    /**
     * Waits for the previous write, and starts this one.
     *
     * @throws StorageException if the previous write has failed
     */
    public void start(Runnable next) {
        drain();
        try {
            write = CompletableFuture.runAsync(next, thread);
        } catch (RejectedExecutionException _) {
            throw new ClosedStoreException();
        }
        actions = write;
    }

    /**
     * Runs an action after the current write and after the earlier actions, or at once if these are done. It never
     * runs if the write fails. Its own exception is thrown by the next {@link #drain}.
     */
    public void afterWrite(Runnable action) {
        actions = actions.thenRun(action);
    }

    /** Waits for the current write and for the actions that follow it. */
    public void drain() {
        join(actions);
    }

    /** Returns whether every write that was started is complete and readable. */
    public boolean isIdle() {
        CompletableFuture<Void> current = write;
        return current.isDone() && !current.isCompletedExceptionally();
    }

    /**
     * Waits until every write that was started is readable.
     *
     * @throws StorageException if one has failed
     */
    public void await() {
        join(write);
    }

    private static void join(CompletableFuture<Void> future) {
        try {
            future.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException failure ? failure : e;
        }
    }

    /** Refuses further writes, and waits for the current one, whether or not it succeeds. */
    void close() {
        thread.shutdown();
        write.exceptionally(failure -> null).join();
    }
}
