package io.quorate.protocol.replica;

import static io.quorate.protocol.replica.Solo.finalizes;
import static io.quorate.protocol.replica.Solo.notarizes;
import static io.quorate.protocol.replica.Solo.nullifies;
import static io.quorate.protocol.replica.Solo.round;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.gossip.BlockGossip;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.SigningJournal;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.NullifyReason;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Status;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the rules that keep a replica making progress, and that limit what peers can demand of it. */
class LivenessTest {
    private final TestChain chain = new TestChain(Duration.ofHours(1), 1, 1, 1, 1);
    private final Solo solo = new Solo(chain, chain.leader(2) == 0 ? 1 : 0);

    private int[] others() {
        return IntStream.range(0, chain.set.size()).filter(i -> i != solo.self).toArray();
    }

    private Message statusOf(long view) {
        return new Message.StatusMessage(
                new Status(round(view), Height.ZERO, round(0), Signers.none(chain.set.size())));
    }

    @Test
    void onlyAStatusThatShowsAMissingCertificateWakesTheReplica() {
        solo.start();

        assertThat(solo.isUrgent(others()[0], statusOf(1))).isFalse();
        assertThat(solo.isUrgent(others()[0], statusOf(2))).isTrue();
    }

    @Test
    void aCertificateThatTwoValidatorsShowIsRequestedOnce() {
        solo.start();
        solo.from(others()[0], statusOf(2)).from(others()[1], statusOf(2));

        solo.resolve();

        assertThat(solo.sent(Message.VoteRequest.class)).containsExactly(new Message.VoteRequest(round(1)));
    }

    @Test
    void aReplicaThatWasAwaySkipsNoLeader() {
        solo.start();
        long view = 200;
        while (chain.leader(view) == solo.self || chain.leader(view - 1) == chain.leader(view)) {
            view++;
        }
        int leader = chain.leader(view);
        int[] active = IntStream.range(0, 4).filter(i -> i != leader).toArray();

        solo.certify(nullifies(view - 2), active).certify(nullifies(view - 1), active);

        assertThat(solo.round()).isEqualTo(round(view));
        assertThat(solo.cast()).doesNotContain(nullifies(view));
    }

    /** Some views must become final, or the replica would ignore its heuristics (consensus.md, Fallback). */
    private VoteSubject endOf(long view) {
        return view % 4 == 1 ? finalizes(view, 0, chain.block(chain.root, view, 1_000)) : nullifies(view);
    }

    @Test
    void aLeaderThatWasSilentForTenViewsIsSkippedAtOnce() {
        solo.start();
        int silent = chain.leader(2);
        int[] active = IntStream.range(0, 4).filter(i -> i != silent).toArray();
        long view = 1;
        for (; view <= 11 || chain.leader(view) != silent; view++) {
            solo.clock = solo.clock.plus(Solo.delta());
            solo.certify(endOf(view), active);
        }

        assertThat(solo.cast()).contains(nullifies(view));
        assertThat(solo.cast()).allMatch(subject -> chain.leader(subject.view().number()) == silent);

        solo.certify(nullifies(view), active);
        assertThat(solo.nullifyReasons).endsWith(NullifyReason.LEADER_INACTIVE);
    }

    @Test
    void aRepeatedOldVoteDoesNotKeepASilentLeaderAlive() {
        solo.start();
        int silent = chain.leader(2);
        int[] active = IntStream.range(0, 4).filter(i -> i != silent).toArray();
        VoteSubject last = notarizes(1, 0, chain.block(chain.root, 1, 1_000));
        long view = 1;
        for (; view <= 11 || chain.leader(view) != silent; view++) {
            solo.clock = solo.clock.plus(Solo.delta());
            solo.votes(last, silent).certify(endOf(view), active);
        }

        assertThat(solo.cast()).contains(nullifies(view));
    }

