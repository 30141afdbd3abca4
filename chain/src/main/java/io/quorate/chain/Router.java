package io.quorate.chain;

import io.quorate.chain.governance.Governance;
import io.quorate.chain.governance.InstanceKeyRules;
import io.quorate.chain.governance.ModuleChecks;
import io.quorate.chain.members.Members;
import io.quorate.chain.members.Sender;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.RejectedException;
import io.quorate.chain.module.Result;
import io.quorate.chain.proto.ChainProto;
import io.quorate.chain.proto.StakingProto;
import io.quorate.chain.slashing.EvidenceRules;
import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.chain.staking.ChainRules;
import io.quorate.chain.staking.StakingCalls;
import io.quorate.chain.staking.StakingContext;
import io.quorate.chain.staking.StakingRules;
import io.quorate.chain.work.WorkMeter;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.types.ModuleSpec;
import io.quorate.protocol.types.Transaction;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** One version of each of a chain's modules, by name, and the chain's own modules. Immutable. */
final class Router implements ModuleChecks {
    private static final List<String> OWN =
            List.of(StakingCalls.MODULE, SubmitEvidence.MODULE, Members.MODULE, Governance.MODULE);

    /** The chain's own modules, and the prefixes of its events. */
    private static final List<String> RESERVED = Stream.concat(OWN.stream(), Stream.of("chain", "epoch", "validator"))
            .toList();

    private final ChainRules rules;
    private final Map<String, ModuleHost<?, ?, ?, ?>> hosts = new LinkedHashMap<>();
    private final ModuleSchemas schemas;

    /** A call that was decoded and checked. */
    interface Call {
        /** Returns the encoded {@link Result}. */
        byte[] execute(ExecutionScope scope, BlockContext block, Transaction transaction, Sender.Active sender);
    }

    Router(ChainRules rules, List<ModuleSpec> specs, ModuleSource source, ModuleErrors errors) {
        this.rules = rules;
        if (specs.size() > Chain.MAX_MODULES) {
            throw new IllegalArgumentException("a chain has at most " + Chain.MAX_MODULES + " modules");
        }
        for (ModuleSpec spec : specs) {
            if (RESERVED.contains(spec.name()) || hosts.containsKey(spec.name())) {
                throw new IllegalArgumentException("the module name " + spec.name() + " is taken: choose another");
            }
            ChainModule<?, ?, ?, ?> module = source.find(spec)
                    .orElseThrow(() -> new IllegalArgumentException("the chain needs version " + spec.version()
                            + " of module " + spec.name() + ", which is not loaded"));
            module.schema().failures().forEach(reason -> requireUnreserved(spec, reason.code()));
            hosts.put(spec.name(), ModuleHost.of(module, spec, rules, errors));
        }
        try {
            this.schemas = ModuleSchemas.of(
                    hosts.values().stream().map(ModuleHost::schema).toList());
        } finally {
            // Collecting the schemas runs code of the modules' messages, and an exception here cancels an upgrade.
            hosts.values().forEach(host -> ModuleHost.rethrowRecordedFault(host.module()));
        }
    }

    private static void requireUnreserved(ModuleSpec spec, String code) {
        if (ChainFailures.all().stream().anyMatch(reserved -> reserved.code().equals(code))) {
            throw new IllegalArgumentException("module " + spec.name() + " declares the reserved failure code " + code);
        }
    }

    ModuleSchemas schemas() {
        return schemas;
    }

    @Override
    public boolean acceptsSettings(ModuleSpec spec, WorkMeter meter) {
        ModuleHost<?, ?, ?, ?> host = host(spec.name()).orElseThrow();
        // An exception is how a module rejects settings, so only the faults of the machine are reported.
        ModuleErrors faults = (module, method, thrown) -> {
            if (thrown instanceof VirtualMachineError) {
                host.errors().onException(module, method, thrown);
            }
        };
        try {
            ModuleHost.of(host.module(), spec, rules, faults)
                    .install(new ExecutionScope(key -> Optional.empty(), meter), Optional.empty());
            return true;
        } catch (IllegalArgumentException | RejectedException e) {
            return false;
        }
    }

