package io.quorate.network.p2p;

import io.quorate.api.text.PrintableText;
import io.quorate.protocol.gossip.Reputation.Sanction;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import java.util.Optional;

/**
 * A fault of a peer, and what it cost the peer.
 *
 * @param member the member that runs the peer, if any
 * @param reason for the log. It may quote what the peer sent, so it is shortened and made printable here
 */
public record FaultReport(PeerId peer, Optional<String> member, PeerFault fault, String reason, Sanction sanction) {
    private static final int MAX_REASON = 300;

    public FaultReport {
        reason = PrintableText.ascii(reason, MAX_REASON);
    }
}
