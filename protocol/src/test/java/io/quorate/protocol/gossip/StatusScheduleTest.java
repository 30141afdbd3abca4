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
import org.junit.jupiter.api.Test;

/** Which periods have a status: network.md, Gossip. */
class StatusScheduleTest {
    private static final PublicKey KEY = PublicKey.of(new byte[] {1});
    private static final ValidatorSet SET = ValidatorSet.of(List.of(new Validator(KEY, new VotingPower(1))));

    private final Peers peers = new Peers();
    private final StatusSchedule schedule = new StatusSchedule(peers);

    private static Status status(int view, int finalized) {
        return new Status(Round.of(1, view), Height.ZERO, Round.of(1, finalized), List.of(), Signers.none(1));
    }

    private List<Boolean> due(boolean steady, Status... statuses) {
        return Stream.of(statuses)
                .map(status -> schedule.isDueForAll(status, steady))
                .toList();
    }

    @Test
    void aSteadyChainHasAStatusInEveryFourthPeriod() {
        assertThat(due(true, status(2, 1), status(2, 1), status(5, 3), status(8, 6), status(9, 8)))
                .containsExactly(true, false, false, false, true);
    }

    @Test
    void whileAValidatorsVotesAreMissingEveryPeriodHasOne() {
        assertThat(due(false, status(2, 1), status(3, 2))).containsOnly(true);
    }

    @Test
    void aReplicaWhoseFinalityStallsOrLagsSaysSo() {
        assertThat(due(true, status(2, 1), status(3, 1), status(9, 2))).containsOnly(true);
    }

    @Test
    void aChangeOfConnectionsIsReported() {
        Status connected = new Status(
                Round.of(1, 2),
                Height.ZERO,
                Round.of(1, 1),
                List.of(),
                Signers.none(1).with(new ValidatorIndex(0)));

        assertThat(due(true, status(2, 1), connected, connected)).containsExactly(true, true, false);
    }

    @Test
    void fullNodesAndLaggingValidatorsGetEveryStatus() {
        PeerId fullNode = new PeerId("full node");
        PeerId validator = new PeerId("validator");
        peers.connected(fullNode, Optional.empty());
        peers.connected(validator, Optional.of(KEY));
        peers.record(fullNode, status(2, 1));
        peers.record(validator, status(2, 1));
        assertThat(schedule.isAlwaysDue(fullNode, SET)).isTrue();
        assertThat(schedule.isAlwaysDue(validator, SET)).isFalse();

        peers.record(validator, status(9, 1));

        assertThat(schedule.isAlwaysDue(validator, SET)).isTrue();
    }
}
