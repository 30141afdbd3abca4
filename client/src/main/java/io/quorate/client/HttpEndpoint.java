package io.quorate.client;

import io.quorate.api.http.HttpRoute;
import io.quorate.api.net.HostResolver;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.URI;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpTimeoutException;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedChannelException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ConnectionClosedException;
import org.apache.hc.core5.reactor.IOSession;
import org.apache.hc.core5.util.Timeout;

/**
 * Posts JSON to one HTTP or HTTPS URL, and keeps its connections open for later requests. Each pending request has a
 * connection, but no thread. A request is never sent twice. Thread-safe.
 *
 * <p>Uses Apache HttpCore, because the platform's HTTP client takes a third of a short command's time to start.
 */
final class HttpEndpoint {
    /** As many as a node accepts by default. Further idle connections are closed. */
    private static final int MAX_IDLE = 1_000;

    /** A router may silently drop an idle connection. */
    private static final Timeout IDLE_TIMEOUT = Timeout.ofSeconds(30);

    private final URI url;
    private final HttpRoute route;
    private final RpcConnection.Node node;
    private final int maxBytes;
    private final HttpDialer dialer;

    /** The connection that was used last comes first, so that those which the load does not need time out. */
    private final BlockingDeque<IOSession> idle = new LinkedBlockingDeque<>(MAX_IDLE);

    private final Set<Post> pending = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean closed = new AtomicBoolean();

    @SuppressWarnings("ArrayRecordComponent") // one caller reads it, and a copy may be megabytes
    record Response(int status, byte[] body) {}

    /**
     * Creates an endpoint. Sends nothing yet.
     *
     * @param maxBytes maximum length of a response body
     * @param environment has the variables that name a proxy
     */
    HttpEndpoint(RpcConnection.Node node, int maxBytes, Map<String, String> environment) {
        this(node, maxBytes, environment, HostResolver.SYSTEM);
    }

    HttpEndpoint(RpcConnection.Node node, int maxBytes, Map<String, String> environment, HostResolver resolver) {
        this.url = node.url();
        this.route = new HttpRoute(url, environment);
        this.node = node;
        this.maxBytes = maxBytes;
        this.dialer = new HttpDialer(node, route, through(), resolver);
        ClientThreads.openEndpoint();
    }

    URI url() {
        return url;
    }

    /** Names the outgoing proxy for a message; empty if the connection is direct. */
    Optional<String> proxy() {
        return route.proxy();
    }

    /** The end of a message about a failure that the outgoing proxy may have caused. */
    String through() {
        return proxy().map(name -> "; the connection goes through " + name).orElse("");
    }

    /**
     * Sends a request and reads the response. The future completes on a thread that must not block. It fails with a
     * {@link ConnectException} or an {@link HttpConnectTimeoutException} if nothing was sent, and with an
     * {@link HttpTimeoutException} if the response is not complete in time. Cancelling it closes the connection.
     *
     * @param query further parameters for the URL, each after an ampersand
     * @param limit overall timeout, which also ends an endless response
     * @param executor asks for the token if the request has had to wait for a connection
     */
    CompletableFuture<Response> post(byte[] json, String query, Duration limit, Executor executor) {
        if (closed.get()) {
            return CompletableFuture.failedFuture(new ClosedConnectionException());
        }
        if (limit.isZero()) {
            return CompletableFuture.failedFuture(new HttpConnectTimeoutException("deadline exceeded"));
        }
        return new Post(json, query, limit, executor).start();
    }

    private void release(IOSession connection) {
        connection.setSocketTimeout(IDLE_TIMEOUT);
        while (!idle.offerFirst(connection)) {
            Optional.ofNullable(idle.pollLast()).ifPresent(HttpDialer::close);
        }
        if (closed.get()) {
            closeIdle();
        }
    }

    /** Closes all connections. Pending and later requests fail with a {@link ClosedConnectionException}. */
    void close() {
        if (closed.compareAndSet(false, true)) {
            pending.forEach(Post::abort);
            closeIdle();
            ClientThreads.closeEndpoint();
        }
    }

    private void closeIdle() {
        for (IOSession connection = idle.pollFirst(); connection != null; connection = idle.pollFirst()) {
            HttpDialer.close(connection);
        }
    }

    private IOException afterSending(Throwable failure) {
        if (failure instanceof ConnectionClosedException
                || failure instanceof ClosedChannelException
                || failure instanceof CancelledKeyException) {
            return new EOFException("connection closed without a response" + through());
        }
        // A channel reports a broken pipe as a plain IOException, which callers would take for an invalid response.
        if (failure.getClass() == IOException.class) {
            return (IOException) new SocketException(failure.getMessage()).initCause(failure);
        }
        return failure instanceof IOException io ? io : new IOException("invalid HTTP response", failure);
    }

    /** One request, from the search for a connection to its response or timeout. */
    private final class Post {
        private final byte[] json;
        private final String query;
        private final Duration limit;
        private final long began = System.nanoTime();
        private final Executor executor;
        private final ClientThreads threads = ClientThreads.beginRequest();
        private final CompletableFuture<Response> outcome = new CompletableFuture<>();
        private Optional<RoundTrip> trip = Optional.empty();
        private Optional<IOSession> used = Optional.empty();
        private boolean expired;
        private volatile Optional<IOSession> reusable = Optional.empty();

