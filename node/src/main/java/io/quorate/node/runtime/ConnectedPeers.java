package io.quorate.node.runtime;

import io.quorate.api.version.BuildInfo;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.network.p2p.PeerInfo;
import io.quorate.network.p2p.PeerNetwork;
import io.quorate.node.health.PeerSummary;
import io.quorate.node.health.ValidatorNames;
import io.quorate.node.runtime.core.Published;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Describes the connected peers, with their validators' names and the heights that they report. */
record ConnectedPeers(PeerNetwork network, PeerHeights heights, ValidatorNames names, Published published)
        implements Supplier<List<PeerSummary>> {
    @Override
    public List<PeerSummary> get() {
        return network.peers().stream().map(this::summary).toList();
    }

    private PeerSummary summary(PeerInfo peer) {
        return new PeerSummary(
                peer.id(),
                peer.address(),
                BuildInfo.fromUserAgent(peer.software()),
                peer.inbound(),
                peer.validator().flatMap(this::memberName),
                peer.validator(),
                peer.silence(),
                heights.of(peer.id()).number(),
                peer.bytesIn(),
                peer.bytesOut(),
                peer.penaltyScore(),
                new PeerSummary.Clones(peer.cloned(), peer.reportsClone(), peer.reportsClone() && peer.reserved()),
                peer.roundTrip(),
                peer.queuedBytes());
    }

    private Optional<String> memberName(PublicKey key) {
        return names.find(key)
                .or(() -> published.snapshot().epoch().set().indexOf(key).map(index -> names.of(key)));
    }
}
