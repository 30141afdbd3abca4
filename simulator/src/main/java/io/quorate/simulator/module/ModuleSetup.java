package io.quorate.simulator.module;

import io.quorate.chain.Chain;
import io.quorate.chain.ModuleErrors;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.module.StateReader;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.modules.ModuleCatalogue;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.ModuleSpec;
import io.quorate.simulator.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The modules of a simulated chain. All nodes share the instances.
 *
 * @param builtIn the modules of the program
 * @param plugins the clients, faults and checks of the program's applications
 * @param specs the entries of genesis, with the built-in modules, which the simulator's own clients use
 * @param added the code of the other modules
 * @param invariant checked on an honest node's state after its final blocks; it throws if it does not hold
 * @param outcomes told of each transaction of the workload that is final or refused: {@link #OK}, or the code
 */
public record ModuleSetup(
        ModuleCatalogue builtIn,
        List<SimulationPlugin> plugins,
        List<ModuleSpec> specs,
        List<ChainModule<?, ?, ?, ?>> added,
        ModuleWorkload workload,
        Consumer<StateReader> invariant,
        Consumer<String> outcomes,
        ModuleErrors errors) {
    /** The outcome of a successful transaction. */
    public static final String OK = "OK";

    /** The key-value store alone, without any application. */
    public static final ModuleSetup PLATFORM = of(ModuleCatalogue.of(List.of()), List.of());

    /** The built-in modules of a program alone, with their default settings. */
    public static ModuleSetup of(ModuleCatalogue builtIn, List<SimulationPlugin> plugins) {
        return new ModuleSetup(
                builtIn,
                plugins,
                builtIn.specs(),
                List.of(),
                step -> {},
                state -> {},
                outcome -> {},
                ModuleErrors.IGNORE);
    }

    /** The entries of genesis, with the settings that the applications need in a scenario. */
    public List<ModuleSpec> specsFor(Scenario scenario) {
        List<ModuleSpec> configured = new ArrayList<>(specs);
        plugins.forEach(plugin -> configured.replaceAll(spec -> plugin.configure(scenario, spec)));
        return configured;
    }

    /** Whether any application declares an operation {@linkplain SimulationPlugin#isPrepaid prepaid}. */
    public boolean isPrepaid(byte[] operation) {
        return plugins.stream().anyMatch(plugin -> plugin.isPrepaid(operation));
    }

    /** This setup for a node that has the code of one more module, which genesis does not name. */
    public ModuleSetup withCode(ChainModule<?, ?, ?, ?> module) {
        return new ModuleSetup(
                builtIn,
                plugins,
                specs,
                Stream.concat(added.stream(), Stream.of(module)).toList(),
                workload,
                invariant,
                outcomes,
                errors);
    }

    public Chain chain(Genesis genesis, SignatureScheme votes, SignatureScheme transactions) {
        return new Chain(
                genesis, Stream.concat(builtIn.all().stream(), added.stream()).toList(), votes, transactions, errors);
    }
}
