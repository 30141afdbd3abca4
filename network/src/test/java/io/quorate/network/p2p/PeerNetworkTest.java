package io.quorate.network.p2p;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.network.p2p.TestPeer.Event;
import io.quorate.network.p2p.admission.AdmissionPolicy;
import io.quorate.network.p2p.admission.Roster;
import io.quorate.network.p2p.connection.FrameKind;
import io.quorate.network.p2p.discovery.PeerRecord;
import io.quorate.network.p2p.discovery.PeersMessage;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.MessageKind;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PeerNetworkTest {
    private static final Message REQUEST = new Message.BlockRequest(new BlockId(Sha256.hash(new byte[] {7})));

    @Test
    void twoNodesExchangeMessages() throws IOException {
        try (TestPeer alice = TestPeer.start(1);
                TestPeer bob = TestPeer.start(2, config -> config.withBootnodes(List.of(alice.address())))) {
            alice.awaitConnected(bob);
            bob.awaitConnected(alice);

            bob.network().send(alice.id(), REQUEST);
            assertThat(alice.await(Event.Received.class, received -> true))
                    .isEqualTo(new Event.Received(bob.id(), REQUEST));

            Message answer = new Message.RangeRequest(new Height(3), 4);
            alice.network().broadcast(answer);
            assertThat(bob.await(Event.Received.class, received -> true))
                    .isEqualTo(new Event.Received(alice.id(), answer));
            assertThat(bob.network().traffic().out(MessageKind.BLOCK_REQUEST))
                    .isEqualTo(alice.network().traffic().in(MessageKind.BLOCK_REQUEST))
                    .isPositive();
        }
    }

    @Test
    void theMessagesOfABatchWaitForItsEndUnlessTheyFillAWrite() throws IOException {
        try (TestPeer alice = TestPeer.start(1);
                TestPeer bob = TestPeer.start(2, config -> config.withBootnodes(List.of(alice.address())))) {
            alice.awaitConnected(bob);
            bob.awaitConnected(alice);

            bob.network().batch(() -> {
                bob.network().broadcast(REQUEST);
                // Bob's event loop takes a turn.
                alice.network().broadcast(REQUEST);
                bob.await(Event.Received.class, received -> true);
                assertThat(bob.network().traffic().out(MessageKind.BLOCK_REQUEST))
                        .isZero();
            });
            alice.await(Event.Received.class, received -> true);

            bob.network().batch(() -> {
                for (int i = 0; i < 2_048; i++) {
                    bob.network().send(alice.id(), REQUEST);
                }
                alice.await(Event.Received.class, received -> true);
            });
        }
    }

    @Test
    void peerLookupIsAnswered() throws IOException {
        try (TestPeer alice = TestPeer.start(1, config -> config.withTimes(NetworkConfig.Times.defaults()));
                RawPeer asker = new RawPeer(9, alice.socket())) {
            // The answer holds only records of members, and the asker's is the only one that alice knows.
            Roster roster =
                    new Roster(Map.of(TestPeer.key(9).publicKey(), "acme"), Set.of(), Map.of(), Set.of(), List.of());
            alice.network().admit(new AdmissionPolicy(AdmissionPolicy.Mode.CLOSED, roster, true));
            asker.handshake();
            awaitRecords(asker); // every connection begins with some
            List<Multiaddr> address = List.of(Multiaddr.parse("/ip4/127.0.0.1/tcp/1"));
            PeerRecord own = PeerRecord.sign(TestPeer.identity(9), 1, address);

            asker.send(FrameKind.PEERS, new PeersMessage(List.of(own), Optional.of(Hash.ZERO)).encode());

            awaitRecords(asker);
        }
    }

    private static void awaitRecords(RawPeer peer) throws IOException {
        while (peer.read() != FrameKind.PEERS) {
            // other frames may come first
        }
    }

    @Test
    void anUnexpectedPeerIsRefusedWithBothIds() throws IOException {
        try (TestPeer alice = TestPeer.start(1)) {
            Multiaddr wrong = alice.address().withPeer(TestPeer.key(9).peerId());
            try (TestPeer bob = TestPeer.start(2, config -> config.withBootnodes(List.of(wrong)))) {
                Event.Refused refused = bob.await(Event.Refused.class, event -> true);
                assertThat(refused.reason())
                        .contains(alice.id().text())
                        .contains(TestPeer.key(9).peerId().text());
                assertThat(bob.network().peers()).isEmpty();
            }
        }
    }

    @Test
    void bothSidesReportAnotherGenesis() throws IOException {
        ChainId other = new ChainId(Sha256.hash(new byte[] {2}));
        try (TestPeer alice = TestPeer.start(1);
                TestPeer bob = TestPeer.start(2, other, config -> config.withBootnodes(List.of(alice.address())))) {
            for (TestPeer each : List.of(alice, bob)) {
                assertThat(each.await(Event.Refused.class, event -> true).reason())
                        .contains("genesis")
                        .contains(other.shortHex())
                        .contains(TestPeer.CHAIN.shortHex());
            }
            assertThat(alice.network().peers()).isEmpty();
            assertThat(bob.network().peers()).isEmpty();
        }
    }

    @Test
    void aTakenPortIsReportedInOneLine() throws IOException {
        try (TestPeer alice = TestPeer.start(1)) {
            assertThatThrownBy(() -> TestPeer.start(
                            2, config -> TestPeer.config(alice.network().port())))
                    .isInstanceOf(IOException.class)
                    .hasMessage("port " + alice.network().port() + " is in use: choose another with --port");
        }
    }
}
