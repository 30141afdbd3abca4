package io.quorate.network.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.hash.Sha256;
import io.quorate.network.p2p.TestPeer.Event;
import io.quorate.protocol.gossip.BanTarget;
import io.quorate.protocol.gossip.Reputation;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerFault;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT) // each test has its own peers, and mostly waits
class ReconnectionTest {
    private static final Message REQUEST = new Message.BlockRequest(new BlockId(Sha256.hash(new byte[] {7})));

    @Test
    void aRestartedPeerIsReconnected() throws IOException {
        int port = TestPeer.freePort();
        try (TestPeer bob = TestPeer.start(2, config -> config.withBootnodes(List.of(TestPeer.addressOf(1, port))))) {
            for (int start = 1; start <= 3; start++) {
                try (TestPeer alice = TestPeer.start(1, config -> TestPeer.config(port))) {
                    bob.awaitNth(start, Event.Connected.class, event -> true);
                    alice.awaitConnected(bob);
                }
                bob.awaitNth(start, Event.Disconnected.class, event -> true);
            }
        }
    }

    @Test
    void aBootnodeIsRetriedAfterItsGenesisWasCorrected() throws IOException {
        int port = TestPeer.freePort();
        ChainId wrong = new ChainId(Sha256.hash(new byte[] {2}));
        try (TestPeer bob = TestPeer.start(2, config -> config.withBootnodes(List.of(TestPeer.addressOf(1, port))))) {
            try (TestPeer alice = TestPeer.start(1, wrong, config -> TestPeer.config(port))) {
                bob.await(
                        Event.Refused.class,
                        event -> event.reason().matches(".*different chains.*compare the genesis files.*"));
                assertThat(alice.network().peers()).isEmpty();
            }
            try (TestPeer alice = TestPeer.start(1, config -> TestPeer.config(port))) {
                bob.awaitConnected(alice);
            }
        }
    }

    @Test
    @Tag("full")
    void simultaneousDialsLeaveOneConnection() throws IOException {
        for (int round = 0; round < 10; round++) {
            int one = TestPeer.freePort();
            int two = TestPeer.freePort();
            try (TestPeer alice = TestPeer.start(
                            1, config -> TestPeer.config(one).withBootnodes(List.of(TestPeer.addressOf(2, two))));
                    TestPeer bob = TestPeer.start(
                            2, config -> TestPeer.config(two).withBootnodes(List.of(TestPeer.addressOf(1, one))))) {
                alice.awaitConnected(bob);
                bob.awaitConnected(alice);
                BooleanSupplier sameConnection = () -> alice.network()
                                .peer(bob.id())
                                .map(PeerInfo::inbound)
                                .isPresent()
                        && bob.network().peer(alice.id()).map(PeerInfo::inbound).isPresent()
                        && !alice.network()
                                .peer(bob.id())
                                .map(PeerInfo::inbound)
                                .equals(bob.network().peer(alice.id()).map(PeerInfo::inbound));
                // Messages on the connection that loses are lost with it.
                awaitDelivery(alice, bob);
                awaitDelivery(bob, alice);
                alice.awaitThat(sameConnection);
                assertThat(alice.network().peers()).hasSize(1);
                assertThat(bob.network().peers()).hasSize(1);
            }
        }
    }

    private static void awaitDelivery(TestPeer from, TestPeer to) {
        to.awaitThat(() -> {
            from.network().send(to.id(), REQUEST);
            return to.events().stream().anyMatch(Event.Received.class::isInstance);
        });
    }

    @Test
    void addRejectsKnownAddressesAndTheOwnOne() throws IOException {
        try (TestPeer alice = TestPeer.start(1);
                TestPeer bob = TestPeer.start(2)) {
            assertThat(alice.network().add(bob.address()).join()).isTrue();
            alice.awaitConnected(bob);

            assertThat(alice.network().add(bob.address()).join()).isFalse();
            assertThat(alice.network().add(alice.address()).join()).isFalse();
            // A peer may have several addresses, up to a limit.
            int added = 1;
            while (alice.network().add(TestPeer.addressOf(2, 20_000 + added)).join()) {
                added++;
            }
            assertThat(added).isEqualTo(16);
        }
    }

