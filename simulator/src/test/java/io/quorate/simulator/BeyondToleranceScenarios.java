package io.quorate.simulator;

import io.quorate.simulator.scenario.Delays;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.scenario.Scenario;
import io.quorate.simulator.scenario.SimulateOptions;
import java.util.List;
import java.util.Optional;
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
        return LongStream.range(36, 70).mapToObj(BeyondToleranceScenarios::fork);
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
