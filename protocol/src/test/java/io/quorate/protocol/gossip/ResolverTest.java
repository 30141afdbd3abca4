package io.quorate.protocol.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.hash.Sha256;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Status;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VoteSubject;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A few requests go to the peers that probably hold an item: consensus.md, Resolver. */
class ResolverTest {

    private static final PeerId A = new PeerId("a@a");
    private static final PeerId B = new PeerId("b@b");
    private static final PeerId VALIDATOR = new PeerId("z@z");

    private final Peers peers = new Peers();
    private final RecordingNetwork network = new RecordingNetwork();
    private ShownProgress own = ShownProgress.in(Round.of(1, 1), Round.of(1, 0));
    private final Resolver resolver = new Resolver(peers, TestParties.byName(), VALIDATOR::equals, () -> 0, network);

    @BeforeEach
    void twoPeersAreConnected() {
        peers.connected(A, Optional.empty());
        peers.connected(B, Optional.empty());
    }

    @Test
    void certificatesAreRequestedAtOnceFromTheLikelyHolderFirst() {
        resolver.requestCertificates(Round.of(1, 5), Optional.of(B));

        assertThat(network.sent).containsExactly(new RecordingNetwork.Sent(B, new Message.VoteRequest(Round.of(1, 5))));
    }

    @Test
    void aBlockIsRequestedAfterAGracePeriodForItsProposal() {
        resolver.requestBlock(block(1), Round.of(1, 1), Optional.of(B));
        assertThat(network.sent).isEmpty();

        halfADelta();

        assertThat(network.sent).containsExactly(new RecordingNetwork.Sent(B, new Message.BlockRequest(block(1))));
    }

    @Test
    void aRepeatedWantSendsNoSecondRequest() {
        resolver.requestCertificates(Round.of(1, 5), Optional.of(A));
        resolver.requestCertificates(Round.of(1, 5), Optional.of(B));

        assertThat(network.sent).hasSize(1);
    }

    @Test
    void eachPartyIsAskedOnce() {
        resolver.requestBlock(block(1), Round.of(1, 1), Optional.empty());
        ticks(100);

        assertThat(network.sent.stream().map(RecordingNetwork.Sent::to)).containsExactlyInAnyOrder(A, B);
    }

    @Test
    void receivedItemsAreNotRequestedAgain() {
        resolver.requestBlock(block(1), Round.of(1, 1), Optional.empty());
        resolver.requestCertificates(Round.of(1, 5), Optional.empty());
        network.sent.clear();

        resolver.obtained(B, block(1), block(0));
        resolver.obtained(VoteSubject.nullify(Round.of(1, 5)));
        ticks(20);

        assertThat(network.sent).isEmpty();
    }

    /**
     * Fetching the ancestors down to the last final block must take a round trip per block, not a grace period per
     * block (soak seed 604035).
     */
    @Test
    void theParentOfARequestedBlockIsRequestedAtOnce() {
        resolver.requestBlock(block(3), Round.of(1, 1), Optional.empty());
        halfADelta();
        network.sent.clear();

        resolver.requestBlock(block(2), Round.of(1, 1), Optional.empty());
        resolver.obtained(B, block(3), block(2));

        assertThat(network.messages()).containsExactly(new Message.BlockRequest(block(2)));

        halfADelta();
        assertThat(network.sent).as("the answer may be on its way").hasSize(1);
        halfADelta();
        assertThat(network.sent).hasSize(2);
    }

    @Test
    void theParentOfAnUnrequestedBlockGetsTheGracePeriod() {
        resolver.requestBlock(block(3), Round.of(1, 1), Optional.empty());
        resolver.requestBlock(block(2), Round.of(1, 1), Optional.empty());
        resolver.obtained(B, block(3), block(2));

        assertThat(network.sent).isEmpty();
    }

    @Test
    void certificatesBelowTheDecidedRoundAreNoLongerRequested() {
        resolver.requestCertificates(Round.of(1, 4), Optional.empty());
        resolver.requestCertificates(Round.of(1, 5), Optional.empty());
        network.sent.clear();

        resolver.forgetUpTo(Round.of(1, 5));
        ticks(5);

        assertThat(network.messages()).containsExactly(new Message.VoteRequest(Round.of(1, 5)));
    }

