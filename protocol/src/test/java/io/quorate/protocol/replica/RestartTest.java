package io.quorate.protocol.replica;

import static io.quorate.protocol.replica.Solo.finalizes;
import static io.quorate.protocol.replica.Solo.notarizes;
import static io.quorate.protocol.replica.Solo.nullifies;
import static io.quorate.protocol.replica.Solo.round;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.ingress.Verified;
import io.quorate.protocol.port.SigningJournal.Entry;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.NullifyReason;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.VoteSubject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what a replica remembers across restarts, kills and power failures: consensus.md, Persist before send. */
class RestartTest {
    private final TestChain chain = new TestChain(Duration.ofHours(1), 1, 1, 1, 1);

    private Solo leaderOfView1(int journalFullAt) {
        return new Solo(chain, chain.leader(1), journalFullAt);
    }

    private Solo follower(int journalFullAt) {
        return new Solo(chain, (chain.leader(1) + 1) % 4, journalFullAt);
    }

    @Test
    void aRestartedLeaderSendsTheSameProposalAgain() {
        Solo solo = leaderOfView1(400).start().fire(Timer.Idle.class);
        List<VoteSubject> cast = solo.cast();
        assertThat(cast).hasSize(1);

        solo.clock = solo.clock.plus(Duration.ofSeconds(1));
        solo.restart();

        assertThat(solo.sent(Message.ProposalMessage.class)).hasSize(1);
        assertThat(solo.cast()).containsOnly(cast.get(0));
    }

    @Test
    void aRestartedLeaderSendsTheSameProposalAgainAfterTheJournalWasCompacted() {
        // A journal that is always full is compacted at once, which writes votes before blocks.
        Solo solo = leaderOfView1(1).start().fire(Timer.Idle.class);
        List<VoteSubject> cast = solo.cast();

        solo.restart();

        assertThat(solo.sent(Message.ProposalMessage.class)).hasSize(1);
        assertThat(solo.cast()).containsOnly(cast.get(0));
    }

    /**
     * A later vote may depend on blocks that the killed process committed without a sync, so they must survive a
     * power failure: consensus.md, Persist before send.
     */
    @Test
    void blocksCommittedByAKilledProcessAreSyncedBeforeSigning() {
        Solo solo = follower(400).start();
        Block block = chain.block(chain.root, 1, 1_000);
        solo.propose(block, 1, 0).certify(finalizes(1, 0, block), others(solo));

        solo.restart();
        solo.store.losePower();

        assertThat(solo.store.head().map(head -> head.block().id())).contains(block.id());
    }

    /** Clients may already have been told that the block is final. */
    @Test
    void aFinalBlockSurvivesAPowerFailureEvenWithoutThisReplicasVote() {
        Solo solo = follower(400).start();
        Block block = chain.block(chain.root, 1, 1_000);
        solo.certify(finalizes(1, 0, block), others(solo));
        assertThat(solo.journalled(Entry.Stored.class)).isZero();
        solo.from(others(solo)[0], new Message.BlockResponse(block, Optional.empty()));
        assertThat(solo.store.head().map(head -> head.block().id())).contains(block.id());

        solo.store.losePower();
        solo.restart();

        assertThat(solo.store.head().map(head -> head.block().id())).contains(block.id());
    }

    /**
     * The remaining head is final only by a descendant's certificate, and the block of the highest finalization is
     * missing.
     */
    @Test
    void theJournalRestoresFinalBlocksThatTheStoreLost() {
        Solo solo = follower(400).start();
        Block one = chain.block(chain.root, 1, 1_000);
        Block two = chain.block(one, 2, 2_000);
        Block three = chain.block(two, 3, 3_000);
        Block missing = chain.block(three, 4, 4_000);
        solo.propose(one, 1, 0).certify(finalizes(1, 0, one), others(solo));
        solo.propose(two, 2, 1).certify(notarizes(2, 1, two), others(solo));
        solo.certify(finalizes(3, 2, three), others(solo)).certify(finalizes(4, 3, missing), others(solo));
        solo.from(others(solo)[0], new Message.BlockResponse(three, Optional.empty()));
        assertThat(solo.store.head().map(head -> head.block().id())).contains(three.id());

        solo.store.losePower(1);
        solo.restart();

        assertThat(solo.store.head().map(head -> head.block().id())).contains(three.id());
    }

