package io.quorate.protocol.replica;

import static io.quorate.protocol.replica.Solo.notarizes;
import static io.quorate.protocol.replica.Solo.nullifies;
import static io.quorate.protocol.replica.Solo.round;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.port.SigningJournal;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.port.VotingKeys;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.HistoryAnswer;
import io.quorate.protocol.types.HistoryQuery;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.SigningChange;
import io.quorate.protocol.types.SigningChange.Reason;
import io.quorate.protocol.types.SigningState;
import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests how a restarted validator learns its earlier votes, and how it detects another node with its key:
 * consensus.md, Before the first vote of a process, and Another node with its key.
 */
class StartupTest {
    private final TestChain chain = new TestChain(Duration.ofHours(1), 1, 1, 1, 1);
    private final Block block = chain.block(chain.root, 1, 500);

    /**
     * A started validator that leads neither of the first two views. The test decides which history answers it gets.
     */
    private Solo asking() {
        int self = 0;
        while (self == chain.leader(1) || self == chain.leader(2)) {
            self++;
        }
        Solo solo = new Solo(chain, self);
        solo.othersAnswer = false;
        return solo.start();
    }

    private static int other(Solo solo, int number) {
        return (solo.self + number) % 4;
    }

    private static void ticks(Solo solo, int count) {
        for (int i = 0; i < count; i++) {
            solo.fire(Timer.Tick.class);
        }
    }

    private static SigningState state(Solo solo) {
        return solo.replica().snapshot().signing();
    }

    @Test
    void nothingIsSignedBeforeAQuorumHasAnswered() {
        Solo solo = asking().propose(block, 1, 0);
        ticks(solo, 100);
        assertThat(solo.cast()).isEmpty();

        solo.answerHistory(other(solo, 1), Round.GENESIS);
        ticks(solo, 100);
        assertThat(solo.cast()).isEmpty();
        assertThat(state(solo)).isEqualTo(SigningState.AWAITING_QUORUM);

        solo.answerHistory(other(solo, 2), Round.GENESIS).answerHistory(other(solo, 3), Round.GENESIS);
        assertThat(state(solo)).isEqualTo(SigningState.SIGNING);
        assertThat(solo.cast()).containsExactly(notarizes(1, 0, block));
    }

    /** Perhaps only a validator that hasn't answered yet knows a vote of this one. */
    @Test
    void withAnEmptyJournalTheReplicaWaitsTwoSecondsForMoreThanAQuorum() {
        Solo solo = asking();
        solo.answerHistory(other(solo, 1), Round.GENESIS).answerHistory(other(solo, 2), Round.GENESIS);

        ticks(solo, 7);
        assertThat(state(solo)).isEqualTo(SigningState.AWAITING_REMAINING_ANSWERS);
        ticks(solo, 1);
        assertThat(state(solo)).isEqualTo(SigningState.SIGNING);
    }

    @Test
    void aLearnedVoteIsJournaledAndSentAgain() {
        Block another = chain.block(chain.root, 1, 700);
        Solo solo = asking().propose(another, 1, 0);

        solo.answerHistory(other(solo, 1), Round.GENESIS, notarizes(1, 0, block))
                .answerHistory(other(solo, 2), Round.GENESIS)
                .answerHistory(other(solo, 3), Round.GENESIS);
        assertThat(solo.cast()).containsExactly(notarizes(1, 0, block));

        solo.othersAnswer = true;
        solo.restart().propose(another, 1, 0);
        assertThat(solo.cast()).containsOnly(notarizes(1, 0, block));
    }

    /** The first vote of the answer completes a notarization, and the second forbids the finalize vote for it. */
    @Test
    void allVotesOfALateAnswerAreAdoptedBeforeTheReplicaVotesAgain() {
        Solo solo = asking();
        solo.answerHistory(other(solo, 1), Round.GENESIS).answerHistory(other(solo, 2), Round.GENESIS);
        ticks(solo, 8);
        assertThat(state(solo)).isEqualTo(SigningState.SIGNING);
        solo.votes(notarizes(1, 0, block), other(solo, 1), other(solo, 2));

        solo.answerHistory(other(solo, 3), Round.GENESIS, notarizes(1, 0, block), nullifies(1));

        assertThat(solo.round()).isEqualTo(round(2));
        assertThat(solo.cast()).containsExactly(notarizes(1, 0, block), nullifies(1));
        assertThat(solo.refusals).isZero();
    }