    @Test
    void theOldVotesThatAReturningLeaderSendsAreNoSignOfLife() {
        solo.start();
        int silent = chain.leader(2);
        int[] active = IntStream.range(0, 4).filter(i -> i != silent).toArray();
        long view = 1;
        for (; view <= 15 || chain.leader(view + 1) != silent; view++) {
            solo.clock = solo.clock.plus(Solo.delta());
            solo.certify(endOf(view), active);
        }

        solo.votes(notarizes(1, 0, chain.block(chain.root, 1, 1_000)), silent).votes(nullifies(1), silent);
        solo.certify(nullifies(view), active);

        assertThat(solo.cast()).contains(nullifies(view + 1));
    }

    @Test
    void aVoteAfterTheQuorumStillShowsThatItsAuthorIsAlive() {
        solo.start().certify(nullifies(1), others());

        solo.votes(nullifies(1), others()[0]);

        assertThat(solo.lateVoters).containsExactly(new ValidatorIndex(others()[0]));
    }

    @Test
    void junkVotesDoNotCrowdOutUsefulOnes() {
        long[] powers = new long[40];
        java.util.Arrays.fill(powers, 1);
        TestChain largeChain = new TestChain(Duration.ofHours(1), powers);
        Solo one = new Solo(largeChain, 39).start();
        for (int byzantine = 0; byzantine < 13; byzantine++) {
            for (int i = 0; i < 2; i++) {
                Block junk = largeChain.block(largeChain.root, 1, 5_000 + 100 * byzantine + i);
                one.votes(notarizes(1, 0, junk), byzantine);
                one.votes(finalizes(1, 0, junk), byzantine);
            }
        }
        one.votes(nullifies(1), IntStream.range(13, 36).toArray());
        one.sent.clear();

        one.from(1, new Message.VoteRequest(round(1)));

        assertThat(one.replica().snapshot().views().get(0).votes())
                .anyMatch(held -> held.subject().equals(nullifies(1)));
        assertThat(one.sent(Message.VoteMessage.class).stream()
                        .filter(cast -> cast.vote().subject().equals(nullifies(1))))
                .hasSizeGreaterThanOrEqualTo(23);
    }

    @Test
    void votesInLaterViewsDoNotPushTheCurrentOneOutOfTheSnapshot() {
        Solo one = new Solo(chain, 0).start();
        one.votes(nullifies(1), 2);
        for (int view = 2; view <= 20; view++) {
            one.votes(nullifies(view), 3);
        }

        assertThat(one.replica().snapshot().views())
                .extracting(held -> held.view().number())
                .hasSize(16)
                .startsWith(1L, 2L);
    }

    /**
     * Anybody can read an epoch's certificates. They once filled the heap and the journal of a node that was behind.
     */
    @Test
    void aReplicaThatIsBehindKeepsNoReplayedCertificatesOfDecidedViews() {
        Block block = chain.block(chain.root, 1, 5_000);
        Solo one = new Solo(chain, 0).start().certify(finalizes(10_000, 9_999, block), 1, 2, 3);

        for (int view = 9_900; view > 100; view -= 20) {
            one.certify(nullifies(view), 1, 2, 3).certify(notarizes(view, view - 1, block), 1, 2, 3);
        }
        one.journal.sync();

        assertThat(one.journalled(SigningJournal.Entry.Held.class)).isOne();
        assertThat(one.cast()).noneMatch(subject -> subject.view().number() < 10_000);
    }

    /** Each is the highest so far. A replica that is epochs behind does not know the last one of its epoch. */
    @Test
    void certificatesThatAreReplayedInOrderAreBoundedToo() {
        Block block = chain.block(chain.root, 1, 5_000);
        Solo one = new Solo(chain, 0).start();

        for (int view = 100; view < 1_500; view++) {
            VoteSubject subject = finalizes(view, view - 1, block);
            one.certify(subject, 1, 2, 3).votes(subject, 1, 2, 3);
        }

        assertThat(one.round().view().number()).isBetween(1_000L, 1_200L);
    }

