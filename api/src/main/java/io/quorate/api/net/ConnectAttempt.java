package io.quorate.api.net;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;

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

    /**
     * Connects blocking sockets that an interrupt closes, each on a thread that ends with the attempt.
     *
     * @param timeoutMillis zero for no limit
     */
    static ConnectAttempt<Socket> ofSocket(int timeoutMillis) {
        // Once a virtual thread has waited for a socket, Java takes 0.3 s longer to exit, which a short command must
        // not.
        ThreadFactory threads = Thread.currentThread().isVirtual()
                ? Thread.ofVirtual().factory()
                : Thread.ofPlatform().daemon().name("connect").factory();
        return (address, connected) -> {
            Socket socket;
            try {
                socket = SocketChannel.open().socket();
            } catch (IOException e) {
                connected.completeExceptionally(e);
                return () -> {};
            }
            Runnable connect = () -> {
                try {
                    socket.connect(address, timeoutMillis);
                    connected.complete(socket);
                } catch (IOException e) {
                    connected.completeExceptionally(e);
                }
            };
            threads.newThread(connect).start();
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