    /**
     * A Byzantine validator must not put a vote into the journal, which would keep this validator from casting its own.
     */
    @Test
    void anAnswerWithAForgeryIsIgnoredAndItsSenderPenalized() {
        Solo solo = asking();
        int byzantine = other(solo, 1);
        Vote own = chain.vote(solo.self, nullifies(1));
        Vote foreign = chain.vote(byzantine, nullifies(1));
        Vote forged = new Vote(own.subject(), own.validator(), foreign.signature());

        solo.answerHistory(byzantine, byzantine, Round.GENESIS, List.of(forged));
        solo.answerHistory(byzantine, byzantine, Round.GENESIS, List.of(foreign));
        solo.answerHistory(other(solo, 2), byzantine, Round.GENESIS, List.of(own));

        assertThat(solo.faults).hasSize(3);
        assertThat(solo.journalled(SigningJournal.Entry.Signed.class)).isZero();
        solo.answerHistory(other(solo, 3), Round.GENESIS);
        ticks(solo, 100);
        assertThat(state(solo)).isEqualTo(SigningState.AWAITING_QUORUM);
    }

    /**
     * The responder may have dropped votes up to its finalized round. Nothing there may be signed, so this replica
     * must reach that round first.
     */
    @Test
    void anAnswerCountsOnceItsFinalizedRoundIsReached() {
        Solo solo = asking();
        Round finalized = round(1);
        for (int number = 1; number < 4; number++) {
            solo.answerHistory(other(solo, number), finalized);
        }
        ticks(solo, 20);
        assertThat(state(solo)).isEqualTo(SigningState.AWAITING_QUORUM);

        solo.propose(block, 1, 0);
        solo.certify(Solo.finalizes(1, 0, block), other(solo, 1), other(solo, 2), other(solo, 3));
        ticks(solo, 1);
        assertThat(state(solo)).isEqualTo(SigningState.SIGNING);
    }

    /** The vote may be an old one that was delayed or held back, so it doesn't prove that another node has the key. */
    @Test
    void anUnknownVoteForAnOldBlockIsAdopted() {
        Solo solo = asking();
        solo.othersAnswer = true;
        solo.restart();
        Block another = chain.block(chain.root, 1, 700);

        solo.propose(another, 1, 0);
        solo.votes(notarizes(2, 0, block), solo.self);
        solo.votes(nullifies(1), other(solo, 1), other(solo, 2), other(solo, 3));
        solo.propose(chain.block(chain.root, 2, 900), 2, 0);

        assertThat(state(solo)).isEqualTo(SigningState.SIGNING);
        assertThat(solo.cast()).doesNotContain(notarizes(2, 0, chain.block(chain.root, 2, 900)));
    }

    @Test
    void anOldVoteThatAByzantineValidatorKeptBackDoesNotSilence() {
        Solo solo = asking();
        solo.othersAnswer = true;
        solo.restart();
        solo.clock = solo.clock.plus(Duration.ofSeconds(60));

        solo.votes(notarizes(1, 0, block), solo.self).propose(block, 1, 0).fire(Timer.Tick.class);

        assertThat(state(solo)).isEqualTo(SigningState.SIGNING);
    }

    @Test
    void ownKeysVoteForABlockNewerThanThisProcessRevealsADuplicateNode() {
        Solo solo = asking();
        solo.othersAnswer = true;
        solo.restart();
        solo.clock = solo.clock.plus(Duration.ofSeconds(60));
        Block newer = chain.block(chain.root, 1, solo.clock.millis());

        solo.votes(notarizes(1, 0, newer), solo.self);
        assertThat(state(solo)).isEqualTo(SigningState.SIGNING);
        solo.propose(newer, 1, 0).fire(Timer.Tick.class);
        assertThat(state(solo)).isEqualTo(SigningState.SILENCED);

        // The replica stays silenced after a restart.
        solo.restart().timeOut();
        assertThat(state(solo)).isEqualTo(SigningState.SILENCED);
        assertThat(solo.cast()).containsOnly(notarizes(1, 0, newer));
    }

