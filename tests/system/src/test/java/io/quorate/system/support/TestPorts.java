package io.quorate.system.support;

import io.quorate.cli.devnet.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Finds free ports, and returns each only once, also among test processes that run at the same time. They are below the
 * range that the system uses for outgoing connections, so that no connection takes a port before its server does.
 */
public final class TestPorts {
    private static final FreePorts PORTS = new FreePorts();

    private TestPorts() {}

    public static int free() {
        return PORTS.from(ThreadLocalRandom.current().nextInt(12_000, 29_000));
    }

    /** The settings with which a node of an {@code InProcessCluster} keeps its ports when it restarts. */
    public static Map<String, String> fixed() {
        return Map.of("port", String.valueOf(free()), "rpc-port", String.valueOf(free()));
    }

    public static boolean hasIp6() {
        try (ServerSocket socket = new ServerSocket()) {
            byte[] loopback = new byte[16];
            loopback[15] = 1;
            socket.bind(new InetSocketAddress(InetAddress.getByAddress(loopback), 0));
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
