package io.quorate.chain.governance;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Table;
import io.quorate.chain.proto.GovernanceProto;
import io.quorate.chain.proto.GovernanceProto.Pending;
import io.quorate.chain.proto.GovernanceProto.UpgradePlan;
import io.quorate.chain.state.Overlay;
import io.quorate.chain.store.TableReader;
import io.quorate.chain.store.TableStore;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.BlockLimits;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.ModuleSpec;
import io.quorate.protocol.types.Parameters;
import io.quorate.protocol.types.StorageBudget;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the parameters, modules and protocol version that apply to the block after a state. The state holds only what
 * differs from genesis. As thread-safe as the state.
 */
public record Configuration(Genesis genesis, ReadableState state) {
    /** The only protocol version that this build executes. */
    public static final int PROTOCOL_VERSION = 1;

    /** The key of a table with one entry. */
    static final String ONLY = "";

    static final Table<GovernanceProto.Configuration> CURRENT =
            Table.of(Governance.MODULE, "configuration", GovernanceProto.Configuration.getDefaultInstance());
    static final Table<Pending> PENDING = Table.of(Governance.MODULE, "pending", Pending.getDefaultInstance());

    /** The modules that differ from genesis, by name. */
    public static final Table<GovernanceProto.Module> MODULES =
            Table.of(Governance.MODULE, "modules", GovernanceProto.Module.getDefaultInstance());

    static final Table<UpgradePlan> UPGRADE = Table.of(Governance.MODULE, "upgrade", UpgradePlan.getDefaultInstance());

    /** Replaced parameters, by the last epoch in which they applied. */
    static final Table<GovernanceProto.Parameters> PAST =
            Table.sorted(Governance.MODULE, "past-parameters", GovernanceProto.Parameters.getDefaultInstance());

    /** The upgrade that is scheduled, if any. */
    public static Optional<UpgradePlan> upgrade(ReadableState state) {
        return new TableReader(state).get(UPGRADE, ONLY);
    }

    /** What differs from genesis, as it is stored. */
    public GovernanceProto.Configuration stored() {
        return new TableReader(state).getOrDefault(CURRENT, ONLY);
    }

    /** What changes when the epoch ends. */
    public Pending pending() {
        return new TableReader(state).getOrDefault(PENDING, ONLY);
    }

    public Parameters parameters() {
        return merge(genesis.parameters(), stored().getParameters());
    }

    /** The parameters of the next epoch, unless a further proposal changes them. */
    public Parameters nextParameters() {
        return merge(parameters(), pending().getParameters());
    }

    /** The parameters of the current epoch or an earlier one. */
    public Parameters parametersOf(Epoch epoch) {
        return new TableReader(state)
                .scan(PAST, Table.sortable(epoch.number()), 1).stream()
                        .findFirst()
                        .map(past -> merge(genesis.parameters(), past.getValue()))
                        .orElseGet(this::parameters);
    }

    public int protocolVersion() {
        return Math.max(1, stored().getProtocolVersion());
    }

    /** The modules, in the order of their upkeep. */
    public List<ModuleSpec> modules() {
        TableReader tables = new TableReader(state);
        return merge(
                genesis.modules(),
                stored().getModulesList().stream()
                        .map(name -> tables.getOrDefault(MODULES, name))
                        .toList());
    }

    /** The modules after an upgrade. */
    public List<ModuleSpec> modulesAfter(GovernanceProto.Upgrade upgrade) {
        return merge(modules(), upgrade.getModulesList());
    }

    /** Modules with some of them replaced, and others added. */
    public static List<ModuleSpec> merge(List<ModuleSpec> modules, List<GovernanceProto.Module> changes) {
        Map<String, ModuleSpec> merged = new LinkedHashMap<>();
        modules.forEach(spec -> merged.put(spec.name(), spec));
        for (GovernanceProto.Module change : changes) {
            ModuleSpec before = merged.get(change.getName());
            ByteString settings = change.hasSettings() || before == null ? change.getSettings() : before.settings();
            Optional<ModuleSpec.Jar> jar = change.getJarSha256().isEmpty()
                    ? Optional.empty()
                    : Optional.of(
                            new ModuleSpec.Jar(Hash.of(change.getJarSha256().toByteArray()), change.getSchema()));
            merged.put(change.getName(), new ModuleSpec(change.getName(), change.getVersion(), settings, jar));
        }
        return List.copyOf(merged.values());
    }

    /** A module as a message, with its settings. */
    public static GovernanceProto.Module message(ModuleSpec spec) {
        GovernanceProto.Module.Builder module = GovernanceProto.Module.newBuilder()
                .setName(spec.name())
                .setVersion(spec.version())
                .setSettings(spec.settings());
        spec.jar()
                .ifPresent(
                        jar -> module.setJarSha256(Proposals.bytes(jar.hash())).setSchema(jar.schema()));
        return module.build();
    }

    /** Parameters as a message with all fields. */
    public static GovernanceProto.Parameters message(Parameters parameters) {
        return GovernanceProto.Parameters.newBuilder()
                .setDeltaMillis(Math.toIntExact(parameters.delta().toMillis()))
                .setBlockIntervalMillis(
                        Math.toIntExact(parameters.blockInterval().toMillis()))
                .setEpochDurationMillis(
                        Math.toIntExact(parameters.epochDuration().toMillis()))
                .setMaxBlockBytes(parameters.limits().bytes())
                .setMaxBlockTransactions(parameters.limits().transactions())
                .setMaxBlockOperations(parameters.limits().operations())
                .setEquivocationPenalty(parameters.equivocationPenalty())
                .setInvalidProposalPenalty(parameters.invalidProposalPenalty())
                .setStorageBudgetBytes(parameters.storageBudget().bytes())
                .setStorageBudgetPeriodMillis(
                        Math.toIntExact(parameters.storageBudget().period().toMillis()))
                .build();
    }

    /** Parameters with the fields that are present in a message replaced. */
    public static Parameters merge(Parameters base, GovernanceProto.Parameters changes) {
        if (changes.getSerializedSize() == 0) {
            return base;
        }
        GovernanceProto.Parameters all =
                message(base).toBuilder().mergeFrom(changes).build();
        return new Parameters(
                Duration.ofMillis(all.getDeltaMillis()),
                Duration.ofMillis(all.getBlockIntervalMillis()),
                Duration.ofMillis(all.getEpochDurationMillis()),
                new BlockLimits(all.getMaxBlockBytes(), all.getMaxBlockTransactions(), all.getMaxBlockOperations()),
                all.getEquivocationPenalty(),
                all.getInvalidProposalPenalty(),
                new StorageBudget(all.getStorageBudgetBytes(), Duration.ofMillis(all.getStorageBudgetPeriodMillis())));
    }

    /** Replaces or adds a module. The digest identifies the resulting list on every fork. */
    static void store(Overlay state, GovernanceProto.Module module) {
        TableStore tables = Governance.tables(state);
        GovernanceProto.Configuration.Builder current = tables.getOrDefault(CURRENT, ONLY).toBuilder();
        if (!current.getModulesList().contains(module.getName())) {
            current.addModules(module.getName());
        }
        current.setRevision(current.getRevision() + 1)
                .setDigest(Proposals.bytes(Sha256.hash(current.getDigest().toByteArray(), Encoding.encode(module))));
        tables.put(MODULES, module.getName(), module);
        tables.put(CURRENT, ONLY, current.build());
    }
}