    @ParameterizedTest
    @CsvSource({"1, false", "2, true"})
    void aViewThatTimedOutBeforeTheFirstVoteBeginsAgainUnlessAnHonestValidatorHasNullifiedIt(
            int nullifiers, boolean nullifies) {
        Solo solo = asking().timeOut();
        for (int number = 1; number <= nullifiers; number++) {
            solo.votes(nullifies(1), other(solo, number));
        }

        for (int number = 1; number <= 3; number++) {
            solo.answerHistory(other(solo, number), Round.GENESIS);
        }

        assertThat(state(solo)).isEqualTo(SigningState.SIGNING);
        assertThat(solo.cast().contains(nullifies(1))).isEqualTo(nullifies);
    }

    @Test
    void aSingleValidatorSignsAtOnce() {
        TestChain alone = new TestChain(Duration.ofHours(1), 1);
        Solo solo = new Solo(alone, 0).start().fire(Timer.Idle.class);

        assertThat(solo.cast()).isNotEmpty();
    }

    @Test
    void aQuorumOfOneWaitsTenSecondsForAnswers() {
        Solo solo = new Solo(new TestChain(Duration.ofHours(1), 5, 1), 0);
        solo.othersAnswer = false;
        solo.start();

        ticks(solo, 39);
        assertThat(state(solo)).isEqualTo(SigningState.AWAITING_REMAINING_ANSWERS);
        ticks(solo, 1);
        assertThat(state(solo)).isEqualTo(SigningState.SIGNING);
    }

    /** A Byzantine validator may ask about any round. */
    @Test
    void aHistoryRequestAboveTheLastViewIsAnswered() {
        Solo solo = new Solo(chain, 0).start();
        ask(solo, 1, Solo.peer(1), solo.clock, Round.of(1, Long.MAX_VALUE));

        assertThat(solo.sent(Message.HistoryResponse.class)).hasSize(1);
    }

    /**
     * The replica may have waited for others for long. The time it waits after the doubtful vote is counted from that
     * vote.
     */
    @Test
    void aDoubtfulVoteDoesNotDelaySigningForLong() {
        Solo solo = asking();
        ticks(solo, 1_000);
        solo.answerHistory(other(solo, 1), Round.GENESIS).answerHistory(other(solo, 2), Round.GENESIS);
        ticks(solo, 1);

        solo.votes(nullifies(1), solo.self);
        ticks(solo, 20);

        assertThat(state(solo)).isEqualTo(SigningState.SIGNING);
    }

    /** Answers with one page of this replica's votes in many views, as {@link Replica} does. */
    private void answerPage(Solo solo, int responder, int views) {
        List<Message.HistoryRequest> asked = solo.sent(Message.HistoryRequest.class);
        HistoryQuery query = asked.get(asked.size() - 1).query();
        long from = query.above().view().number() + 1;
        long to = Math.min(views, from + 239);
        List<Vote> votes = LongStream.rangeClosed(from, to)
                .mapToObj(view -> chain.vote(solo.self, nullifies(view)))
                .toList();
        HistoryAnswer answer = new HistoryAnswer(
                query, TestChain.signer(responder).publicKey(), Round.GENESIS, votes.size() < 240, votes);
        solo.from(
                responder,
                new Message.HistoryResponse(
                        answer, TestChain.signer(responder).sign(SigningBytes.of(chain.genesis.chain(), answer))));
    }

    @Test
    void aHistoryOfManyPagesIsReadToItsEnd() {
        Solo solo = asking();
        for (int tick = 0; tick < 40; tick++) {
            answerPage(solo, other(solo, 1), 700);
            answerPage(solo, other(solo, 2), 700);
            ticks(solo, 1);
        }
        assertThat(state(solo)).isEqualTo(SigningState.SIGNING);
    }

