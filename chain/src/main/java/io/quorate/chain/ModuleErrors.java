package io.quorate.chain;

import io.quorate.chain.module.ChainModule;

/**
 * Observes the unexpected exceptions and errors of modules, of which a block holds at most a code. It must not throw or
 * block.
 */
@FunctionalInterface
public interface ModuleErrors {
    ModuleErrors IGNORE = (module, method, exception) -> {};

    /**
     * Called on the thread that ran the module. Any sender may be able to cause it, so a log must be rate-limited.
     *
     * @param method the method of {@link ChainModule}, such as {@code execute}
     * @param exception a {@link VirtualMachineError} leaves the call without a result; anything else fails it
     */
    void onException(String module, String method, Throwable exception);
}
