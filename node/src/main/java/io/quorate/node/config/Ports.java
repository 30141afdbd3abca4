package io.quorate.node.config;

import io.quorate.network.http.HttpServer;
import io.quorate.network.transport.Transport;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.errors.Problems;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds out whether a server could listen, before it is started. */
public final class Ports {
    private Ports() {}

    /**
     * Checks that no port is given twice, which probing one after the other cannot find.
     *
     * @param ports by the option that chooses each
     */
    public static void checkDistinct(List<Map.Entry<String, Integer>> ports, Problems problems) {
        for (int i = 0; i < ports.size(); i++) {
            int port = ports.get(i).getValue();
            for (Map.Entry<String, Integer> later : ports.subList(i + 1, ports.size())) {
                if (port != 0 && port == later.getValue()) {
                    problems.add(ports.get(i).getKey() + " and " + later.getKey() + " are both " + port
                            + ": give each a port of its own");
                }
            }
        }
    }

    /** Like {@link #check}, for an {@link HttpServer}. It also tries the port of ::1 if that server needs it. */
    public static void checkHttp(InetSocketAddress address, String name, String option) {
        check(address, name, option);
        if (isSecondTaken(address)) {
            throw OperatorException.failure(
                    name + " " + address.getPort() + " is in use on ::1: choose another with " + option);
        }
    }

    /**
     * Checks that an address is free.
     *
     * @param name what the message calls the port, such as {@code RPC port}
     * @param option the option that chooses the port
     * @throws OperatorException if it cannot be bound
     */
    public static void check(InetSocketAddress address, String name, String option) {
        obstacle(address).ifPresent(e -> {
            throw OperatorException.failure(
                    Transport.isPortInUse(e)
                            ? name + " " + address.getPort() + " is in use: choose another with " + option
                            : "cannot listen on " + address.getHostString() + " port " + address.getPort() + " ("
                                    + Transport.reason(e) + "): check the address, or choose another with " + option,
                    e);
        });
    }

    /** Whether a server of any kind could listen at an address. */
    public static boolean isFree(InetSocketAddress address) {
        return obstacle(address).isEmpty() && !isSecondTaken(address);
    }

    private static boolean isSecondTaken(InetSocketAddress address) {
        return HttpServer.secondAddress(address)
                .flatMap(Ports::obstacle)
                .filter(Transport::isPortInUse)
                .isPresent();
    }

    private static Optional<IOException> obstacle(InetSocketAddress address) {
        // Bound but not listening, so that nobody connects to it.
        try (Socket probe = new Socket()) {
            probe.setReuseAddress(true);
            probe.bind(address);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(e);
        }
    }
}