    /** Each block names the next one to fetch, so an untrusted peer could serve a whole epoch from its end. */
    @Test
    void anUntrustedPeerCannotFillAReplicaThatIsBehindWithBlocksFromTheLastOneDown() {
        int last = BlockGossip.MAX_UNTRUSTED_BLOCKS_AHEAD + 100;
        List<Block> blocks = new ArrayList<>(List.of(chain.root));
        for (int view = 1; view <= last; view++) {
            blocks.add(chain.block(blocks.get(view - 1), view, 1_000));
        }
        PeerId untrusted = new PeerId("untrusted");
        Solo one = new Solo(chain, 0).start().certify(finalizes(last, last - 1, blocks.get(last)), 1, 2, 3);
        one.step(new Input.Connected(untrusted, Optional.empty()));

        for (int view = last; view > last - 50; view--) {
            Certificate finalization = chain.certificate(finalizes(view, view - 1, blocks.get(view)), 1, 2, 3);
            one.from(untrusted, new Message.BlockResponse(blocks.get(view), Optional.of(finalization)));
        }
        Vote proposed = chain.vote(chain.leader(last), notarizes(last, last - 1, blocks.get(last)));
        one.from(
                untrusted,
                new Message.ProposalMessage(new BlockProposal(blocks.get(last), proposed), Optional.empty()));
        assertThat(one.journalled(SigningJournal.Entry.Stored.class)).isZero();
        assertThat(one.journalled(SigningJournal.Entry.Held.class)).isOne();

        one.from(1, new Message.BlockResponse(blocks.get(last), Optional.empty()));
        assertThat(one.journalled(SigningJournal.Entry.Stored.class)).isOne();
    }

    /**
     * A hidden validator gets all proposals from relays. It must vote for them, however long finality has been missing.
     */
    @Test
    @Tag("full")
    void anUntrustedPeersProposalIsTakenIfAllBlocksBelowItAreHeld() {
        int last = BlockGossip.MAX_UNTRUSTED_BLOCKS_AHEAD + 1;
        List<Block> blocks = new ArrayList<>(List.of(chain.root));
        for (int view = 1; view <= last; view++) {
            blocks.add(chain.block(blocks.get(view - 1), view, 1_000));
        }
        Solo one = new Solo(chain, chain.leader(last) == 0 ? 1 : 0);
        blocks.subList(1, last).forEach(block -> one.journal.append(new SigningJournal.Entry.Stored(block)));
        one.journal.sync();
        int[] others = IntStream.range(0, 4).filter(i -> i != one.self).toArray();
        one.start().certify(notarizes(last - 1, last - 2, blocks.get(last - 1)), others);
        PeerId relay = new PeerId("relay");
        one.step(new Input.Connected(relay, Optional.empty()));

        VoteSubject proposed = notarizes(last, last - 1, blocks.get(last));
        BlockProposal proposal = new BlockProposal(blocks.get(last), chain.vote(chain.leader(last), proposed));
        one.from(relay, new Message.ProposalMessage(proposal, Optional.empty()));

        assertThat(one.cast()).contains(proposed);
    }

    /** An old block may need several reads of the disk, however short it is. The replica's thread waits for them. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anUntrustedPeerGetsStoredBlocksWithinItsShare(boolean byHeight) {
        Block block = chain.block(chain.root, 1, 1_000);
        Solo one = new Solo(chain, 0).start().propose(block, 1, 0).certify(finalizes(1, 0, block), 1, 2, 3);
        PeerId untrusted = new PeerId("untrusted");
        one.step(new Input.Connected(untrusted, Optional.empty()));
        Message request =
                byHeight ? new Message.RangeRequest(block.height(), 1) : new Message.BlockRequest(chain.root.id());

        for (int i = 0; i < Solo.ANSWERS_AT_ONCE; i++) {
            one.from(untrusted, request);
        }

        assertThat(one.sent(Message.BlockResponse.class))
                .as("half of the burst is kept for other peers")
                .hasSize(Solo.ANSWERS_AT_ONCE / 2 + 1);
    }

    /** After a long time without finality, the blocks that it lacks have no finalization of their own. */
    @Test
    void aReplicaThatIsBehindAndKnowsManyViewsStillTakesOneFinalization() {
        Solo one = new Solo(chain, 0).start();
        for (int view = 1; view <= 1_100; view++) {
            one.certify(nullifies(view), 1, 2, 3);
        }
        for (int peer = 1; peer <= 3; peer++) {
            one.status(peer, round(1_201), 50, round(1_200));
        }
        one.fire(Timer.Tick.class).certify(nullifies(1_150), 1, 2, 3);
        assertThat(one.round()).isEqualTo(round(1_101));

        one.certify(finalizes(1_200, 1_199, chain.block(chain.root, 1, 5_000)), 1, 2, 3);

        assertThat(one.round()).isEqualTo(round(1_201));
    }