    @Test
    void requestsEndAfterFourAttemptsAndALateAnswerIsStillAccepted() {
        Stream.of("c@c", "d@d", "e@e").forEach(peer -> peers.connected(new PeerId(peer), Optional.empty()));
        resolver.requestBlock(block(1), Round.of(1, 1), Optional.empty());

        for (int i = 0; i < 1_000; i++) {
            halfADelta();
        }

        assertThat(network.sent).hasSize(4);
        assertThat(resolver.isIdle()).isTrue();
        assertThat(resolver.expects(block(1))).isTrue();
    }

    @Test
    void unanswerableRequestsDoNotBlockANewOne() {
        // A Byzantine validator may vote for two non-existent blocks in each view of the window.
        for (int i = 0; i < 1_000; i++) {
            resolver.requestBlock(block(i), Round.of(1, 1), Optional.of(A));
        }
        network.sent.clear();

        resolver.requestBlock(block(5_000), Round.of(1, 1), Optional.of(B));
        halfADelta();

        assertThat(resolver.expects(block(5_000))).isTrue();
        assertThat(network.sent).contains(new RecordingNetwork.Sent(B, new Message.BlockRequest(block(5_000))));
        assertThat(network.sent).hasSizeLessThanOrEqualTo(256);
    }

    @Test
    void withoutPeersRequestsWaitForOne() {
        peers.disconnected(A);
        peers.disconnected(B);
        resolver.requestBlock(block(1), Round.of(1, 1), Optional.empty());
        halfADelta();
        assertThat(network.sent).isEmpty();

        peers.connected(B, Optional.empty());
        halfADelta();

        assertThat(network.sent).hasSize(1);
    }

    private void halfADelta() {
        ticks(4);
    }

    private void ticks(int count) {
        for (int tick = 0; tick < count; tick++) {
            resolver.onTick(own);
        }
    }

    /** A peer shows that it holds a certificate of a view, by a vote in the next. */
    private void shows(PeerId peer, int view) {
        peers.record(peer, VoteSubject.nullify(Round.of(1, view + 1)));
        resolver.onShown(peer, own);
    }

    private static RecordingNetwork.Sent request(PeerId peer, int view) {
        return new RecordingNetwork.Sent(peer, new Message.VoteRequest(Round.of(1, view)));
    }

    private static BlockId block(int number) {
        return new BlockId(Sha256.hash(("block " + number).getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void aValidatorIsAskedBeforeAnyNumberOfUntrustedPeers() {
        for (int i = 0; i < 50; i++) {
            peers.connected(new PeerId("a" + i), Optional.empty());
        }
        peers.connected(VALIDATOR, Optional.empty());
        resolver.requestBlock(block(1), Round.of(1, 1), Optional.empty());

        halfADelta();

        assertThat(network.sent.stream().map(RecordingNetwork.Sent::to)).containsExactly(VALIDATOR);
    }

    /** Untrusted peers that connect first to a restarted node could else keep it waiting for each of them. */
    @Test
    void aValidatorThatConnectsLateIsAsked() {
        for (int i = 0; i < 25; i++) {
            peers.connected(new PeerId("untrusted" + i), Optional.empty());
        }
        resolver.requestBlock(block(1), Round.of(1, 1), Optional.empty());
        halfADelta();
        peers.connected(VALIDATOR, Optional.empty());

        halfADelta();
        halfADelta();

        assertThat(network.sent.stream().map(RecordingNetwork.Sent::to)).contains(VALIDATOR);
    }

    @Test
    void aCertificateThatFormsInTimeIsNotRequested() {
        shows(A, 5);
        ticks(1);
        own = ShownProgress.in(Round.of(1, 6), own.finalized());
        ticks(20);

        assertThat(network.sent).isEmpty();
        assertThat(resolver.isIdle()).isTrue();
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
        resolver.onShown(A, own);

        ticks(2);
        assertThat(network.sent).containsExactly(request(A, 0));
    }

    @Test
    void aFinalizationThatDoesNotFollowItsNotarizationIsRequestedOnce() {
        resolver.obtained(VoteSubject.notarize(Round.of(1, 1), View.ZERO, block(1)));

        halfADelta();
        assertThat(network.sent).isEmpty();
        ticks(100);
        assertThat(network.messages()).containsExactly(new Message.VoteRequest(Round.of(1, 1)));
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

    @Test
    void aMemberThatWasAskedGetsNoSecondTurnByChangingItsNodeKey() {
        resolver.requestCertificates(Round.of(1, 5), Optional.of(A));
        peers.disconnected(A);
        IntStream.range(0, 25).forEach(key -> peers.connected(new PeerId(key + "@a"), Optional.empty()));

        ticks(5);

        assertThat(network.sent).containsExactly(request(A, 5), request(B, 5));
    }
}
