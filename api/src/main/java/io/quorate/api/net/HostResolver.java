package io.quorate.api.net;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.stream.Stream;

/** Looks up host names. A lookup may block for a long time. */
@FunctionalInterface
public interface HostResolver {
    /** The resolver of the operating system. */
    HostResolver SYSTEM = InetAddress::getAllByName;

    /** At least one address, the preferred one first. */
    InetAddress[] lookUp(String host) throws UnknownHostException;

    /** Every address of a server. */
    default List<InetSocketAddress> resolve(String host, int port) throws UnknownHostException {
        return Stream.of(lookUp(host))
                .map(address -> new InetSocketAddress(address, port))
                .toList();
    }
}
