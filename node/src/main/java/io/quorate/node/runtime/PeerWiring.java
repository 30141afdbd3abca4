package io.quorate.node.runtime;

import io.quorate.network.p2p.PeerNetwork;
import io.quorate.node.config.NodeKeys;
import io.quorate.node.health.ValidatorNames;
import io.quorate.node.log.PeerLog;
import io.quorate.node.runtime.core.CertifiedSubjects;
import io.quorate.node.runtime.core.VerifierPool;
import io.quorate.node.snapshot.SnapshotService;
import io.quorate.protocol.ingress.Ingress;
import io.quorate.protocol.ingress.ResponseFilter;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.scheduling.RangeServer;

/** Creates the network of peers, and the path on which their messages are verified and reach the replica's inbox. */
final class PeerWiring {
    final PeerNetwork network;

    /**
     * The network as the replica and snapshot sync send through it, so that their requests are known when answers
     * arrive.
     */
    final ResponseFilter responses;

    final ConnectedPeers connected;
    final UnreachableBootnodes unreachableBootnodes;
    final CertifiedSubjects certified;
    final VerifierPool verifierPool;
    final PeerLog log = new PeerLog(System::nanoTime);
    private final PeerHeights heights = new PeerHeights();

    PeerWiring(
            NodeContext node,
            NodeKeys keys,
            BlockStore store,
            ChainWiring execution,
            ValidatorNames names,
            Resources resources) {
        this.network = PeerNetworks.create(node.config, keys, execution.votes, node.limits);
        this.responses = new ResponseFilter(network, network.peerLimits());
        this.connected = new ConnectedPeers(network, heights, names, node.published);
        this.unreachableBootnodes = UnreachableBootnodes.of(node.config.network(), network.id(), System::nanoTime);
        this.certified = new CertifiedSubjects(node.published::position);
        Ingress ingress = new Ingress(execution.verifier, keys.consensus()::holds, certified, execution.filter);
        this.verifierPool = resources.add(new VerifierPool(
                ingress,
                new RangeServer(store, node.published::height, network, network.peerLimits()),
                node.inbox,
                network.peerLimits(),
                () -> node.published.snapshot().self().isPresent()));
    }

    /** Opens the port and dials the peers. From now on their messages arrive. */
    void start(NodeContext node, MonitoringWiring monitoring, SnapshotService snapshots, Resources resources) {
        resources.add(network);
        PeerNetworks.start(
                network,
                new PeerEvents(
                        responses,
                        verifierPool,
                        monitoring.activity,
                        network,
                        node.inbox,
                        node.published,
                        heights,
                        unreachableBootnodes,
                        snapshots,
                        log,
                        monitoring.instruments.metrics()),
                node.config);
    }
}