    /** Peers of later epochs offer no other finalization than those that come with blocks. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void replicaCatchesUpOnAnUncertifiedRunLongerThanItsWaitingLimit(boolean knowsAFarFinalization) {
        Solo ahead = new Solo(chain, 1).start();
        List<Block> blocks = new ArrayList<>(List.of(chain.root));
        for (int view = 1; view <= 300; view++) {
            blocks.add(chain.block(blocks.get(view - 1), view, 1_000));
        }
        ahead.certify(finalizes(300, 299, blocks.get(300)), 0, 2, 3);
        for (int height = 300; height > 0; height--) {
            ahead.from(2, new Message.BlockResponse(blocks.get(height), Optional.empty()));
        }
        while (ahead.armed.stream().anyMatch(Timer.Continue.class::isInstance)) {
            ahead.fire(Timer.Continue.class);
        }
        Solo behind = new Solo(chain, 0).start().status(1, round(301), 300, round(300));
        if (knowsAFarFinalization) {
            behind.certify(finalizes(2_000, 1_999, chain.block(blocks.get(300), 2_000, 1_000)), 1, 2, 3);
        }

        for (int tick = 0; tick < 600; tick++) {
            behind.fire(Timer.Tick.class).resolve().fire(Timer.Continue.class);
            ahead.fire(Timer.Tick.class).sent.clear();
            List<Message> asked = behind.sent.stream().map(Solo.Sent::message).toList();
            behind.sent.clear();
            asked.stream()
                    .filter(message ->
                            message instanceof Message.RangeRequest || message instanceof Message.BlockRequest)
                    .forEach(message -> ahead.from(0, message));
            ahead.sent(Message.BlockResponse.class).forEach(response -> behind.from(1, response));
        }

        assertThat(behind.store.head().orElseThrow().block()).isEqualTo(blocks.get(300));
    }

    @Test
    void anInternalFailureWhileExecutingAProposalMakesItInvalid() {
        solo.application = new Failing();
        solo.start();
        Block red = chain.block(chain.root, 1, 1_000);

        solo.propose(red, 1, 0);

        assertThat(solo.cast()).contains(nullifies(1)).doesNotContain(notarizes(1, 0, red));
    }

    @Test
    void blocksFromTheFutureShareOneTimer() {
        solo.start();
        Block late = chain.block(chain.root, 1, solo.clock.millis() + 2_100);
        solo.propose(late, 1, 0);
        for (int i = 0; i < 20; i++) {
            solo.propose(chain.block(chain.root, 5 + i, 1_000 + i), 5 + i, 0);
        }
        assertThat(solo.armed.stream().filter(Timer.Recheck.class::isInstance)).hasSize(1);
        assertThat(solo.cast()).doesNotContain(notarizes(1, 0, late));
    }

    @Test
    void blockWithAFutureTimestampIsNotarizedOnceThatTimeIsNear() {
        solo.start();
        Block late = chain.block(chain.root, 1, solo.clock.millis() + 2_100);
        solo.propose(late, 1, 0);
        assertThat(solo.cast()).isEmpty();

        solo.clock = solo.clock.plus(Duration.ofMillis(100));
        solo.fire(Timer.Recheck.class);

        assertThat(solo.cast()).contains(notarizes(1, 0, late));
    }

    @Test
    void theFinalizationOfTheLastBlockStartsTheNextEpochAndIsRepeatedThere() {
        TestChain shortEpochs = new TestChain(Duration.ofSeconds(2), 1, 1, 1, 1);
        Solo one = new Solo(shortEpochs, (shortEpochs.leader(1) + 1) % 4).start();
        one.clock = new BlockTime(3_000);
        Block last = shortEpochs.block(shortEpochs.root, 1, 2_500);
        VoteSubject boundary = finalizes(1, 0, last);
        one.propose(last, 1, 0);
        one.certify(boundary, IntStream.range(0, 4).filter(i -> i != one.self).toArray());
        assertThat(one.round()).isEqualTo(Round.of(2, 1));
        one.timeOut();
        one.sent.clear();

        one.repairTicks(9);

        assertThat(one.cast()).endsWith(VoteSubject.nullify(Round.of(2, 1)));
        assertThat(one.sent(Message.CertificateMessage.class).stream()
                        .map(certificateMessage ->
                                certificateMessage.certificate().subject()))
                .contains(boundary);
    }

    @Test
    void aPeerIsServedNoMoreThanItsQuotaBetweenTwoTicks() {
        solo.start();
        Block block = chain.block(chain.root, 1, 1_000);
        solo.propose(block, 1, 0).certify(finalizes(1, 0, block), others());
        solo.fire(Timer.Tick.class).sent.clear();

        for (int i = 0; i < 10_000; i++) {
            solo.from(1, new Message.RangeRequest(new Height(1), 64));
            solo.from(1, new Message.BlockRequest(block.id()));
            solo.from(1, new Message.VoteRequest(round(2)));
            solo.status(1, round(1), 0, Round.GENESIS);
        }
        assertThat(solo.sent.size()).isLessThan(5_000);

        int before = solo.sent.size();
        solo.from(2 == solo.self ? 3 : 2, new Message.RangeRequest(new Height(1), 64));
        assertThat(solo.sent.size()).isGreaterThan(before);
        solo.fire(Timer.Tick.class);
        before = solo.sent.size();
        solo.from(1, new Message.BlockRequest(block.id()));
        assertThat(solo.sent.size()).isGreaterThan(before);
    }

    /** An application whose execution always throws. */
    private static final class Failing implements Application {
        private final LogApplication log = new LogApplication();

