package io.quorate.node.runtime;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.node.health.ValidatorActivity;
import io.quorate.node.log.PeerLog;
import io.quorate.node.metrics.NodeMetrics;
import io.quorate.node.p2p.FailedConnection;
import io.quorate.node.p2p.FaultReport;
import io.quorate.node.p2p.PeerInfo;
import io.quorate.node.p2p.PeerNetwork;
import io.quorate.node.runtime.core.Inbox;
import io.quorate.node.runtime.core.Published;
import io.quorate.node.runtime.core.VerifierPool;
import io.quorate.node.snapshot.SnapshotService;
import io.quorate.protocol.gossip.Reputation;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.ingress.ResponseFilter;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import java.util.Optional;
import java.util.function.Function;

/**
 * Passes the network's events on to the parts of the node, such as messages to the verifiers.
 * Runs on the event loops, so it never blocks.
 */
record PeerEvents(
        ResponseFilter responses,
        VerifierPool verifierPool,
        ValidatorActivity activity,
        Function<PeerId, Optional<PublicKey>> validators,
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
        log.connected(peer, info, isKnown(info));
        unreachableBootnodes.endCheck();
        heights.connected(peer);
        inbox.offer(new Input.Connected(peer, info.validator()));
    }

    @Override
    public void disconnected(PeerId peer, PeerInfo info) {
        log.disconnected(peer, info, isKnown(info));
        heights.disconnected(peer);
        inbox.offer(new Input.Disconnected(peer));
        verifierPool.forget(peer);
    }

    /** Keeps the peer's messages that wait to be verified: among them are the first votes of the new epoch. */
    @Override
    public void renewing(PeerId peer, PeerInfo info) {
        inbox.offer(new Input.Disconnected(peer));
    }

    private boolean isKnown(PeerInfo info) {
        return info.reserved()
                || info.validator()
                        .flatMap(published.snapshot().epoch().set()::indexOf)
                        .isPresent();
    }

    @Override
    public void received(PeerId peer, Message message, int bytes) {
        validators.apply(peer).ifPresent(key -> activity.received(key, message.signatureCount()));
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
