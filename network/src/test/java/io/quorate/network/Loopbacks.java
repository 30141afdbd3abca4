package io.quorate.network;

import io.quorate.api.net.HostResolver;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;

/** Gives a name several addresses of 127.0.0.0/8, which a test knows by their last bytes. */
public final class Loopbacks implements AutoCloseable {
    private final List<Closeable> sockets = new ArrayList<>();

    public static InetAddress address(int last) throws UnknownHostException {
        return InetAddress.getByAddress(new byte[] {127, 0, 0, (byte) last});
    }

    /** Resolves every name to these addresses. */
    public static HostResolver resolving(int... lasts) {
        return host -> {
            InetAddress[] addresses = new InetAddress[lasts.length];
            for (int i = 0; i < lasts.length; i++) {
                addresses[i] = address(lasts[i]);
            }
            return addresses;
        };
    }

    /** Makes a port of an address drop packets, as Linux does while the backlog of a socket is full. */
    public void dropPackets(int last, int port) throws IOException {
        sockets.add(new ServerSocket(port, 1, address(last)));
        sockets.add(new Socket(address(last), port));
        sockets.add(new Socket(address(last), port));
    }

    @Override
    public void close() throws IOException {
        for (Closeable socket : sockets) {
            socket.close();
        }
    }
}
