package io.quorate.chain;

import com.google.protobuf.ByteString;
import io.quorate.chain.governance.Configuration;
import io.quorate.chain.governance.GovernanceFailures;
import io.quorate.chain.governance.Upgrades;
import io.quorate.chain.module.RejectedException;
import io.quorate.chain.proto.GovernanceProto;
import io.quorate.chain.staking.ChainRules;
import io.quorate.chain.state.Overlay;
import io.quorate.chain.work.WorkMeter;
import io.quorate.protocol.port.Application.Event;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.ModuleSpec;
import java.util.List;
import java.util.Optional;

/** Gives the modules that are in force on a state, and runs the migrations of upgrades. Thread-safe. */
final class ModuleVersions {
    private final ChainRules rules;
    private final ModuleSource source;
    private final ModuleErrors errors;

    /** A cache of the highest revision seen. Older states are rare: they are on a fork, or were read just before a change. */
    private volatile Revision newest;

    private record Revision(long number, ByteString digest, Router router) {}

    ModuleVersions(ChainRules rules, ModuleSource source, ModuleErrors errors) {
        this.rules = rules;
        this.source = source;
        this.errors = errors;
        this.newest = new Revision(
                0, ByteString.EMPTY, new Router(rules, rules.genesis().modules(), source, errors));
    }

    /** The modules of the newest state seen. No result may depend on them. */
    Router newest() {
        return newest.router();
    }

    /** The modules in force; empty if this node lacks one. */
    Optional<Router> of(ReadableState state) {
        Configuration configuration = new Configuration(rules.genesis(), state);
        GovernanceProto.Configuration stored = configuration.stored();
        Revision cached = newest;
        if (cached.digest().equals(stored.getDigest())) {
            return Optional.of(cached.router());
        }
        List<ModuleSpec> specs = configuration.modules();
        if (missing(specs).isPresent()) {
            return Optional.empty();
        }
        Router router = new Router(rules, specs, source, errors);
        if (stored.getRevision() >= cached.number()) {
            newest = new Revision(stored.getRevision(), stored.getDigest(), router);
        }
        return Optional.of(router);
    }

    /** Why this node cannot execute the block after a state. */
    Optional<String> unsupported(ReadableState state) {
        Configuration configuration = new Configuration(rules.genesis(), state);
        return unknownProtocol(configuration.protocolVersion())
                .or(() -> of(state).isPresent() ? Optional.empty() : missing(configuration.modules()))
                .map(need -> "the chain needs " + need)
                .or(() -> due(state).flatMap(upgrade -> unsupported(state, upgrade)));
    }

    /** Why this node could not apply an upgrade. */
    Optional<String> unsupported(ReadableState state, GovernanceProto.Upgrade upgrade) {
        return unknownProtocol(upgrade.getProtocolVersion())
                .or(() -> missing(new Configuration(rules.genesis(), state).modulesAfter(upgrade)))
                .map(need -> "upgrade " + upgrade.getName() + " needs " + need);
    }

    private static Optional<GovernanceProto.Upgrade> due(ReadableState state) {
        return Configuration.upgrade(state)
                .filter(GovernanceProto.UpgradePlan::getDue)
                .map(GovernanceProto.UpgradePlan::getUpgrade);
    }

    private static Optional<String> unknownProtocol(int version) {
        return version <= Configuration.PROTOCOL_VERSION
                ? Optional.empty()
                : Optional.of("protocol version " + version
                        + ": install a release of Quorate that has it, and restart the node");
    }

    private Optional<String> missing(List<ModuleSpec> specs) {
        return specs.stream()
                .filter(spec -> source.find(spec).isEmpty())
                .findFirst()
                .map(spec -> "version " + spec.version() + " of module " + spec.name() + ": "
                        + source.defect(spec)
                                .or(() -> spec.jar()
                                        .map(jar -> "restart the node with --module and the jar with SHA-256 "
                                                + jar.hash()))
                                .orElse("install a release of Quorate that has it, and restart the node"));
    }

    /**
     * Applies the upgrade that is due at the start of a block, if any, whole or not at all.
     *
     * @return the work
     */
    long upgrade(Overlay state, List<Event> events) {
        Optional<GovernanceProto.Upgrade> due = due(state);
        if (due.isEmpty()) {
            return 0;
        }
        GovernanceProto.Upgrade upgrade = due.get();
        ExecutionScope scope = new ExecutionScope(state, new WorkMeter(Chain.MAX_BLOCK_WORK));
        String failure;
        try {
            Event applied = migrate(scope, upgrade);
            scope.state().applyTo(state);
            events.add(applied);
            return scope.meter().used();
        } catch (RejectedException e) {
            failure = e.failure().code();
        } catch (WorkMeter.ExhaustedException e) {
            failure = ChainFailures.WORK_LIMIT_EXCEEDED.code();
        } catch (IllegalArgumentException e) {
            scope.rethrowReadFailure();
            failure = GovernanceFailures.INVALID_SETTINGS.code();
        }
        events.add(Upgrades.abandon(state, upgrade.getName(), failure));
        return scope.meter().used();
    }

    private Event migrate(ExecutionScope scope, GovernanceProto.Upgrade upgrade) {
        Configuration configuration = new Configuration(rules.genesis(), scope.state());
        List<ModuleSpec> before = configuration.modules();
        List<ModuleSpec> after = configuration.modulesAfter(upgrade);
        Router router = new Router(rules, after, source, errors);
        for (ModuleSpec spec : Upgrades.listed(upgrade, after)) {
            Optional<Integer> from = before.stream()
                    .filter(old -> old.name().equals(spec.name()))
                    .map(ModuleSpec::version)
                    .findFirst();
            router.host(spec.name()).orElseThrow().install(scope, from);
        }
        return Upgrades.complete(scope.state(), rules.genesis(), upgrade);
    }
}
