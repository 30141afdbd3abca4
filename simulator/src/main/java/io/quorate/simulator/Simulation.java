package io.quorate.simulator;

import io.quorate.simulator.cluster.Run;
import io.quorate.simulator.cluster.RunObserver;
import io.quorate.simulator.cluster.RunResult;
import io.quorate.simulator.module.ModuleSetup;
import io.quorate.simulator.scenario.Scenario;
import java.util.List;

/**
 * Runs whole clusters in virtual time. They use the node's own replica and ledger; network, disks, clocks and clients
 * are simulated. Without a {@link ModuleSetup}, the chain has the key-value store and no application.
 */
public final class Simulation {
    private Simulation() {}

    /** Runs a scenario to its end, on the calling thread. Equal scenarios give equal results. */
    public static RunResult run(Scenario scenario) {
        return Run.of(scenario, List.of());
    }

    /** Runs a scenario and reports its events to an observer. */
    public static RunResult run(Scenario scenario, RunObserver observer) {
        return Run.of(scenario, List.of(observer));
    }

    /** Runs a scenario and reports its events to several observers, in this order. */
    public static RunResult run(Scenario scenario, List<RunObserver> observers) {
        return Run.of(scenario, observers);
    }

    /** Runs a scenario with these modules and applications. */
    public static RunResult run(Scenario scenario, List<RunObserver> observers, ModuleSetup modules) {
        return Run.of(scenario, observers, modules);
    }
}
