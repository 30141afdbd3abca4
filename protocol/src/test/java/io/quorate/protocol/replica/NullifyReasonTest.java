package io.quorate.protocol.replica;

import static io.quorate.protocol.replica.Solo.nullifies;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.consensus.ConsensusConfig;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.NullifyReason;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A nullified view is reported once, with the reason for which the replica gave it up: consensus.md, Nullify. */
class NullifyReasonTest {
    private final TestChain chain = new TestChain(Duration.ofHours(1), 1, 1, 1, 1);
    private final int leader = chain.leader(1);
    private final int second = (leader + 2) % 4;
    private final int third = (leader + 3) % 4;
    private final Solo solo = new Solo(chain, (leader + 1) % 4).start();
    private final Block block = chain.block(chain.root, 1, 500);

    private void assertNullifiedFor(NullifyReason reason) {
        assertThat(solo.nullifyReasons).isEmpty();
        solo.votes(nullifies(1), second, third, leader);
        assertThat(solo.nullifyReasons).containsExactly(reason);
    }

    @Test
    void aMissingProposalIsALeaderTimeoutEvenIfTheViewTimerFiresToo() {
        solo.fire(Timer.Leader.class).fire(Timer.ViewEnd.class);
        assertNullifiedFor(NullifyReason.LEADER_TIMEOUT);
    }

    @Test
    void aProposalWithoutAQuorumIsAViewTimeout() {
        solo.propose(block, 1, 0).fire(Timer.Leader.class).fire(Timer.ViewEnd.class);
        assertNullifiedFor(NullifyReason.VIEW_TIMEOUT);
    }

    @Test
    void aProposalThatNamesAnotherProposerIsInvalid() {
        solo.propose(TestChain.at(block, second, 500), 1, 0);
        assertNullifiedFor(NullifyReason.INVALID_PROPOSAL);
    }

    @Test
    void aProposalThatTwoOfFourNullifyIsRejected() {
        solo.propose(block, 1, 0);
        assertNullifiedFor(NullifyReason.PROPOSAL_REJECTED);
    }

    @Test
    void aReplicaThatHadNotGivenUpTheViewSaysSo() {
        solo.certify(nullifies(1), IntStream.of(leader, second, third).sorted().toArray());
        assertThat(solo.nullifyReasons).containsExactly(NullifyReason.OTHER_VALIDATORS);
    }

    @Test
    void theSecondEarlyProposalInARowShowsThatTheLeadersClockIsAhead() {
        // A quorum must have been punctual, or else the replica's own clock may be the slow one.
        long early = solo.clock.plus(ConsensusConfig.CLOCK_TOLERANCE).millis() + 100;
        nullifyNextProposalOf(leader, early);
        for (long view = 2; view <= 4; view++) {
            if (chain.leader(view) != solo.self) {
                nullifyNextProposalOf(chain.leader(view), 500);
            }
        }
        assertThat(solo.nullifyReasons).containsOnly(NullifyReason.OTHER_VALIDATORS);

        nullifyNextProposalOf(leader, early);
        assertThat(solo.nullifyReasons).endsWith(NullifyReason.LEADER_CLOCK_AHEAD);
    }

    /** The others nullify all views up to the next one that a validator leads, in which it proposes first. */
    private void nullifyNextProposalOf(int proposer, long blockTimeMillis) {
        int[] others = IntStream.of(leader, second, third).sorted().toArray();
        long view = solo.round().view().number();
        for (; chain.leader(view) != proposer; view++) {
            solo.certify(nullifies(view), others);
        }
        solo.propose(chain.block(chain.root, view, blockTimeMillis), view, 0).certify(nullifies(view), others);
    }
}
