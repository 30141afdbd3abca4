package io.quorate.protocol.ingress;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.Signature;
import io.quorate.protocol.Samples;
import io.quorate.protocol.codec.SnapshotContent;
import io.quorate.protocol.port.Network;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Subject;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.Vote;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Peers are penalized for floods, replays and unrequested blocks, but not because they or this node are busy. */
class PeerRateLimiterTest {
    private static final PeerId BOB = new PeerId("12D3bob");
    private static final PeerId CHARLIE = new PeerId("12D3charlie");
    private static final Message SMALL = new Message.VoteRequest(Round.of(1, 1));

    private static final int REPEAT_BURST = 60 * PeerRateLimiter.DUPLICATE_RATE;

    private record Charge(PeerId peer, PeerFault peerFault) {}

    private final List<Charge> charges = new ArrayList<>();
    private final List<Message> sent = new ArrayList<>();
    private long nanos = Long.MAX_VALUE - 1_000;
    private Round finalized = Round.of(1, 1_000);
    private final PeerRateLimiter rateLimiter =
            new PeerRateLimiter(new Recording(), () -> nanos, () -> finalized, false);

    private final class Recording implements Network {
        @Override
        public void send(PeerId peer, Message message) {
            sent.add(message);
        }

        @Override
        public void broadcast(Message message) {
            sent.add(message);
        }

        @Override
        public void penalize(PeerId peer, PeerFault peerFault, String reason) {
            charges.add(new Charge(peer, peerFault));
        }
    }

    private int accepted(PeerId peer, int messages, Message message) {
        int accepted = 0;
        for (int i = 0; i < messages; i++) {
            accepted += rateLimiter.admit(peer, message) ? 1 : 0;
        }
        return accepted;
    }

    private void advance(Duration time) {
        nanos += time.toNanos();
    }

    private static Message.BlockResponse block(long height) {
        Samples samples = new Samples(height);
        return new Message.BlockResponse(
                samples.block(new Height(height), samples.blockId(), samples.transactions(3)), Optional.empty());
    }

    /** How many of the blocks of these heights are accepted, each once. */
    private int acceptedBlocks(PeerId peer, int from, int to) {
        int accepted = 0;
        for (int height = from; height <= to; height++) {
            accepted += accepted(peer, 1, block(height));
        }
        return accepted;
    }

    @Test
    void aSustainedFloodIsPenalizedTwiceWithinSeconds() {
        for (int tenth = 0; tenth < 60; tenth++) {
            accepted(BOB, 2_000, SMALL);
            advance(Duration.ofMillis(100));
        }
        // Two such penalties are a ban, see p2p's Reputation.
        assertThat(charges.size()).isGreaterThan(2);
        assertThat(charges).containsOnly(new Charge(BOB, PeerFault.FLOOD));
    }

    @Test
    void messagesOverTheRateAreDroppedAndOtherPeersAreUnaffected() {
        assertThat(accepted(BOB, PeerRateLimiter.BURST + 5_000, SMALL)).isEqualTo(PeerRateLimiter.BURST);
        assertThat(accepted(CHARLIE, 10_000, SMALL)).isEqualTo(10_000);
        assertThat(charges).containsOnly(new Charge(BOB, PeerFault.FLOOD));
    }

    /** 4,000 messages a second for an hour, far more than a view needs. */
    @Test
    void aBusyPeerIsNeverPenalized() {
        for (int second = 0; second < 3_600; second++) {
            assertThat(accepted(BOB, 4_000, SMALL)).isEqualTo(4_000);
            advance(Duration.ofSeconds(1));
        }
        assertThat(charges).isEmpty();
    }

    /** This node pauses for 20 s. The 40,000 messages that piled up arrive at once, followed by 2,000 a second. */
    @Test
    void aBacklogAfterAPauseIsNotPenalized() {
        accepted(BOB, 2_000, SMALL);
        advance(Duration.ofSeconds(20));
        assertThat(accepted(BOB, 40_000, SMALL)).isEqualTo(40_000);
        for (int second = 0; second < 10; second++) {
            assertThat(accepted(BOB, 2_000, SMALL)).isEqualTo(2_000);
            advance(Duration.ofSeconds(1));
        }
        assertThat(charges).isEmpty();
    }

    @Test
    void anUnrequestedBlockIsPenalized() {
        assertThat(rateLimiter.admit(BOB, block(1))).isFalse();
        assertThat(charges).containsExactly(new Charge(BOB, PeerFault.UNREQUESTED));
    }

    /**
     * Late answers to requests made before a restart are not penalized, but a flood of them is (simulator seed
     * 700006).
     */
    @Test
    void lateAnswersToRequestsMadeBeforeARestartAreNotPenalized() {
        PeerRateLimiter restarted = new PeerRateLimiter(new Recording(), () -> nanos, () -> finalized, true);
        for (int i = 0; i < PeerRateLimiter.BURST; i++) {
            assertThat(restarted.admit(BOB, block(1))).isFalse();
        }
        assertThat(charges).isEmpty();

        for (int i = 0; i < PeerRateLimiter.DROPS_PER_PENALTY; i++) {
            restarted.admit(BOB, block(1));
        }
        assertThat(charges).containsExactly(new Charge(BOB, PeerFault.FLOOD));

        advance(PeerRateLimiter.RESTART_GRACE_PERIOD);
        restarted.admit(CHARLIE, block(1));
        assertThat(charges).endsWith(new Charge(CHARLIE, PeerFault.UNREQUESTED));
    }

