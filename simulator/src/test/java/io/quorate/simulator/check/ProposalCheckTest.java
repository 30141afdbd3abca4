package io.quorate.simulator.check;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.protocol.types.Round;
import org.junit.jupiter.api.Test;

/** An invalid proposal is attributed to the leader of its own round, whenever it arrives. */
class ProposalCheckTest {
    private static final int BYZANTINE = 3;
    private final ProposalCheck proposalCheck = new ProposalCheck(node -> node != BYZANTINE);

    @Test
    void anInvalidProposalOfAByzantineLeaderIsNoViolation() {
        proposalCheck.led(Round.of(1, 4), BYZANTINE);
        assertThatCode(() -> proposalCheck.invalid(Round.of(1, 4), "bad")).doesNotThrowAnyException();
    }

    @Test
    void anInvalidProposalOfAnHonestLeaderIsAViolation() {
        proposalCheck.led(Round.of(1, 4), 0);
        assertThatThrownBy(() -> proposalCheck.invalid(Round.of(1, 4), "bad")).isInstanceOf(Violation.class);
    }

    /**
     * A Byzantine leader's proposal for the next round is found invalid while an honest one leads the current round.
     */
    @Test
    void anEarlyProposalIsAttributedToTheLeaderOfItsRound() {
        proposalCheck.led(Round.of(1, 4), 0);
        proposalCheck.invalid(Round.of(1, 5), "bad");
        assertThatCode(() -> proposalCheck.led(Round.of(1, 5), BYZANTINE)).doesNotThrowAnyException();
    }

    @Test
    void anEarlyInvalidProposalOfAnHonestLeaderIsFoundWhenItsRoundBegins() {
        proposalCheck.invalid(Round.of(1, 5), "bad");
        assertThatThrownBy(() -> proposalCheck.led(Round.of(1, 5), 1)).isInstanceOf(Violation.class);
    }
}
