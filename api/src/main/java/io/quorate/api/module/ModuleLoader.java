package io.quorate.api.module;

import io.quorate.chain.JarModule;
import io.quorate.chain.module.ChainModule;
import java.util.List;
import java.util.function.Supplier;

/**
 * One copy of a jar's classes. Besides the jar, they see only the JDK and the shared classes, so the libraries of the node cannot change
 * a module's results. See ledger.md, Modules in jars. Thread-safe.
 */
abstract sealed class ModuleLoader extends ClassLoader implements JarModule permits JarLoader, MeteredLoader {
    ModuleLoader() {
        super(ClassLoader.getPlatformClassLoader());
        // The options -ea and -da of one node must not decide whether a call fails.
        clearAssertionStatus();
        setDefaultAssertionStatus(true);
    }

    /** Creates the jar's modules. It throws whatever they do. */
    abstract List<ChainModule<?, ?, ?, ?>> modules();

    /** Runs one method of a module. */
    abstract <T> T call(Supplier<T> code);

    /** As {@link #call}, for code without a result. */
    final void run(Runnable code) {
        call(() -> {
            code.run();
            return true;
        });
    }
}
