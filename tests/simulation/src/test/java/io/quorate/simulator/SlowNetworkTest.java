package io.quorate.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.VoteKind;
import io.quorate.simulator.cluster.RunObserver;
import io.quorate.simulator.cluster.RunResult;
import io.quorate.simulator.scenario.ChainSettings;
import io.quorate.simulator.scenario.ClientLoad;
import io.quorate.simulator.scenario.Conditions;
import io.quorate.simulator.scenario.Delays;
import io.quorate.simulator.scenario.Scenario;
import java.util.Collections;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** On a network slower than Delta, views fail only while the timer is too short: at first, and after it has fallen. */
@Tag("simulation")
@Tag("full")
class SlowNetworkTest {
    private static final long VIEWS = 120;
    private static final long LEARNING = 20;

    @ParameterizedTest
    @CsvSource({"300..500ms, 1", "600..800ms, 2", "1000..1500ms, 3"})
    void mostViewsSucceedOnceTheTimerHasGrown(String delays, long seed) {
        TreeSet<Round> nullified = new TreeSet<>();
        RunObserver observer = new RunObserver() {
            @Override
            public void certified(long now, int machine, Certificate certificate) {
                if (certificate.kind() == VoteKind.NULLIFY && certificate.view().number() > LEARNING) {
                    nullified.add(certificate.round());
                }
            }
        };
        Scenario scenario = new Scenario(
                seed,
                Collections.nCopies(4, 1L),
                List.of(),
                Conditions.healthy(Delays.parse(delays)),
                List.of(),
                new ChainSettings(250, 250, 3_600_000),
                new ClientLoad(false, 5),
                VIEWS);

        RunResult result = Simulation.run(scenario, observer);

        assertThat(result.violation()).isEmpty();
        long views = result.views() - LEARNING;
        // A fall follows 16 views, and two lost ones undo it.
        assertThat(nullified).hasSizeLessThan((int) views / 6);
    }
}
