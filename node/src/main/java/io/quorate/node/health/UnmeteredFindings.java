package io.quorate.node.health;

import io.quorate.protocol.types.ModuleSpec;
import java.util.List;

/** Tells the operator of the modules in force whose jars are not metered. */
public final class UnmeteredFindings {
    private UnmeteredFindings() {}

    /** One finding for all these modules; none if there are none. */
    public static List<Finding> of(List<ModuleSpec> unmetered) {
        if (unmetered.isEmpty()) {
            return List.of();
        }
        return List.of(FindingCode.UNMETERED.found(
                "a bug can halt the chain in these modules, whose jars are for Java 17 and so are neither checked nor"
                        + " metered: "
                        + Finding.names(unmetered.stream().map(ModuleSpec::name).toList()),
                "have the authors raise each module's version and compile it with --release 25, and then run quorate"
                        + " proposal new --upgrade NAME --module FILE.jar (docs/operate/upgrade.md)"));
    }
}
