package io.quorate.node.config;

import io.quorate.network.transport.Transport;
import io.quorate.node.errors.OperatorException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;

/** Finds out whether a server could listen, before it is started. */
public final class Ports {
    private Ports() {}

    /**
     * Checks that an address is free.
     *
     * @param name what the message calls the port, such as {@code RPC port}
     * @param option the option that chooses the port
     * @throws OperatorException if it cannot be bound
     */
    public static void check(InetSocketAddress address, String name, String option) {
        // Bound but not listening, so that nobody connects to it.
        try (Socket probe = new Socket()) {
            probe.setReuseAddress(true);
            probe.bind(address);
        } catch (IOException e) {
            throw OperatorException.failure(
                    Transport.isPortInUse(e)
                            ? name + " " + address.getPort() + " is in use: choose another with " + option
                            : "cannot listen on " + address.getHostString() + " port " + address.getPort() + " ("
                                    + Transport.reason(e) + "): check the address, or choose another with " + option,
                    e);
        }
    }
}
