package io.quorate.simulator.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.simulator.scenario.Costs;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** signatures.md, What it costs. All times are virtual. */
@Tag("simulation")
@Tag("full")
class ViewCostTest {
    @Test
    void votesBeyondTheQuorumAndKnownCertificatesAreNotChecked() {
        // Of seven, a validator needs four other votes of each kind, and receives six and a certificate of five.
        assertThat(ViewCost.of(7, new Costs(3_309, 440, 114, 1_000), 10).checks())
                .isBetween(7.0, 10.0);
    }

    @Test
    void signingCheckingAndSendingTakeTime() {
        assertThat(ViewCost.of(4, new Costs(64, 0, 0, 1_000), 10).millis()).isBetween(2.0, 2.1);
        assertThat(ViewCost.of(4, new Costs(64, 5_000, 0, 1_000), 10).millis()).isGreaterThan(10);
        assertThat(ViewCost.of(4, new Costs(64, 0, 5_000, 1_000), 10).millis()).isGreaterThan(18);
        assertThat(ViewCost.of(4, new Costs(3_309, 0, 0, 10), 10).millis()).isGreaterThan(15);
    }

    @Test
    void aLongCertificateDoesNotTravelWithTheProposal() {
        double votes = 2 * 24 * 3_309;
        assertThat(ViewCost.of(25, new Costs(3_309, 440, 114, 1_000), 4).bytes())
                .isBetween(0.8 * votes, 1.15 * votes);
    }
}
