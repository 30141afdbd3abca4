package io.quorate.client;

import io.quorate.api.http.HttpRoute;
import java.time.Duration;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.nio.ClientHttp1IOEventHandler;
import org.apache.hc.core5.http.impl.nio.ClientHttp1StreamDuplexerFactory;
import org.apache.hc.core5.http.protocol.HttpProcessorBuilder;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.reactor.ConnectionInitiator;
import org.apache.hc.core5.reactor.DefaultConnectingIOReactor;
import org.apache.hc.core5.reactor.IOReactorConfig;
import org.apache.hc.core5.reactor.IOReactorStatus;

/**
 * The daemon threads that all clients of a process share: one for sockets, one for timeouts, and a few that look up
 * host names. They begin with the first request, and end once no endpoint is open and no request is pending. Thread-safe.
 */
final class ClientThreads {
    private static final int LOOKUP_THREADS = 4;

    /** With the default size, a connection takes 100 KB of heap. */
    private static final int BUFFER_BYTES = 4_096;

    /** A lookup cannot be interrupted, so its thread may outlast this. */
    private static final long STOP_MILLIS = 1_000;

    // The class guards these three.
    private static Optional<ClientThreads> running = Optional.empty();
    private static int endpoints;
    private static int requests;

    private final Queue<Thread> threads = new ConcurrentLinkedQueue<>();
    private final ScheduledThreadPoolExecutor timer = startTimer();
    private final ExecutorService lookups = startLookups();
    private final DefaultConnectingIOReactor reactor = startReactor();

    static {
        try {
            Runtime.getRuntime().addShutdownHook(new Thread(ClientThreads::stopIfIdle, "quorate-client-exit"));
        } catch (IllegalStateException e) {
            // The first call comes from a shutdown hook. That only delays the exit.
        }
    }

    private ClientThreads() {}

    static synchronized void openEndpoint() {
        endpoints++;
    }

    /** If this was the last user of the threads, waits until they have ended. */
    static void closeEndpoint() {
        Optional<ClientThreads> stopped;
        synchronized (ClientThreads.class) {
            stopped = --endpoints == 0 ? stopIfIdle() : Optional.empty();
        }
        stopped.ifPresent(ClientThreads::awaitEnd);
    }

    /** Returns threads that run at least until the matching call of {@link #endRequest}. */
    static synchronized ClientThreads beginRequest() {
        if (running.isEmpty() || running.get().reactor.getStatus() != IOReactorStatus.ACTIVE) {
            running.ifPresent(ClientThreads::stop);
            running = Optional.of(new ClientThreads());
        }
        requests++;
        return running.orElseThrow();
    }

    static synchronized void endRequest() {
        if (--requests == 0 && endpoints == 0) {
            stopIfIdle();
        }
    }

    /** Runs a task that does not block after a delay. */
    static void after(Duration delay, Runnable task) {
        var _ = beginRequest().schedule(delay, () -> {
            endRequest();
            task.run();
        });
    }

    Future<?> schedule(Duration delay, Runnable task) {
        return timer.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
    }

    ConnectionInitiator reactor() {
        return reactor;
    }

    Executor lookups() {
        return lookups;
    }

    /**
     * At its exit, Java waits 0.3 s for a thread that is in a selector. Other shutdown hooks may still make calls, so
     * threads that are in use stay, and a later request starts new ones.
     */
    private static synchronized Optional<ClientThreads> stopIfIdle() {
        if (requests > 0) {
            return Optional.empty();
        }
        Optional<ClientThreads> stopped = running;
        running = Optional.empty();
        stopped.ifPresent(ClientThreads::stop);
        return stopped;
    }

    /** The timer still runs what it has, so that pending requests end. */
    private void stop() {
        reactor.initiateShutdown();
        timer.shutdown();
        lookups.shutdown();
    }

    private void awaitEnd() {
        try {
            for (Thread thread : threads) {
                thread.join(STOP_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private DefaultConnectingIOReactor startReactor() {
        ClientHttp1StreamDuplexerFactory http = new ClientHttp1StreamDuplexerFactory(
                HttpProcessorBuilder.create().build(),
                Http1Config.copy(HttpRoute.LIMITS).setBufferSize(BUFFER_BYTES).build(),
                null,
                RoundTrip::keepsAlive,
                null,
                null,
                null);
        DefaultConnectingIOReactor started = new DefaultConnectingIOReactor(
                (session, attachment) -> new ClientHttp1IOEventHandler(http.create(session)),
                IOReactorConfig.custom().setIoThreadCount(1).setTcpNoDelay(true).build(),
                daemons("quorate-client-Selector"),
                null,
                null,
                null,
                session -> session.close(CloseMode.GRACEFUL));
        started.start();
        return started;
    }

    private ScheduledThreadPoolExecutor startTimer() {
        ScheduledThreadPoolExecutor started = new ScheduledThreadPoolExecutor(1, daemons("quorate-client-timer"));
        started.setRemoveOnCancelPolicy(true);
        return started;
    }

    /** The queue holds at most one task of each endpoint. */
    private ExecutorService startLookups() {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                LOOKUP_THREADS,
                LOOKUP_THREADS,
                1,
                TimeUnit.MINUTES,
                new LinkedBlockingQueue<>(),
                daemons("quorate-client-lookup"));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    private ThreadFactory daemons(String name) {
        return task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            threads.removeIf(earlier -> earlier.getState() == Thread.State.TERMINATED);
            threads.add(thread);
            return thread;
        };
    }
}