    /** The Byzantine validator always claims to have more votes, but never sends them. */
    @Test
    void aResponderThatNeverEndsItsHistoryDoesNotPreventSigning() {
        Solo solo = asking();
        for (int tick = 0; tick < 60; tick++) {
            List<Message.HistoryRequest> asked = solo.sent(Message.HistoryRequest.class);
            HistoryQuery query = asked.get(asked.size() - 1).query();
            if (query.above().equals(Round.GENESIS)) {
                int byzantine = other(solo, 3);
                HistoryAnswer more = new HistoryAnswer(
                        query,
                        TestChain.signer(byzantine).publicKey(),
                        Round.GENESIS,
                        false,
                        List.of(chain.vote(solo.self, nullifies(1))));
                solo.from(
                        byzantine,
                        new Message.HistoryResponse(
                                more, TestChain.signer(byzantine).sign(SigningBytes.of(chain.genesis.chain(), more))));
            }
            answerPage(solo, other(solo, 1), 300);
            answerPage(solo, other(solo, 2), 300);
            ticks(solo, 1);
        }
        assertThat(state(solo)).isEqualTo(SigningState.SIGNING);
    }

    /**
     * Delivers a history request of a validator that started at a given time, sent directly or through another peer.
     */
    private static void ask(Solo solo, int asker, PeerId through, BlockTime started, Round above) {
        ask(solo, asker, through, new HistoryQuery(TestChain.signer(asker).publicKey(), started, 0, above));
    }

    private static void ask(Solo solo, int asker, PeerId through, HistoryQuery query) {
        solo.from(
                through,
                new Message.HistoryRequest(
                        query, TestChain.signer(asker).sign(SigningBytes.of(solo.chain.genesis.chain(), query))));
    }

    /**
     * Each answer costs a signature and a search through all votes, so requests that differ in every message must not
     * get one each.
     */
    @Test
    void eachValidatorGetsAtMostTwoHistoryAnswersPerTick() {
        Solo solo = new Solo(chain, 0).start();
        for (int i = 0; i < 100; i++) {
            ask(solo, 1, Solo.peer(1), solo.clock.plus(Duration.ofMillis(i)), Round.GENESIS);
        }

        assertThat(solo.sent(Message.HistoryResponse.class).size()).isEqualTo(2);
    }

    /** The repetitions pile up while a replica is busy, and a slow signature for each of them would keep it busy. */
    @Test
    void aRepeatedHistoryRequestCostsASignatureOnlyIfTheAnswerHasChanged() {
        Solo solo = new Solo(chain, 0).start();
        BlockTime started = solo.clock;
        for (int attempt = 0; attempt < 6; attempt++) {
            if (attempt == 3) {
                solo.votes(nullifies(1), 1);
            }
            Round above = attempt == 5 ? round(1) : Round.GENESIS;
            ask(solo, 1, Solo.peer(1), new HistoryQuery(TestChain.signer(1).publicKey(), started, attempt, above));
            ticks(solo, 1);
        }
        BlockTime restarted = started.plus(Duration.ofSeconds(1));
        ask(solo, 1, Solo.peer(1), new HistoryQuery(TestChain.signer(1).publicKey(), restarted, 6, round(1)));

        assertThat(solo.sent(Message.HistoryResponse.class))
                .extracting(response -> response.answer().query().attempt())
                .containsExactly(0, 0, 0, 3, 3, 5, 6);
    }

    /**
     * A validator behind a sentry asks through a node that isn't a validator, and that gets no quota where untrusted
     * peers used it up.
     */
    @Test
    void untrustedPeersCannotUseUpAValidatorsHistoryRequest() {
        Solo solo = new Solo(chain, 0).start();
        for (int i = 0; i < 1_100; i++) {
            solo.from(Solo.peer(8), new Message.VoteRequest(round(1)));
        }
        PeerId sentry = Solo.peer(9);
        solo.from(sentry, new Message.VoteRequest(round(1)));

        ask(solo, 1, sentry, solo.clock, Round.GENESIS);

        assertThat(solo.sent(Message.HistoryResponse.class).size()).isEqualTo(1);
    }

