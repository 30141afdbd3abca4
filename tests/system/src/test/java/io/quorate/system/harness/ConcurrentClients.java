package io.quorate.system.harness;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs each client on a thread of its own, and passes its failure on to the thread that waits for it. */
public final class ConcurrentClients implements AutoCloseable {
    /** Only a client that is stuck takes this long. */
    private static final int TIMEOUT_MINUTES = 10;

    public interface Client {
        void run() throws Exception;
    }

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Queue<Future<?>> running = new ConcurrentLinkedQueue<>();

    public void start(Client client) {
        running.add(threads.submit(() -> {
            client.run();
            return null;
        }));
    }

    /** Fails if a client has failed, and waits for none. */
    void checkEnded() throws InterruptedException {
        for (Future<?> client : running) {
            if (client.isDone()) {
                await(client);
            }
        }
    }

    /** Waits until all clients have ended, and fails if one has failed. */
    public void awaitAll() throws InterruptedException {
        checkEnded();
        while (!running.isEmpty()) {
            await(running.remove());
        }
    }

    private static void await(Future<?> client) throws InterruptedException {
        try {
            client.get(TIMEOUT_MINUTES, TimeUnit.MINUTES);
        } catch (ExecutionException e) {
            throw new AssertionError(e.getCause().getMessage(), e.getCause());
        } catch (TimeoutException e) {
            throw new AssertionError("a client has not finished within " + TIMEOUT_MINUTES + " minutes", e);
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
