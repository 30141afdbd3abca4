package io.quorate.network.transport;

import io.quorate.protocol.limits.ResourceScope;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;

/** Where a connection comes from: the host, and the network that its owner can easily get more hosts of. */
public record Origin(AddressRange network, AddressRange host) {
    /** The origin of a connection that has no IP address any more. */
    public static final Origin UNKNOWN = new Origin(AddressRange.NONE, AddressRange.NONE);

    /** This machine. */
    public static final Origin LOOPBACK = new Origin(AddressRange.LOOPBACK, AddressRange.LOOPBACK);

    /** An origin that is known by a name only. It has a network and a host of its own. */
    public static Origin named(String name) {
        return new Origin(new AddressRange(name), new AddressRange(name));
    }

    public static Origin of(InetAddress address) {
        return new Origin(AddressRange.network(address), AddressRange.host(address));
    }

    /** The origin of a connection with this remote address. */
    public static Origin of(SocketAddress remote) {
        return remote instanceof InetSocketAddress socket && !socket.isUnresolved() ? of(socket.getAddress()) : UNKNOWN;
    }

    /** Returns the scope of this host if it belongs to no member and has no token. */
    public ResourceScope publicScope() {
        return ResourceScope.publicHost(network.text(), host.text());
    }

    /** Returns the scope of this host's connections that are still in the handshake. */
    public ResourceScope handshakeScope() {
        return ResourceScope.handshake(network.text(), host.text());
    }

    /** Returns the scope of a caller of which only the address is known. */
    public ResourceScope callerScope() {
        return equals(LOOPBACK) ? ResourceScope.LOCAL : publicScope();
    }
}
