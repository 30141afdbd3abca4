package io.quorate.client;

import io.quorate.api.http.HttpRoute;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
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
 * host names. Thread-safe.
 */
final class ClientThreads {
    private static final int LOOKUP_THREADS = 4;

    /** With the default size, a connection takes 100 KB of heap. */
    private static final int BUFFER_BYTES = 4_096;

    static final ScheduledExecutorService TIMER = timer();
    static final Executor LOOKUPS = lookups();

    private static Optional<DefaultConnectingIOReactor> reactor = Optional.empty();
    private static int requests;

    static {
        try {
            Runtime.getRuntime().addShutdownHook(new Thread(ClientThreads::stopIfIdle, "quorate-client-exit"));
        } catch (IllegalStateException e) {
            // The first call comes from a shutdown hook. That only delays the exit.
        }
    }

    private ClientThreads() {}

    /** Returns the reactor, which runs at least until the matching call of {@link #endRequest}. */
    static synchronized ConnectionInitiator beginRequest() {
        if (reactor.isEmpty() || reactor.get().getStatus() != IOReactorStatus.ACTIVE) {
            reactor = Optional.of(startReactor());
        }
        requests++;
        return reactor.orElseThrow();
    }

    static synchronized void endRequest() {
        requests--;
    }

    /**
     * At its exit, Java waits 0.3 s for a thread that is in a selector. Other shutdown hooks may still make calls, so
     * a reactor that is in use stays, and a later request starts a new one.
     */
    private static synchronized void stopIfIdle() {
        if (requests == 0) {
            reactor.ifPresent(DefaultConnectingIOReactor::initiateShutdown);
            reactor = Optional.empty();
        }
    }

    private static DefaultConnectingIOReactor startReactor() {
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

    private static ScheduledExecutorService timer() {
        ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, daemons("quorate-client-timer"));
        timer.setRemoveOnCancelPolicy(true);
        return timer;
    }

    /** The queue holds at most one task of each endpoint. */
    private static Executor lookups() {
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

    private static ThreadFactory daemons(String name) {
        return task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        };
    }
}