    /**
     * The limiter takes the late answer for the answer to the new request, whose own answer then arrives as well
     * (soak seed 830897).
     */
    @Test
    void aLateAnswerDoesNotUseUpANewRequest() {
        PeerRateLimiter restarted = new PeerRateLimiter(new Recording(), () -> nanos, () -> finalized, true);
        restarted.send(BOB, new Message.BlockRequest(block(1).block().id()));
        assertThat(restarted.admit(BOB, block(1))).isTrue();
        advance(Duration.ofMinutes(1));

        restarted.admit(BOB, block(1));
        assertThat(charges).isEmpty();
        restarted.admit(BOB, block(1));
        assertThat(charges).containsExactly(new Charge(BOB, PeerFault.UNREQUESTED));
    }

    @Test
    void requestedBlocksAreAcceptedHoweverLateTheyCome() {
        rateLimiter.send(BOB, new Message.BlockRequest(block(70).block().id()));
        rateLimiter.send(BOB, new Message.RangeRequest(new Height(1), 64));
        // The same range is requested from a second peer; the first may still answer.
        rateLimiter.send(CHARLIE, new Message.RangeRequest(new Height(1), 64));
        advance(Duration.ofMinutes(1));
        assertThat(acceptedBlocks(CHARLIE, 1, 64)).isEqualTo(64);
        assertThat(acceptedBlocks(BOB, 1, 64)).isEqualTo(64);
        assertThat(accepted(BOB, 1, block(70))).isEqualTo(1);
        assertThat(charges).isEmpty();
        assertThat(sent).hasSize(3);

        assertThat(rateLimiter.admit(BOB, block(1))).isFalse();
        assertThat(charges).containsExactly(new Charge(BOB, PeerFault.UNREQUESTED));
    }

    /** Otherwise a peer that claims to be ahead could keep the verifiers busy with made-up blocks. */
    @Test
    void blocksThatAnswerNoRecentRequestAreNotVerified() {
        rateLimiter.send(BOB, new Message.RangeRequest(new Height(1), 64));
        assertThat(acceptedBlocks(BOB, 65, 100)).isZero();
        assertThat(acceptedBlocks(BOB, 0, 0)).isZero();
        assertThat(accepted(BOB, 10, block(1))).isEqualTo(1);
        assertThat(charges).as("they may answer an older request").isEmpty();
    }

    @Test
    void aPeerMaySendNoMoreBytesThanARangeHas() {
        Samples samples = new Samples(1);
        Message.BlockResponse[] large = new Message.BlockResponse[64];
        for (int height = 0; height < large.length; height++) {
            List<Transaction> transactions = samples.transactions(400);
            large[height] = new Message.BlockResponse(
                    samples.block(new Height(height), samples.blockId(), transactions), Optional.empty());
        }
        rateLimiter.send(BOB, new Message.RangeRequest(Height.ZERO, 64));
        long bytes = 0;
        for (Message.BlockResponse response : large) {
            int size = response.block().header().bodySize();
            assertThat(rateLimiter.admit(BOB, response)).isEqualTo(bytes < Message.RangeRequest.MAX_BYTES);
            bytes += size;
        }
        assertThat(bytes).isGreaterThan(2 * Message.RangeRequest.MAX_BYTES);
    }

    /** Otherwise catching up at full speed would look like a flood. */
    @Test
    void requestedBlocksDoNotCountTowardsTheRate() {
        for (int i = 0; i < 2_000; i++) {
            rateLimiter.send(BOB, new Message.RangeRequest(new Height(1), 64));
            assertThat(acceptedBlocks(BOB, 1, 64)).isEqualTo(64);
        }
        assertThat(accepted(BOB, PeerRateLimiter.BURST, SMALL)).isEqualTo(PeerRateLimiter.BURST);
        assertThat(charges).isEmpty();
    }

    private static Message vote(Round round, int validator) {
        return new Message.VoteMessage(
                new Vote(Subject.nullify(round), new ValidatorIndex(validator), Signature.of(new byte[64])));
    }

    private int acceptedVotes(PeerId peer, int times, Round round) {
        int accepted = 0;
        for (int i = 0; i < times; i++) {
            accepted += accepted(peer, 1, vote(round, i % 100));
        }
        return accepted;
    }

    /** The peer repeats the same 100 old votes without a pause. */
    @Test
    void aPeerThatKeepsReplayingOldMessagesIsPenalized() {
        Round old = Round.of(1, 1_000 - DuplicateLimiter.VIEWS_BEHIND - 1);

        assertThat(acceptedVotes(BOB, REPEAT_BURST + 2_000, old))
                .isEqualTo(100 * DuplicateLimiter.MAX_DUPLICATES + REPEAT_BURST);

        assertThat(charges.size()).isGreaterThan(2);
        assertThat(charges).containsOnly(new Charge(BOB, PeerFault.REPLAY));
        assertThat(acceptedVotes(CHARLIE, 100, old)).isEqualTo(100);
    }