    /**
     * A snapshot may leave the store like this if it was taken while the last block's certificate made several blocks
     * final.
     */
    @Test
    void aFinalizationBelowTheHeadDoesNotBlockLaterOnes() {
        Solo solo = follower(400).start();
        Block one = chain.block(chain.root, 1, 1_000);
        Block two = chain.block(one, 2, 2_000);
        Block three = chain.block(two, 3, 3_000);
        Block four = chain.block(three, 4, 4_000);
        Block missing = chain.block(four, 5, 5_000);
        for (Block block : List.of(four, three, two, one)) {
            solo.certify(finalizes(4, 3, four), others(solo));
            solo.from(others(solo)[0], new Message.BlockResponse(block, Optional.empty()));
        }
        assertThat(solo.store.head().map(head -> head.block().id())).contains(four.id());
        solo.store.losePower(1);
        solo.journal.replace(List.of());
        solo.restart();

        solo.certify(finalizes(2, 1, two), others(solo)).certify(finalizes(5, 4, missing), others(solo));
        solo.certify(finalizes(4, 3, four), others(solo));
        solo.from(others(solo)[0], new Message.BlockResponse(four, Optional.empty()));

        assertThat(solo.store.head().map(head -> head.block().id())).contains(four.id());
    }

    @Test
    void anImportedFloorSurvivesJournalCompaction() {
        Solo solo = follower(1);
        solo.journal.append(new Entry.Floor(round(5)));
        solo.journal.sync();
        solo.start();
        solo.certify(nullifies(1), others(solo)).restart();

        solo.timeOut();

        assertThat(solo.round()).isEqualTo(round(2));
        assertThat(solo.cast()).isEmpty();
    }

    /**
     * The operator moved the validator with its votes but without its blocks, so it hasn't reached the epoch of those
     * votes yet.
     */
    @Test
    void anImportedVoteIsSentAgainOnceItsEpochBegins() {
        TestChain shortEpochs = new TestChain(Duration.ofSeconds(2), 1, 1, 1, 1);
        Solo solo = new Solo(shortEpochs, 3);
        solo.clock = new BlockTime(3_000);
        VoteSubject imported = VoteSubject.nullify(Round.of(2, 1));
        solo.journal.append(new Entry.Signed(shortEpochs.vote(3, imported)));
        solo.journal.sync();
        solo.start();
        assertThat(solo.cast()).isEmpty();

        Block last = shortEpochs.block(shortEpochs.root, 1, 2_500);
        solo.propose(last, 1, 0).certify(finalizes(1, 0, last), others(solo));
        assertThat(solo.round()).isEqualTo(Round.of(2, 1));
        assertThat(solo.cast()).contains(imported);

        // The imported vote counts: with the votes of two others it is a quorum.
        solo.votes(imported, 0, 1);
        assertThat(solo.round()).isEqualTo(Round.of(2, 2));

        // The store was not synced, so the epoch starts again while the journal is read, after the vote.
        solo.store.losePower();
        solo.restart();
        assertThat(solo.round()).isEqualTo(Round.of(2, 2));
        assertThat(solo.cast()).contains(imported);
    }

    @Test
    void votesAreRememberedWhileTheReplicaRunsWithoutItsKey() {
        Solo solo = follower(1).start();
        Block red = chain.block(chain.root, 1, 1_000);
        Block blue = chain.block(chain.root, 1, 2_000);
        solo.propose(red, 1, 0);
        assertThat(solo.cast()).containsExactly(notarizes(1, 0, red));

        solo.hasKey = false;
        solo.restart();
        solo.certify(nullifies(3), others(solo));
        solo.hasKey = true;
        solo.restart();

        assertThat(solo.journal.entries())
                .anyMatch(entry -> entry instanceof Entry.Signed signed
                        && signed.vote().subject().equals(notarizes(1, 0, red)));
        assertThat(solo.cast()).doesNotContain(notarizes(1, 0, blue));
    }

    @Test
    void aRefusedVoteIsNotRetriedForever() {
        Solo solo = leaderOfView1(400);
        solo.journal.append(new Entry.Floor(round(5)));
        solo.journal.sync();
        solo.start().fire(Timer.Idle.class);
        long stored = solo.journalled(Entry.Stored.class);
        int refusals = solo.refusals;
        assertThat(refusals).isPositive();

        for (int i = 0; i < 100; i++) {
            solo.clock = solo.clock.plus(Duration.ofMillis(10));
            solo.step(new Input.Fired(new Timer.Grace(round(1))));
        }

        assertThat(solo.journalled(Entry.Stored.class)).isEqualTo(stored);
        assertThat(solo.refusals).isEqualTo(refusals);
    }

