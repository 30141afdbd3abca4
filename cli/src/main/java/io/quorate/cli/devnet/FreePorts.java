package io.quorate.cli.devnet;

import io.quorate.node.config.Ports;
import io.quorate.node.errors.OperatorException;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds free TCP ports for nodes that start later, and reserves them until it is closed.
 *
 * <p>A node needs seconds to open its ports, and meanwhile they look free to others who search. So this class holds the
 * UDP port of the same number, and skips ports for which another process does that. Thread-safe.
 */
public final class FreePorts implements AutoCloseable {
    private static final int MAX_ATTEMPTS = 1_000;

    private final List<DatagramSocket> reservations = new ArrayList<>();
    private final List<Socket> chosen = new ArrayList<>();

    /**
     * Reserves the first free port from this one on.
     *
     * @throws OperatorException if a thousand ports in a row are taken
     */
    public synchronized int from(int first) {
        for (int port = first; port < first + MAX_ATTEMPTS && port <= 65_535; port++) {
            if (reserve(port)) {
                return port;
            }
        }
        throw OperatorException.failure(
                "no free port found starting at " + first + ": stop the processes that use them");
    }

    /**
     * Reserves a port that the system chooses. Outgoing connections get theirs from the same range, so a TCP socket
     * stays bound to it. That socket does not listen, and so Linux admits a server that sets {@code SO_REUSEADDR}.
     */
    synchronized int any() {
        try {
            for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
                Socket holder = new Socket();
                chosen.add(holder);
                holder.setReuseAddress(true);
                holder.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
                if (reserve(holder.getLocalPort())) {
                    return holder.getLocalPort();
                }
            }
            throw new IOException("a thousand ports are in use");
        } catch (IOException e) {
            throw OperatorException.failure("the system has no free port: " + e.getMessage(), e);
        }
    }

    /** Reserves first, so that probing the TCP port cannot interfere with a node that holds the reservation. */
    synchronized boolean reserve(int port) {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        try {
            reservations.add(new DatagramSocket(address));
        } catch (IOException reserved) {
            return false;
        }
        boolean isFree = Ports.isFree(address);
        if (!isFree) {
            reservations.removeLast().close();
        }
        return isFree;
    }

    @Override
    public synchronized void close() {
        reservations.forEach(DatagramSocket::close);
        reservations.clear();
        for (Socket holder : chosen) {
            try {
                holder.close();
            } catch (IOException e) {
                // It has no data to lose.
            }
        }
        chosen.clear();
    }
}
