package io.quorate.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.port.Heuristic;
import io.quorate.simulator.cluster.RunObserver;
import io.quorate.simulator.scenario.BehaviorKind;
import io.quorate.simulator.scenario.ByzantineValidator;
import io.quorate.simulator.scenario.ChainSettings;
import io.quorate.simulator.scenario.ClientLoad;
import io.quorate.simulator.scenario.Conditions;
import io.quorate.simulator.scenario.Delays;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No answer of an addition for speed can stop a write: simulation.md, Liveness without heuristics. */
@Tag("simulation")
public class StandInsTest {
    /** Its blocks become final, so that the timers never grow, and every other quorum needs all honest validators. */
    public static Scenario scenario(List<Heuristic> replaced, boolean erratic) {
        return new Scenario(
                1,
                Collections.nCopies(4, 100L),
                List.of(new ByzantineValidator(3, List.of(BehaviorKind.WITHHOLD_PARENT))),
                Conditions.healthy(Delays.parse("20..60ms")),
                List.of(new Fault.StandIns(replaced, erratic)),
                new ChainSettings(250, 1_000, 3_600_000),
                ClientLoad.ofWriters(1, 2_000),
                4);
    }

    private static Set<Heuristic> assertWritesBecomeFinal(Scenario scenario) {
        Set<Heuristic> asked = EnumSet.noneOf(Heuristic.class);
        RunObserver observer = new RunObserver() {
            @Override
            public void stoodIn(Heuristic heuristic) {
                asked.add(heuristic);
            }
        };
        assertThat(Simulation.run(scenario, observer).violation()).isEmpty();
        return asked;
    }

    @Test
    void everyAdditionForSpeedInTheSpecificationHasAStandIn() throws IOException {
        List<String> named = Files.readAllLines(Path.of("../../docs/spec/consensus.md")).stream()
                .filter(line -> line.startsWith("| ["))
                .map(row -> row.substring(row.lastIndexOf("| ", row.length() - 2)))
                .filter(neededFor -> neededFor.contains("speed"))
                .map(neededFor -> neededFor.replaceAll(".*`(.*)`.*", "$1"))
                .toList();

        assertThat(named)
                .containsExactlyElementsOf(
                        Stream.of(Heuristic.values()).map(Heuristic::name).toList());
    }

    @ParameterizedTest
    @EnumSource(Heuristic.class)
    @Tag("full")
    void writesBecomeFinalWithOneHostileStandIn(Heuristic heuristic) {
        // Some heuristics are asked only under another attack.
        BehaviorKind attack = switch (heuristic) {
            case NULLIFY_AT_ONCE -> BehaviorKind.WRONG_ROOT;
            case STANDING_REQUESTS -> BehaviorKind.OUTWAIT;
            case EPOCH_PROOFS -> BehaviorKind.BRAG;
            default -> BehaviorKind.WITHHOLD_PARENT;
        };
        Scenario scenario =
                scenario(List.of(heuristic), false).withFaulty(List.of(new ByzantineValidator(3, List.of(attack))));

        assertThat(assertWritesBecomeFinal(scenario)).containsExactly(heuristic);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void writesBecomeFinalWithAllOfThem(boolean erratic) {
        assertThat(assertWritesBecomeFinal(scenario(List.of(Heuristic.values()), erratic)))
                .isNotEmpty();
    }
}
