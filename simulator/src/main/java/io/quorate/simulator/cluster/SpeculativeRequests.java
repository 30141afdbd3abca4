package io.quorate.simulator.cluster;

import io.quorate.protocol.port.Network;
import io.quorate.protocol.port.PendingTransaction;
import io.quorate.protocol.port.TrafficClass;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.simulator.scenario.Fault;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The network of a replica, on which the requests of its resolver meet the fate that the scenario gives them
 * (simulation.md, Liveness without heuristics).
 */
record SpeculativeRequests(World world, SimulatedNode node, Network network) implements Network {
    @Override
    public void sendSpeculatively(PeerId peer, Message request) {
        Optional<Fault.WrongGuesses> fault = world.scenario().wrongGuesses();
        if (fault.isEmpty() || !node.isHonest()) {
            network.send(peer, request);
        } else if (!fault.get().lost()) {
            worstPeer().ifPresent(worst -> network.send(node.routes().to(worst).get(0), request));
        }
    }

    /** The adversary chooses one of its own nodes, or else the peer that is furthest behind. */
    private Optional<SimulatedNode> worstPeer() {
        return world.machines().stream()
                .filter(node::isConnected)
                .min(Comparator.comparing(SimulatedNode::isHonest)
                        .thenComparing(peer -> peer.store().height()));
    }

    @Override
    public void send(PeerId peer, Message message) {
        network.send(peer, message);
    }

    @Override
    public void broadcast(Message message) {
        network.broadcast(message);
    }

    @Override
    public void gossip(PeerId peer, List<PendingTransaction> transactions, Optional<Round> pass) {
        network.gossip(peer, transactions, pass);
    }

    @Override
    public boolean hasRoom(PeerId peer, TrafficClass traffic) {
        return network.hasRoom(peer, traffic);
    }

    @Override
    public boolean hasExtensions(PeerId peer) {
        return network.hasExtensions(peer);
    }

    @Override
    public boolean isOnItsWay(PeerId peer, BlockId block, Duration transit) {
        return network.isOnItsWay(peer, block, transit);
    }

    @Override
    public void penalize(PeerId peer, PeerFault peerFault, String reason) {
        network.penalize(peer, peerFault, reason);
    }
}
