package io.quorate.simulator;

import io.quorate.api.application.Applications;
import io.quorate.simulator.cluster.RunObserver;
import io.quorate.simulator.cluster.RunResult;
import io.quorate.simulator.fleet.RandomMix;
import io.quorate.simulator.module.ModuleSetup;
import io.quorate.simulator.module.SimulationPlugin;
import io.quorate.simulator.scenario.Scenario;
import java.util.List;

/** Draws and runs scenarios with all applications of the program, as {@code quorate simulate} does. */
public final class ProgramSimulation {
    private static final ModuleSetup SETUP =
            ModuleSetup.of(Applications.modules(), Applications.all(SimulationPlugin.class));

    private ProgramSimulation() {}

    /** The scenario of {@code --mix}. */
    public static Scenario mix(long seed, long views) {
        return RandomMix.of(seed, views, SETUP.plugins());
    }

    public static RunResult run(Scenario scenario, RunObserver... observers) {
        return Simulation.run(scenario, List.of(observers), SETUP);
    }
}
