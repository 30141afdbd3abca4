package io.quorate.api.module;

import io.quorate.api.text.Nearest;
import io.quorate.api.text.QuotedName;
import io.quorate.chain.ModuleSchemas;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.Table;
import java.util.List;

/** Resolves user-supplied module and table names. Errors are an {@link IllegalArgumentException} with a hint. */
public final class ModuleNames {
    private ModuleNames() {}

    public static ModuleSchema<?, ?, ?, ?> require(ModuleSchemas schemas, String module) {
        return schemas.find(module)
                .orElseThrow(() -> unknown(
                        "module",
                        module,
                        schemas.all().stream().map(ModuleSchema::name).toList()));
    }

    /** A table by its full name, {@code module/table}. */
    public static Table<?> requireTable(ModuleSchemas schemas, String name) {
        return schemas.table(name)
                .orElseThrow(() -> unknown(
                        "table", name, schemas.tables().map(Table::toString).toList()));
    }

    private static IllegalArgumentException unknown(String what, String name, List<String> known) {
        return new IllegalArgumentException(
                "the chain has no " + what + " \"" + QuotedName.shown(name) + "\"; " + Nearest.hint(name, known));
    }
}
