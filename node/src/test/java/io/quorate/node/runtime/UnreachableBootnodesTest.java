package io.quorate.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.network.p2p.FailedConnection;
import io.quorate.network.p2p.FailedConnection.Kind;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.network.p2p.identity.PeerIds;
import io.quorate.node.config.NodeConfig;
import io.quorate.protocol.types.PeerId;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnreachableBootnodesTest {
    private static final PeerId ALICE = PeerIds.of(DevelopmentKeys.ALICE.node().publicKey());
    private static final PeerId BOB = PeerIds.of(DevelopmentKeys.BOB.node().publicKey());
    private static final Multiaddr ONE = address("192.0.2.1", ALICE);
    private static final Multiaddr OTHER = address("192.0.2.2", ALICE);
    private static final Multiaddr OWN = address("192.0.2.3", BOB);

    private long nanos = Long.MAX_VALUE - 1_000;
    private final UnreachableBootnodes bootnodeCheck = bootnodeCheck(List.of(ONE, OTHER, OWN), List.of());

    private static Multiaddr address(String host, PeerId peer) {
        return Multiaddr.parse("/ip4/" + host + "/tcp/30333/p2p/" + peer);
    }

    private UnreachableBootnodes bootnodeCheck(List<Multiaddr> bootnodes, List<Multiaddr> reserved) {
        NodeConfig.Network config = new NodeConfig.Network(
                new InetSocketAddress(0),
                List.of(),
                bootnodes.stream().map(Multiaddr::toString).toList(),
                reserved.stream().map(Multiaddr::toString).toList(),
                false,
                false,
                NodeConfig.Peers.OPEN);
        return UnreachableBootnodes.of(config, BOB, () -> nanos);
    }

    private void fail(Multiaddr address, boolean inbound, Kind kind) {
        fail(bootnodeCheck, address, inbound, kind);
    }

    private static void fail(UnreachableBootnodes bootnodeCheck, Multiaddr address, boolean inbound, Kind kind) {
        bootnodeCheck.refused(new FailedConnection(address.toString(), inbound, kind, kind + " at " + address.host()));
    }

    private void advance(int seconds) {
        nanos += seconds * 1_000_000_000L;
    }

    @Test
    void theCheckFailsOnlyIfEveryBootnodeIsMismatched() {
        advance(60);
        fail(ONE, false, Kind.WRONG_PEER);
        fail(OTHER, false, Kind.OTHER); // not started yet
        assertThat(bootnodeCheck.finalRefusals()).isEmpty();

        fail(OTHER, true, Kind.WRONG_PEER);
        assertThat(bootnodeCheck.finalRefusals())
                .as("inbound connections do not count")
                .isEmpty();

        fail(OTHER, false, Kind.WRONG_PEER);
        assertThat(bootnodeCheck.finalRefusals())
                .map(refusal -> refusal.address() + ": " + refusal.reason())
                .containsExactly(ONE + ": WRONG_PEER at 192.0.2.1", OTHER + ": WRONG_PEER at 192.0.2.2");
    }

    @Test
    void aMismatchedBootnodeThatStopsAnsweringMayBeCorrected() {
        advance(60);
        fail(ONE, false, Kind.WRONG_PEER);
        fail(OTHER, false, Kind.WRONG_PEER);
        fail(ONE, false, Kind.OTHER);

        assertThat(bootnodeCheck.finalRefusals()).isEmpty();
    }

    @Test
    void otherNodesHaveTimeToDialThisOne() {
        fail(ONE, false, Kind.WRONG_PEER);
        fail(OTHER, false, Kind.WRONG_PEER);
        assertThat(bootnodeCheck.finalRefusals()).isEmpty();

        advance(60);
        assertThat(bootnodeCheck.finalRefusals()).isNotEmpty();
    }

    @Test
    void theCheckEndsWithTheFirstPeerOrAnotherAddress() {
        bootnodeCheck.endCheck();
        fail(ONE, false, Kind.WRONG_PEER);
        fail(OTHER, false, Kind.WRONG_PEER);
        advance(60);

        assertThat(bootnodeCheck.finalRefusals()).isEmpty();
    }

    @Test
    void aNodeWithoutBootnodesWaitsForInboundPeers() {
        UnreachableBootnodes alone = bootnodeCheck(List.of(OWN), List.of());
        advance(60);

        assertThat(alone.finalRefusals()).isEmpty();
    }

    @Test
    void aReservedNodeDisablesTheCheck() {
        UnreachableBootnodes reserving = bootnodeCheck(List.of(ONE), List.of(OTHER));
        fail(reserving, ONE, false, Kind.WRONG_PEER);
        advance(60);

        assertThat(reserving.finalRefusals()).isEmpty();
    }
}
