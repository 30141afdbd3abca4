package io.quorate.simulator;

import io.quorate.simulator.scenario.Delays;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.scenario.Scenario;
import io.quorate.simulator.scenario.SimulateOptions;
import io.quorate.simulator.time.SeededRandom;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Scenarios with more Byzantine validators than tolerated. */
public final class BeyondToleranceScenarios {
    private BeyondToleranceScenarios() {}

    /** A scenario with Byzantine validators of one kind, and no other faults. */
    public static Scenario scenario(int nodes, int faulty, String kind, int views, long seed) {
        return new SimulateOptions(
                        nodes, faulty, seed, views, List.of(), List.of(kind), Delays.LAN, 0, 0, Optional.empty(), 0)
                .scenario();
    }

    /**
     * Scenarios with two twins of four, whose two honest validators can't reach each other. Some of them fork the
     * chain.
     */
    public static Stream<Scenario> forks() {
        return LongStream.range(0, 10_000)
                .mapToObj(BeyondToleranceScenarios::fork)
                .filter(BeyondToleranceScenarios::separatesTheTwins)
                .limit(12);
    }

    /**
     * Whether the honest validators share no twin, which a fork needs. The draws are those with which a run connects
     * twins.
     */
    private static boolean separatesTheTwins(Scenario scenario) {
        SeededRandom random = SeededRandom.of(scenario.seed(), "twins");
        for (int twin = 0; twin < scenario.faulty().size(); twin++) {
            Set<Integer> sides = new TreeSet<>();
            for (int other = 0; other < scenario.nodes(); other++) {
                int side = random.below(3);
                if (scenario.isHonest(other)) {
                    sides.add(side);
                }
            }
            if (!sides.equals(Set.of(0, 1))) {
                return false;
            }
        }
        return true;
    }

    private static Scenario fork(long seed) {
        Scenario scenario = scenario(4, 2, "twins", 20, seed);
        List<Integer> honest =
                IntStream.range(0, 4).filter(scenario::isHonest).boxed().toList();
        List<Fault> cut = List.of(
                new Fault.OneWay(0, 600_000, honest.get(0), honest.get(1)),
                new Fault.OneWay(0, 600_000, honest.get(1), honest.get(0)));
        return new Scenario(
                seed,
                scenario.powers(),
                scenario.faulty(),
                scenario.conditions(),
                cut,
                scenario.chain(),
                scenario.clientLoad(),
                scenario.views());
    }
}
