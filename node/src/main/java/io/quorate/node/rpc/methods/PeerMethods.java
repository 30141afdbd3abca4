package io.quorate.node.rpc.methods;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.api.rpc.NodeAnswers.Added;
import io.quorate.api.rpc.NodeAnswers.Peer;
import io.quorate.api.rpc.NodeAnswers.Peers;
import io.quorate.api.rpc.NodeAnswers.Uplink;
import io.quorate.api.version.BuildInfo;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.node.health.PeerSummary;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.RpcAnswer;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.node.rpc.Workers;
import io.quorate.node.rpc.access.Rights;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.sending.UplinkGauge;
import io.quorate.protocol.types.PeerId;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The methods that list and add peers. */
final class PeerMethods {
    private static final long MEGABIT = 1_000_000;

    private final NodeService node;
    private final Workers workers;

    PeerMethods(NodeService node, Workers workers) {
        this.node = node;
        this.workers = workers;
    }

    @RpcFunction(value = "net.addPeer", scope = Scope.ADMIN)
    @Doc("Adds a persistent peer, which this node reconnects to until it stops.")
    CompletableFuture<RpcAnswer<Added>> addPeer(
            @Doc("the peer's address, like /ip4/127.0.0.1/tcp/30333/p2p/PEER_ID") @Values(min = 1, max = 512)
                    String address)
            throws RpcException {
        Multiaddr parsed = Arguments.valid("address", () -> Multiaddr.parse(address));
        PeerId peer =
                parsed.peer().orElseThrow(() -> Arguments.invalid("address", "has no peer id: append /p2p/PEER_ID"));
        return node.addPeer(parsed)
                .thenApplyAsync(added -> new RpcAnswer.Result<>(new Added(added, peer)), workers::finish);
    }

    @RpcFunction(value = "net.peers", scope = Scope.READ)
    @Doc("The connected peers. Their addresses are empty for a caller without a token at a public node.")
    Peers peers(Arguments call) {
        // A node cannot tell which peers hide behind it: a validator's spare node, for one, proves no consensus key.
        Rights rights = call.caller().rights();
        boolean withAddress = rights.token().isPresent() || rights.has(Scope.ADMIN);
        List<Peer> peers =
                node.peers().stream().map(peer -> peerOf(peer, withAddress)).toList();
        return new Peers(peers.size(), peers, node.uplink().map(this::uplinkOf));
    }

    private Uplink uplinkOf(UplinkGauge.Usage usage) {
        return new Uplink(
                Math.round(usage.megabits() * MEGABIT),
                usage.stated().stream().mapToObj(stated -> stated * MEGABIT).findFirst(),
                node.congestion().isPresent());
    }

    private static Peer peerOf(PeerSummary peer, boolean withAddress) {
        return new Peer(
                peer.id(),
                withAddress ? peer.address() : "",
                peer.build().map(BuildInfo::version),
                peer.build().map(BuildInfo::commit),
                peer.inbound() ? "inbound" : "outbound",
                peer.validator(),
                peer.key(),
                peer.silence().toMillis(),
                peer.finalizedHeight(),
                peer.bytesIn(),
                peer.bytesOut(),
                peer.penaltyScore(),
                peer.roundTrip().map(TimeUnit.MICROSECONDS::convert),
                peer.queuedBytes());
    }
}
