package io.quorate.chain;

import com.google.protobuf.ByteString;
import io.quorate.chain.LoadedModules.Revision;
import io.quorate.chain.governance.Configuration;
import io.quorate.chain.governance.GovernanceFailures;
import io.quorate.chain.governance.Upgrades;
import io.quorate.chain.module.Failure;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.RejectedException;
import io.quorate.chain.module.Table;
import io.quorate.chain.proto.GovernanceProto;
import io.quorate.chain.staking.ChainRules;
import io.quorate.chain.state.Overlay;
import io.quorate.chain.work.WorkMeter;
import io.quorate.protocol.port.Application.Event;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.ModuleSpec;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.RejectionCode;
import java.util.List;
import java.util.Optional;

/**
 * Gives the modules that are in force on a state, and runs the migrations of upgrades. Thread-safe, but blocks must be
 * executed by one thread at a time.
 *
 * <p>The modules are loaded twice: once to execute blocks, and once for all that has no result on the chain, such as
 * admission, queries and trial migrations. The latter run on other threads. If they shared classes with blocks, a block
 * could meet a class that a stack overflow has just left unusable, before its class loader is discarded.
 */
final class ModuleVersions {
    private static final String INSTALL_RELEASE = "install a release of Quorate that has it, and restart the node";

    private final ChainRules rules;
    private final LoadedModules executing;
    private final LoadedModules reading;

    /** The highest revision seen. Older states are rare: they are on a fork, or were read just before a change. */
    private volatile Revision newest;

    private volatile Optional<FailedTrial> failedTrial = Optional.empty();

    private record FailedTrial(GovernanceProto.Upgrade upgrade, String code) {
        Rejection rejection() {
            return new Rejection(
                    RejectionCode.UPGRADE_REQUIRED,
                    "a trial migration of upgrade " + upgrade.getName() + " failed with " + code
                            + ": cancel it by a proposal with --cancel-upgrade, and propose a corrected one");
        }
    }

    ModuleVersions(ChainRules rules, ModuleSource source, ModuleErrors errors) {
        Revision genesis = new Revision(0, ByteString.EMPTY, rules.genesis().modules());
        this.rules = rules;
        this.executing = new LoadedModules(rules, source, errors);
        this.reading = new LoadedModules(rules, source, errors);
        this.newest = genesis;
        // This refuses a genesis whose modules are missing or invalid.
        executing.router(genesis);
    }

    /** The modules of the newest state seen. No result may depend on them. */
    Router newest() {
        return reading.router(newest);
    }

    /** The modules in force, for admission and queries; empty if this node lacks one. */
    Optional<Router> of(ReadableState state) {
        return inForce(reading, state);
    }

    /** Whether a result of {@link #of} is known to be still usable, so that the state need not be read again. */
    boolean isLoaded(Router router) {
        return reading.isCached(router);
    }

    /** The modules in force, to execute a block; empty if this node lacks one. */
    Optional<Router> forBlock(ReadableState state) {
        return inForce(executing, state);
    }

    private Optional<Router> inForce(LoadedModules code, ReadableState state) {
        Configuration configuration = new Configuration(rules.genesis(), state);
        GovernanceProto.Configuration stored = configuration.stored();
        Optional<Router> cached = code.cached(stored.getDigest());
        if (cached.isPresent()) {
            return cached;
        }
        Revision revision = new Revision(stored.getRevision(), stored.getDigest(), configuration.modules());
        if (missing(code.source(), revision.specs()).isPresent()) {
            return Optional.empty();
        }
        Router router = code.router(revision);
        synchronized (this) {
            if (revision.number() >= newest.number()) {
                newest = revision;
            }
        }
        return Optional.of(router);
    }

    /** Why this node cannot execute the block after a state. */
    Optional<Rejection> unsupported(ReadableState state) {
        Configuration configuration = new Configuration(rules.genesis(), state);
        return checkProtocol("the chain", configuration.protocolVersion())
                .or(() -> forBlock(state).isPresent()
                        ? Optional.empty()
                        : checkModules("the chain", executing, configuration.modules()))
                .or(() -> due(state).flatMap(upgrade -> lacks(executing, state, upgrade)));
    }

    Rejection missingModule(ReadableState state) {
        return unsupported(state)
                .orElseGet(() -> new Rejection(RejectionCode.UPGRADE_REQUIRED, "this node lacks a module"));
    }

    /** Why this node is not ready for an upgrade: it lacks code, it declines, or the latest trial has failed. */
    Optional<Rejection> unsupported(ReadableState state, GovernanceProto.Upgrade upgrade) {
        return lacks(reading, state, upgrade)
                .or(() -> declined(state, upgrade))
                .or(() -> failedTrial
                        .filter(trial -> trial.upgrade().equals(upgrade))
                        .map(FailedTrial::rejection));
    }

    /**
     * Why this node, which has all code for an upgrade, does not support it. Execution never asks, because nodes of
     * earlier releases may have declared themselves ready.
     */
    Optional<Rejection> declined(ReadableState state, GovernanceProto.Upgrade upgrade) {
        if (due(state).isPresent() || lacks(reading, state, upgrade).isPresent()) {
            return Optional.empty();
        }
        return unmetered(Upgrades.listed(upgrade, new Configuration(rules.genesis(), state).modulesAfter(upgrade)))
                .stream()
                .findFirst()
                .map(spec -> new Rejection(
                        RejectionCode.UPGRADE_REQUIRED,
                        "upgrade " + upgrade.getName() + " installs module " + spec.name()
                                + " from a jar that is not metered: cancel it by a proposal with --cancel-upgrade,"
                                + " and propose a jar that is compiled with --release 25"));
    }