    @Override
    public boolean isWellFormed(ModuleSpec spec, int modules) {
        try {
            return modules <= Chain.MAX_MODULES
                    && !RESERVED.contains(spec.name())
                    && spec.jar().map(jar -> SchemaCodec.decode(jar.schema())).stream()
                            .allMatch(
                                    schema -> schema.name().equals(spec.name()) && schema.version() == spec.version());
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** The modules in the order of their upkeep, without the chain's own. */
    List<ModuleHost<?, ?, ?, ?>> hosts() {
        return List.copyOf(hosts.values());
    }

    Optional<ModuleHost<?, ?, ?, ?>> host(String module) {
        return Optional.ofNullable(hosts.get(module));
    }

    boolean isPrepaid(Transaction transaction) {
        for (ModuleHost<?, ?, ?, ?> host : hosts.values()) {
            if (host.isPrepaid(transaction)) {
                return true;
            }
        }
        return false;
    }

    /** The place of a transaction in a series; empty if it has none, or its sender is no active key. */
    Optional<Application.Link> link(Transaction transaction, Sender sender) {
        if (sender instanceof Sender.Active active) {
            for (ModuleHost<?, ?, ?, ?> host : hosts.values()) {
                Optional<Application.Link> link =
                        host.link(transaction, active.member().getName());
                if (link.isPresent()) {
                    return link;
                }
            }
        }
        return Optional.empty();
    }

    /** The module that an operation names, however malformed the rest is; the empty string if the chain lacks it. */
    String moduleOf(byte[] operation) {
        return Stream.concat(OWN.stream(), hosts.keySet().stream())
                .filter(name -> Operation.isFor(name, operation))
                .findFirst()
                .orElse("");
    }

    /**
     * Decodes an operation, and checks it without state.
     *
     * @param alone whether it is the only one of its transaction
     * @param meter is charged for the check of a metered module
     * @throws IllegalArgumentException if it is malformed
     * @throws RejectedException if it fails for another reason
     */
    Call decode(ChainProto.Operation operation, boolean alone, WorkMeter meter) {
        switch (operation.getModule()) {
            case StakingCalls.MODULE -> {
                StakingProto.Call call = StakingCalls.decode(operation.getCall());
                return privileged(context -> StakingRules.execute(context, call));
            }
            case SubmitEvidence.MODULE -> {
                if (!alone) {
                    // Evidence may exceed the usual limits of a transaction, so it must be alone: other operations
                    // must not benefit from that.
                    throw ChainFailures.EVIDENCE_NOT_ALONE.reject();
                }
                SubmitEvidence call = SubmitEvidence.decode(operation.getCall());
                return privileged(context -> EvidenceRules.submit(context, call));
            }
            case Members.MODULE -> {
                return privileged(InstanceKeyRules.decode(operation.getCall()));
            }
            case Governance.MODULE -> {
                if (!alone) {
                    // Whoever carries an owner request must not be able to make it fail.
                    throw ChainFailures.GOVERNANCE_NOT_ALONE.reject();
                }
                Governance.Call call = Governance.decode(operation.getCall());
                return (scope, block, transaction, sender) -> call.execute(
                                context(scope, block, transaction, sender), this, scope.onFailure())
                        .encode();
            }
            default -> {
                return host(operation.getModule())
                        .orElseThrow(ChainFailures.UNKNOWN_MODULE::reject)
                        .decode(operation.getCall(), meter);
            }
        }
    }

    private Call privileged(Function<StakingContext, Result> rule) {
        return (scope, block, transaction, sender) ->
                rule.apply(context(scope, block, transaction, sender)).encode();
    }

    private StakingContext context(
            ExecutionScope scope, BlockContext block, Transaction transaction, Sender.Active sender) {
        return new StakingContext(scope.state(), rules, block, transaction, sender, scope.events());
    }
}