    @Test
    void aBannedPeerIsDisconnectedAndRefused() throws IOException {
        try (TestPeer alice = TestPeer.start(1);
                TestPeer bob = TestPeer.start(2, config -> config.withBootnodes(List.of(alice.address())))) {
            alice.awaitConnected(bob);
            alice.network().penalize(bob.id(), PeerFault.INVALID_BLOCK, "a forged block");
            alice.await(Event.Disconnected.class, event -> event.peer().equals(bob.id()));
            bob.await(Event.Refused.class, event -> event.reason().endsWith(" s: INVALID_BLOCK"));
            // and again when it reconnects
            bob.awaitNth(2, Event.Refused.class, event -> event.reason().contains("refused by the peer: banned for"));
            assertThat(alice.network().peers()).isEmpty();
            assertThat(alice.faults()).hasSize(1);
        }
    }

    @Test
    void aReservedPeerIsNeverBanned() throws IOException {
        try (TestPeer bob = TestPeer.start(2);
                TestPeer alice = TestPeer.start(1, config -> config.withReserved(List.of(bob.address()), true))) {
            alice.awaitConnected(bob);
            for (int i = 0; i < 10; i++) {
                alice.network().penalize(bob.id(), PeerFault.INVALID_BLOCK, "a forged block");
            }
            alice.awaitNth(2, Event.Connected.class, event -> event.peer().equals(bob.id()));
            assertThat(alice.faults()).allMatch(fault -> fault.sanction() instanceof Reputation.Sanction.Disconnect);
        }
    }

    @Test
    void reservedOnlyRefusesOtherPeers() throws IOException {
        try (TestPeer bob = TestPeer.start(2);
                TestPeer alice = TestPeer.start(1, config -> config.withReserved(List.of(bob.address()), true));
                TestPeer charlie = TestPeer.start(3, config -> config.withBootnodes(List.of(alice.address())))) {
            alice.awaitConnected(bob);
            charlie.await(Event.Refused.class, event -> event.reason().contains("only reserved nodes"));
            assertThat(alice.network().peer(charlie.id())).isEmpty();
        }
    }

    @Test
    void aNewlyReservedPeerIsDialledDespiteItsBan() throws IOException {
        try (TestPeer bob = TestPeer.start(2);
                TestPeer alice = TestPeer.start(1)) {
            alice.network().penalize(bob.id(), PeerFault.INVALID_BLOCK, "a forged block");
            alice.network().reserve(List.of(bob.address()));

            alice.awaitConnected(bob);
            bob.awaitConnected(alice);
            alice.network().penalize(bob.id(), PeerFault.INVALID_BLOCK, "a forged block");
            alice.await(Event.Disconnected.class, event -> event.peer().equals(bob.id()));
            alice.awaitConnected(bob);
            assertThat(alice.network().peer(bob.id()).map(PeerInfo::reserved)).contains(true);

            alice.network().reserve(List.of());
            assertThat(alice.network().peer(bob.id()).map(PeerInfo::reserved)).contains(false);
            assertThat(alice.network().ban(new BanTarget.Peer(bob.id()), Duration.ofHours(1)))
                    .isPresent();
            alice.awaitNth(2, Event.Disconnected.class, event -> event.peer().equals(bob.id()));
        }
    }

    @Test
    void reservedOnlyDisconnectsAPeerThatIsNoLongerReserved() throws IOException {
        try (TestPeer bob = TestPeer.start(2);
                TestPeer charlie = TestPeer.start(3);
                TestPeer alice = TestPeer.start(1, config -> config.withReserved(List.of(bob.address()), true))) {
            alice.awaitConnected(bob);

            alice.network().reserve(List.of(charlie.address()));

            alice.awaitConnected(charlie);
            alice.await(Event.Disconnected.class, event -> event.peer().equals(bob.id()));
            assertThat(alice.network().peer(bob.id())).isEmpty();
        }
    }

    @Test
    void aCopyOfANodeIsRefusedUntilTheOriginalHasStopped() throws IOException {
        try (TestPeer alice = TestPeer.start(1)) {
            TestPeer bob = TestPeer.start(2, config -> config.withBootnodes(List.of(alice.address())));
            alice.awaitConnected(bob);
            try (bob;
                    TestPeer copy = TestPeer.start(2, config -> config.withBootnodes(List.of(alice.address())))) {
                copy.await(Event.Refused.class, event -> event.reason().contains("the same node key is connected"));
                assertThat(copy.network().peers()).isEmpty();
                bob.awaitThat(() -> bob.network().peer(alice.id()).orElseThrow().reportsClone());

                bob.network().close();

                copy.awaitConnected(alice);
                assertThat(alice.network().peers()).noneMatch(PeerInfo::cloned);
            }
        }
    }
}
