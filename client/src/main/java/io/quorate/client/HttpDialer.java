package io.quorate.client;

import io.quorate.api.http.HttpRoute;
import io.quorate.api.http.ProxyException;
import io.quorate.api.net.AddressRace;
import io.quorate.api.net.ConnectAttempt;
import io.quorate.api.net.HostResolver;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.net.http.HttpConnectTimeoutException;
import java.nio.channels.SelectionKey;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import org.apache.hc.core5.concurrent.FutureCallback;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.io.Closer;
import org.apache.hc.core5.net.NamedEndpoint;
import org.apache.hc.core5.reactor.ConnectionInitiator;
import org.apache.hc.core5.reactor.IOSession;
import org.apache.hc.core5.reactor.ssl.SSLBufferMode;
import org.apache.hc.core5.reactor.ssl.TransportSecurityLayer;
import org.apache.hc.core5.util.Timeout;

/** Opens connections to one node without blocking: TCP, then a proxy's tunnel and TLS if needed. Thread-safe. */
final class HttpDialer {
    private final RpcConnection.Node node;
    private final HttpRoute route;
    private final String through;
    private final HostResolver resolver;
    private final AddressRace race = new AddressRace();
    private Optional<CompletableFuture<Destination>> lookup = Optional.empty();

    /** What takes blocking calls to find out. */
    private record Destination(HttpHost server, List<InetSocketAddress> addresses, Optional<SSLContext> tls) {}

    /** @param through ends the message of a failure */
    HttpDialer(RpcConnection.Node node, HttpRoute route, String through, HostResolver resolver) {
        this.node = node;
        this.route = route;
        this.through = through;
        this.resolver = resolver;
    }

    /**
     * Opens a connection. It has no timeout, but cancelling the future closes the socket. It fails with a {@link ConnectException}, an
     * {@link HttpConnectTimeoutException} or an {@link AccessException}.
     */
    CompletableFuture<IOSession> open(ClientThreads threads) {
        Dial dial = new Dial();
        dial.after(lookUp(threads), destination -> dial.connect(threads.reactor(), destination), failure -> failure);
        return dial.opened;
    }

    /** Closes the socket at once, without waiting for the peer and without resetting the connection. */
    static void close(IOSession connection) {
        Closer.closeQuietly(connection.channel());
        connection.close(CloseMode.IMMEDIATE);
    }

    /** Makes later connections prefer the other addresses of the name to the one that this connection leads to. */
    void avoid(IOSession connection) {
        if (connection.getRemoteAddress() instanceof InetSocketAddress address) {
            race.failed(address);
        }
    }

    /** Concurrent connections share a lookup, so that a name whose server is silent occupies only one thread. */
    private synchronized CompletableFuture<Destination> lookUp(ClientThreads threads) {
        if (lookup.isEmpty() || lookup.get().isDone()) {
            lookup = Optional.of(CompletableFuture.supplyAsync(this::destination, threads.lookups()));
        }
        return lookup.orElseThrow();
    }

    private Destination destination() {
        try {
            InetSocketAddress first = route.firstHop();
            return new Destination(
                    new HttpHost(node.url().getHost(), route.port()),
                    resolver.resolve(first.getHostString(), first.getPort()),
                    route.needsTls() ? Optional.of(tls()) : Optional.empty());
        } catch (UnknownHostException e) {
            throw new CompletionException(connectFailure(new UnknownHostException("unknown host name")));
        } catch (IOException | NoSuchAlgorithmException e) {
            throw new CompletionException(e);
        }
    }

    private SSLContext tls() throws NoSuchAlgorithmException {
        return node.authorities().isPresent() ? node.authorities().get().context() : SSLContext.getDefault();
    }

    private static void checkHostName(NamedEndpoint server, SSLEngine engine) {
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        engine.setSSLParameters(parameters);
    }

    private Throwable handshakeFailure(Throwable failure) {
        // With these words, and no cause, HttpCore reports that the peer has closed the connection.
        if (failure instanceof SSLException tls && !"TLS handshake failed".equals(tls.getMessage())) {
            Optional<AccessException> refused = AccessException.ofHandshake(tls, through);
            if (refused.isPresent()) {
                return refused.get();
            }
        }
        return new ConnectException("connection lost during the TLS handshake" + through).initCause(failure);
    }

