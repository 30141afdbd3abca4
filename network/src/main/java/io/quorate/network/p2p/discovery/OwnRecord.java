package io.quorate.network.p2p.discovery;

import io.quorate.network.p2p.identity.Identity;
import io.quorate.network.p2p.identity.Multiaddr;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Creates the signed record of the addresses on which this node listens. This is the listen address, or, if
 * that is a wildcard, the local addresses that connections have used. The record is empty if the node accepts only
 * reserved nodes: no other peer may dial it, and it may be hidden on purpose. Thread-safe.
 */
public final class OwnRecord {
    private final Identity identity;
    private final boolean learnsAddresses;
    private final int port;
    private final List<Multiaddr> addresses;
    private PeerRecord record;

    /**
     * Signs the first record.
     *
     * @param announced the addresses that the operator chose; if there are any, the record has no others
     * @param bound the listen address
     * @param hidden whether the record must contain no address
     */
    public OwnRecord(Identity identity, InetSocketAddress bound, List<Multiaddr> announced, boolean hidden) {
        this.identity = identity;
        this.port = bound.getPort();
        this.learnsAddresses =
                !hidden && announced.isEmpty() && bound.getAddress().isAnyLocalAddress();
        this.addresses = new ArrayList<>(hidden ? List.of() : announced);
        if (!hidden && announced.isEmpty() && !learnsAddresses) {
            addresses.add(Multiaddr.of(bound.getAddress(), port));
        }
        this.record = sign(0);
    }

    private PeerRecord sign(long previousNumber) {
        return PeerRecord.sign(identity, Math.max(previousNumber + 1, System.currentTimeMillis()), addresses);
    }

    private static boolean isLoopback(Multiaddr address) {
        return address.ipAddress().filter(InetAddress::isLoopbackAddress).isPresent();
    }

    /** Signs the record again, because the validator's key or the machine's address has changed. */
    public synchronized void renew() {
        record = sign(record.number());
    }

    synchronized PeerRecord current() {
        return record;
    }

    /**
     * A record for the network where this node has a local address. It has only that address and names no validator, so
     * that it fits into one string of a DNS record. It has the next lower number: the record that a connection brings
     * replaces it.
     */
    synchronized PeerRecord at(InetAddress local) {
        Identity peerOnly = new Identity(identity.nodeKey(), identity.chain(), identity.scheme(), Optional.empty());
        return PeerRecord.sign(peerOnly, record.number() - 1, List.of(Multiaddr.of(local, port)));
    }

    /**
     * Notes that a connection uses a local address. A loopback address is in the record only until another is known:
     * other machines reject a record with one, and peers on this machine reach the other address, too.
     */
    synchronized void used(InetAddress local) {
        if (!learnsAddresses || addresses.size() >= PeerRecord.MAX_ADDRESSES || local.isLinkLocalAddress()) {
            return;
        }
        if (local.isLoopbackAddress() && !addresses.stream().allMatch(OwnRecord::isLoopback)) {
            return;
        }
        Multiaddr address = Multiaddr.of(local, port);
        if (!addresses.contains(address)) {
            if (!local.isLoopbackAddress()) {
                addresses.removeIf(OwnRecord::isLoopback);
            }
            addresses.add(address);
            record = sign(record.number());
        }
    }
}
