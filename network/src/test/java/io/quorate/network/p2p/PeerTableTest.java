package io.quorate.network.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.network.p2p.identity.ConnectionRefusal;
import io.quorate.network.p2p.identity.Hello;
import io.quorate.network.p2p.identity.Identity;
import io.quorate.network.p2p.identity.NodeKey;
import io.quorate.protocol.gossip.BanTarget;
import io.quorate.protocol.gossip.Reputation;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PeerTableTest {
    private static final NodeKey OWN = TestPeer.key(1);
    private static final Signer VALIDATOR = SignatureSchemes.ed25519().signer(new byte[32]);

    private final NetworkConfig config = TestPeer.config(1);
    private final Reputation reputation = TestEnvironment.reputation(config);
    private final PeerTable peerTable = new PeerTable(OWN.peerId(), config, reputation);

    /** Otherwise a peer could evade a ban by delaying the last frame of a handshake. */
    @Test
    void aBanAppliesToAConnectionWhoseHelloWasAcceptedBefore() {
        PeerConnection pending = connection(2, "10.1.2.3", Optional.empty());
        reputation.ban(new BanTarget.Peer(pending.id()), Duration.ofHours(1));

        assertThat(register(pending)).isPresent();
    }

    /** network.md, Discovery. Otherwise a few silent connections would keep every new node of their provider away. */
    @Test
    void aNewcomerReplacesAConnectionOfTheHostWithTheMost() {
        int slots = config.limits().inbound();
        for (int i = 0; i < slots; i++) {
            assertThat(register(connection(10 + i, "10.1.2.3", Optional.empty())))
                    .as("free slots are lent")
                    .isEmpty();
        }
        for (int host = 1; host <= 4; host++) {
            assertThat(register(connection(100 + host, "10.1.99." + host, Optional.empty())))
                    .as("another host of the same network")
                    .isEmpty();
        }
        assertThat(peerTable.slotsTaken(true)).isEqualTo(slots);
        assertThat(register(connection(200, "10.1.2.3", Optional.empty()))).isPresent();

        peerTable.validators(Set.of(VALIDATOR.publicKey()));
        assertThat(register(connection(201, "10.1.2.3", Optional.of(VALIDATOR))))
                .as("a validator has a slot of its own")
                .isEmpty();
    }

    /**
     * network.md, Discovery: this limit also applies to loopback, because all necessary peers have slots of their own.
     */
    @Test
    void oneAddressRangeGetsAnEighthOfTheOutboundSlots() {
        int first = 10;
        for (String network : List.of("10.1.0.", "127.0.0.")) {
            for (int i = 0; i < 3; i++) {
                assertThat(register(connection(first + i, network + i, false, Optional.empty())))
                        .isEmpty();
            }
            assertThat(register(connection(first + 3, network + 9, false, Optional.empty())))
                    .hasValueSatisfying(refusal -> assertThat(refusal.reason()).contains("address range"));

            peerTable.setNamed(TestPeer.key(first + 4).peerId(), true);
            assertThat(register(connection(first + 4, network + 9, false, Optional.empty())))
                    .as("the operator named it")
                    .isEmpty();
            first += 10;
        }
        peerTable.validators(Set.of(VALIDATOR.publicKey()));
        assertThat(register(connection(1, "127.0.0.1", false, Optional.of(VALIDATOR))))
                .isEmpty();
    }

    @Test
    void loopbackPeersMayTakeAllInboundSlots() {
        for (int i = 0; i < config.limits().inbound(); i++) {
            assertThat(register(connection(10 + i, "127.0.0.1", Optional.empty())))
                    .isEmpty();
        }
    }

    @Test
    void aNewcomerReplacesAPeerOfTheLargestAddressRange() {
        int slots = config.limits().inbound();
        for (int i = 0; i < slots; i++) {
            register(connection(10 + i, "10." + i / 5 + ".0." + i, Optional.empty()));
        }
        assertThat(peerTable.slotsTaken(true)).isEqualTo(slots);

        for (int i = 0; i < 4; i++) {
            assertThat(register(connection(100 + i, "10.100.0.1", Optional.empty())))
                    .isEmpty();
            assertThat(peerTable.slotsTaken(true)).isEqualTo(slots);
        }
        assertThat(register(connection(104, "10.100.0.1", Optional.empty())))
                .as("all ranges have about the same number")
                .isPresent();
    }

    /** Otherwise untrusted peers could get unlimited slots by dialling back after they were dialled. */
    @Test
    void aPeerThatDialsBackNeedsAnInboundSlot() {
        assertThat(register(connection(99, "127.0.0.1", false, Optional.empty())))
                .isEmpty();
        for (int i = 0; i < config.limits().inbound(); i++) {
            register(connection(10 + i, "127.0.0.1", Optional.empty()));
        }

        PeerConnection restarted = connection(99, 2, "127.0.0.1", true, Optional.empty());
        assertThat(register(restarted))
                .hasValueSatisfying(refusal -> assertThat(refusal.cause()).isEqualTo(ConnectionRefusal.Cause.FULL));
    }

    /** Otherwise each eviction would add an untrusted peer, as the evicted one is still closing when it returns. */
    @Test
    void anEvictedPeerThatReturnsAtOnceNeedsASlot() {
        int slots = config.limits().inbound();
        for (int i = 0; i < slots; i++) {
            register(connection(10 + i, "10.1.2.3", Optional.empty()));
        }
        PeerConnection evicted =
                peerTable.find(TestPeer.key(9 + slots).peerId()).orElseThrow();
        register(connection(100, "10.2.0.1", Optional.empty()));
        assertThat(evicted.isClosing()).isTrue();

        assertThat(register(connection(9 + slots, "10.1.2.3", Optional.empty())))
                .isPresent();
        assertThat(peerTable.slotsTaken(true)).isEqualTo(slots);
    }

    @Test
    void aPeerThatReplacesItsOwnConnectionEvictsNobody() {
        int slots = config.limits().inbound();
        register(connection(100, "10.2.0.1", Optional.empty()));
        for (int i = 1; i < slots; i++) {
            register(connection(10 + i, "10.1.2.3", Optional.empty()));
        }

        assertThat(register(connection(100, "10.2.0.1", Optional.empty()))).isEmpty();
        assertThat(peerTable.slotsTaken(true)).isEqualTo(slots);
    }

    /** Otherwise a connected peer would be considered disconnected. */
    @Test
    void disconnectedIsReportedBeforeTheNextConnected() throws InterruptedException {
        List<String> events = Collections.synchronizedList(new ArrayList<>());
        PeerConnection first = connection(2, "10.1.0.1", Optional.empty());
        register(first);
        PeerConnection second = connection(2, "10.1.0.1", Optional.empty());
        Thread other = new Thread(() -> peerTable.register(second, old -> events.add("connected")));

        peerTable.remove(first, () -> {
            other.start();
            while (other.getState() != Thread.State.BLOCKED && other.getState() != Thread.State.TERMINATED) {
                Thread.onSpinWait();
            }
            events.add("disconnected");
        });
        other.join();

        assertThat(events).containsExactly("disconnected", "connected");
    }

    private Optional<ConnectionRefusal> register(PeerConnection connection) {
        return peerTable.register(connection, old -> {});
    }

    private PeerConnection connection(int number, String host, Optional<Signer> validator) {
        return connection(number, host, true, validator);
    }

    private PeerConnection connection(int number, String host, boolean inbound, Optional<Signer> validator) {
        return connection(number, 1, host, inbound, validator);
    }

    private PeerConnection connection(
            int number, long instance, String host, boolean inbound, Optional<Signer> validator) {
        NodeKey key = TestPeer.key(number);
        Identity identity = new Identity(key, TestPeer.CHAIN, SignatureSchemes.ed25519(), validator);
        return new PeerConnection(
                TestEnvironment.of(config, peerTable),
                key.peerId(),
                new RemoteChannel(host),
                host,
                inbound,
                Hello.of(identity, instance, 1, "test", "test"),
                Optional.empty());
    }

    /** A channel with a given remote address. */
    private static final class RemoteChannel extends EmbeddedChannel {
        private final String host;

        RemoteChannel(String host) {
            this.host = host;
        }

        @Override
        public SocketAddress remoteAddress() {
            return new InetSocketAddress(host, 1);
        }
    }
}
