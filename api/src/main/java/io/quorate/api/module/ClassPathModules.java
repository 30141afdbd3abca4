package io.quorate.api.module;

import io.quorate.api.module.rules.JarClasses;
import io.quorate.api.module.rules.MeteredCode;
import io.quorate.chain.module.ChainModule;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;

/** Checks and meters a module on the class path of a test, as a node does its jar. Thread-safe. */
public final class ClassPathModules {
    /** A metered module has no state, so all tests can share one. */
    private static final ClassValue<ChainModule<?, ?, ?, ?>> METERED = new ClassValue<>() {
        @Override
        protected ChainModule<?, ?, ?, ?> computeValue(Class<?> type) {
            return ModuleJar.explained(type.getName(), () -> {
                MeteredCode code = MeteredCode.of(new JarClasses(name -> file(type, name)), List.of(type.getName()));
                return new MeteredLoader(code, Optional.of(type.getClassLoader()))
                        .modules()
                        .getFirst();
            });
        }
    };

    private ClassPathModules() {}

    /**
     * Creates a module of the same class from a metered copy of its code. It shares its messages' classes with the given one.
     *
     * @throws IllegalArgumentException with a line for each place that breaks a rule for modules
     */
    public static ChainModule<?, ?, ?, ?> metered(ChainModule<?, ?, ?, ?> module) {
        return METERED.get(module.getClass());
    }

    /** A jar would have neither the manifest of a library, nor Quorate's own classes. */
    private static Optional<byte[]> file(Class<?> module, String name) {
        String ownPackage = module.getPackageName().replace('.', '/') + "/";
        if (!name.endsWith(".class") || (name.startsWith("io/quorate/") && !name.startsWith(ownPackage))) {
            return Optional.empty();
        }
        try (InputStream in = module.getClassLoader().getResourceAsStream(name)) {
            return in == null ? Optional.empty() : Optional.of(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
