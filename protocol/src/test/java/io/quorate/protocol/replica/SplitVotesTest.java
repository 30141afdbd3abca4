package io.quorate.protocol.replica;

import static io.quorate.protocol.replica.Solo.finalizes;
import static io.quorate.protocol.replica.Solo.notarizes;
import static io.quorate.protocol.replica.Solo.nullifies;
import static io.quorate.protocol.replica.Solo.peer;
import static io.quorate.protocol.replica.Solo.round;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.consensus.LeaderSchedule;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Status;
import io.quorate.protocol.types.Status.VoteHoldings;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.Vote;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * A validator that sends different votes to two halves of the network is found when the halves exchange statuses:
 * consensus.md, Evidence.
 */
class SplitVotesTest {
    private static final int BYZANTINE = 6;

    private final TestChain chain = new TestChain(Duration.ofHours(1), 1, 1, 1, 1, 1, 1, 1);
    private final Block red = chain.block(chain.root, 1, 1_000);
    private final Solo solo = new Solo(chain, 5);

    /** Finalizes the first view without the Byzantine validator's vote in its certificates. */
    private void decide() {
        solo.start().propose(red, 1, 0);
        solo.certify(notarizes(1, 0, red), 0, 1, 2, 3, 4).certify(finalizes(1, 0, red), 0, 1, 2, 3, 4);
        assertThat(solo.replica().snapshot().finalizedRound()).isEqualTo(round(1));
    }

    private void assertProven() {
        Evidence expected = Evidence.of(
                        chain.vote(BYZANTINE, nullifies(1)), chain.vote(BYZANTINE, finalizes(1, 0, red)))
                .orElseThrow();
        assertThat(solo.replica().snapshot().evidence()).containsExactly(expected);
    }

    private VoteHoldings nullified() {
        return new VoteHoldings(nullifies(1), Signers.none(chain.set.size()).with(new ValidatorIndex(BYZANTINE)));
    }

    private List<VoteHoldings> reportedMinorityVotes() {
        solo.sent.clear();
        solo.fire(Timer.Tick.class).fire(Timer.Tick.class);
        return solo.sent(Message.StatusMessage.class).get(0).status().minorityVotes();
    }

    @Test
    void signersOfASecondCertificateAreComparedToo() {
        decide();
        solo.votes(nullifies(1), BYZANTINE);

        solo.certify(finalizes(1, 0, red), 0, 1, 2, 3, BYZANTINE);

        assertProven();
    }

    @Test
    void aForgedSecondCertificatePenalizesItsSender() {
        decide();
        solo.votes(nullifies(1), BYZANTINE);

        solo.from(
                0,
                new Message.CertificateMessage(new Certificate(
                        finalizes(1, 0, red),
                        nullified().voters(),
                        List.of(chain.vote(BYZANTINE, nullifies(1)).signature()))));

        assertThat(solo.replica().snapshot().evidence()).isEmpty();
        assertThat(solo.faults).isNotEmpty();
    }

    @Test
    void statusesReportMinorityVotesUntilTheyAreProvenToConflict() {
        decide();
        assertThat(reportedMinorityVotes()).isEmpty();

        solo.votes(nullifies(1), BYZANTINE);
        assertThat(reportedMinorityVotes()).containsExactly(nullified());

        solo.votes(finalizes(1, 0, red), BYZANTINE);
        assertProven();
        assertThat(reportedMinorityVotes()).isEmpty();
    }

    @Test
    void aVoteThatConflictsWithAPeersStatusIsSentToThatPeer() {
        decide();
        solo.votes(finalizes(1, 0, red), BYZANTINE);
        solo.sent.clear();

        peerTells(round(1), nullified());

        assertThat(solo.sent)
                .contains(new Solo.Sent(
                        Optional.of(peer(1)), new Message.VoteMessage(chain.vote(BYZANTINE, finalizes(1, 0, red)))));
    }

    /** A replica that catches up keeps views whose leaders its schedule has forgotten. */
    @Test
    void aConflictFarBehindTheCurrentViewIsProvenToo() {
        Vote other = chain.vote(BYZANTINE, notarizes(50, 0, chain.block(chain.root, 1, 2_000)));
        Vote certified = chain.vote(BYZANTINE, notarizes(50, 0, red));
        solo.start().votes(other.subject(), BYZANTINE);
        solo.certify(nullifies(100 + LeaderSchedule.WINDOW), 0, 1, 2, 3, 4);
        solo.certify(certified.subject(), 0, 1, 2, 3, 4);
        solo.votes(certified.subject(), BYZANTINE);

        peerTells(Round.GENESIS, new VoteHoldings(other.subject(), nullified().voters()));

        assertThat(solo.replica().snapshot().evidence())
                .containsExactly(Evidence.of(other, certified).orElseThrow());
    }

    @Test
    void aVoteThatAgreesWithAPeersStatusIsNotSent() {
        decide();
        solo.votes(finalizes(1, 0, red), BYZANTINE).sent.clear();

        peerTells(
                Round.GENESIS,
                new VoteHoldings(finalizes(1, 0, red), nullified().voters()));

        assertThat(solo.sent(Message.VoteMessage.class)).isEmpty();
    }

    @Test
    void votersOfALargerSetAreNotSearched() {
        decide();
        solo.votes(finalizes(1, 0, red), BYZANTINE).sent.clear();
        VoteHoldings madeUp = new VoteHoldings(nullifies(1), Signers.none(1_000).with(new ValidatorIndex(BYZANTINE)));

        peerTells(round(1), madeUp);

        assertThat(solo.sent(Message.VoteMessage.class))
                .noneMatch(sent -> sent.vote().validator().equals(new ValidatorIndex(BYZANTINE)));
    }

    private void peerTells(Round finalized, VoteHoldings held) {
        Signers nobody = Signers.none(chain.set.size());
        solo.from(1, new Message.StatusMessage(new Status(round(2), new Height(1), finalized, nobody, List.of(held))));
    }
}
