package io.quorate.protocol.replica;

import static io.quorate.protocol.replica.Solo.finalizes;
import static io.quorate.protocol.replica.Solo.notarizes;
import static io.quorate.protocol.replica.Solo.nullifies;
import static io.quorate.protocol.replica.Solo.round;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.port.SigningJournal.Entry;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.SigningState;
import io.quorate.protocol.types.VoteSubject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** consensus.md, Before the first vote of a process: a restart does not end the precautions of a validator that may have lost votes. */
class DoubtTest {
    private static final int NEVER_FULL = 10_000;

    /** How long a validator listens while no view passes, with a journal that it trusts and with one that it doubts. */
    private static final int TRUSTING_TICKS = 5;

    private static final int DOUBTING_TICKS = 120;

    private final TestChain chain = new TestChain(Duration.ofHours(1), 1, 1, 1, 1);
    private final int self = IntStream.range(0, 4)
            .filter(one -> one != chain.leader(1) && one != chain.leader(2))
            .findFirst()
            .orElseThrow();
    private final int[] others =
            IntStream.range(0, 4).filter(one -> one != self).toArray();
    private Block head = chain.root;
    private int finalView;

    private Solo start(int journalFullAt, Entry... journal) {
        Solo solo = new Solo(chain, self, journalFullAt);
        solo.journal.replace(List.of(journal));
        solo.othersAnswer = false;
        solo.listens = true;
        return solo.start();
    }

    private Solo startWithAVote() {
        return start(NEVER_FULL, new Entry.Signed(chain.vote(self, nullifies(1))));
    }

    private void finalize(Solo solo, int view, int... signers) {
        head = chain.block(head, view, 100L * view);
        solo.from(others[0], certificate(finalizes(view, finalView, head), signers));
        solo.from(others[0], new Message.BlockResponse(head, Optional.empty(), true));
        finalView = view;
        assertThat(solo.store.height()).isEqualTo(head.height());
    }

    private Message certificate(VoteSubject subject, int... signers) {
        return new Message.CertificateMessage(
                chain.certificate(subject, IntStream.of(signers).sorted().toArray()));
    }

    private int ticksUntilItSigns(Solo solo) {
        for (int other : others) {
            solo.answerHistory(other, finalView == 0 ? Round.GENESIS : round(finalView));
        }
        int ticks = 0;
        while (solo.replica().snapshot().signing() != SigningState.SIGNING && ticks < 1_000) {
            solo.fire(Timer.Tick.class);
            ticks++;
        }
        return ticks;
    }

    @Test
    void aVoteLearnedFromAnAnswerDoesNotMakeAnEmptyJournalLookComplete() {
        Solo solo = start(NEVER_FULL).answerHistory(others[0], Round.GENESIS, nullifies(1));

        assertThat(ticksUntilItSigns(solo.restart())).isEqualTo(DOUBTING_TICKS);
    }

    @Test
    void aVoteThatTheJournalLackedIsRemembered() {
        Solo solo = startWithAVote().votes(nullifies(2), self);

        assertThat(ticksUntilItSigns(solo.restart().restart())).isEqualTo(DOUBTING_TICKS);
    }

    @Test
    void aCompactionDoesNotMakeAnEmptyJournalLookComplete() {
        Solo solo = start(2);
        finalize(solo, 1, others);
        solo.certify(nullifies(2), others);
        assertThat(solo.journal.durable().floor()).isEqualTo(round(1));

        assertThat(ticksUntilItSigns(solo.restart())).isEqualTo(DOUBTING_TICKS);
    }

    /** The votes that the copy lacks are all final, so no answer reports them. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void itsOwnSignatureInALaterCertificateRevealsAnOldCopy(boolean restarts) {
        Solo solo = startWithAVote();
        finalize(solo, 2, others[0], others[1], self);

        assertThat(ticksUntilItSigns(restarts ? solo.restart() : solo)).isEqualTo(DOUBTING_TICKS);
        assertThat(solo.signingChanges).anyMatch(change -> change.text().contains("its journal may lack votes"));
    }

    @Test
    void itsOwnSignatureInACertificateRaisesNoDoubtIfTheJournalHasTheVote() {
        Solo solo = startWithAVote().from(others[0], certificate(nullifies(1), others[0], others[1], self));
        assertThat(solo.round()).isEqualTo(round(2));

        assertThat(ticksUntilItSigns(solo)).isEqualTo(TRUSTING_TICKS);
    }

    /** The validator begins to sign in view 2, and an earlier process may have been one view ahead. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void theDoubtLastsUntilTheViewAfterItsFirstOneIsFinal(int lastFinalView) {
        Solo solo = start(NEVER_FULL);
        finalize(solo, 1, others);
        assertThat(ticksUntilItSigns(solo)).isEqualTo(DOUBTING_TICKS);
        solo.timeOut();
        assertThat(solo.cast()).isNotEmpty();
        for (int view = 2; view <= lastFinalView; view++) {
            finalize(solo, view, others);
        }
        solo.fire(Timer.Tick.class);

        assertThat(ticksUntilItSigns(solo.restart())).isEqualTo(lastFinalView < 3 ? DOUBTING_TICKS : TRUSTING_TICKS);
    }

    @Test
    void afterARestartItStillCastsNoFinalizeVoteThatAMissingAnswerCouldContradict() {
        Solo solo = start(NEVER_FULL);
        solo.listens = false;
        solo.restart().votes(nullifies(1), self).restart();
        solo.answerHistory(others[0], Round.GENESIS).answerHistory(others[1], Round.GENESIS);
        IntStream.range(0, 8).forEach(tick -> solo.fire(Timer.Tick.class));
        Block block = chain.block(chain.root, 2, 500);

        solo.certify(nullifies(1), others).propose(block, 2, 0).certify(notarizes(2, 0, block), others);

        assertThat(solo.cast()).contains(notarizes(2, 0, block)).doesNotContain(finalizes(2, 0, block));
    }

    @Test
    void theFirstVotesOfANewChainLeaveNoDoubt() {
        Solo solo = start(NEVER_FULL);
        assertThat(ticksUntilItSigns(solo)).isZero();
        solo.timeOut();

        assertThat(ticksUntilItSigns(solo.restart())).isEqualTo(TRUSTING_TICKS);
    }
}
