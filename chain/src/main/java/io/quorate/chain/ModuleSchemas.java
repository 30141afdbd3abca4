package io.quorate.chain;

import java.util.ArrayList;
import io.quorate.chain.slashing.EvidenceRules;
import io.quorate.chain.module.Failure;
import io.quorate.protocol.types.Genesis;
import java.util.List;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.protocol.types.ModuleSpec;
import java.util.Optional;
import io.quorate.chain.staking.StakingRules;
import java.util.stream.Stream;
import io.quorate.protocol.types.TransactionResult;
/** The schemas of a chain's modules, including "staking" and "slashing". They need no code of a module. Immutable. */
public final class ModuleSchemas {
    private final List<ModuleSchema<?, ?, ?, ?>> all;

    private ModuleSchemas(List<ModuleSchema<?, ?, ?, ?>> all) {
        this.all = List.copyOf(all);
    }

    /** These schemas, and the chain's own. */
    public static ModuleSchemas of(List<? extends ModuleSchema<?, ?, ?, ?>> modules) {
        List<ModuleSchema<?, ?, ?, ?>> all = new ArrayList<>(modules);
        all.add(StakingRules.schema());
        all.add(EvidenceRules.schema());
        return new ModuleSchemas(all);
    }

    /**
     * The schemas of the modules that a genesis names: a third party's from genesis itself, the others from here.
     *
     * @throws IllegalArgumentException if a schema in genesis is malformed
     */
    public ModuleSchemas forGenesis(Genesis genesis) {
        List<ModuleSchema<?, ?, ?, ?>> named = new ArrayList<>();
        for (ModuleSpec spec : genesis.modules()) {
            spec.jar().ifPresentOrElse(jar -> named.add(SchemaCodec.decode(jar.schema())), () -> find(spec.name()).ifPresent(named::add));
        }
        return of(named);
    }

    public List<ModuleSchema<?, ?, ?, ?>> all() {
        return all;
    }

    public Optional<ModuleSchema<?, ?, ?, ?>> find(String module) {
        return all.stream().filter(schema -> schema.name().equals(module)).findFirst();
    }

    /** The sentence for a failure, also for an unknown one. Safe to print, whoever sent the result. */
    public String message(TransactionResult.Failed failed) {
        Failure failure;
        try {
            failure = Failure.of(failed);
        } catch (IllegalArgumentException e) {
            return "this version cannot decode the details of the failure";
        }
        return Stream.concat(Stream.of(ChainFailures.all()), find(failed.module()).stream().flatMap(schema -> schema.failures().stream()))
                .filter(reason -> reason.matches(failure))
                .findFirst()
                .map(reason -> reason.message(failure))
                .orElseGet(() -> "the module rejected the call" + (failure.details().isEmpty() ? "" : ": " + String.join(", ", failure.printableDetails())));
    }
}
