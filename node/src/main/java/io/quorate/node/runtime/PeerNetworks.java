package io.quorate.node.runtime;

import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.network.p2p.NetworkConfig;
import io.quorate.network.p2p.PeerNetwork;
import io.quorate.network.p2p.connection.MessageCodec;
import io.quorate.network.p2p.identity.Identity;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.network.p2p.identity.NodeKey;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.NodeKeys;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.codec.Limits;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.types.Genesis;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates and starts a peer network from a node's settings. Failures are {@link OperatorException}s. */
final class PeerNetworks {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.node");

    private PeerNetworks() {}

    static PeerNetwork create(NodeConfig config, NodeKeys keys, SignatureScheme scheme, LimitTree limits) {
        Genesis genesis = config.genesis();
        try {
            NetworkConfig settings = NetworkConfig.listeningOn(config.network().listen())
                    .withAnnounced(addresses(config.network().announced()).stream()
                            .map(Multiaddr::site)
                            .toList())
                    .withBootnodes(addresses(config.network().bootnodes()))
                    .withReserved(
                            addresses(config.network().reserved()),
                            config.network().reservedOnly())
                    .withMdns(config.network().mdns())
                    .withName(config.identity().name())
                    .withDirectory(config.storage().basePath().resolve("net"));
            NodeKey nodeKey = NodeKey.of(keys.node().seed());
            PeerNetwork network = new PeerNetwork(
                    new Identity(
                            nodeKey,
                            genesis.chain(),
                            scheme,
                            () -> keys.consensus().proof(genesis.chain(), nodeKey.peerId())),
                    settings,
                    MessageCodec.within(Limits.of(scheme)),
                    limits);
            network.admit(PeerAdmission.atGenesis(config));
            return network;
        } catch (IllegalArgumentException e) {
            throw OperatorException.failure(String.valueOf(e.getMessage()), e);
        }
    }

    static List<Multiaddr> addresses(List<String> texts) {
        List<Multiaddr> addresses = new ArrayList<>();
        for (String text : texts) {
            addresses.add(Multiaddr.parse(text));
        }
        return addresses;
    }

    static void start(PeerNetwork network, PeerEvents peerEvents, NodeConfig config) {
        try {
            network.start(peerEvents);
        } catch (IOException e) {
            throw OperatorException.failure(String.valueOf(e.getMessage()), e);
        }
        Multiaddr address = Multiaddr.of(config.network().listen().getAddress(), network.port());
        LOG.info("listening on {}", address.withPeer(network.id()));
    }
}
