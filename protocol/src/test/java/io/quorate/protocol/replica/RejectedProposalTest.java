package io.quorate.protocol.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.ingress.Verified;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.VoteSubject;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Which votes show that a proposal was rejected: consensus.md, Nullify and Isolation. */
class RejectedProposalTest {
    private static final int SUBMITTERS = 16;

    private final TestChain chain = new TestChain(Duration.ofHours(1), 1, 1, 1, 1);
    private final int leader = chain.leader(1);
    private final int second = (leader + 1) % 4;
    private final int third = (leader + 2) % 4;
    private final int fourth = (leader + 3) % 4;

    @Test
    void validatorThatVotedForAProposalNullifiesOnceMoreThanAThirdHasRejectedIt() {
        Solo solo = new Solo(chain, second).start().propose(chain.block(chain.root, 1, 1_000), 1, 0);

        solo.votes(Solo.nullifies(1), third);
        assertThat(solo.cast()).doesNotContain(Solo.nullifies(1));

        solo.votes(Solo.nullifies(1), fourth);
        assertThat(solo.cast()).contains(Solo.nullifies(1));
    }

    @Test
    void leaderLeavesOutSomeSubmittersOfItsRejectedProposal() {
        Solo solo = leaderThatProposed();

        solo.votes(Solo.nullifies(1), third, fourth);

        assertThat(solo.round()).isEqualTo(Solo.round(2));
        assertThat(solo.replica().pending()).hasSizeLessThan(SUBMITTERS);
    }

    /** The others may have given up the view because their timers had expired, before the block had arrived or was executed. */
    @Test
    void aRejectionInTheSecondHalfOfTheTimerMakesNobodyASuspect() {
        Solo solo = leaderThatProposed();
        solo.clock = solo.clock.plus(Solo.delta().multipliedBy(3));

        solo.votes(Solo.nullifies(1), third, fourth);

        assertThat(solo.round()).isEqualTo(Solo.round(2));
        assertThat(solo.replica().pending()).hasSize(SUBMITTERS);
    }

    /** Transactions that expire soon start no timer, so the time in which the leader executes them passes before that runs. */
    @Test
    void aLeaderThatProposesBeforeItsTimerRunsCountsTheTimeSinceItsProposal() {
        Solo solo = new Solo(chain, leader);
        solo.clock = new BlockTime(56_000);
        propose(solo);
        assertThat(solo.cast()).hasSize(1);
        assertThat(solo.isTimerRunning()).isFalse();
        solo.clock = solo.clock.plus(Solo.delta().multipliedBy(3));

        solo.votes(Solo.nullifies(1), third, fourth);

        assertThat(solo.round()).isEqualTo(Solo.round(2));
        assertThat(solo.replica().pending()).hasSize(SUBMITTERS);
    }

    /** One validator is down, so a Byzantine one can make any view fail. The honest ones vote, and then time out. */
    @Test
    void byzantineValidatorThatDeniesAQuorumMakesNobodyASuspect() {
        Solo solo = leaderThatProposed();
        VoteSubject proposal = solo.cast().get(0);

        solo.votes(Solo.nullifies(1), third).votes(proposal, second).votes(Solo.nullifies(1), second);
        solo.timeOut();

        assertThat(solo.round()).isEqualTo(Solo.round(2));
        assertThat(solo.replica().pending()).hasSize(SUBMITTERS);
    }

    private Solo leaderThatProposed() {
        return propose(new Solo(chain, leader));
    }

    private Solo propose(Solo solo) {
        solo.start();
        solo.step(new Input.Submitted(IntStream.range(0, SUBMITTERS)
                .mapToObj(number -> Verified.trusted(chain.transaction(TestChain.signer(100 + number), 0, new byte[1])))
                .toList()));
        return solo;
    }
}
