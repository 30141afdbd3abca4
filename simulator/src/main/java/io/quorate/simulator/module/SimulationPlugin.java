package io.quorate.simulator.module;

import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.ModuleSpec;
import io.quorate.protocol.types.Transaction;
import io.quorate.simulator.check.BlockCheck;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.scenario.Scenario;
import io.quorate.simulator.time.SeededRandom;
import java.util.List;
import java.util.Optional;

/**
 * What an application adds to simulated runs: clients, faults and checks. List the implementation in {@code
 * META-INF/quorate/applications}.
 *
 * <p>Runs on several threads share one instance, so it must have no state. It must draw all randomness from the
 * scenario's seed and read only virtual time, so that a seed repeats a run.
 */
public interface SimulationPlugin {
    /** Creates the check of the application's invariants for one run. */
    BlockCheck newCheck(ChainId chain);

    /** Starts the clients that act during the whole run. Called once, if the scenario's load has all operations. */
    default void startClients(ClientContext clients) {}

    /**
     * Draws an everyday transaction of an instance, which the simulator submits once or twice. These make up two fifths
     * of a scenario's load. If no application has any, the instances write to the key-value store.
     */
    default Optional<Transaction> nextTransaction(ClientContext clients, SeededRandom random) {
        return Optional.empty();
    }

    /** The faults that the application adds to the random scenario of a seed, unless that is one of sabotage. */
    default List<Fault.OfApplication> faults(long seed) {
        return List.of();
    }

    /**
     * Begins a fault, if it is one of this application.
     *
     * @param number how many faults of applications began before it in this run
     */
    default void begin(Fault.OfApplication fault, int number, ClientContext clients) {}

    /** Returns an entry of genesis with the settings that a scenario needs. Called for the entries of all modules. */
    default ModuleSpec configure(Scenario scenario, ModuleSpec spec) {
        return spec;
    }

    /**
     * Whether an encoded operation of any module, which succeeded as the only one of its transaction, is a call of this
     * application that needs no storage budget.
     */
    default boolean isPrepaid(byte[] operation) {
        return false;
    }
}
