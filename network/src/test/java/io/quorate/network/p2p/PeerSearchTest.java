package io.quorate.network.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.network.Loopbacks;
import io.quorate.network.p2p.FailedConnection.Kind;
import io.quorate.network.p2p.TestPeer.Event;
import io.quorate.network.p2p.connection.MessageCodec;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.protocol.codec.Limits;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A bootnode whose name has several addresses (network.md, Addresses). */
class PeerSearchTest {
    private static final int WANTED = 1;

    private final int port = TestPeer.freePort();

    private TestPeer listen(int key, int address) throws IOException {
        return TestPeer.start(
                TestPeer.identity(key),
                NetworkConfig.listeningOn(new InetSocketAddress(Loopbacks.address(address), port)));
    }

    /** No timeout ends during a test, and there is no second dial. */
    private TestPeer dial(int... addresses) throws IOException {
        Duration hour = Duration.ofHours(1);
        Multiaddr bootnode = Multiaddr.parse("/dns4/boot.example/tcp/" + port)
                .withPeer(TestPeer.key(WANTED).peerId());
        return new TestPeer(
                TestPeer.identity(9),
                TestPeer.config(0)
                        .withBootnodes(List.of(bootnode))
                        .withTimes(new NetworkConfig.Times(
                                hour, hour, hour.dividedBy(4), hour, hour, hour, hour, hour, hour, hour)),
                MessageCodec.within(Limits.WIDEST),
                Loopbacks.resolving(addresses));
    }

    @Test
    void oneDialFindsThePeerBehindSilenceARefusalAndAnotherPeer() throws IOException {
        try (Loopbacks loopbacks = new Loopbacks();
                TestPeer other = listen(2, 4);
                TestPeer wanted = listen(WANTED, 1)) {
            loopbacks.dropPackets(2, port);
            try (TestPeer dialling = dial(2, 3, 4, 1)) {
                dialling.awaitConnected(wanted);

                assertThat(dialling.events()).noneMatch(Event.Refused.class::isInstance);
                assertThat(dialling.network().peer(other.id())).isEmpty();
            }
        }
    }

    /** Nothing listens at 127.0.0.4, where the bootnode may yet start. */
    @ParameterizedTest
    @CsvSource({"2, 3, WRONG_PEER", "2, 4, OTHER", "4, 2, OTHER"})
    void theBootnodeIsWrongOnlyIfEveryAddressHasAnotherPeer(int first, int second, Kind kind) throws IOException {
        try (TestPeer one = listen(2, 2);
                TestPeer another = listen(3, 3);
                TestPeer dialling = dial(first, second)) {
            FailedConnection failure =
                    dialling.await(Event.Refused.class, refused -> true).connection();

            assertThat(failure.kind()).isEqualTo(kind);
            assertThat(failure.reason()).containsAnyOf(another.id().text(), "has another peer");
            assertThat(dialling.network().peer(one.id())).isEmpty();
        }
    }
}
