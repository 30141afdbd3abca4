package io.quorate.simulator.module;

import io.quorate.api.application.Applications;
import io.quorate.chain.Chain;
import io.quorate.chain.ModuleErrors;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.module.StateReader;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.ModuleSpec;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The modules of a simulated chain. All nodes share the instances.
 *
 * @param specs the entries of genesis, with the built-in modules, which the simulator's own clients use
 * @param added the code of the other modules
 * @param invariant checked on an honest node's state after its final blocks; it throws if it does not hold
 * @param outcomes told of each transaction of the workload that is final or refused: {@link #OK}, or the code
 */
public record ModuleSetup(
        List<ModuleSpec> specs,
        List<ChainModule<?, ?, ?, ?>> added,
        ModuleWorkload workload,
        Consumer<StateReader> invariant,
        Consumer<String> outcomes,
        ModuleErrors errors) {
    /** The outcome of a successful transaction. */
    public static final String OK = "OK";

    /** The built-in modules alone. */
    public static final ModuleSetup BUILT_IN = new ModuleSetup(
            Applications.modules().specs(), List.of(), step -> {}, state -> {}, outcome -> {}, ModuleErrors.IGNORE);

    /** This setup for a node that has the code of one more module, which genesis does not name. */
    public ModuleSetup withCode(ChainModule<?, ?, ?, ?> module) {
        return new ModuleSetup(
                specs,
                Stream.concat(added.stream(), Stream.of(module)).toList(),
                workload,
                invariant,
                outcomes,
                errors);
    }

    public Chain chain(Genesis genesis, SignatureScheme votes, SignatureScheme transactions) {
        return new Chain(
                genesis,
                Stream.concat(Applications.modules().all().stream(), added.stream())
                        .toList(),
                votes,
                transactions,
                errors);
    }
}
