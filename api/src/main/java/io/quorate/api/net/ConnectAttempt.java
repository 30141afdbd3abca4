package io.quorate.api.net;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;

/**
 * How to connect to one address.
 *
 * @param <C> the type of the connection
 */
@FunctionalInterface
public interface ConnectAttempt<C> {
    /**
     * Begins to connect without blocking, on any thread.
     *
     * @param connected is to be completed once the connection is open, or has failed
     * @return closes the socket, whether it is connected yet or not; any thread may run it
     */
    Runnable begin(InetSocketAddress address, CompletableFuture<C> connected);

    /** Connects blocking sockets, each on a thread that ends with the attempt. */
    static ConnectAttempt<Socket> ofSocket(int timeoutMillis) {
        return (address, connected) -> {
            Socket socket = new Socket(Proxy.NO_PROXY);
            Runnable connect = () -> {
                try {
                    socket.connect(address, timeoutMillis);
                    connected.complete(socket);
                } catch (IOException e) {
                    connected.completeExceptionally(e);
                }
            };
            Thread thread = new Thread(connect, "connect");
            thread.setDaemon(true);
            thread.start();
            return () -> {
                try {
                    socket.close();
                } catch (IOException e) {
                    connected.completeExceptionally(e);
                }
            };
        };
    }
}
