package io.quorate.network.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.network.p2p.TestPeer.Event;
import io.quorate.network.p2p.admission.AdmissionPolicy;
import io.quorate.network.p2p.admission.AdmissionPolicy.Mode;
import io.quorate.network.p2p.admission.Roster;
import io.quorate.protocol.gossip.BanTarget;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** network.md, Bans by the operator, over real connections. */
class MemberBanTest {
    private static final BanTarget ACME = new BanTarget.Member("acme");
    private static final Signer CONSENSUS_KEY = SignatureSchemes.ed25519().signer(new byte[32]);
    private static final Duration HOUR = Duration.ofHours(1);

    /** The member has the consensus key, and the node key of peer 2. */
    private static final AdmissionPolicy POLICY = new AdmissionPolicy(
            Mode.OPEN,
            new Roster(
                    Map.of(TestPeer.key(2).publicKey(), "acme"),
                    Set.of(),
                    Map.of(CONSENSUS_KEY.publicKey(), "acme"),
                    Set.of(),
                    List.of()),
            true);

    private static TestPeer startValidator() throws IOException {
        return TestPeer.start(TestPeer.identity(3, CONSENSUS_KEY), TestPeer.config(0));
    }

    @Test
    void banningOneNodeDisconnectsAllNodesOfItsMemberEvenIfTheyAreReserved() throws IOException {
        try (TestPeer alice = TestPeer.start(1);
                TestPeer fullNode = TestPeer.start(2);
                TestPeer validator = startValidator()) {
            alice.network().admit(POLICY);
            alice.network().reserve(List.of(fullNode.address(), validator.address()));
            alice.awaitConnected(fullNode);
            alice.awaitConnected(validator);

            assertThat(alice.network().ban(new BanTarget.Peer(fullNode.id()), HOUR))
                    .contains(ACME);
            alice.awaitThat(() -> alice.network().peers().isEmpty());

            assertThat(alice.network().unban(new BanTarget.Peer(validator.id())))
                    .containsExactly(ACME);
            alice.awaitConnected(fullNode);
            alice.awaitConnected(validator);
        }
    }

    @Test
    void aDialledPeerIsRefusedWhenItProvesTheKeyOfABannedMember() throws IOException {
        try (TestPeer alice = TestPeer.start(1);
                TestPeer validator = startValidator()) {
            alice.network().admit(POLICY);
            alice.network().ban(ACME, HOUR);
            alice.network().add(validator.address()).join();

            alice.await(Event.Refused.class, event -> event.reason().startsWith("banned for"));
            assertThat(alice.network().peers()).isEmpty();
        }
    }

    @Test
    void aBanCoversAKeyThatTheMemberGetsLater() throws IOException {
        try (TestPeer alice = TestPeer.start(1);
                TestPeer validator = startValidator()) {
            alice.network().ban(ACME, HOUR);
            alice.network().add(validator.address()).join();
            alice.awaitConnected(validator);

            alice.network().admit(POLICY);

            alice.awaitThat(() -> alice.network().peers().isEmpty());
        }
    }
}
