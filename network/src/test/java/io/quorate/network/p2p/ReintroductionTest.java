package io.quorate.network.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.network.p2p.TestPeer.Event;
import io.quorate.network.p2p.identity.Hello;
import io.quorate.network.p2p.identity.Identity;
import io.quorate.protocol.limits.Rate;
import io.quorate.protocol.limits.Resource;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** membership.md, Replace a key: peers learn the new key, and no message is lost meanwhile. */
class ReintroductionTest {
    private final Signer next = signer(2);
    private final Signer other = signer(3);
    private final AtomicReference<Optional<Signer>> key = new AtomicReference<>(Optional.of(signer(1)));

    private static Signer signer(int number) {
        byte[] seed = new byte[32];
        seed[0] = (byte) number;
        return SignatureSchemes.ed25519().signer(seed);
    }

    private TestPeer rotating(int number, NetworkConfig config) throws IOException {
        return TestPeer.start(
                new Identity(
                        TestPeer.key(number),
                        TestPeer.CHAIN,
                        SignatureSchemes.ed25519(),
                        () -> key.get()
                                .map(signer -> Hello.ValidatorProof.sign(
                                        signer,
                                        TestPeer.CHAIN,
                                        TestPeer.key(number).peerId()))),
                config);
    }

    private boolean seesNewKey(TestPeer peer, TestPeer node) {
        return peer.network().peer(node.id()).flatMap(PeerInfo::validator).equals(Optional.of(next.publicKey()));
    }

    @ParameterizedTest
    @CsvSource({"1, 2", "2, 1"})
    void noMessageIsLostWhicheverPeerIdIsSmaller(int own, int theirs) throws IOException {
        try (TestPeer node = rotating(own, TestPeer.config(0));
                TestPeer peer = TestPeer.start(
                        TestPeer.identity(theirs, other), TestPeer.config(0).withBootnodes(List.of(node.address())))) {
            node.network().validators(Set.of(other.publicKey()));
            node.awaitThat(() -> node.network().known() > 0);
            peer.awaitConnected(node);
            AtomicInteger sent = new AtomicInteger();

            key.set(Optional.of(next));
            node.network().reintroduce();
            // Each event at the peer causes one more message.
            peer.awaitThat(() -> {
                assertThat(node.network().peers()).hasSize(1);
                node.network().broadcast(new Message.RangeRequest(new Height(sent.incrementAndGet()), 1));
                return seesNewKey(peer, node);
            });

            peer.awaitNth(sent.get(), Event.Received.class, any -> true);
        }
    }

    /** The pause is longer than a refused connection may stay open. */
    @Test
    void noMessageIsLostWhileThePeerHasPausedReading() throws IOException {
        try (TestPeer node = rotating(1, TestPeer.config(0));
                TestPeer peer = TestPeer.start(
                        TestPeer.identity(2, other), TestPeer.config(0).withBootnodes(List.of(node.address())))) {
            node.network().validators(Set.of(other.publicKey()));
            node.awaitThat(() -> node.network().known() > 0);
            peer.awaitConnected(node);
            Rate reading = peer.network().limits().rate(Resource.PEER_READ_TIME);
            assertThat(reading.charge(
                            peer.network().scope(node.id()), Duration.ofHours(1).toNanos()))
                    .isPositive();
            node.network().broadcast(new Message.RangeRequest(new Height(1), 1));
            peer.await(Event.Received.class, any -> true); // this read begins a pause

            for (int height = 2; height <= 100; height++) {
                node.network().broadcast(new Message.RangeRequest(new Height(height), 1));
            }
            key.set(Optional.of(next));
            node.network().reintroduce();

            peer.awaitThat(() -> seesNewKey(peer, node));
            peer.awaitNth(100, Event.Received.class, any -> true);
        }
    }

    @Test
    void aPeerThatCannotBeDialledIsCutOffAndDialsAgain() throws IOException {
        NetworkConfig config =
                TestPeer.config(0).withTimes(TestPeer.timeouts(Duration.ofSeconds(2), Duration.ofSeconds(20)));
        try (TestPeer node = rotating(1, config);
                TestPeer peer = TestPeer.start(2, hidden -> hidden.withReserved(List.of(node.address()), true))) {
            node.awaitConnected(peer);

            key.set(Optional.of(next));
            node.network().reintroduce();

            peer.awaitThat(() -> seesNewKey(peer, node));
            assertThat(node.network().peers()).allMatch(PeerInfo::inbound);
        }
    }
}
