package io.quorate.api.http;

import io.quorate.api.net.AddressRace;
import io.quorate.api.net.ConnectAttempt;
import io.quorate.api.net.HostResolver;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import org.apache.hc.core5.http.ClassicHttpRequest;

/**
 * Opens connections, and blocks while it does. The timeouts of a socket cover neither a lookup, nor a write, nor an answer
 * that arrives byte by byte. So a future stands for the whole exchange: when it fails, the socket is closed and every wait
 * ends. Thread-safe.
 */
public final class HttpDialer {
    private final HostResolver resolver;
    private final AddressRace race = new AddressRace();

    /** Those under way. They are shared, so that a name whose server is silent occupies only one thread. */
    private final Map<String, CompletableFuture<List<InetSocketAddress>>> lookups = new ConcurrentHashMap<>();

    /** Creates a dialer that knows of no failed address yet. */
    public HttpDialer(HostResolver resolver) {
        this.resolver = resolver;
    }

    /**
     * Connects to the server, or through its proxy. TLS is left to the caller.
     *
     * @param exchange the caller must fail it if this method throws
     */
    public HttpSocket open(HttpRoute route, CompletableFuture<?> exchange) throws IOException, InterruptedException {
        InetSocketAddress first = route.firstHop();
        HttpSocket socket;
        try {
            CompletableFuture<AddressRace.Winner<Socket>> connecting =
                    race.connect(await(lookUp(first), exchange), ConnectAttempt.ofSocket(0));
            CompletableFuture<Socket> connected = connecting.thenApply(winner -> {
                abortWith(exchange, winner.connection(), winner.address());
                return winner.connection();
            });
            var _ = exchange.whenComplete((_, _) -> connecting.cancel(false));
            socket = new HttpSocket(await(connected, exchange));
        } catch (IOException e) {
            throw route.connectFailure(e);
        }
        if (route.needsTunnel()) {
            ClassicHttpRequest request = route.tunnelRequest();
            int status;
            try {
                status = socket.send(request).getCode();
            } catch (IOException e) {
                throw route.tunnelFailure(e);
            }
            route.checkTunnel(status);
        }
        return socket;
    }

    /** Gives a connection that {@link #open} has returned to a further exchange. */
    public void reuse(HttpSocket socket, CompletableFuture<?> exchange) {
        abortWith(exchange, socket.plain(), socket.address());
    }

    private void abortWith(CompletableFuture<?> exchange, Socket socket, InetSocketAddress address) {
        var _ = exchange.whenComplete((_, failure) -> {
            if (failure != null) {
                // The kernel accepts connections for a server that hangs, so its address would win every race.
                race.failed(address);
                HttpSocket.close(socket);
            }
        });
    }

    /** A lookup cannot be interrupted, and would hold the carrier of a virtual thread, so it has a thread of its own. */
    private CompletableFuture<List<InetSocketAddress>> lookUp(InetSocketAddress server) {
        String name = server.toString();
        return lookups.computeIfAbsent(name, _ -> {
            CompletableFuture<List<InetSocketAddress>> found = new CompletableFuture<>();
            Thread.ofPlatform().daemon().name("lookup").start(() -> {
                try {
                    List<InetSocketAddress> addresses = resolver.resolve(server.getHostString(), server.getPort());
                    lookups.remove(name);
                    found.complete(addresses);
                } catch (UnknownHostException | RuntimeException e) {
                    lookups.remove(name);
                    found.completeExceptionally(new UnknownHostException("unknown host name").initCause(e));
                }
            });
            return found;
        });
    }

    private static <T> T await(CompletableFuture<T> step, CompletableFuture<?> exchange)
            throws IOException, InterruptedException {
        try {
            CompletableFuture.anyOf(exchange, step).get();
            return step.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
        }
    }
}
