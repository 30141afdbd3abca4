package io.quorate.protocol.replica;

import static io.quorate.protocol.replica.Solo.nullifies;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.consensus.ConsensusConfig;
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
    void aMissingProposalIsALeaderTimeout() {
        solo.timeOut();
        assertNullifiedFor(NullifyReason.LEADER_TIMEOUT);
    }

    @Test
    void aProposalWithoutAQuorumIsAViewTimeout() {
        solo.propose(block, 1, 0).timeOut();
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
    void aProposalThatStillWaitsForItsTimeShowsThatTheLeadersClockIsAhead() {
        long early = solo.clock.plus(ConsensusConfig.CLOCK_TOLERANCE).millis() + 100;
        solo.propose(chain.block(chain.root, 1, early), 1, 0).timeOut();
        assertNullifiedFor(NullifyReason.LEADER_CLOCK_AHEAD);
    }
}