    /**
     * A silenced node that restarts its replica asks for its history again. That must not silence the node that
     * signs.
     */
    @Test
    void silencedNodeAnswersNoHistoryRequestForItsOwnKey() {
        Solo solo = new Solo(chain, 0);
        solo.journal.append(new SigningJournal.Entry.Silenced(round(1).epoch()));
        solo.journal.sync();
        solo.start();
        assertThat(state(solo)).isEqualTo(SigningState.SILENCED);

        ask(solo, solo.self, Solo.peer(1), solo.clock.plus(Duration.ofMinutes(1)), Round.GENESIS);

        assertThat(solo.sent(Message.HistoryResponse.class)).isEmpty();
    }

    @Test
    void theSilenceOfAnEarlierEpochIsNotRestored() {
        Solo solo = new Solo(chain, 0);
        solo.journal.append(new SigningJournal.Entry.Silenced(Round.GENESIS.epoch()));
        solo.journal.sync();

        assertThat(state(solo.start())).isEqualTo(SigningState.SIGNING);
    }

    /** Release 0.7.0 recorded the epoch in which it found the other node. */
    @Test
    void theSilenceOfTheCurrentEpochLastsUntilTheOperatorEndsIt() {
        Solo solo = new Solo(chain, 0);
        solo.journal.replace(List.of(new SigningJournal.Entry.Silenced(round(1).epoch())));

        assertThat(solo.start().journal.entries()).contains(SigningJournal.Entry.Silenced.UNTIL_RESUMED);
    }

    @Test
    void silenceOutlastsACompactionOfTheJournal() {
        Solo solo = new Solo(chain, 0, 2);
        solo.journal.append(new SigningJournal.Entry.Silenced(round(1).epoch()));
        solo.journal.sync();
        solo.start().propose(block, 1, 0).certify(notarizes(1, 0, block), 1, 2, 3);
        solo.certify(Solo.finalizes(1, 0, block), 1, 2, 3);
        assertThat(solo.journal.compactions()).isPositive();

        assertThat(state(solo.restart())).isEqualTo(SigningState.SILENCED);
    }

    @Test
    void untrustedPeersGetNoHistoryAnswer() {
        Solo solo = new Solo(chain, 0).start();
        Solo untrusted = new Solo(new TestChain(Duration.ofHours(1), 1, 1, 1, 1, 1), 4);
        untrusted.othersAnswer = false;
        untrusted.start();
        Optional<Message.HistoryRequest> question =
                untrusted.sent(Message.HistoryRequest.class).stream().findFirst();

        solo.from(1, question.orElseThrow());

        assertThat(solo.sent(Message.HistoryResponse.class)).isEmpty();
    }

    /** A validator may be unable to vote either way in a round. Its operator decides to resume. */
    @Test
    void votesOfAResumedRoundAreForgottenAndNotLearnedAgain() {
        Solo solo = asking();
        solo.answerHistory(other(solo, 1), Round.GENESIS, nullifies(1));
        VoteSubject notarize = notarizes(1, 0, block);
        solo.journal.replace(List.of(new SigningJournal.Entry.Resumed(round(1))));

        solo.restart().propose(block, 1, 0);
        for (int number = 1; number < 4; number++) {
            solo.answerHistory(other(solo, number), Round.GENESIS, nullifies(1));
        }

        assertThat(solo.cast()).containsExactly(notarize);
    }

    /** Only the validator that has not answered may know its proposal, or its nullify. */
    @Test
    void withALostJournalAndAnAnswerMissingItNeitherProposesNorFinalizesForTwoViews() {
        Solo solo = new Solo(chain, chain.leader(2));
        solo.othersAnswer = false;
        int[] others = {other(solo, 1), other(solo, 2), other(solo, 3)};
        solo.start().propose(block, 1, 0).certify(Solo.finalizes(1, 0, block), others);
        solo.answerHistory(others[0], round(1)).answerHistory(others[1], round(1));
        ticks(solo, 8);
        assertThat(state(solo)).isEqualTo(SigningState.SIGNING);

        Block third = chain.block(block, 3, 700);
        Block fourth = chain.block(third, 4, 900);
        solo.timeOut().certify(nullifies(2), others);
        solo.propose(third, 3, 1).certify(notarizes(3, 1, third), others);
        solo.propose(fourth, 4, 3).certify(notarizes(4, 3, fourth), others);

        assertThat(solo.cast())
                .containsExactly(
                        nullifies(2), notarizes(3, 1, third), notarizes(4, 3, fourth), Solo.finalizes(4, 3, fourth));
    }

