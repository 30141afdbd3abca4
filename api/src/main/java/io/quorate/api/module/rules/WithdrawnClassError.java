package io.quorate.api.module.rules;

/**
 * A module needs a class that an earlier release gave to it. Nodes of that release would continue, so this is a fault
 * of the machine, which the chain never records as a result. See ledger.md, Modules in jars.
 */
public final class WithdrawnClassError extends VirtualMachineError {
    WithdrawnClassError(String name) {
        super("the module needs the class " + name + ", which this release does not share with jars:"
                + " build the module without that class, or run this jar on Quorate 0.3.0");
    }
}
