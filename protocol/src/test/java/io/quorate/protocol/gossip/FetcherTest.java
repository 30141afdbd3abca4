package io.quorate.protocol.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.hash.Sha256;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Requests go to one peer after another until one of them answers: consensus.md, Fetch. */
class FetcherTest {
    private static final Duration GRACE = Duration.ofMillis(30);
    private static final Duration INTERVAL = Duration.ofMillis(120);
    private static final PeerId A = new PeerId("a");
    private static final PeerId B = new PeerId("b");
    private static final PeerId VALIDATOR = new PeerId("z");

    private final Peers peers = new Peers();
    private final RecordingNetwork network = new RecordingNetwork();
    private final List<Duration> armed = new ArrayList<>();
    private final Fetcher fetcher =
            new Fetcher(peers, VALIDATOR::equals, network, (timer, delay) -> armed.add(delay), Duration.ofMillis(240));

    @BeforeEach
    void twoPeersAreConnected() {
        peers.connected(A, Optional.empty());
        peers.connected(B, Optional.empty());
    }

    @Test
    void certificatesAreRequestedAtOnceFromTheLikelyHolderFirst() {
        fetcher.requestCertificates(Round.of(1, 5), Optional.of(B));

        assertThat(network.sent).containsExactly(new RecordingNetwork.Sent(B, new Message.VoteRequest(Round.of(1, 5))));
        assertThat(armed).containsExactly(INTERVAL);
    }

    @Test
    void aBlockIsRequestedAfterAGracePeriodForItsProposal() {
        fetcher.requestBlock(block(1), Round.of(1, 1), Optional.of(B));
        assertThat(network.sent).isEmpty();
        assertThat(armed).containsExactly(GRACE);

        fetcher.onTimer();

        assertThat(network.sent).containsExactly(new RecordingNetwork.Sent(B, new Message.BlockRequest(block(1))));
    }

    @Test
    void aRepeatedWantSendsNoSecondRequest() {
        fetcher.requestCertificates(Round.of(1, 5), Optional.of(A));
        fetcher.requestCertificates(Round.of(1, 5), Optional.of(B));

        assertThat(network.sent).hasSize(1);
        assertThat(armed).hasSize(1);
    }

    @Test
    void peersAreAskedInTurn() {
        fetcher.requestBlock(block(1), Round.of(1, 1), Optional.empty());

        fetcher.onTimer();
        fetcher.onTimer();

        assertThat(network.sent.stream().map(RecordingNetwork.Sent::to)).containsExactlyInAnyOrder(A, B);
    }

    @Test
    void receivedItemsAreNotRequestedAgain() {
        fetcher.requestBlock(block(1), Round.of(1, 1), Optional.empty());
        fetcher.requestCertificates(Round.of(1, 5), Optional.empty());
        network.sent.clear();

        fetcher.obtained(block(1), block(0));
        fetcher.obtained(Round.of(1, 5));
        fetcher.onTimer();

        assertThat(network.sent).isEmpty();
    }

    /**
     * Fetching the ancestors down to the last final block must take a round trip per block, not a grace period per
     * block (soak seed 604035).
     */
    @Test
    void theParentOfARequestedBlockIsRequestedAtOnce() {
        fetcher.requestBlock(block(3), Round.of(1, 1), Optional.empty());
        fetcher.onTimer();
        network.sent.clear();

        fetcher.requestBlock(block(2), Round.of(1, 1), Optional.empty());
        fetcher.obtained(block(3), block(2));

        assertThat(network.messages()).containsExactly(new Message.BlockRequest(block(2)));

        fetcher.onTimer();
        assertThat(network.sent).as("the answer may be on its way").hasSize(1);
        fetcher.onTimer();
        assertThat(network.sent).hasSize(2);
    }

    @Test
    void theParentOfAnUnrequestedBlockGetsTheGracePeriod() {
        fetcher.requestBlock(block(3), Round.of(1, 1), Optional.empty());
        fetcher.requestBlock(block(2), Round.of(1, 1), Optional.empty());
        fetcher.obtained(block(3), block(2));

        assertThat(network.sent).isEmpty();
    }

    @Test
    void certificatesBelowTheDecidedRoundAreNoLongerRequested() {
        fetcher.requestCertificates(Round.of(1, 4), Optional.empty());
        fetcher.requestCertificates(Round.of(1, 5), Optional.empty());
        network.sent.clear();

        fetcher.forgetUpTo(Round.of(1, 5));
        fetcher.onTimer();

        assertThat(network.messages()).containsExactly(new Message.VoteRequest(Round.of(1, 5)));
    }

    @Test
    void oneTimerServesAllRequests() {
        for (int i = 0; i < 10; i++) {
            fetcher.requestBlock(block(i), Round.of(1, 1), Optional.empty());
        }

        assertThat(armed).hasSize(1);
    }

    @Test
    void requestsEndAfterManyFailures() {
        fetcher.requestBlock(block(1), Round.of(1, 1), Optional.empty());

        for (int i = 0; i < 1_000; i++) {
            fetcher.onTimer();
        }

        assertThat(network.sent).hasSizeLessThan(100);
        assertThat(fetcher.expects(block(1))).isFalse();
    }

    @Test
    void unanswerableRequestsDoNotBlockANewOne() {
        // A Byzantine validator may vote for two non-existent blocks in each view of the window.
        for (int i = 0; i < 1_000; i++) {
            fetcher.requestBlock(block(i), Round.of(1, 1), Optional.of(A));
        }
        network.sent.clear();

        fetcher.requestBlock(block(5_000), Round.of(1, 1), Optional.of(B));
        fetcher.onTimer();

        assertThat(fetcher.expects(block(5_000))).isTrue();
        assertThat(network.sent).contains(new RecordingNetwork.Sent(B, new Message.BlockRequest(block(5_000))));
        assertThat(network.sent).hasSizeLessThanOrEqualTo(256);
    }

    @Test
    void withoutPeersRequestsWaitForOne() {
        peers.disconnected(A);
        peers.disconnected(B);
        fetcher.requestBlock(block(1), Round.of(1, 1), Optional.empty());
        fetcher.onTimer();
        assertThat(network.sent).isEmpty();

        peers.connected(B, Optional.empty());
        fetcher.onTimer();

        assertThat(network.sent).hasSize(1);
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
        fetcher.requestBlock(block(1), Round.of(1, 1), Optional.empty());

        fetcher.onTimer();

        assertThat(network.sent.stream().map(RecordingNetwork.Sent::to)).containsExactly(VALIDATOR);
    }

    /** Untrusted peers that connect first to a restarted node could else keep it waiting for each of them. */
    @Test
    void everySecondAttemptGoesToAValidatorThatConnectedLate() {
        for (int i = 0; i < 25; i++) {
            peers.connected(new PeerId("untrusted" + i), Optional.empty());
        }
        fetcher.requestBlock(block(1), Round.of(1, 1), Optional.empty());
        fetcher.onTimer();
        peers.connected(VALIDATOR, Optional.empty());

        fetcher.onTimer();
        fetcher.onTimer();

        assertThat(network.sent.stream().map(RecordingNetwork.Sent::to)).contains(VALIDATOR);
    }
}
