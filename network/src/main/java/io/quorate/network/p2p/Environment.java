package io.quorate.network.p2p;

import io.quorate.network.p2p.connection.MessageCodec;
import io.quorate.network.p2p.connection.PartialMessages;
import io.quorate.network.p2p.connection.Traffic;
import io.quorate.network.p2p.discovery.PeerExchange;
import io.quorate.network.p2p.identity.Hello;
import io.quorate.network.p2p.identity.Identity;
import io.quorate.protocol.gossip.Reputation;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.sending.SendScheduler;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;

/**
 * What all connections of one {@link PeerNetwork} share.
 *
 * @param instance random number of this start of the node; see {@link Hello}
 * @param listenPort port on which this node accepts connections
 * @param redial checks soon whether there are peers to dial; any thread
 */
record Environment(
        Identity identity,
        long instance,
        int listenPort,
        NetworkConfig config,
        MessageCodec codec,
        PeerNetwork.Listener listener,
        Traffic traffic,
        PeerTable peerTable,
        Reputation reputation,
        PeerExchange peerExchange,
        LimitTree limits,
        SendScheduler<WireEncoding.Encoded> sending,
        PartialMessages partial,
        DecoderPool decoders,
        Penalties penalties,
        Runnable redial) {
    /** Receives reports of peers' faults. */
    interface Penalties {
        /** Counts a fault against a peer; any thread. */
        void penalize(PeerId peer, PeerFault peerFault, String reason);
    }

    PeerId ownId() {
        return identity.nodeKey().peerId();
    }
}
