package io.quorate.chain;

/**
 * A module whose class loader remembers a fault of this node, so that the module cannot turn the fault into a result by
 * catching it. See ledger.md, Modules in jars. Thread-safe.
 */
public interface FaultRecorder {
    /**
     * Does nothing unless the module's code has met such a fault.
     *
     * @throws VirtualMachineError the fault, at every call from then on
     */
    void rethrowFault();
}