    @Test
    void reconnectingDoesNotResetTheReplayAllowance() {
        Round old = Round.of(1, 1);
        acceptedVotes(BOB, REPEAT_BURST + 1_000, old);
        assertThat(charges).isNotEmpty();
        charges.clear();

        rateLimiter.forget(BOB);

        assertThat(acceptedVotes(BOB, 1_000, old))
                .as("its messages are forgotten, its used allowance is not")
                .isEqualTo(100 * DuplicateLimiter.MAX_DUPLICATES);
        assertThat(charges).isNotEmpty();
    }

    /** A known limitation. The general message rate still bounds the damage. */
    @Test
    void replaysOfMoreMessagesThanAreRememberedAreNotDetected() {
        for (int round = 0; round < 10; round++) {
            for (int view = 1; view <= DuplicateLimiter.CAPACITY + 1; view++) {
                accepted(BOB, 1, vote(Round.of(1, 1 + view % 900), view / 900));
            }
        }
        assertThat(charges).isEmpty();
    }

    /** Gossip duplicates recent messages, and statuses are answered repeatedly. */
    @Test
    void repeatingRecentMessagesIsNotPenalized() {
        assertThat(acceptedVotes(BOB, 20_000, Round.of(1, 1_000 - DuplicateLimiter.VIEWS_BEHIND)))
                .isEqualTo(20_000);
        assertThat(acceptedVotes(BOB, 20_000, Round.of(2, 1))).isEqualTo(20_000);
        finalized = Round.of(2, DuplicateLimiter.VIEWS_BEHIND);
        assertThat(acceptedVotes(CHARLIE, 20_000, Round.of(1, 1))).isEqualTo(20_000);
        assertThat(charges).isEmpty();
    }

    /** Messages that piled up in buffers arrive late, each once or twice. */
    @Test
    void aBacklogOfOldMessagesIsNotPenalized() {
        finalized = Round.of(3, 1);
        for (int view = 1; view <= 200; view++) {
            acceptedVotes(BOB, 200, Round.of(1, view));
        }
        assertThat(charges).isEmpty();
    }

    /** Repeats for an hour as much as the rules Standstill and Repeat send together at the smallest Delta (consensus.md). */
    @Test
    void aPartitionedPeerThatRepeatsItsMessagesIsNeverPenalized() {
        for (int second = 0; second < 3_600; second++) {
            assertThat(acceptedVotes(BOB, 82, Round.of(1, 1))).isEqualTo(82);
            assertThat(acceptedVotes(BOB, 200, Round.of(1, 2))).isEqualTo(200);
            advance(Duration.ofSeconds(1));
        }
        assertThat(charges).isEmpty();
    }

    /**
     * The peer's queue holds everything that it repeated in the 20 s until either side would have closed the
     * connection.
     */
    @Test
    void aPeerThatReturnsAfterAPartitionIsNotPenalized() {
        PeerRateLimiter quick = new PeerRateLimiter(new Recording(), () -> nanos, () -> finalized, false);
        for (int i = 0; i < 20 * (82 + 100); i++) {
            assertThat(quick.admit(BOB, vote(Round.of(1, 1), i % 2))).isTrue();
        }
        assertThat(charges).isEmpty();
    }

    @Test
    void theOldestPeersAreForgottenAfterManyNewOnes() {
        accepted(BOB, PeerRateLimiter.BURST, SMALL);
        for (int i = 0; i < 2_000; i++) {
            rateLimiter.admit(new PeerId("peer" + i), SMALL);
        }
        assertThat(rateLimiter.admit(BOB, SMALL)).isTrue();
    }

    @Test
    void untrustedPeersThatComeAndGoDoNotMakeALateAnswerUnrequested() {
        rateLimiter.send(BOB, new Message.RangeRequest(new Height(1), 8));
        for (int i = 0; i < 2_000; i++) {
            rateLimiter.admit(new PeerId("peer" + i), SMALL);
            rateLimiter.forget(new PeerId("peer" + i));
        }

        assertThat(acceptedBlocks(BOB, 1, 8)).isEqualTo(8);
        assertThat(charges).isEmpty();
    }

    @Test
    void eachSnapshotRequestAdmitsOneReply() {
        Message request = new Message.SnapshotMessage(
                SnapshotContent.encode(new SnapshotContent.Request(Height.ZERO, new byte[1], new byte[2])));
        Message reply = new Message.SnapshotMessage(SnapshotContent.encode(new SnapshotContent.None(Height.ZERO)));
        rateLimiter.send(BOB, request);

        assertThat(accepted(CHARLIE, 2, request)).isEqualTo(2);
        assertThat(accepted(BOB, 2, reply)).isEqualTo(1);
        assertThat(charges).containsExactly(new Charge(BOB, PeerFault.UNREQUESTED));
    }
}
