package io.quorate.protocol.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Status;
import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.VotingPower;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which periods have a status: network.md, Status. */
class StatusScheduleTest {
    private static final PublicKey KEY = PublicKey.of(new byte[] {1});
    private static final ValidatorSet SET = ValidatorSet.of(List.of(new Validator(KEY, new VotingPower(1))));

    private static final PeerId VALIDATOR = new PeerId("validator");

    private final Peers peers = new Peers();
    private final StatusSchedule schedule = new StatusSchedule(peers);

    private static Status status(int view, int finalized) {
        return new Status(Round.of(1, view), Height.ZERO, Round.of(1, finalized), Signers.none(1));
    }

    @BeforeEach
    void aValidatorIsConnected() {
        peers.connected(VALIDATOR, Optional.of(KEY));
        peers.record(VALIDATOR, status(9, 8));
    }

    private List<Boolean> due(Status... statuses) {
        return Stream.of(statuses)
                .map(status -> schedule.receivers(status, SET).contains(VALIDATOR))
                .toList();
    }

    @Test
    void aSteadyChainHasAStatusInEveryFourthPeriod() {
        assertThat(due(status(2, 1), status(2, 1), status(5, 3), status(8, 6), status(9, 8)))
                .containsExactly(true, false, false, false, true);
    }

    @Test
    void aValidatorThatStaysInAnEarlierViewGetsEveryStatus() {
        assertThat(due(status(10, 9), status(10, 9))).containsOnly(true);
    }

    @Test
    void aReplicaWhoseFinalityLagsSaysSo() {
        assertThat(due(status(2, 1), status(5, 1), status(9, 2))).containsOnly(true);
    }

    @Test
    void aChangeOfConnectionsIsReported() {
        Status connected = new Status(
                Round.of(1, 2), Height.ZERO, Round.of(1, 1), Signers.none(1).with(new ValidatorIndex(0)));

        assertThat(due(status(2, 1), connected, connected)).containsExactly(true, true, false);
    }

    @Test
    void fullNodesAndLaggingValidatorsGetEveryStatus() {
        PeerId fullNode = new PeerId("full node");
        peers.connected(fullNode, Optional.empty());
        peers.record(fullNode, status(9, 8));
        due(status(9, 8));

        assertThat(schedule.receivers(status(9, 8), SET)).containsExactly(fullNode);
        peers.record(VALIDATOR, status(9, 1));
        assertThat(schedule.receivers(status(9, 8), SET)).containsExactly(fullNode, VALIDATOR);
    }
}
