package io.quorate.network.p2p;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.network.p2p.discovery.PeerBook;
import io.quorate.network.transport.Origin;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.types.PeerId;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides who pays for a connection until its peer is admitted (network.md, Defence). A validator chooses its addresses
 * and node keys, so its shares are named after its member. They are apart from the shares of that member's admitted
 * connections, because whoever is at the other end has proved nothing yet. Thread-safe.
 */
record HandshakeScopes(PeerBook book, PeerTable peerTable) {

    /**
     * An address that several validators announce counts for them as a group. If it counted for one of them, a
     * Byzantine validator could announce the address of another, and then use up the share from an address of its own.
     */
    ResourceScope accepted(SocketAddress remote) {
        List<PublicKey> validators =
                remote instanceof InetSocketAddress socket ? book.validatorsAt(socket.getAddress()) : List.of();
        return scope("addresses of ", validators, Origin.of(remote));
    }

    ResourceScope dialled(PeerId peer, InetSocketAddress address) {
        if (peerTable.isNamed(peer)) {
            return ResourceScope.validatorOf("peer " + peer);
        }
        List<PublicKey> validator = book.consensusKey(peer).stream()
                .filter(key -> book.peerOf(key).equals(Optional.of(peer)))
                .toList();
        return scope("dialled addresses of ", validator, Origin.of(address));
    }

    private ResourceScope scope(String prefix, List<PublicKey> validators, Origin origin) {
        Map<PublicKey, String> names = peerTable.policy().roster().consensusKeys();
        String members = validators.stream()
                .flatMap(key -> Stream.ofNullable(names.get(key)))
                .sorted()
                .collect(Collectors.joining(", "));
        return members.isEmpty()
                ? origin.handshakeScope()
                : ResourceScope.validatorOf(prefix + members)
                        .connection(origin.host().text());
    }
}
