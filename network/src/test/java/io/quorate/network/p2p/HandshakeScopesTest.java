package io.quorate.network.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.network.p2p.discovery.OwnRecord;
import io.quorate.network.p2p.discovery.PeerBook;
import io.quorate.network.p2p.discovery.PeerExchange;
import io.quorate.network.p2p.discovery.PeerRecord;
import io.quorate.network.p2p.discovery.PeersMessage;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.types.PeerId;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** network.md, Defence: a validator has one share for handshakes, whatever it announces. */
class HandshakeScopesTest {

    private static final Signer MALLORY = validator(1);
    private static final Signer BOB = validator(2);

    private final NetworkConfig config = TestPeer.config(0);
    private final PeerTable table = new PeerTable(TestPeer.key(1).peerId(), config, TestEnvironment.reputation(config));
    private final PeerBook book = new PeerBook(TestPeer.identity(1), new Random(1));
    private final HandshakeScopes scopes = new HandshakeScopes(book, table);
    private final PeerExchange exchange = new PeerExchange(
            new OwnRecord(TestPeer.identity(1), host(99), List.of(), false),
            book,
            TestEnvironment.recordChecks(),
            () -> {},
            () -> {});

    @BeforeEach
    void setValidators() {
        table.validators(Set.of(MALLORY.publicKey(), BOB.publicKey()));
        book.validators(Set.of(MALLORY.publicKey(), BOB.publicKey()));
    }

    @Test
    void allAddressesOfAValidatorHaveOneShare() {
        announce(MALLORY, 2, 1, 2);

        assertThat(shareOfHost(1)).isPresent().isEqualTo(shareOfHost(2));
        assertThat(shareOfHost(3)).isEmpty();
    }

    @Test
    void allDialledNodeKeysOfAValidatorHaveOneShare() {
        ResourceScope first = scopes.dialled(announce(MALLORY, 2, 1), host(1));
        ResourceScope second = scopes.dialled(announce(MALLORY, 3, 2), host(2));

        assertThat(first.memberName()).isPresent().isEqualTo(second.memberName());
    }

    @Test
    void aValidatorCannotDrawTheAddressOfAnotherIntoItsOwnShare() {
        announce(BOB, 2, 1);
        announce(MALLORY, 3, 1, 2);

        assertThat(shareOfHost(1)).isPresent().isNotEqualTo(shareOfHost(2));
    }

    private Optional<String> shareOfHost(int number) {
        return scopes.accepted(host(number)).memberName();
    }

    private PeerId announce(Signer validator, int nodeKey, int... hosts) {
        List<Multiaddr> addresses = IntStream.of(hosts)
                .mapToObj(number -> Multiaddr.of(host(number).getAddress(), 30_333))
                .toList();
        PeerRecord record = PeerRecord.sign(TestPeer.identity(nodeKey, validator), nodeKey, addresses);
        exchange.receive(
                new PeerExchange.Sender(record.peer(), host(1).getAddress(), ResourceScope.validatorOf("sender")),
                PeersMessage.of(List.of(record)).encode());
        return record.peer();
    }

    private static InetSocketAddress host(int number) {
        return new InetSocketAddress("192.0.2." + number, 30_333);
    }

    private static Signer validator(int number) {
        return SignatureSchemes.ed25519().signer(Arrays.copyOf(new byte[] {(byte) number}, 32));
    }
}
