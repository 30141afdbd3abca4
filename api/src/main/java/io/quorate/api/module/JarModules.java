package io.quorate.api.module;

import com.google.protobuf.ByteString;
import io.quorate.api.application.Applications;
import io.quorate.chain.ModuleSource;
import io.quorate.chain.SchemaCodec;
import io.quorate.chain.module.ChainModule;
import io.quorate.protocol.types.ModuleSpec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds built-in modules, and those in the operator's jars. A jar runs only once the chain names its hash. Thread-safe.
 */
final class JarModules implements ModuleSource {
    private static final ModuleSource BUILT_IN =
            ModuleSource.of(Applications.modules().all());

    private final List<ModuleJar> jars;
    private final Map<ModuleJar, List<ChainModule<?, ?, ?, ?>>> loaded = new HashMap<>();

    /** Why a jar could not be loaded. It is not tried again. */
    private final Map<ModuleJar, String> broken = new HashMap<>();

    JarModules(List<ModuleJar> jars) {
        this.jars = List.copyOf(jars);
    }

    @Override
    public Optional<ChainModule<?, ?, ?, ?>> find(ModuleSpec spec) {
        if (spec.jar().isEmpty()) {
            return BUILT_IN.find(spec);
        }
        ByteString schema = spec.jar().get().schema();
        return jarOf(spec).stream()
                .flatMap(jar -> load(jar).stream())
                .filter(module -> SchemaCodec.describes(schema, module.schema()))
                .findFirst();
    }

    @Override
    public boolean isUnmetered(ModuleSpec spec) {
        return jarOf(spec).filter(jar -> !jar.isMetered()).isPresent();
    }

    @Override
    public ModuleSource withNewClassLoaders() {
        return new JarModules(jars);
    }

    @Override
    public synchronized void checkJar(ModuleSpec spec) {
        Optional<ModuleJar> jar = jarOf(spec);
        if (jar.isPresent() && find(spec).isEmpty()) {
            throw new IllegalArgumentException(broken.getOrDefault(
                    jar.get(),
                    "the schema of module " + spec.name() + " that the chain names differs from that in "
                            + jar.get().file()));
        }
    }

    private Optional<ModuleJar> jarOf(ModuleSpec spec) {
        return spec.jar()
                .flatMap(named -> jars.stream()
                        .filter(jar -> jar.hash().equals(named.hash()))
                        .findFirst());
    }

    private synchronized List<ChainModule<?, ?, ?, ?>> load(ModuleJar jar) {
        return loaded.computeIfAbsent(jar, first -> {
            try {
                return jar.load();
            } catch (IllegalArgumentException e) {
                broken.put(jar, String.valueOf(e.getMessage()).replaceAll("\\s+", " "));
                return List.of();
            }
        });
    }
}
