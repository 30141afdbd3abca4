package io.quorate.node.runtime;

import io.quorate.api.rpc.GovernanceAnswers.Upgrade;
import io.quorate.chain.ChainQueries;
import io.quorate.chain.governance.Configuration;
import io.quorate.chain.proto.GovernanceProto.UpgradePlan;
import io.quorate.chain.staking.ValidatorAccount;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.node.config.DevelopmentAdmission;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.health.ChainHeadroom;
import io.quorate.node.health.DiskMonitor;
import io.quorate.node.health.DiskSpace;
import io.quorate.node.health.Finding;
import io.quorate.node.health.Findings;
import io.quorate.node.health.Headroom;
import io.quorate.node.health.LostTolerance;
import io.quorate.node.health.NodeHealth;
import io.quorate.node.health.NodeReadings;
import io.quorate.node.health.Overload;
import io.quorate.node.health.UnmeteredFindings;
import io.quorate.node.health.UpgradeStatus;
import io.quorate.node.log.DiskLog;
import io.quorate.node.log.HealthLog;
import io.quorate.node.log.UpgradeLog;
import io.quorate.node.memory.FullCollections;
import io.quorate.node.metrics.Instrumentation;
import io.quorate.node.runtime.core.Published;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.StateSnapshot;
import io.quorate.protocol.replica.ReplicaSnapshot;
import io.quorate.protocol.sync.Retention;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.SigningState;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs a node's periodic work: reports of its health, pruning, and the checks of its disk and of upgrades. */
final class PeriodicChecks {
    static final Duration INTERVAL = Duration.ofSeconds(1);

    /** Longer than the others, because the check reads the balances of all members. */
    private static final Duration FINDINGS_INTERVAL = Duration.ofSeconds(5);

    private static final Duration OWNER_KEYS_INTERVAL = Duration.ofSeconds(10);

    private final Wiring parts;
    private final Published published;
    private final StorageWiring storage;
    private final Instrumentation instruments;
    private final HealthLog healthLog = new HealthLog(System::nanoTime);
    private final UpgradeLog upgradeLog = new UpgradeLog();

    PeriodicChecks(Wiring parts) {
        this.parts = parts;
        this.published = parts.node.published;
        this.storage = parts.storage;
        this.instruments = parts.monitoring.instruments;
    }

    /**
     * Schedules the short checks on {@code events}. Those that may take long, or must not wait, get their own threads.
     */
    void start(TimerThread events, Resources resources) {
        // These watch clocks, counters and the disk, which send no events.
        events.every(INTERVAL, FullCollections.check());
        events.every(INTERVAL, this::report);
        events.every(INTERVAL, this::checkAdmission);
        events.every(INTERVAL, parts.peers.log::summarize);
        events.every(INTERVAL, this::checkDisk);
        events.every(INTERVAL, () -> parts.maintenance.startDue(retentionDemand()));
        events.every(INTERVAL, this::checkBootnodes);
        Overload overload = new Overload(parts.node.limits, parts.clients.backlog::refusals);
        events.every(INTERVAL, overload::sample);
        parts.monitoring.headroom.add(() -> List.of(overload.headroom()));
        parts.monitoring.headroom.add(this::diskHeadroom);
        parts.monitoring.headroom.add(this::chainHeadroom);
        parts.monitoring.headroom.add(() -> List.of(upgradeHeadroom()));
        if (!parts.node.config.modules().isEmpty()) {
            parts.monitoring.warningSources.add(this::unmeteredModules);
        }
        events.every(FINDINGS_INTERVAL, this::reportFindings);
        parts.followState(events, () -> instruments.reportStakes(storage.store.state()));

        parts.followState(events, this::reportUpgrade);
        UpgradeReadiness readiness = new UpgradeReadiness(
                parts.node.genesis.chain(),
                parts.execution.chain,
                storage.keys.operator().signer(),
                transaction -> parts.clients.intake.submit(List.of(transaction)));
        parts.followState(resources.add(TimerThread.named("upgrade")), () -> {
            ReplicaSnapshot replica = published.snapshot();
            try (StateSnapshot state = storage.store.snapshot()) {
                readiness.check(state, replica.head().time(), replica.signing() == SigningState.SIGNING);
            }
        });
        if (!parts.node.genesis.development()) {
            searchOwnerKeys(parts.node.config, resources);
        }
        // It reads a directory, so a stalled disk would block the findings that report the stall.
        resources.add(TimerThread.named("disk-usage")).every(FINDINGS_INTERVAL, this::reportDatabaseSize);
        DiskLog diskLog = new DiskLog();
        TimerThread sampler = resources.add(TimerThread.named("disk-monitor"));
        sampler.every(DiskMonitor.INTERVAL, () -> diskLog.report(storage.diskMonitor.sample()));
        sampler.every(DiskMonitor.INTERVAL, this::sampleExecutions);
    }

    private void sampleExecutions() {
        MonitoringWiring monitoring = parts.monitoring;
        // A module that waits for a stalled disk is not to blame.
        if (storage.diskMonitor.health().currentStall().isEmpty()) {
            monitoring.executions.sample(published.snapshot().viewTimer());
        }
        monitoring.executionLog.report(monitoring.executions.notices());
    }