    private IOException connectFailure(IOException cause) {
        if (route.proxy().isPresent() || cause instanceof SocketTimeoutException) {
            return route.connectFailure(cause);
        }
        return (IOException)
                new ConnectException("cannot connect to " + node + ": " + cause.getMessage()).initCause(cause);
    }

    private static Throwable reported(Throwable failure) {
        if (failure instanceof ProxyException proxy && proxy.isPermanent()) {
            return AccessException.ofProxy(proxy);
        }
        if (failure instanceof SocketTimeoutException) {
            return new HttpConnectTimeoutException("connection timed out");
        }
        return failure instanceof ConnectException || failure instanceof AccessException
                ? failure
                : new ConnectException(failure.getMessage()).initCause(failure);
    }

    private interface DialStep<T> {
        void run(T previous) throws IOException;
    }

    /** The steps of opening one connection. */
    private final class Dial {
        private final CompletableFuture<IOSession> opened = new CompletableFuture<>();

        void connect(ConnectionInitiator reactor, Destination to) {
            if (opened.isDone()) {
                return;
            }
            CompletableFuture<AddressRace.Winner<IOSession>> connected = new CompletableFuture<>();
            after(
                    connected,
                    winner -> prepare(winner, to),
                    failure -> failure instanceof IOException io ? connectFailure(io) : failure);
            race.connect(to.addresses(), attempt(reactor, to.server()), connected);
            unlessOpened(() -> connected.cancel(false));
        }

        private void prepare(AddressRace.Winner<IOSession> winner, Destination to) throws IOException {
            IOSession connection = winner.connection();
            unlessOpened(() -> {
                race.failed(winner.address());
                close(connection);
            });
            if (route.needsTunnel()) {
                after(
                        new RoundTrip(connection, route.tunnelRequest(), new byte[0], 0, false).start(),
                        response -> {
                            route.checkTunnel(response.status());
                            startTls(connection, to);
                        },
                        route::tunnelFailure);
            } else if (route.needsTls()) {
                startTls(connection, to);
            } else {
                // A server may refuse a new connection with a response. It is read once there is a request.
                connection.clearEvent(SelectionKey.OP_READ);
                opened.complete(connection);
            }
        }

        private void startTls(IOSession connection, Destination to) {
            CompletableFuture<TransportSecurityLayer> secured = new CompletableFuture<>();
            after(secured, layer -> opened.complete(connection), HttpDialer.this::handshakeFailure);
            ((TransportSecurityLayer) connection)
                    .startTls(
                            to.tls().orElseThrow(),
                            to.server(),
                            SSLBufferMode.STATIC,
                            HttpDialer::checkHostName,
                            null,
                            null,
                            new Completing<>(secured));
        }

        <T> void after(CompletableFuture<T> step, DialStep<T> next, UnaryOperator<Throwable> explain) {
            var _ = step.whenComplete((result, failure) -> {
                try {
                    if (failure == null) {
                        next.run(result);
                    } else {
                        opened.completeExceptionally(reported(explain.apply(cause(failure))));
                    }
                } catch (IOException | RuntimeException e) {
                    opened.completeExceptionally(reported(e));
                }
            });
        }

        private void unlessOpened(Runnable cleanUp) {
            var _ = opened.whenComplete((connection, failure) -> {
                if (failure != null) {
                    cleanUp.run();
                }
            });
        }
    }

    private static ConnectAttempt<IOSession> attempt(ConnectionInitiator reactor, HttpHost server) {
        return (address, connected) -> {
            Future<IOSession> connecting =
                    reactor.connect(server, address, null, Timeout.DISABLED, null, new Completing<>(connected));
            return () -> {
                connecting.cancel(true);
                var _ = connected.thenAccept(HttpDialer::close);
            };
        };
    }

    private static Throwable cause(Throwable failure) {
        return failure instanceof CompletionException ? Objects.requireNonNull(failure.getCause()) : failure;
    }

    private record Completing<T>(CompletableFuture<T> future) implements FutureCallback<T> {
        @Override
        public void completed(T result) {
            future.complete(result);
        }

        @Override
        public void failed(Exception failure) {
            future.completeExceptionally(failure);
        }

        @Override
        public void cancelled() {
            future.cancel(false);
        }
    }
}
