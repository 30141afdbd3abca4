package io.quorate.chain;

import io.quorate.chain.governance.Governance;
import io.quorate.chain.members.Members;
import io.quorate.chain.module.Failure;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.Table;
import io.quorate.chain.slashing.EvidenceRules;
import io.quorate.chain.staking.StakingRules;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.ModuleSpec;
import io.quorate.protocol.types.TransactionResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The schemas of a chain's modules, including the chain's own. They need no code of a module. Immutable. */
public final class ModuleSchemas {
    private final List<ModuleSchema<?, ?, ?, ?>> all;

    @SuppressWarnings("HashKeys") // there is one schema for each loaded module
    private ModuleSchemas(List<ModuleSchema<?, ?, ?, ?>> all) {
        this.all = all.stream().distinct().toList();
    }

    /** These schemas, and the chain's own. */
    public static ModuleSchemas of(List<? extends ModuleSchema<?, ?, ?, ?>> modules) {
        List<ModuleSchema<?, ?, ?, ?>> all = new ArrayList<>(modules);
        all.add(StakingRules.schema());
        all.add(EvidenceRules.schema());
        all.add(Members.SCHEMA);
        all.add(Governance.SCHEMA);
        return new ModuleSchemas(all);
    }

    /**
     * The schemas of the modules that a genesis names: a third party's from genesis itself, the others from here.
     *
     * @throws IllegalArgumentException if a schema in genesis is malformed
     */
    public ModuleSchemas forGenesis(Genesis genesis) {
        return forModules(genesis.modules());
    }

    /** As {@link #forGenesis}, for the modules after an upgrade. */
    public ModuleSchemas forModules(List<ModuleSpec> modules) {
        List<ModuleSchema<?, ?, ?, ?>> named = new ArrayList<>();
        for (ModuleSpec spec : modules) {
            spec.jar()
                    .ifPresentOrElse(
                            jar -> named.add(SchemaCodec.decode(jar.schema())),
                            () -> closestTo(spec.name(), spec.version()).ifPresent(named::add));
        }
        return of(named);
    }

    public List<ModuleSchema<?, ?, ?, ?>> all() {
        return all;
    }

    public Optional<ModuleSchema<?, ?, ?, ?>> find(String module) {
        return all.stream().filter(schema -> schema.name().equals(module)).findFirst();
    }

    /** The schema of exactly this version. Only the built-in modules of a release come in several. */
    public Optional<ModuleSchema<?, ?, ?, ?>> find(String module, int version) {
        return all.stream()
                .filter(schema -> schema.name().equals(module) && schema.version() == version)
                .findFirst();
    }

    /** The schema of this version or else the first of this name, so that a client can outlast an upgrade. */
    public Optional<ModuleSchema<?, ?, ?, ?>> closestTo(String module, int version) {
        return find(module, version).or(() -> find(module));
    }

    public Stream<Table<?>> tables() {
        return all.stream().flatMap(schema -> schema.tables().stream());
    }

    /** A table by its full name, {@code module/table}. */
    public Optional<Table<?>> table(String name) {
        return tables().filter(table -> table.toString().equals(name)).findFirst();
    }

    /** The sentence for a failure, also for an unknown one. Safe to print, whoever sent the result. */
    public String message(TransactionResult.Failed failed) {
        Failure failure;
        try {
            failure = Failure.of(failed);
        } catch (IllegalArgumentException e) {
            return "this version cannot decode the details of the failure";
        }
        return Stream.concat(
                        ChainFailures.all().stream(),
                        find(failed.module()).stream().flatMap(schema -> schema.failures().stream()))
                .filter(reason -> reason.matches(failure))
                .findFirst()
                .map(reason -> reason.message(failure))
                .orElseGet(() -> "the module rejected the call"
                        + (failure.details().isEmpty() ? "" : ": " + String.join(", ", failure.printableDetails())));
    }
}
