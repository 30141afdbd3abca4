package io.quorate.node.runtime;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.network.p2p.FailedConnection;
import io.quorate.network.p2p.FaultReport;
import io.quorate.network.p2p.PeerInfo;
import io.quorate.network.p2p.PeerNetwork;
import io.quorate.node.health.ValidatorActivity;
import io.quorate.node.log.PeerLog;
import io.quorate.node.metrics.NodeMetrics;
import io.quorate.node.runtime.core.Published;
import io.quorate.node.runtime.core.VerifierPool;
import io.quorate.node.snapshot.SnapshotService;
import io.quorate.protocol.gossip.Reputation;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.ingress.ResponseFilter;
import io.quorate.protocol.scheduling.Inbox;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import java.util.Optional;

/**
 * Passes the network's events on to the parts of the node, such as messages to the verifiers.
 * Runs on the event loops, so it never blocks.
 */
record PeerEvents(
        ResponseFilter responses,
        VerifierPool verifierPool,
        ValidatorActivity activity,
        PeerNetwork network,
        Inbox inbox,
        Published published,
        PeerHeights heights,
        UnreachableBootnodes unreachableBootnodes,
        SnapshotService snapshots,

        PeerLog log,
        NodeMetrics metrics)
        implements PeerNetwork.Listener {
    @Override
    public void connected(PeerId peer, PeerInfo info) {
        log.connected(peer, info, network.member(peer));
        unreachableBootnodes.endCheck();
        heights.connected(peer);
        inbox.connected(network.scope(peer), new Input.Connected(peer, info.validator()));
    }

    @Override
    public void disconnected(PeerId peer, PeerInfo info) {
        log.disconnected(peer, info, network.member(peer));
        heights.disconnected(peer);
        inbox.disconnected(new Input.Disconnected(peer));
    }

    @Override
    public void renewing(PeerId peer, PeerInfo info) {
        inbox.disconnected(new Input.Disconnected(peer));
    }

    @Override
    public void received(PeerId peer, Message message, int bytes) {
        network.validator(peer)
                .filter(key -> !isRelayedProposal(key, message))
                .ifPresent(key -> activity.received(key, message.signatureCount()));
        if (!responses.admit(peer, message)) {
            return;
        }
        if (message instanceof Message.SnapshotMessage request) {
            snapshots.received(peer, request);
        } else {
            heights.received(peer, message);
            verifierPool.receive(peer, message);
        }
    }

    /** A relay must pass on whatever valid block a leader signs, so that block is no sign of a flood by the relay. */
    private boolean isRelayedProposal(PublicKey sender, Message message) {
        return message instanceof Message.ProposalMessage sent
                && published.position().leader(sent.proposal().round()).isPresent()
                && !published
                        .snapshot()
                        .epoch()
                        .set()
                        .indexOf(sender)
                        .equals(Optional.of(sent.proposal().vote().validator()));
    }

    @Override
    public void refused(FailedConnection connection) {
        unreachableBootnodes.refused(connection);
        log.refused(connection);
    }

    @Override
    public void faulted(FaultReport report) {
        metrics.peerFault(report.fault(), report.sanction() instanceof Reputation.Sanction.Ban);
        log.faulted(report);
    }
}