    /** An old copy of a founder's disk. The blocks show that the chain went on, perhaps with others. */
    @Test
    void aSingleValidatorThatGetsBlocksFromOthersWaitsForMore() {
        TestChain alone = new TestChain(Duration.ofHours(1), 1);
        Solo solo = new Solo(alone, 0);
        solo.listens = true;
        solo.journal.replace(List.of(new SigningJournal.Entry.Signed(alone.vote(0, nullifies(1)))));
        solo.clock = solo.clock.plus(Duration.ofHours(2));
        solo.start();
        Block last = alone.root;
        for (int view = 2; view <= 5; view++) {
            last = alone.block(last, view, 500L * view);
            int parentView = view == 2 ? 0 : view - 1;
            solo.propose(last, view, parentView).certify(Solo.finalizes(view, parentView, last), 0);
        }

        ticks(solo, 270);
        assertThat(state(solo)).isEqualTo(SigningState.AWAITING_BLOCKS);
        ticks(solo, 60);
        assertThat(state(solo)).isEqualTo(SigningState.SIGNING);
    }

    @Test
    void aSoleValidatorWithoutAJournalReportsThatItWaitsForBlocksAndHowLong() {
        Solo solo = new Solo(new TestChain(Duration.ofHours(1), 1), 0);
        solo.listens = true;
        solo.clock = solo.clock.plus(Duration.ofHours(2));

        ticks(solo.start(), 280);

        assertThat(solo.signingChanges)
                .map(SigningChange::text)
                .containsExactly(
                        "this validator waits for newer blocks, which could name another validator set, before it signs"
                                + " (it is a quorum by itself, and by the clock its epoch is over); the wait ends after 70 s"
                                + " without a new block",
                        "this validator signs (no other validator's answer is missing)");
    }

    /** A validator that has restarted with its journal, and that the given other validators have answered. */
    private Solo listening(Optional<Signer> nodeKey, int answers) {
        Solo solo = asking();
        solo.journal.replace(List.of(new SigningJournal.Entry.Signed(chain.vote(solo.self, nullifies(1)))));
        solo.listens = true;
        solo.account = nodeKey;
        solo.restart();
        for (int number = 1; number <= answers; number++) {
            solo.answerHistory(other(solo, number), Round.GENESIS);
        }
        assertThat(state(solo)).isEqualTo(SigningState.DOPPELGANGER_CHECK);
        return solo;
    }

    @Test
    void aValidatorWithoutWhichNoViewPassesListensForFourDelta() {
        Solo solo = listening(Optional.of(TestChain.signer(100)), 2);
        ticks(solo, 4);
        assertThat(state(solo)).isEqualTo(SigningState.DOPPELGANGER_CHECK);
        ticks(solo, 1);
        assertThat(state(solo)).isEqualTo(SigningState.SIGNING);
    }

    /** The others finalize five blocks. Then the given number of them answer, and no further view passes. */
    private Solo afterMissedBlocks(boolean hasJournal, int answers) {
        Solo solo = asking();
        if (hasJournal) {
            solo.journal.replace(List.of(new SigningJournal.Entry.Signed(chain.vote(solo.self, nullifies(1)))));
        }
        solo.listens = true;
        solo.restart();
        Block last = chain.root;
        for (int view = 2; view <= 6; view++) {
            last = chain.block(last, view, 100L * view);
            solo.certify(
                    Solo.finalizes(view, view == 2 ? 0 : view - 1, last),
                    other(solo, 1),
                    other(solo, 2),
                    other(solo, 3));
            solo.from(other(solo, 1), new Message.BlockResponse(last, Optional.empty(), true));
        }
        assertThat(solo.store.height()).isEqualTo(last.height());
        for (int number = 1; number <= answers; number++) {
            solo.answerHistory(other(solo, number), round(6));
        }
        return solo;
    }

