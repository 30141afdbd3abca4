package io.quorate.chain;

import com.google.protobuf.ByteString;
import io.quorate.chain.staking.ChainRules;
import io.quorate.protocol.types.ModuleSpec;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The code of a chain's modules, in class loaders of its own. Thread-safe.
 *
 * <p>If a stack overflow or an exhausted heap interrupts the initializer of a class, the JVM fails every later use of
 * that class with a linkage error. Only this node would have that result. So after such a fault the class loaders are
 * discarded, and the next call loads the modules again. Calls that are in progress finish with the old classes.
 */
final class LoadedModules {
    private final ChainRules rules;
    private final ModuleErrors errors;
    private volatile Generation current;

    /**
     * A list of modules that is in force on some state.
     *
     * @param number the number of changes since genesis
     * @param digest identifies the list on every fork
     */
    record Revision(long number, ByteString digest, List<ModuleSpec> specs) {}

    private record Cached(Revision revision, Router router) {}

    /** One set of class loaders, and the router of the highest revision that was made from them. */
    private static final class Generation {
        private final ModuleSource source;
        private volatile @Nullable Cached cached;

        Generation(ModuleSource code) {
            this.source = code.withNewClassLoaders();
        }
    }

    LoadedModules(ChainRules rules, ModuleSource code, ModuleErrors errors) {
        this.rules = rules;
        this.errors = errors;
        this.current = new Generation(code);
    }

    ModuleSource source() {
        return current.source;
    }

    /** The router of the revision with this digest, if it is at hand. */
    Optional<Router> cached(ByteString digest) {
        return cached(current, digest);
    }

    boolean isCached(Router router) {
        Cached cached = current.cached;
        return cached != null && cached.router().equals(router);
    }

    private static Optional<Router> cached(Generation generation, ByteString digest) {
        return Optional.ofNullable(generation.cached)
                .filter(cached -> cached.revision().digest().equals(digest))
                .map(Cached::router);
    }

    /**
     * The router of a revision.
     *
     * @throws IllegalArgumentException if a module is missing or invalid
     */
    Router router(Revision revision) {
        Generation generation = current;
        return cached(generation, revision.digest()).orElseGet(() -> {
            Router router = create(generation, revision.specs());
            Cached before = generation.cached;
            if (before == null || revision.number() >= before.revision().number()) {
                generation.cached = new Cached(revision, router);
            }
            return router;
        });
    }

    /** As {@link #router}, for modules that are not in force yet. */
    Router create(List<ModuleSpec> specs) {
        return create(current, specs);
    }

    private Router create(Generation generation, List<ModuleSpec> specs) {
        return new Router(rules, specs, generation.source, (module, method, thrown) -> {
            if (thrown instanceof VirtualMachineError) {
                discard(generation);
            }
            errors.onException(module, method, thrown);
        });
    }

    /** A late fault in classes that were discarded already must not discard their successors. */
    private synchronized void discard(Generation faulty) {
        if (current == faulty) {
            current = new Generation(faulty.source);
        }
    }
}