    @Test
    void aFullJournalIsCompactedOnlyOnceUntilFinalityFreesEntries() {
        Solo solo = follower(1).start();
        int before = solo.journal.compactions();

        for (int view = 1; view <= 50; view++) {
            solo.certify(nullifies(view), others(solo));
        }

        assertThat(solo.journal.compactions() - before).isLessThanOrEqualTo(1);
        Block block = chain.block(chain.root, 51, 1_000);
        solo.propose(block, 51, 0).certify(finalizes(51, 0, block), others(solo));
        assertThat(solo.journal.compactions() - before).isBetween(1, 2);
        assertThat(solo.journal.entries()).hasSizeLessThan(10);
    }

    /** Each view has a block that this replica votes for, and is then nullified. */
    @Test
    @Tag("full")
    void theJournalStaysBoundedWhileNothingBecomesFinal() {
        TestChain shortEpochs = new TestChain(Duration.ofHours(1), 1, 1, 1, 1);
        Solo leader = new Solo(shortEpochs, shortEpochs.leader(1)).start();
        leader.step(new Input.Submitted(
                List.of(Verified.trusted(shortEpochs.transaction(1)), Verified.trusted(shortEpochs.transaction(2)))));
        Message.ProposalMessage first =
                leader.broadcast(Message.ProposalMessage.class).get(0);
        Block block = first.proposal().block();
        assertThat(block.header().bodySize()).isGreaterThan(100_000);
        Solo solo = new Solo(shortEpochs, (leader.self + 1) % 4, 1).start();

        long written = 0;
        for (int view = 1; written < 400 << 20; view++) {
            if (shortEpochs.leader(view) != solo.self) {
                Block another = TestChain.at(block, shortEpochs.leader(view), 1_000 + view % 1_000);
                solo.propose(another, view, 0);
                assertThat(solo.cast()).contains(notarizes(view, 0, another));
                written += block.header().bodySize();
            }
            solo.certify(nullifies(view), others(solo)).sent.clear();
        }

        assertThat(solo.journalled(Entry.Stored.class) * block.header().bodySize())
                .isLessThan(260 << 20);
    }

    @Test
    void aRestartedReplicaRemembersThatItSawAProposal() {
        Solo solo = follower(400).start();
        Block red = chain.block(chain.root, 1, 1_000);
        solo.propose(red, 1, 0).restart();

        solo.timeOut().certify(nullifies(1), others(solo));

        assertThat(solo.nullifyReasons).containsExactly(NullifyReason.VIEW_TIMEOUT);
    }

    /**
     * The process may die after writing a vote to the journal, but before writing the certificate that the vote
     * completed. A validator that is a quorum by itself gets no other vote that would form that certificate.
     */
    @ParameterizedTest
    @ValueSource(longs = {0, 1})
    void aRestartRestoresTheCertificateOfAQuorumOfOne(long powerOfAnother) {
        TestChain quorumOfOne = powerOfAnother == 0
                ? new TestChain(Duration.ofHours(1), 1)
                : new TestChain(Duration.ofHours(1), 7, powerOfAnother);
        Solo nullified = new Solo(quorumOfOne, 0);
        nullified.journal.append(new Entry.Signed(quorumOfOne.vote(0, nullifies(1))));
        nullified.journal.sync();

        assertThat(nullified.start().round()).isEqualTo(round(2));
        assertThat(nullified.journal.entries())
                .as("the certificate that later votes depend on is durable")
                .anyMatch(entry -> entry instanceof Entry.Held held
                        && held.certificate().subject().equals(nullifies(1)));

        Solo notarized = new Solo(quorumOfOne, 0);
        Block block = quorumOfOne.block(quorumOfOne.root, 1, 1_000);
        notarized.journal.append(new Entry.Stored(block));
        notarized.journal.append(new Entry.Signed(quorumOfOne.vote(0, notarizes(1, 0, block))));
        notarized.journal.sync();

        notarized.start();

        assertThat(notarized.store.head().map(head -> head.block().id())).contains(block.id());
        assertThat(notarized.cast()).contains(finalizes(1, 0, block)).doesNotContain(nullifies(1));
    }

    private static int[] others(Solo solo) {
        return java.util.stream.IntStream.range(0, 4)
                .filter(i -> i != solo.self)
                .toArray();
    }
}
