package io.quorate.client;

import io.quorate.api.http.HttpRoute;
import io.quorate.api.http.ProxyException;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.NoHttpResponseException;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnection;
import org.apache.hc.core5.http.impl.io.HttpRequestExecutor;
import org.apache.hc.core5.http.protocol.HttpCoreContext;

/**
 * Posts JSON to one HTTP or HTTPS URL, and keeps some connections open for later requests. A request is never sent
 * twice. Thread-safe.
 *
 * <p>Uses Apache HttpCore, because the platform's HTTP client takes a third of a short command's time to start.
 */
final class HttpEndpoint {
    private static final int CONNECT_TIMEOUT_MILLIS = 5_000;

    /** Size of the idle connection pool. Further connections are closed. */
    private static final int MAX_IDLE = 16;

    /** A router may silently drop an idle connection. */
    private static final long MAX_IDLE_NANOS = Duration.ofSeconds(30).toNanos();

    private static final HttpRequestExecutor HTTP = new HttpRequestExecutor();

    /** Blocking socket I/O is not interruptible, so it runs on these threads, one per caller. */
    private static final ExecutorService IO_THREADS = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "quorate-client");
        thread.setDaemon(true);
        return thread;
    });

    private final URI url;
    private final HttpRoute route;
    private final RpcConnection.Node node;
    private final int maxBytes;
    private final BlockingDeque<Idle> idle = new LinkedBlockingDeque<>(MAX_IDLE);

    @SuppressWarnings("ArrayRecordComponent") // one caller reads it, and a copy may be megabytes
    record Response(int status, byte[] body) {}

    /**
     * Closing the socket aborts all blocking I/O on the connection, including TLS.
     *
     * @param established is set before the first byte is sent. Unlike the socket's own state, it stays set after
     *     closing
     */
    private record Connection(Socket socket, DefaultBHttpClientConnection http, AtomicBoolean established) {}

    private record Idle(Connection connection, long since) {}

    private record Exchange(Response answer, boolean keepAlive) {}

    /**
     * Creates an endpoint. Sends nothing yet.
     *
     * @param maxBytes maximum length of a response body
     * @param environment has the variables that name a proxy
     */
    HttpEndpoint(RpcConnection.Node node, int maxBytes, Map<String, String> environment) {
        this.url = node.url();
        this.route = new HttpRoute(url, environment);
        this.node = node;
        this.maxBytes = maxBytes;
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
     * Sends a request and reads the response.
     *
     * @param limit overall timeout, so that an endless response cannot block the caller
     * @throws ConnectException or {@link HttpConnectTimeoutException} if nothing was sent
     * @throws HttpTimeoutException if the response is not complete in time
     */
    Response post(byte[] json, Duration limit) throws IOException, InterruptedException {
        if (limit.isZero()) {
            throw new HttpConnectTimeoutException("deadline exceeded");
        }
        Connection connection = acquire();
        boolean kept = false;
        try {
            Exchange exchange =
                    IO_THREADS.submit(() -> exchange(connection, json)).get(limit.toMillis(), TimeUnit.MILLISECONDS);
            kept = exchange.keepAlive() && idle.offerFirst(new Idle(connection, System.nanoTime()));
            return exchange.answer();
        } catch (TimeoutException e) {
            connection.socket().close(); // first, so that it cannot connect after the check
            throw connection.established().get()
                    ? new HttpTimeoutException("request timed out" + through())
                    : new HttpConnectTimeoutException("connection timed out" + through());
        } catch (ExecutionException e) {
            if (e.getCause() instanceof NoHttpResponseException) {
                throw new EOFException("connection closed without a response" + through());
            }
            throw e.getCause() instanceof IOException failure
                    ? failure
                    : new IOException("invalid HTTP response", e.getCause());
        } finally {
            if (!kept) {
                connection.socket().close();
            }
        }
    }

    private Connection acquire() throws IOException {
        for (Idle found = idle.pollFirst(); found != null; found = idle.pollFirst()) {
            if (System.nanoTime() - found.since() < MAX_IDLE_NANOS
                    && isReusable(found.connection().socket())) {
                return found.connection();
            }
            found.connection().socket().close();
        }
        return new Connection(SocketChannel.open().socket(), HttpRoute.newConnection(), new AtomicBoolean());
    }

    /** The server may have closed the socket, or sent an error that would be read as the next response. */
    private static boolean isReusable(Socket socket) {
        SocketChannel channel = socket.getChannel();
        try {
            // A read with a timeout would add at least a millisecond to every call.
            channel.configureBlocking(false);
            int read = channel.read(ByteBuffer.allocate(1));
            channel.configureBlocking(true);
            return read == 0;
        } catch (IOException e) {
            return false;
        }
    }

    private Exchange exchange(Connection connection, byte[] json) throws IOException, HttpException {
        if (!connection.established().get()) {
            connect(connection);
        }
        ClassicHttpRequest request = route.post(json);
        // Asked for after connecting: a node that has just restarted has written its new token by then.
        Optional<String> token = node.token().get();
        token.ifPresent(bearer -> request.setHeader("Authorization", "Bearer " + bearer));
        HttpCoreContext context = HttpCoreContext.create();
        // The response is not closed, because that would read it to its end, however long it is.
        ClassicHttpResponse response = execute(request, connection, context);
        HttpEntity entity = response.getEntity();
        byte[] body = entity == null ? new byte[0] : entity.getContent().readNBytes(maxBytes + 1);
        if (body.length > maxBytes) {
            throw new IOException("the response exceeds " + maxBytes + " bytes");
        }
        return new Exchange(
                new Response(response.getCode(), redacted(response.getCode(), body, token)),
                HTTP.keepAlive(request, response, connection.http(), context));
    }

    private static ClassicHttpResponse execute(
            ClassicHttpRequest request, Connection connection, HttpCoreContext context)
            throws IOException, HttpException {
        try {
            return HTTP.execute(request, connection.http(), context);
        } catch (IOException e) {
            // A channel reports a broken pipe as a plain IOException, which callers would take for an invalid response.
            throw e.getClass() == IOException.class
                    ? (IOException) new SocketException(e.getMessage()).initCause(e)
                    : e;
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

    private void connect(Connection connection) throws IOException {
        Socket socket = connection.socket();
        try {
            route.connect(socket, CONNECT_TIMEOUT_MILLIS);
        } catch (ProxyException e) {
            throw e.isPermanent() ? AccessException.ofProxy(e) : e;
        } catch (SocketTimeoutException e) {
            throw new HttpConnectTimeoutException("connection timed out");
        } catch (IOException e) {
            throw (ConnectException) new ConnectException(e.getMessage()).initCause(e);
        }
        connection.established().set(true);
        socket.setTcpNoDelay(true);
        connection.http().bind(route.needsTls() ? startTls(socket) : socket);
    }

    private Socket startTls(Socket plain) throws IOException {
        SSLSocketFactory factory = node.authorities()
                .map(authorities -> authorities.context().getSocketFactory())
                .orElseGet(() -> (SSLSocketFactory) SSLSocketFactory.getDefault());
        try {
            return route.startTls(plain, factory);
        } catch (SSLException e) {
            throw AccessException.ofHandshake(e, through())
                    .<IOException>map(access -> access)
                    .orElseGet(() -> (IOException)
                            new ConnectException("connection lost during the TLS handshake" + through()).initCause(e));
        }
    }
}
