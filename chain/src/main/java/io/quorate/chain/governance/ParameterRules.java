package io.quorate.chain.governance;

import io.quorate.chain.module.Table;
import io.quorate.chain.proto.GovernanceProto;
import io.quorate.chain.proto.GovernanceProto.Pending;
import io.quorate.chain.staking.StakingContext;
import io.quorate.chain.state.Overlay;
import io.quorate.chain.store.TableStore;
import io.quorate.protocol.port.Application.Event;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.ModuleSpec;
import io.quorate.protocol.types.Parameters;
import java.util.List;

/** Changes parameters and the settings of modules. A change waits in the state until the epoch ends. */
final class ParameterRules {
    private ParameterRules() {}

    /** The parameters of the next epoch with these changes, which must be within their ranges. */
    static Parameters changed(StakingContext context, GovernanceProto.Parameters changes) {
        Parameters next = Configuration.merge(
                new Configuration(context.rules().genesis(), context.state()).nextParameters(), changes);
        next.outOfRange(context.rules().verifier().maxEvidenceBytes()).ifPresent(range -> {
            throw GovernanceFailures.OUT_OF_RANGE.reject(range.name(), range.min(), range.max());
        });
        return next;
    }

    static void set(StakingContext context, ModuleChecks modules, GovernanceProto.SetParameters action) {
        Configuration configuration = new Configuration(context.rules().genesis(), context.state());
        Pending.Builder pending = configuration.pending().toBuilder();
        pending.setParameters(Configuration.message(changed(context, action.getParameters())));
        for (GovernanceProto.ModuleSettings settings : action.getSettingsList()) {
            ModuleSpec spec = configuration.modules().stream()
                    .filter(old -> old.name().equals(settings.getModule()))
                    .map(old -> new ModuleSpec(old.name(), old.version(), settings.getSettings(), old.jar()))
                    .findFirst()
                    .filter(changed ->
                            modules.acceptsSettings(changed, context.state().meter()))
                    .orElseThrow(() -> GovernanceFailures.INVALID_SETTINGS.reject(settings.getModule()));
            List<GovernanceProto.Module> others = pending.getModulesList().stream()
                    .filter(other -> !other.getName().equals(spec.name()))
                    .toList();
            pending.clearModules().addAllModules(others).addModules(Configuration.message(spec));
        }
        if (pending.build().getSerializedSize() > Table.MAX_VALUE_BYTES) {
            throw GovernanceFailures.TOO_LARGE.reject(Table.MAX_VALUE_BYTES);
        }
        Governance.tables(context.state()).put(Configuration.PENDING, Configuration.ONLY, pending.build());
    }

    static void endEpoch(Overlay state, Genesis genesis, Epoch ending, List<Event> events) {
        Configuration configuration = new Configuration(genesis, state);
        Pending pending = configuration.pending();
        if (!pending.hasParameters()) {
            return;
        }
        TableStore tables = Governance.tables(state);
        // Evidence is judged by the parameters of its own epoch.
        tables.put(
                Configuration.PAST, Table.sortable(ending.number()), Configuration.message(configuration.parameters()));
        tables.put(
                Configuration.CURRENT,
                Configuration.ONLY,
                configuration.stored().toBuilder()
                        .setParameters(pending.getParameters())
                        .build());
        pending.getModulesList().forEach(module -> Configuration.store(state, module));
        tables.delete(Configuration.PENDING, Configuration.ONLY);
        events.add(Governance.event("parameters.changed", "epoch", ending.next().toString()));
    }
}
