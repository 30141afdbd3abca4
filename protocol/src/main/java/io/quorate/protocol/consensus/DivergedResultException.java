package io.quorate.protocol.consensus;

import io.quorate.protocol.port.Application;
import io.quorate.protocol.types.Block;
import java.util.Set;
import java.util.TreeSet;

/** Stops a replica whose execution of a final block does not give the result that a quorum has certified. */
public final class DivergedResultException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    DivergedResultException(Block block, String difference, Application application) {
        super("this node's result of block " + block.height() + " differs from the certified one: " + difference
                + ". The block " + calls(block, application) + ". Either a module is not deterministic, or this"
                + " node's software or state is faulty (see docs/build/modules.md)");
    }

    private static String calls(Block block, Application application) {
        Set<String> modules = new TreeSet<>();
        try {
            block.transactions().forEach(transaction -> modules.addAll(application.modulesCalledBy(transaction)));
        } catch (IllegalArgumentException e) {
            return "has a call that this node cannot decode";
        }
        return modules.isEmpty() ? "calls no module" : "calls these modules: " + String.join(", ", modules);
    }
}