    private static int ticksUntilItSigns(Solo solo) {
        int count = 0;
        while (state(solo) != SigningState.SIGNING && count < 1_000) {
            ticks(solo, 1);
            count++;
        }
        return count;
    }

    /** A Byzantine validator stops voting, with or without an answer, so that the chain needs this one. */
    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void withItsJournalAValidatorThatHasMissedBlocksListensToAStandstillForFourDelta(int answers) {
        assertThat(ticksUntilItSigns(afterMissedBlocks(true, answers))).isEqualTo(5);
    }

    @ParameterizedTest
    @CsvSource({"2, 48", "3, 120"})
    void withoutItsJournalItOutwaitsTheStandstill(int answers, int ticks) {
        assertThat(ticksUntilItSigns(afterMissedBlocks(false, answers))).isEqualTo(ticks);
    }

    @Test
    void theListeningIsNoLongerIfABlockAndNoAnswerEndsTheAsking() {
        Solo solo = listening(Optional.empty(), 2).restart();
        solo.answerHistory(other(solo, 1), round(1)).answerHistory(other(solo, 2), round(1));
        solo.propose(block, 1, 0).certify(Solo.finalizes(1, 0, block), other(solo, 1), other(solo, 2), other(solo, 3));

        assertThat(ticksUntilItSigns(solo)).isEqualTo(5);
    }

    @Test
    void aClaimToBeAheadDoesNotProlongTheStartOfAValidatorWithItsJournal() {
        Solo solo = listening(Optional.empty(), 2).restart();
        solo.answerHistory(other(solo, 3), round(1_000));
        solo.answerHistory(other(solo, 1), Round.GENESIS).answerHistory(other(solo, 2), Round.GENESIS);

        assertThat(ticksUntilItSigns(solo)).isEqualTo(5);
    }

    /**
     * The key enters the set with an epoch that begins at 60 s. A node without a journal learns of that when it has run for
     * some time, and its clock shows some time.
     */
    @ParameterizedTest
    @CsvSource({
        "11, 60, 5", // It ran before the epoch, so no earlier process has voted in it.
        "9, 60, 120", // The clocks may differ by that much.
        "30, 90, 120", // The epoch is as old as the process.
        "9, 58, 120" // A clock that is behind the chain does not make the epoch younger.
    })
    void aNewKeyNeedsNoJournalInAnEpochThatBeganAfterItsProcess(int uptimeSeconds, int clockSeconds, int ticks) {
        TestChain before = new TestChain(Duration.ofMinutes(1), 1, 1, 1, 1);
        List<Validator> validators = new ArrayList<>(before.set.validators());
        Validator replaced = validators.get(3);
        validators.set(3, new Validator(TestChain.signer(4).publicKey(), replaced.power(), replaced.leaderWeight()));
        ValidatorSet next = ValidatorSet.of(validators);
        Solo solo = new Solo(before, 4);
        solo.application = new LogApplication(Map.of(new Epoch(2), next));
        solo.othersAnswer = false;
        solo.listens = true;
        ticks(solo.start(), uptimeSeconds * Replica.TICKS_PER_SECOND);

        solo.clock = new BlockTime(clockSeconds * 1_000L);
        Block last = before.block(before.root, new Epoch(1), before.leader(1), 60_000, next);
        solo.certify(Solo.finalizes(1, 0, last), 0, 1, 2)
                .from(0, new Message.BlockResponse(last, Optional.empty(), true));
        while (solo.sent(Message.HistoryRequest.class).isEmpty()) {
            assertThat(state(solo)).isEqualTo(SigningState.AWAITING_QUORUM);
            ticks(solo, 1);
        }
        for (int responder = 0; responder < 3; responder++) {
            solo.answerHistory(responder, Round.of(2, 0));
        }

        assertThat(ticksUntilItSigns(solo)).isEqualTo(ticks);
    }