    private void searchOwnerKeys(NodeConfig config, Resources resources) {
        Stream<Path> homes = Stream.of(
                        config.settings().file(), config.identity().passphraseFile())
                .flatMap(Optional::stream)
                .map(file -> file.toAbsolutePath().resolveSibling(""));
        OwnerKeySearch owners = new OwnerKeySearch(
                Stream.concat(homes, Stream.of(storage.base.root())).collect(Collectors.toCollection(TreeSet::new)));
        owners.search();
        parts.monitoring.warningSources.add(owners::findings);
        resources.add(TimerThread.named("owner-keys")).every(OWNER_KEYS_INTERVAL, owners::search);
    }

    private void report() {
        PeerWiring peers = parts.peers;
        LimitTree limits = parts.node.limits;
        NodeHealth current = parts.monitoring.health.check(published.snapshot(), peers.connected.get());
        healthLog.report(current);
        parts.monitoring.votes.setConnected(current.connectedValidators());
        parts.signer.ifPresent(signer -> signer.announce(current.standing(ownValidator())));
        peers.log.throttled(limits.offenders().recent());
        instruments.report(current);
        instruments.report(peers.network.traffic());
        instruments.reportDropped(peers.verifierPool.queues().dropped(), parts.node.inbox.dropped());
        instruments.report(limits);
        instruments.reportDuplicates(peers.verifierPool.queues().repeated());
    }

    private void reportFindings() {
        List<Headroom> all = parts.monitoring.headroom.read();
        healthLog.report(all);
        instruments.metrics().headroom(all);
        NodeReadings readings = new NodeReadings(
                Instant.now(),
                new ChainQueries(storage.store.state())::validatorOf,
                parts.peers.network::banOf,
                () -> LostTolerance.find(
                        storage.store,
                        parts.node.genesis,
                        published.snapshot().epoch().set()),
                parts.monitoring.votes::participation,
                parts.peers.network.refusals(),
                DevelopmentAdmission.remedy(parts.node.config),
                parts.node.limits.offenders().recent(),
                parts.peers.network.congestion(),
                all,
                parts.monitoring.certificate.map(Supplier::get),
                parts.monitoring.warnings());
        NodeHealth health = parts.monitoring.health.check(published.snapshot(), parts.peers.connected.get());
        Findings findings = Findings.of(health, readings);
        healthLog.report(findings);
        instruments.metrics().findings(findings);
    }

    private void reportDatabaseSize() {
        BlockStore.ifReadable(() -> Optional.of(storage.store.sizeOnDisk()))
                .ifPresent(instruments.metrics()::databaseSize);
    }

    private void checkDisk() {
        storage.diskReserve.check();
        instruments.metrics().diskSpace(storage.diskReserve.space());
        if (storage.diskReserve.isNear()) {
            parts.snapshots.dropOlderOffers();
        }
    }

    private List<Headroom> diskHeadroom() {
        DiskSpace space = storage.diskReserve.space();
        return List.of(Headroom.ofDisk(space.total(), space.free(), space.reserve(), storage.diskReserve.isReached()));
    }

    private List<Headroom> chainHeadroom() {
        BlockTime now = BlockTime.max(published.snapshot().head().time(), new BlockTime(System.currentTimeMillis()));
        try (StateSnapshot state = storage.store.snapshot()) {
            return ChainHeadroom.of(
                    parts.execution.chain.balances(state),
                    storage.keys.operator().publicKey(),
                    now);
        }
    }

    private Headroom upgradeHeadroom() {
        try (StateSnapshot state = storage.store.snapshot()) {
            return Configuration.upgrade(state)
                    .map(UpgradePlan::getUpgrade)
                    .filter(upgrade -> parts.execution.chain.declines(state, upgrade))
                    .map(upgrade -> ChainHeadroom.ofDeclinedUpgrade(upgrade.getName()))
                    .orElseGet(() -> ChainHeadroom.ofUpgrade(
                            scheduledUpgrade(), published.snapshot().head().time()));
        }
    }

    /** A damaged database must not keep the finding that reports it from the operator. */
    private List<Finding> unmeteredModules() {
        return BlockStore.ifReadable(() -> {
                    try (StateSnapshot state = storage.store.snapshot()) {
                        return Optional.of(parts.execution.chain.unmeteredModules(state));
                    }
                })
                .map(UnmeteredFindings::of)
                .orElse(List.of());
    }

    /** It is found by the node key, which is the only key of a spare node that its member must have registered. */
    private Optional<PublicKey> ownValidator() {
        return storage.consensusKeysOfMember(storage.keys.node().publicKey()).map(ValidatorAccount.Keys::current);
    }

    private void checkAdmission() {
        if (parts.admission.isRefreshDue()) {
            parts.requestAdmissionRefresh.run();
        }
    }

    private Optional<Upgrade> scheduledUpgrade() {
        return UpgradeStatus.of(
                parts.execution.chain,
                storage.store.state(),
                published.snapshot().epoch().set());
    }

    private void reportUpgrade() {
        Optional<Upgrade> upgrade = scheduledUpgrade();
        upgradeLog.report(upgrade);
        instruments.metrics().upgrade(upgrade);
    }

    private void checkBootnodes() {
        parts.peers
                .unreachableBootnodes
                .fatalError(parts.node.genesis, published.snapshot().head().height(), parts.peers.network.known())
                .ifPresent(parts.node.termination::misconfigured);
    }

    private Retention.Demand retentionDemand() {
        ReplicaSnapshot replica = published.snapshot();
        return new Retention.Demand(
                parts.clients.finalityWaiters.durable(),
                parts.snapshots.oldest(),
                parts.monitoring.lag.delaysPruning(replica.epoch().set(), replica.self()),
                storage.diskReserve.isNear());
    }
}
