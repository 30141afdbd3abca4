package io.quorate.node.rpc.methods;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.node.observe.PeerSummary;
import io.quorate.node.p2p.identity.Multiaddr;
import io.quorate.node.p2p.identity.PeerIds;
import io.quorate.node.rpc.Arguments;
import io.quorate.api.json.Doc;
import io.quorate.node.rpc.RpcAnswer;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.api.json.Values;
import io.quorate.node.rpc.Workers;
import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.types.PeerId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The methods {@code net.*}: lists, adds and bans peers. */
final class PeerMethods {
    private static final long MAX_BAN_SECONDS = 30 * 24 * 3_600;

    private final NodeService node;
    private final Workers workers;

    PeerMethods(NodeService node, Workers workers) {
        this.node = node;
        this.workers = workers;
    }

    private record Added(
            @Doc("whether it is dialled; net.peers shows whether it is connected. False if it is this node itself,"
                    + " the address is known already, or there are too many")
            boolean added,

            @Doc("its peer id") PeerId id) {}

    @RpcFunction(value = "net.addPeer", unsafe = true)
    @Doc("Adds a peer that this node dials whenever it is not connected, until the node stops.")
    CompletableFuture<RpcAnswer<Added>> addPeer(
            @Doc("the peer's address, like /ip4/127.0.0.1/tcp/30333/p2p/PEER_ID") @Values(min = 1, max = 512)
                    String address)
            throws RpcException {
        Multiaddr parsed = Arguments.valid("address", () -> Multiaddr.parse(address));
        PeerId peer = parsed.peer()
                .orElseThrow(() -> Arguments.invalid("address", "lacks its peer id: add /p2p/PEER_ID at the end"));
        return node.addPeer(parsed)
                .thenApplyAsync(added -> new RpcAnswer.Result<>(new Added(added, peer)), workers::finish);
    }

    private record Banned(
            @Doc("false if the peer is reserved") boolean banned,
            @Doc("its peer id") PeerId id) {}

    @RpcFunction(value = "net.ban", unsafe = true)
    @Doc("Disconnects a peer and refuses its connections for a time; reserved peers are never banned.")
    Banned ban(
            @Doc("its peer id") @Values(min = 1, max = 64) String peer,
            @Doc("duration of the ban") @Values(min = 1, max = MAX_BAN_SECONDS, fallback = "3600") long seconds)
            throws RpcException {
        PeerId id = Arguments.valid("peer", () -> PeerIds.parse(peer));
        return new Banned(node.ban(id, Duration.ofSeconds(seconds)), id);
    }

    private record Peers(
            @Doc("number of connected peers") int count,
            @Doc("the connected peers") List<Peer> peers) {}

    private record Peer(
            @Doc("its peer id") PeerId id,
            @Doc("its address") String address,

            @Doc("inbound if the peer dialled this node") @Values(oneOf = {"inbound", "outbound"})
            String direction,

            @Doc("its name, if it is a validator") Optional<String> validator,
            @Doc("its consensus key") Optional<PublicKey> validatorKey,

            @Doc("time since it last sent anything; an idle peer does every 5 s")
            long silentMillis,

            @Doc("the highest final block it has reported") long finalizedHeight,
            @Doc("bytes received from it") long bytesIn,
            @Doc("bytes sent to it") long bytesOut,

            @Doc("points for misbehaviour; they halve every ten minutes, and a peer with 100 is banned")
            int faultPoints) {
        static Peer of(PeerSummary peer) {
            return new Peer(
                    peer.id(),
                    peer.address(),
                    peer.inbound() ? "inbound" : "outbound",
                    peer.validator(),
                    peer.key(),
                    peer.silence().toMillis(),
                    peer.finalizedHeight(),
                    peer.bytesIn(),
                    peer.bytesOut(),
                    peer.faultPoints());
        }
    }

    @RpcFunction("net.peers")
    @Doc("The connected peers.")
    Peers peers() {
        List<Peer> peers = node.peers().stream().map(Peer::of).toList();
        return new Peers(peers.size(), peers);
    }
}
