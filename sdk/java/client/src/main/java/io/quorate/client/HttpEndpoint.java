package io.quorate.client;

import io.quorate.api.http.HttpDialer;
import io.quorate.api.http.HttpRoute;
import io.quorate.api.http.HttpSocket;
import io.quorate.api.http.ProxyException;
import io.quorate.api.net.HostResolver;
import io.quorate.api.settings.TokenText;
import io.quorate.api.settings.UnusableTokenException;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.URI;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.ConnectionClosedException;
import org.apache.hc.core5.http.NoHttpResponseException;
import org.apache.hc.core5.http.impl.DefaultConnectionReuseStrategy;
import org.apache.hc.core5.http.protocol.HttpCoreContext;

/**
 * Posts JSON to one HTTP or HTTPS URL, and keeps its connections open for later requests. A request is never sent
 * twice. Thread-safe.
 */
final class HttpEndpoint {
    /** As many as a node accepts by default. Further idle connections are closed. */
    private static final int MAX_IDLE = 1_000;

    /** A router may silently drop an idle connection. */
    private static final long IDLE_SECONDS = 30;

    private final RpcConnection.Node node;
    private final HttpRoute route;
    private final int maxBytes;
    private final HttpDialer dialer;

    /** The connection that was used last comes first, so that those which the load does not need time out. */
    private final BlockingDeque<Idle> idle = new LinkedBlockingDeque<>(MAX_IDLE);

    @SuppressWarnings("HashKeys") // futures are hashed by identity
    private final Set<CompletableFuture<Boolean>> exchanges = ConcurrentHashMap.newKeySet();

    private volatile boolean closed;

    @SuppressWarnings("ArrayRecordComponent") // one caller reads it, and a copy may be megabytes
    record Response(int status, byte[] body) {}

