package io.quorate.chain;

import io.quorate.chain.work.WorkMeter;
import java.util.function.Supplier;

/** What the chain needs of a module from a jar, beside its rules. See ledger.md, Modules in jars. Thread-safe. */
public interface JarModule {
    /** Runs code that calls the module. If its jar is metered, the module's own computation is charged to the meter. */
    <T> T metered(WorkMeter meter, Supplier<T> code);

    /**
     * Does nothing unless the module's code has met a fault of this node. Its class loader remembers that, so that the
     * module cannot turn the fault into a result by catching it.
     *
     * @throws VirtualMachineError the fault, at every call from then on
     */
    void rethrowFault();
}
