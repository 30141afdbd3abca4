package io.quorate.protocol.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Status;
import io.quorate.protocol.types.VoteSubject;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A peer that seems to be ahead is asked once for its certificates: consensus.md, Resolver. */
class ClaimedCertificatesTest {

    private static final PeerId A = new PeerId("a@a");
    private static final PeerId B = new PeerId("b@b");

    private final Peers peers = new Peers();
    private final RecordingNetwork network = new RecordingNetwork();
    private ShownProgress own = ShownProgress.in(Round.of(1, 1), Round.of(1, 0));
    private final ClaimedCertificates claims = new ClaimedCertificates(peers, TestParties.byName(), network::send);

    @BeforeEach
    void twoPeersAreConnected() {
        peers.connected(A, Optional.empty());
        peers.connected(B, Optional.empty());
    }

    private void ticks(int count) {
        for (int tick = 0; tick < count; tick++) {
            claims.onTick(own);
        }
    }

    /** A peer shows that it holds a certificate of a view, by a vote in the next. */
    private void shows(PeerId peer, int view) {
        peers.record(peer, VoteSubject.nullify(Round.of(1, view + 1)));
        claims.onShown(peer, own);
    }

    private static RecordingNetwork.Sent request(PeerId peer, int view) {
        return new RecordingNetwork.Sent(peer, new Message.VoteRequest(Round.of(1, view)));
    }

    @Test
    void aCertificateThatFormsInTimeIsNotRequested() {
        shows(A, 5);
        ticks(1);
        own = ShownProgress.in(Round.of(1, 6), own.finalized());
        ticks(20);

        assertThat(network.sent).isEmpty();
        assertThat(claims.isIdle()).isTrue();
    }

    @Test
    void aPeerThatShowsACertificateAndDoesNotAnswerCostsOneTickAndOneRequest() {
        shows(A, 5);
        shows(B, 5);

        ticks(2);
        assertThat(network.sent).containsExactly(request(A, 5));
        ticks(1);
        assertThat(network.sent).containsExactly(request(A, 5), request(B, 5));
        ticks(100);
        assertThat(network.sent).hasSize(2);
    }

    @Test
    void aFloodOfFalseClaimsDelaysNoOtherRoundAndCausesOneRequest() {
        IntStream.range(10, 10_000).forEach(view -> shows(A, view));
        shows(B, 5);

        ticks(2);
        assertThat(network.sent).containsExactly(request(A, 9_999), request(B, 5));
    }

    @Test
    void aPeerOfALaterEpochIsAskedForTheEndOfThisOne() {
        peers.record(A, new Status(Round.of(2, 7), Height.ZERO, Round.of(2, 6), Signers.none(1)));
        claims.onShown(A, own);

        ticks(2);
        assertThat(network.sent).containsExactly(request(A, 0));
    }

    @Test
    void theClaimsOfTheWholePublicTakeOneTurn() {
        for (int i = 0; i < 25; i++) {
            peers.connected(new PeerId("public" + i), Optional.empty());
            shows(new PeerId("public" + i), 5);
        }
        shows(A, 5);

        ticks(3);

        assertThat(network.sent).containsExactly(request(new PeerId("public0"), 5), request(A, 5));
    }
}
