package io.quorate.client;

import io.quorate.modules.ModuleCatalogue;
import io.quorate.protocol.types.ModuleSpec;
import java.util.List;

/** Selects the modules of release 0.3.0, so that a further application changes no vector or recorded answer. */
public final class FirstModules {
    private FirstModules() {}

    public static List<ModuleSpec> of(ModuleCatalogue program) {
        return program.specs().stream()
                .filter(spec -> ModuleCatalogue.isReserved(spec.name()))
                .toList();
    }
}
