package io.quorate.protocol.replica;

import static io.quorate.protocol.replica.Solo.nullifies;
import static io.quorate.protocol.replica.Solo.round;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Vote;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** consensus.md, Repair: what a replica shows its peers, and what it does while nothing moves. */
class RepairTest {
    private static final int SIZE = 20;
    private static final int ASKER = SIZE - 1;
    private static final int[] VOTERS = {1, 2, 3, 4, 5};
    private static final int[] QUORUM = IntStream.range(0, 14).toArray();

    private final TestChain chain = new TestChain(
            Duration.ofHours(1), LongStream.generate(() -> 1).limit(SIZE).toArray());

    private Solo holderOfTheVotes(int index) {
        return new Solo(chain, index).start().votes(nullifies(1), VOTERS);
    }

    /** Returns a replica that leads neither of the first two views, and has sent its first status. */
    private Solo follower() {
        int index = IntStream.range(QUORUM.length, ASKER)
                .filter(one -> one != chain.leader(1) && one != chain.leader(2))
                .findFirst()
                .orElseThrow();
        Solo solo = new Solo(chain, index).start().repairTicks(1);
        solo.sent.clear();
        return solo;
    }

    @Test
    void aViewThatEndsWithAFinalizeVoteNeedsNoStatusAndTheTimerThenStops() {
        Block block = chain.block(chain.root, 1, 1_000);
        Solo solo = follower().propose(block, 1, 0).certify(Solo.notarizes(1, 0, block), QUORUM);
        solo.certify(Solo.finalizes(1, 0, block), QUORUM).repairTicks(9);

        assertThat(solo.sent(Message.StatusMessage.class)).isEmpty();
        assertThat(solo.sent(Message.VoteRequest.class)).isEmpty();
        assertThat(solo.cast()).doesNotHaveDuplicates();
        assertThat(solo.armed).doesNotContain(new Timer.Repair());
    }

    @Test
    void aViewThatNoVoteHasShownIsShownByOneStatus() {
        Solo solo = follower().certify(nullifies(1), QUORUM);

        assertThat(solo.repairTicks(1).broadcast(Message.StatusMessage.class))
                .extracting(message -> message.status().round())
                .containsExactly(round(2));
        assertThat(solo.repairTicks(20).broadcast(Message.StatusMessage.class)).hasSize(1);
    }

    @Test
    void aVoteWithoutACertificateIsRebroadcastEveryDelta() {
        Solo solo = follower().timeOut();

        assertThat(solo.repairTicks(8).cast()).containsExactly(nullifies(1));
        assertThat(solo.repairTicks(1).cast()).hasSize(2);
        assertThat(solo.repairTicks(8).cast()).hasSize(3);
        assertThat(solo.certify(nullifies(1), QUORUM).repairTicks(100).cast()).hasSize(3);
    }

    @Test
    void theEntryCertificateGoesOnlyToPeersThatHaveNotShownTheView() {
        Solo solo = follower().certify(nullifies(1), QUORUM);
        IntStream.range(0, ASKER).forEach(peer -> solo.status(peer, round(2), 0, Round.GENESIS));

        assertThat(solo.repairTicks(9).sent)
                .filteredOn(sent -> sent.message() instanceof Message.CertificateMessage)
                .extracting(sent -> sent.to().orElseThrow())
                .containsExactly(Solo.peer(ASKER));
    }

    /** Only a relay may have the votes of a validator that is no peer. */
    @Test
    void whileAViewDoesNotEndEveryPeerIsAskedForItsVotes() {
        Solo solo = follower().timeOut();
        solo.step(new Input.Connected(new PeerId("relay"), Optional.empty()));

        assertThat(solo.repairTicks(8 * 7).sent.stream()
                        .filter(sent -> sent.message().equals(new Message.VoteRequest(round(1))))
                        .distinct())
                .hasSize(SIZE);
    }

    @Test
    void aMissingProposalComesFromAValidatorThatHasVotedForIt() {
        Block block = chain.block(chain.root, 1, 1_000);
        Solo voter = new Solo(chain, chain.leader(1) == 0 ? 1 : 0).start().propose(block, 1, 0);
        voter.sent.clear();
        Solo solo = follower().votes(Solo.notarizes(1, 0, block), voter.self).resolve();
        Message request = new Message.VoteRequest(round(1));
        assertThat(solo.sent).contains(new Solo.Sent(Optional.of(Solo.peer(voter.self)), request));

        voter.from(solo.self, request).sent.forEach(answer -> solo.from(voter.self, answer.message()));

        assertThat(solo.cast()).containsExactly(Solo.notarizes(1, 0, block));
    }

    @Test
    void aRequestForAViewWithoutACertificateIsAnsweredWithItsVotes() {
        Solo holder = holderOfTheVotes(0);
        holder.sent.clear();

        assertThat(holder.from(ASKER, new Message.VoteRequest(round(1))).sent(Message.VoteMessage.class))
                .extracting(message -> message.vote().validator().number())
                .containsExactly(1, 2, 3, 4, 5);
    }

    @Test
    void requestedVotesCountAgainstTheQuota() {
        Solo holder = holderOfTheVotes(0);
        holder.sent.clear();
        for (int request = 0; request < 2 * Solo.ANSWERS_AT_ONCE; request++) {
            holder.from(ASKER, new Message.VoteRequest(round(1)));
        }

        assertThat(holder.sent(Message.VoteMessage.class)).hasSize(VOTERS.length * Solo.ANSWERS_AT_ONCE);
    }

    @Test
    void aCopyOfAVoteReachesTheReplicaWithoutASecondSignatureCheck() {
        HashScheme votes = new HashScheme();
        Solo solo = new Solo(chain, 0, 400, votes).start();
        Vote vote = chain.vote(1, nullifies(1));
        Vote forged = new Vote(
                vote.subject(), vote.validator(), chain.vote(2, nullifies(1)).signature());
        int before = votes.checks;

        Input[] inputs = solo.ingress(vote, vote, vote, forged);

        assertThat(votes.checks - before).isEqualTo(2);
        assertThat(((Input.Received) inputs[2]).content()).isInstanceOf(Input.Content.NewVote.class);
        assertThat(inputs[3]).isInstanceOf(Input.InvalidMessage.class);
    }
}