        Post(byte[] json, String query, Duration limit, Executor executor) {
            this.json = json;
            this.query = query;
            this.limit = limit;
            this.executor = executor;
        }

        CompletableFuture<Response> start() {
            Future<?> timer = threads.schedule(limit, this::expire);
            pending.add(this);
            // A second future, so that the request has ended before the caller continues, and perhaps exits.
            CompletableFuture<Response> result = new CompletableFuture<>();
            var _ = outcome.whenComplete((response, failure) -> {
                timer.cancel(false);
                pending.remove(this);
                ClientThreads.endRequest();
                if (failure == null) {
                    reusable.ifPresent(HttpEndpoint.this::release);
                    result.complete(response);
                } else {
                    result.completeExceptionally(failure);
                }
            });
            var _ = result.whenComplete((response, failure) -> outcome.cancel(false));
            if (closed.get()) {
                abort();
                return result;
            }
            IOSession connection = idle.pollFirst();
            while (connection != null && !connection.isOpen()) {
                connection = idle.pollFirst();
            }
            if (connection == null) {
                connect();
            } else {
                send(connection, true);
            }
            return result;
        }

        private void connect() {
            CompletableFuture<IOSession> opening = dialer.open(threads);
            onFailure(() -> opening.cancel(false));
            var _ = opening.whenComplete((connection, failure) -> {
                if (failure != null) {
                    outcome.completeExceptionally(failure);
                    return;
                }
                // An interrupted caller never runs the task.
                onFailure(() -> HttpDialer.close(connection));
                try {
                    executor.execute(() -> send(connection, false));
                } catch (RejectedExecutionException e) {
                    outcome.completeExceptionally(e);
                }
            });
        }

        private void send(IOSession connection, boolean reused) {
            if (reused) {
                onFailure(() -> HttpDialer.close(connection));
            }
            try {
                connection.setSocketTimeout(Timeout.DISABLED);
                ClassicHttpRequest request = route.post(json);
                // rpc.md, Timeouts.
                long leftMillis =
                        Math.max(0, limit.minusNanos(System.nanoTime() - began).toMillis());
                request.setPath(request.getPath() + (url.getQuery() == null ? "?" : "&") + "timeoutMillis=" + leftMillis
                        + query);
                // Asked for after connecting: a node that has just restarted has written its new token by then.
                Optional<String> token = node.token().get();
                token.ifPresent(bearer -> request.setHeader("Authorization", "Bearer " + bearer));
                RoundTrip next = new RoundTrip(connection, request, json, maxBytes, reused);
                if (!begin(next, connection)) {
                    return;
                }
                var _ = next.start().whenComplete((response, failure) -> {
                    if (failure != null && !reused && !outcome.isDone()) {
                        dialer.avoid(connection);
                    }
                    if (failure == null) {
                        reusable = next.isReusable() ? Optional.of(connection) : Optional.empty();
                        outcome.complete(
                                new Response(response.status(), redacted(response.status(), response.body(), token)));
                        if (!next.isReusable()) {
                            HttpDialer.close(connection);
                        }
                    } else if (!next.withdraw()) {
                        outcome.completeExceptionally(afterSending(failure));
                    } else if (reused) {
                        HttpDialer.close(connection);
                        connect(); // the server had closed the idle connection
                    } else {
                        outcome.completeExceptionally(
                                new ConnectException("connection closed before the request" + through())
                                        .initCause(failure));
                    }
                });
            } catch (IOException | RuntimeException e) {
                outcome.completeExceptionally(e);
            }
        }

        private synchronized boolean begin(RoundTrip next, IOSession connection) {
            used = Optional.of(connection);
            trip = Optional.of(next);
            return !expired && !outcome.isDone();
        }

        void abort() {
            outcome.completeExceptionally(new ClosedConnectionException());
        }

        private void expire() {
            boolean unsent;
            synchronized (this) {
                expired = true;
                unsent = trip.isEmpty() || trip.get().withdraw();
                // The kernel accepts connections for a server that hangs, so its address would win every race.
                used.ifPresent(dialer::avoid);
            }
            // What has cut this connection has probably cut the idle ones too, and each would cost a call its time.
            closeIdle();
            outcome.completeExceptionally(
                    unsent
                            ? new HttpConnectTimeoutException("connection timed out" + through())
                            : new HttpTimeoutException("request timed out" + through()));
        }

        private void onFailure(Runnable cleanUp) {
            var _ = outcome.whenComplete((response, failure) -> {
                if (failure != null) {
                    cleanUp.run();
                }
            });
        }
    }

    /** An error page may repeat the request's headers, and its text ends up in messages. */
    private static byte[] redacted(int status, byte[] body, Optional<String> token) {
        return token.filter(secret -> status != 200 && !secret.isEmpty())
                .map(secret -> new String(body, StandardCharsets.UTF_8)
                        .replace(secret, "[token]")
                        .getBytes(StandardCharsets.UTF_8))
                .orElse(body);
    }
}
