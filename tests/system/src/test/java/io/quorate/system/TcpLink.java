package io.quorate.system;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Forwards TCP connections from a free loopback port to another one, unless it is cut. Thread-safe. */
final class TcpLink implements AutoCloseable {
    private final ServerSocket server = new ServerSocket(TestPorts.free(), 16, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Socket> sockets = new ArrayList<>();
    private boolean cut;

    TcpLink(int target) throws IOException {
        threads.execute(() -> {
            while (!server.isClosed()) {
                try {
                    forward(server.accept(), target);
                } catch (IOException e) {
                    // The target is down, or this link is closed.
                }
            }
        });
    }

    int port() {
        return server.getLocalPort();
    }

    private synchronized void forward(Socket from, int target) throws IOException {
        if (cut) {
            from.close();
            return;
        }
        try {
            Socket to = new Socket(InetAddress.getLoopbackAddress(), target);
            sockets.addAll(List.of(from, to));
            threads.execute(() -> copy(from, to));
            threads.execute(() -> copy(to, from));
        } catch (IOException e) {
            from.close();
            throw e;
        }
    }

    private static void copy(Socket from, Socket to) {
        try (from;
                to) {
            to.setTcpNoDelay(true);
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException e) {
            // Both ends see the connection close.
        }
    }

    synchronized void cut() throws IOException {
        cut = true;
        for (Socket socket : sockets) {
            socket.close();
        }
        sockets.clear();
    }

    synchronized void heal() {
        cut = false;
    }

    @Override
    public void close() throws IOException {
        server.close();
        cut();
        threads.shutdown();
    }
}
