package io.quorate.cli.simulate;

import io.quorate.api.application.Applications;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.cli.options.NewModuleOptions;
import io.quorate.cli.terminal.Terminal;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.ModuleSpec;
import io.quorate.simulator.module.ModuleSetup;
import io.quorate.simulator.module.RandomCalls;
import io.quorate.simulator.module.SimulationPlugin;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The modules of {@code simulate --module}, with random calls, and what became of these calls. Thread-safe. */
final class SimulatedModules {
    private final ModuleSetup setup;
    private final SortedMap<String, Long> outcomes = new TreeMap<>();
    private Optional<String> firstException = Optional.empty();

    SimulatedModules(NewModuleOptions options, List<SimulationPlugin> plugins) {
        List<ModuleSpec> specs = options.specs();
        for (ModuleSpec spec : specs) {
            if (spec.jar().isPresent()
                    && Applications.modules().schemas().find(spec.name()).isPresent()) {
                throw OperatorException.usage("the simulator runs the built-in module " + spec.name()
                        + ", and so no jar of that name: use the test kit, without that application");
            }
        }
        options.check("simulate");
        List<ChainModule<?, ?, ?, ?>> added =
                options.jars().stream().flatMap(jar -> jar.load().stream()).toList();
        RandomCalls calls = new RandomCalls(added.stream()
                .<ModuleSchema<?, ?, ?, ?>>map(ChainModule::schema)
                .toList());
        this.setup = new ModuleSetup(
                Applications.modules(), plugins, specs, added, calls, state -> {}, this::count, this::onException);
    }

    ModuleSetup setup() {
        return setup;
    }

    private synchronized void count(String outcome) {
        outcomes.merge(outcome, 1L, Long::sum);
    }

    private synchronized void onException(String module, String method, Throwable exception) {
        firstException =
                firstException.or(() -> Optional.of("Module " + module + " threw in " + method + ": " + exception
                        + Stream.of(exception.getStackTrace())
                                .limit(5)
                                .map(frame -> "\n    at " + frame)
                                .collect(Collectors.joining())));
    }

    /** Prints the outcomes on standard error, and returns whether no module threw an unexpected exception. */
    synchronized boolean report(Terminal terminal) {
        if (!setup.added().isEmpty()) {
            terminal.err()
                    .println("Random calls of the modules: " + outcomes
                            + (outcomes.containsKey(ModuleSetup.OK)
                                    ? ""
                                    : ". None succeeded: write a workload with the test kit (docs/build/modules.md)"));
        }
        firstException.ifPresent(terminal.err()::println);
        return firstException.isEmpty();
    }
}