    @Test
    void aValidatorThatCannotCauseAViewListensForFourDelta() {
        Solo solo = listening(Optional.empty(), 3);
        ticks(solo, 5);
        assertThat(state(solo)).isEqualTo(SigningState.SIGNING);
        assertThat(solo.pooled).isEmpty();
    }

    @Test
    void aListeningValidatorSendsOneEmptyTransactionAtATime() {
        Solo solo = listening(Optional.of(TestChain.signer(100)), 3);
        ticks(solo, 3);
        assertThat(solo.pooled)
                .singleElement()
                .satisfies(sent -> assertThat(sent.operations()).isEmpty());
        assertThat(solo.sent(Message.TransactionsMessage.class))
                .anyMatch(message -> message.transactions().equals(solo.pooled));
    }

    @Test
    void twoQuickViewsDoNotEndTheListeningBeforeFourDelta() {
        Solo solo = listening(Optional.empty(), 3);
        for (int view = 1; view <= 4; view++) {
            solo.certify(nullifies(view), other(solo, 1), other(solo, 2), other(solo, 3))
                    .fire(Timer.Tick.class);
        }
        assertThat(state(solo)).isEqualTo(SigningState.DOPPELGANGER_CHECK);
        ticks(solo, 1);
        assertThat(state(solo)).isEqualTo(SigningState.SIGNING);
    }

    @Test
    void anUnknownVoteOfItsKeyMakesItListenForTenSecondsAlthoughNoViewPasses() {
        Solo solo = listening(Optional.empty(), 2);
        ticks(solo, 4);
        solo.from(other(solo, 1), new Message.VoteMessage(chain.vote(solo.self, nullifies(2))));
        ticks(solo, 39);
        assertThat(state(solo)).isEqualTo(SigningState.DOPPELGANGER_CHECK);
        ticks(solo, 1);
        assertThat(state(solo)).isEqualTo(SigningState.SIGNING);
    }

    @Test
    void eachWaitIsReportedOnceWithItsReasonAndLimit() {
        Solo solo = asking();
        solo.listens = true;
        solo.signingChanges.clear();
        solo.restart();

        solo.answerHistory(other(solo, 1), Round.GENESIS, nullifies(1)).answerHistory(other(solo, 2), Round.GENESIS);
        ticks(solo, 48);

        assertThat(solo.signingChanges)
                .containsExactly(
                        new SigningChange(SigningState.AWAITING_QUORUM, Reason.STARTED, Optional.empty(), false),
                        new SigningChange(SigningState.AWAITING_QUORUM, Reason.STARTED, Optional.empty(), true),
                        new SigningChange(
                                SigningState.AWAITING_REMAINING_ANSWERS,
                                Reason.QUORUM_ANSWERED,
                                Optional.of(Duration.ofSeconds(2)),
                                true),
                        new SigningChange(
                                SigningState.DOPPELGANGER_CHECK,
                                Reason.ANSWERS_SUFFICE,
                                Optional.of(Duration.ofSeconds(10)),
                                true),
                        new SigningChange(SigningState.SIGNING, Reason.NO_DOPPELGANGER, Optional.empty(), false));
    }

    @Test
    void aValidatorThatKeepsChangingItsNodeKeyCostsNoFurtherSignatures() {
        Signer own = TestChain.signer(0);
        List<byte[]> signed = new ArrayList<>();
        Solo solo = new Solo(chain, 0);
        solo.othersAnswer = false;
        solo.keys = Optional.of(VotingKeys.of(Signer.of(own.publicKey(), message -> {
            signed.add(message);
            return own.sign(message);
        })));
        solo.start().sent.clear();

        for (int key = 0; key < 100; key++) {
            PeerId peer = new PeerId("key " + key);
            solo.step(new Input.Connected(peer, Optional.of(TestChain.signer(1).publicKey())));
            ask(solo, 1, peer, solo.clock, Round.GENESIS);
            solo.step(new Input.Disconnected(peer));
        }

        assertThat(solo.sent(Message.HistoryRequest.class))
                .filteredOn(request -> request.query().validator().equals(own.publicKey()))
                .hasSize(100);
        assertThat(signed.size()).as("one question and one answer").isEqualTo(2);
    }
}
