package io.quorate.chain;

import io.quorate.chain.module.ChainModule;
import io.quorate.protocol.types.ModuleSpec;
import java.util.List;
import java.util.Optional;

/** Finds the code of the modules that genesis and upgrades name. Thread-safe. */
public interface ModuleSource {
    /** The code of exactly this version and jar; empty if this node lacks it. */
    Optional<ChainModule<?, ?, ?, ?>> find(ModuleSpec spec);

    /**
     * Checks the jar of a module. Does nothing if this node lacks the jar.
     *
     * @throws IllegalArgumentException with one line for the operator, if this node has the jar but cannot use the
     *     module
     */
    default void checkJar(ModuleSpec spec) {}

    /** Whether this node has the module's jar, and runs it without a check or a meter. No result may depend on this. */
    default boolean isUnmetered(ModuleSpec spec) {
        return false;
    }

    /** A source of the same code that shares no loaded class of a jar with this one. It loads nothing yet. */
    default ModuleSource withNewClassLoaders() {
        return this;
    }

    /** A source that finds these modules by name and version, whatever jar the chain names. */
    static ModuleSource of(List<? extends ChainModule<?, ?, ?, ?>> modules) {
        List<ChainModule<?, ?, ?, ?>> all = List.copyOf(modules);
        return spec -> all.stream()
                .filter(module -> module.schema().name().equals(spec.name())
                        && module.schema().version() == spec.version())
                .findFirst();
    }
}