    List<ModuleSpec> unmetered(List<ModuleSpec> specs) {
        return specs.stream().filter(reading.source()::isUnmetered).toList();
    }

    private Optional<Rejection> lacks(LoadedModules code, ReadableState state, GovernanceProto.Upgrade upgrade) {
        String neededBy = "upgrade " + upgrade.getName();
        return checkProtocol(neededBy, upgrade.getProtocolVersion())
                .or(() ->
                        checkModules(neededBy, code, new Configuration(rules.genesis(), state).modulesAfter(upgrade)));
    }

    /** Runs the migrations of an upgrade, and discards their changes. Returns whether they succeeded. */
    boolean tryUpgrade(ReadableState state, GovernanceProto.Upgrade upgrade) {
        if (lacks(reading, state, upgrade).or(() -> declined(state, upgrade)).isPresent()) {
            return false;
        }
        Optional<FailedTrial> failed;
        try {
            failed = migrate(reading, new ExecutionScope(state, new WorkMeter(Chain.MAX_BLOCK_WORK)), upgrade)
                    .map(failure -> new FailedTrial(upgrade, failure.code()));
        } catch (VirtualMachineError e) {
            failed = Optional.of(new FailedTrial(upgrade, e.getClass().getSimpleName()));
        }
        failedTrial = failed;
        return failed.isEmpty();
    }

    static Optional<GovernanceProto.Upgrade> due(ReadableState state) {
        return Configuration.upgrade(state)
                .filter(GovernanceProto.UpgradePlan::getDue)
                .map(GovernanceProto.UpgradePlan::getUpgrade);
    }

    private static Optional<Rejection> checkProtocol(String neededBy, int version) {
        return version <= Configuration.PROTOCOL_VERSION
                ? Optional.empty()
                : Rejection.because(
                        RejectionCode.UPGRADE_REQUIRED,
                        neededBy + " needs protocol version " + version + ": " + INSTALL_RELEASE);
    }

    private static Optional<Rejection> checkModules(String neededBy, LoadedModules code, List<ModuleSpec> specs) {
        ModuleSource source = code.source();
        return missing(source, specs)
                .map(spec -> new Rejection(
                        RejectionCode.UPGRADE_REQUIRED,
                        neededBy + " needs version " + spec.version() + " of module " + spec.name() + ": "
                                + advice(source, spec)));
    }

    private static Optional<ModuleSpec> missing(ModuleSource source, List<ModuleSpec> specs) {
        return specs.stream().filter(spec -> source.find(spec).isEmpty()).findFirst();
    }

    private static String advice(ModuleSource source, ModuleSpec missing) {
        try {
            source.checkJar(missing);
        } catch (IllegalArgumentException e) {
            return String.valueOf(e.getMessage());
        }
        return missing.jar()
                .map(jar -> "restart the node with --module and the jar with SHA-256 " + jar.hash())
                .orElse(INSTALL_RELEASE);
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
        Optional<Failure> failure = migrate(executing, scope, upgrade);
        if (failure.isPresent()) {
            events.add(Upgrades.abandon(state, upgrade.getName(), failure.get().code()));
        } else {
            scope.state().applyTo(state);
            events.addAll(scope.events());
        }
        return scope.meter().used();
    }

    /** Applies an upgrade to a scope. Returns the failure, if any; the scope must then be discarded. */
    private Optional<Failure> migrate(LoadedModules code, ExecutionScope scope, GovernanceProto.Upgrade upgrade) {
        try {
            scope.events().add(install(code, scope, upgrade));
            return Optional.empty();
        } catch (RejectedException e) {
            return Optional.of(e.failure());
        } catch (WorkMeter.ExhaustedException e) {
            return Optional.of(ChainFailures.WORK_LIMIT_EXCEEDED.with(Chain.MAX_BLOCK_WORK));
        } catch (IllegalArgumentException e) {
            scope.rethrowReadFailure();
            return Optional.of(GovernanceFailures.INVALID_SETTINGS.with());
        }
    }

    private Event install(LoadedModules code, ExecutionScope scope, GovernanceProto.Upgrade upgrade) {
        Configuration configuration = new Configuration(rules.genesis(), scope.state());
        List<ModuleSpec> before = configuration.modules();
        List<ModuleSpec> after = configuration.modulesAfter(upgrade);
        Router router = code.create(after);
        for (ModuleSpec spec : Upgrades.listed(upgrade, after)) {
            ModuleHost<?, ?, ?, ?> host = router.host(spec.name()).orElseThrow();
            Optional<ModuleSpec> old = before.stream()
                    .filter(each -> each.name().equals(spec.name()))
                    .findFirst();
            // Every node that executes the block has the old version, because that is still in force.
            old.flatMap(code.source()::find)
                    .ifPresent(module -> requireSameKindsOfTables(module.schema(), host.schema()));
            host.install(scope, old.map(ModuleSpec::version));
        }
        return Upgrades.complete(scope.state(), rules.genesis(), upgrade);
    }

    /**
     * Entries that were written while a table was not sorted would be missing from its index, and scans would skip
     * them.
     */
    private static void requireSameKindsOfTables(ModuleSchema<?, ?, ?, ?> before, ModuleSchema<?, ?, ?, ?> after) {
        for (Table<?> table : after.tables()) {
            if (before.tables().stream()
                    .anyMatch(old -> old.name().equals(table.name()) && old.isSorted() != table.isSorted())) {
                throw GovernanceFailures.TABLE_KIND_CHANGED.reject(table.toString());
            }
        }
    }
}