    /** @param taken the socket is closed if this fails, as it does after a while */
    private record Idle(HttpSocket socket, CompletableFuture<Boolean> taken) {}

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
        this.node = node;
        this.route = new HttpRoute(node.url(), environment);
        this.maxBytes = maxBytes;
        this.dialer = new HttpDialer(resolver);
    }

    URI url() {
        return node.url();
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
     * Sends a request and reads the response. An interrupt closes the connection.
     *
     * @param query further parameters for the URL, each after an ampersand
     * @param limit overall timeout, which also ends an endless response
     * @throws IOException a {@link ConnectException}, an {@link HttpConnectTimeoutException} or an {@link AccessException} if
     *     nothing was sent, and an {@link HttpTimeoutException} if the response is not complete in time
     */
    @SuppressWarnings("UndefinedEquals") // futures are compared by identity
    Response post(byte[] json, String query, Duration limit) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + limit.toNanos();
        CompletableFuture<Boolean> exchange = failingAfter(limit.toNanos(), TimeUnit.NANOSECONDS);
        exchanges.add(exchange);
        boolean sent = false;
        try {
            requireTime(exchange, deadline);
            HttpSocket socket = connection(exchange);
            // Asked for after connecting: a node that has just restarted has written its new token by then.
            Optional<String> token = token();
            ClassicHttpRequest request = route.post(json);
            token.ifPresent(bearer -> request.setHeader("Authorization", "Bearer " + bearer));
            // rpc.md, Timeouts.
            request.setPath(request.getPath() + (url().getQuery() == null ? "?" : "&") + "timeoutMillis="
                    + requireTime(exchange, deadline).toMillis() + query);
            sent = true;
            ClassicHttpResponse head = socket.send(request);
            byte[] body = socket.body(head, maxBytes);
            if (exchange.complete(true)
                    && DefaultConnectionReuseStrategy.INSTANCE.keepAlive(request, head, HttpCoreContext.create())) {
                release(socket);
            } else {
                socket.close();
            }
            return new Response(head.getCode(), redacted(head.getCode(), body, token));
        } catch (IOException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            if (closed) {
                throw new ClosedConnectionException();
            }
            if (System.nanoTime() - deadline >= 0) {
                throw timeout(sent, limit);
            }
            throw sent ? afterSending(e) : beforeSending(e);
        } finally {
            exchanges.remove(exchange);
            exchange.cancel(false);
        }
    }

    private Optional<String> token() throws AccessException {
        try {
            return node.token().get().map(TokenText::requireSendable);
        } catch (UnusableTokenException e) {
            throw AccessException.ofToken(e);
        }
    }

    private static CompletableFuture<Boolean> failingAfter(long time, TimeUnit unit) {
        return new CompletableFuture<Boolean>().orTimeout(time, unit);
    }

    /** Returns the time that is left for an exchange, and throws if it is over. */
    private Duration requireTime(CompletableFuture<Boolean> exchange, long deadline) throws IOException {
        long left = deadline - System.nanoTime();
        if (closed || exchange.isDone() || left <= 0 || Thread.currentThread().isInterrupted()) {
            throw new IOException("the exchange has ended");
        }
        return Duration.ofNanos(left);
    }

    private HttpSocket connection(CompletableFuture<Boolean> exchange) throws IOException, InterruptedException {
        for (Idle last = idle.pollFirst(); last != null; last = idle.pollFirst()) {
            if (last.taken().complete(true) && last.socket().isQuiet()) {
                dialer.reuse(last.socket(), exchange);
                return last.socket();
            }
            last.socket().close();
        }
        HttpSocket socket = dialer.open(route, exchange);
        if (route.needsTls()) {
            startTls(socket);
        }
        return socket;
    }

    private void startTls(HttpSocket socket) throws IOException {
        try {
            SSLContext context =
                    node.authorities().isPresent() ? node.authorities().get().context() : SSLContext.getDefault();
            socket.startTls(route, context.getSocketFactory());
        } catch (NoSuchAlgorithmException e) {
            throw new IOException(e.getMessage(), e);
        } catch (IOException e) {
            Optional<AccessException> refused =
                    e instanceof SSLException tls ? AccessException.ofHandshake(tls, through()) : Optional.empty();
            throw refused.isPresent()
                    ? refused.get()
                    : new IOException("connection lost during the TLS handshake" + through(), e);
        }
    }

    private void release(HttpSocket socket) {
        Idle released = new Idle(socket, failingAfter(IDLE_SECONDS, TimeUnit.SECONDS));
        var _ = released.taken().exceptionally(_ -> {
            socket.close();
            return false;
        });
        if (!idle.offerFirst(released)) {
            released.taken().cancel(false);
        }
        if (closed) {
            closeIdle();
        }
    }

    /** Closes all connections. Pending and later requests fail with a {@link ClosedConnectionException}. */
    void close() {
        closed = true;
        exchanges.forEach(exchange -> exchange.completeExceptionally(new ClosedConnectionException()));
        closeIdle();
    }

    private void closeIdle() {
        for (Idle each = idle.pollFirst(); each != null; each = idle.pollFirst()) {
            each.taken().cancel(false);
        }
    }

    private IOException timeout(boolean sent, Duration limit) {
        if (limit.isZero()) {
            return new HttpConnectTimeoutException("deadline exceeded");
        }
        // What has cut this connection has probably cut the idle ones too, and each would cost a call its time.
        closeIdle();
        return sent
                ? new HttpTimeoutException("request timed out" + through())
                : new HttpConnectTimeoutException("connection timed out" + through());
    }

    private IOException beforeSending(IOException failure) {
        return switch (failure) {
            case AccessException refused -> refused;
            case ProxyException proxy when proxy.isPermanent() -> AccessException.ofProxy(proxy);
            case ProxyException proxy -> causedBy(proxy, new ConnectException(proxy.getMessage()));
            default ->
                causedBy(failure, new ConnectException("cannot connect to " + node + ": " + failure.getMessage()));
        };
    }

    private IOException afterSending(IOException failure) {
        if (failure instanceof ConnectionClosedException || failure instanceof NoHttpResponseException) {
            return new EOFException("connection closed without a response" + through());
        }
        // A channel reports a broken connection as a plain IOException, which callers would take for an invalid
        // response.
        return failure.getClass() == IOException.class && failure.getCause() == null
                ? causedBy(failure, new SocketException(failure.getMessage()))
                : failure;
    }

    private static IOException causedBy(IOException cause, IOException failure) {
        failure.initCause(cause);
        return failure;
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