        @Override
        public Execution genesis(Genesis genesis) {
            return log.genesis(genesis);
        }

        @Override
        public Outcome execute(MerkleState parent, BlockContext context, List<Transaction> transactions) {
            throw new ArithmeticException("a bug in the application");
        }

        @Override
        public Optional<Rejection> checkInclusion(ReadableState parent, BlockTime time, Transaction transaction) {
            return Optional.empty();
        }

        @Override
        public Optional<Rejection> checkAdmission(ReadableState last, BlockTime time, Transaction transaction) {
            return log.checkAdmission(last, time, transaction);
        }

        @Override
        public Optional<Share> share(ReadableState state, Transaction transaction) {
            return log.share(state, transaction);
        }

        @Override
        public byte[] evidenceOperation(Evidence evidence) {
            return log.evidenceOperation(evidence);
        }

        @Override
        public boolean isEvidence(Transaction transaction) {
            return log.isEvidence(transaction);
        }

        @Override
        public Optional<Rejection> checkEvidence(ReadableState state, BlockTime time, Evidence evidence) {
            return log.checkEvidence(state, time, evidence);
        }
    }

    /** consensus.md, Search. Soak seed 5001129: the others were epochs ahead, so none of their messages counted. */
    @Test
    void aFinalBlockIsAskedForAgainAfterAllRequestsWereLost() {
        TestChain four = new TestChain(Duration.ofHours(1), 1, 1, 1, 1);
        Solo behind = new Solo(four, 0).start();
        Block block = four.block(four.root, 1, 100);
        behind.certify(Solo.finalizes(1, 0, block), 1, 2, 3);
        behind.repairTicks(1_000).sent.clear();

        behind.repairTicks(24);

        assertThat(behind.sent(Message.BlockRequest.class)).contains(new Message.BlockRequest(block.id()));
    }
}
