package io.quorate.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Round;
import io.quorate.simulator.cluster.RunObserver;
import io.quorate.simulator.cluster.RunResult;
import io.quorate.simulator.scenario.BehaviorKind;
import io.quorate.simulator.scenario.ByzantineValidator;
import io.quorate.simulator.scenario.ChainSettings;
import io.quorate.simulator.scenario.ClientLoad;
import io.quorate.simulator.scenario.Conditions;
import io.quorate.simulator.scenario.Delays;
import io.quorate.simulator.scenario.Scenario;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A validator that sends different votes to two halves of the network is found in every run, within a few views of
 * its first such votes.
 */
@Tag("simulation")
@Tag("full")
class SplitTest {
    private static final int RUNS = SampleSize.of(15);
    private static final int BYZANTINE = 1;

    /** Ends a run once an honest node has evidence. */
    private static final class Found implements RunObserver {
        private Round latest = Round.GENESIS;
        private Optional<Long> views = Optional.empty();

        @Override
        public void entered(long now, int machine, Round round, int leader) {
            latest = round.isAfter(latest) ? round : latest;
        }

        @Override
        public void evidenceFound(long now, int machine, Evidence evidence) {
            if (views.isEmpty()) {
                views = Optional.of(latest.view().number());
            }
        }

        @Override
        public boolean hasSeenEnough() {
            return views.isPresent();
        }
    }

    /** With a block every 250 ms, and with as many blocks as the network can take. */
    @ParameterizedTest
    @CsvSource({
        "SPLIT_FINALIZE, 4, 0, 8", "SPLIT_FINALIZE, 7, 0, 8", "SPLIT_FINALIZE, 7, 100, 40",
        "SPLIT_NOTARIZE, 4, 0, 8", "SPLIT_NOTARIZE, 7, 0, 8", "SPLIT_NOTARIZE, 7, 100, 40"
    })
    void aValidatorThatSplitsItsVotesIsFoundInEveryRun(BehaviorKind kind, int nodes, int load, long views) {
        LongStream.rangeClosed(1, RUNS).forEach(seed -> {
            Found found = new Found();
            RunResult runResult = Simulation.run(
                    new Scenario(
                            seed,
                            Collections.nCopies(nodes, 1L),
                            List.of(new ByzantineValidator(BYZANTINE, List.of(kind))),
                            Conditions.healthy(Delays.parse("1..40ms")),
                            List.of(),
                            new ChainSettings(250, 250, 3_600_000),
                            new ClientLoad(false, load),
                            60),
                    found);
            assertThat(runResult.violation()).as("seed %s", seed).isEmpty();
            assertThat(runResult.accused()).as("seed %s", seed).containsExactly(BYZANTINE);
            assertThat(found.views.orElseThrow()).as("seed %s", seed).isLessThanOrEqualTo(views);
        });
    }
}
