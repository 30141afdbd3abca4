package io.quorate.network.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.types.PeerId;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** network.md, Parties: a member's share outlasts its connections. */
class DepartedPeerTest {

    private static final Signer ACME = SignatureSchemes.ed25519().signer(new byte[32]);

    @Test
    void workThatIsDoneAfterAPeerHasLeftIsChargedToItsMember() throws IOException {
        try (TestPeer alice = TestPeer.start(1)) {
            alice.network().validators(Set.of(ACME.publicKey()));
            PeerId peer = TestPeer.key(2).peerId();
            ResourceScope whileConnected;
            try (TestPeer acme = TestPeer.start(
                    TestPeer.identity(2, ACME), TestPeer.config(0).withBootnodes(List.of(alice.address())))) {
                alice.awaitConnected(acme);
                whileConnected = alice.network().scope(peer);
            }
            alice.awaitThat(() -> alice.network().peers().isEmpty());

            assertThat(whileConnected.isValidator()).isTrue();
            assertThat(alice.network().scope(peer)).isEqualTo(whileConnected);
        }
    }
}
