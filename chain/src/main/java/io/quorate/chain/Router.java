package io.quorate.chain;

import io.quorate.chain.module.ChainModule;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.RejectedException;
import io.quorate.chain.module.Result;
import io.quorate.chain.proto.ChainProto;
import io.quorate.chain.slashing.EvidenceRules;
import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.chain.staking.ChainRules;
import io.quorate.chain.staking.StakingContext;
import io.quorate.chain.staking.StakingOperation;
import io.quorate.chain.staking.StakingRules;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.types.ModuleSpec;
import io.quorate.protocol.types.Transaction;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The modules of a chain by name, with its own two, "staking" and "slashing". Immutable. */
final class Router {
    /** The chain's own modules, and the prefixes of its events. */
    private static final List<String> RESERVED =
            List.of(StakingOperation.MODULE, SubmitEvidence.MODULE, "chain", "epoch", "validator");

    private final ChainRules rules;
    private final Map<String, ModuleHost<?, ?, ?, ?>> hosts = new LinkedHashMap<>();

    /** A call that was decoded and checked. */
    interface Call {
        Result execute(Scope scope, BlockContext block, Transaction transaction);
    }

    Router(
            ChainRules rules,
            List<ModuleSpec> specs,
            List<? extends ChainModule<?, ?, ?, ?>> available,
            ModuleErrors errors) {
        this.rules = rules;
        if (specs.size() > Chain.MAX_MODULES) {
            throw new IllegalArgumentException("a chain has at most " + Chain.MAX_MODULES + " modules");
        }
        for (ModuleSpec spec : specs) {
            if (RESERVED.contains(spec.name()) || hosts.containsKey(spec.name())) {
                throw new IllegalArgumentException("the module name " + spec.name() + " is taken: choose another");
            }
            ChainModule<?, ?, ?, ?> module = available.stream()
                    .filter(each -> each.schema().name().equals(spec.name())
                            && each.schema().version() == spec.version())
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("the chain needs version " + spec.version()
                            + " of module " + spec.name() + ", which is not loaded"));
            module.schema().failures().forEach(reason -> requireUnreserved(spec, reason.code()));
            hosts.put(spec.name(), ModuleHost.of(module, spec, rules, errors));
        }
    }

    private static void requireUnreserved(ModuleSpec spec, String code) {
        if (Stream.of(ChainFailures.all()).anyMatch(reserved -> reserved.code().equals(code))) {
            throw new IllegalArgumentException("module " + spec.name() + " declares the reserved failure code " + code);
        }
    }

    /** The modules in the order of genesis, without the chain's own. */
    List<ModuleHost<?, ?, ?, ?>> hosts() {
        return List.copyOf(hosts.values());
    }

    Optional<ModuleHost<?, ?, ?, ?>> host(String module) {
        return Optional.ofNullable(hosts.get(module));
    }

    /** The module that an operation names, however malformed the rest is; the empty string if the chain lacks it. */
    String moduleOf(byte[] operation) {
        return Stream.concat(Stream.of(StakingOperation.MODULE, SubmitEvidence.MODULE), hosts.keySet().stream())
                .filter(name -> Operation.isFor(name, operation))
                .findFirst()
                .orElse("");
    }

    /**
     * Decodes an operation, and checks it without state.
     *
     * @param alone whether it is the only one of its transaction
     * @throws IllegalArgumentException if it is malformed
     * @throws RejectedException if it fails for another reason
     */
    Call decode(ChainProto.Operation operation, boolean alone) {
        switch (operation.getModule()) {
            case StakingOperation.MODULE -> {
                StakingOperation call = StakingRules.decode(rules, operation.getCall());
                return privileged(context -> StakingRules.execute(context, call));
            }
            case SubmitEvidence.MODULE -> {
                if (!alone) {
                    // Evidence has limits of its own, which other operations must not share.
                    throw ChainFailures.EVIDENCE_NOT_ALONE.reject();
                }
                SubmitEvidence call = SubmitEvidence.decode(operation.getCall());
                return privileged(context -> EvidenceRules.submit(context, call));
            }
            default -> {
                return host(operation.getModule())
                        .orElseThrow(ChainFailures.UNKNOWN_MODULE::reject)
                        .decode(operation.getCall());
            }
        }
    }

    private Call privileged(Function<StakingContext, Result> rule) {
        return (scope, block, transaction) ->
                rule.apply(new StakingContext(scope.state(), rules, block, transaction, scope.events()));
    }
}
