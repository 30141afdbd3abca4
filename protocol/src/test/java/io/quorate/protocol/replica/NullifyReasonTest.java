package io.quorate.protocol.replica;

import static io.quorate.protocol.replica.Solo.nullifies;
import static org.assertj.core.api.Assertions.assertThat;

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
    void aLeaderMayGiveUpItsOwnView() {
        solo.votes(nullifies(1), leader);
        assertNullifiedFor(NullifyReason.LEADER_NULLIFIED);
    }

    @Test
    void aReplicaThatHadNotGivenUpTheViewSaysSo() {
        solo.certify(nullifies(1), IntStream.of(leader, second, third).sorted().toArray());
        assertThat(solo.nullifyReasons).containsExactly(NullifyReason.OTHER_VALIDATORS);
    }
}
