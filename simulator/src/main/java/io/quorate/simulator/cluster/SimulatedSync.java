package io.quorate.simulator.cluster;

import io.quorate.chain.snapshot.ChainSnapshots;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.limits.PeerLimits;
import io.quorate.protocol.memory.MemoryBlockStore;
import io.quorate.protocol.memory.MemoryStaging;
import io.quorate.protocol.port.BlockStore.Commit;
import io.quorate.protocol.port.BlockStore.EpochStart;
import io.quorate.protocol.port.BlockStore.Head;
import io.quorate.protocol.port.EpochRules;
import io.quorate.protocol.port.Network;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.receipt.TrustedBlock;
import io.quorate.protocol.replica.GenesisBlock;
import io.quorate.protocol.replica.Replica;
import io.quorate.protocol.sync.Restoration;
import io.quorate.protocol.sync.Retention;
import io.quorate.protocol.sync.SnapshotPolicy;
import io.quorate.protocol.sync.SnapshotServer;
import io.quorate.protocol.sync.SnapshotSync;
import io.quorate.protocol.sync.SyncConfig;
import io.quorate.protocol.sync.SyncStatus;
import io.quorate.protocol.sync.ValidatorLag;
import io.quorate.protocol.types.Height;
import io.quorate.simulator.check.Invariant;
import io.quorate.simulator.check.Violation;
import io.quorate.simulator.network.SimulatedNetwork;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.time.SeededRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Runs snapshot sync and retention for one node of a scenario with {@link Fault.Pruning}, and plays the operator who
 * does what the node asks for. Ticks and parts are smaller than on a real node, so that short runs see timeouts and
 * long transfers.
 */
final class SimulatedSync {

    private static final int PART_BYTES = 2_048;
    private static final long MIN_TICK_MICROS = 25_000;
    private static final int RETENTION_TICKS = 4;
    private static final int LAG_TICKS = 12;

    private final World world;
    private final SimulatedNode node;
    private final MemoryBlockStore store;
    private final Fault.Pruning settings;
    private final ChainSnapshots layout;
    private final MemoryStaging staging;
    private final SeededRandom random;
    private final FaultyServer faultyServer;
    private final long tickMicros;

    private Optional<Machines> machines = Optional.empty();
    private Optional<Fault.SyncCrash> crash = Optional.empty();
    private Optional<TrustedBlock> trusted = Optional.empty();
    private boolean discardHistory;
    private boolean joins;
    private long ticks;
    private ValidatorLag lag;

    /** What a process holds in memory. */
    private record Machines(SnapshotSync sync, SnapshotServer server, SnapshotPolicy policy, Retention retention) {}

    SimulatedSync(World world, SimulatedNode node, Connections connections, Fault.Pruning settings) {
        this.world = world;
        this.node = node;
        this.store = node.store();
        this.settings = settings;
        this.layout = world.snapshots();
        this.staging = new MemoryStaging(node.disk());
        this.random = SeededRandom.of(world.scenario().seed(), "sync " + node.number());
        this.tickMicros = Math.max(
                MIN_TICK_MICROS,
                SimulatedNetwork.slowestMicros(world.scenario().conditions().delays()) / 4);
        this.faultyServer = new FaultyServer(node, connections, random, tickMicros);
        this.lag = newLag();
    }

    private ValidatorLag newLag() {
        return new ValidatorLag(
                node::set,
                Duration.ofNanos(1_000 * LAG_TICKS * tickMicros),
                () -> 1_000 * world.queue().now());
    }

    /** Observes the replica's votes for retention. */
    ValidatorLag lag() {
        return lag;
    }

    FaultyServer server() {
        return faultyServer;
    }

    /** Kills the node during its next download. */
    void plan(Fault.SyncCrash planned) {
        crash = Optional.of(planned);
    }

    void endFaults() {
        crash = Optional.empty();
        faultyServer.endFaults();
    }

    /** Deletes the node's database, and starts it with {@code --sync snapshot}. */
    void rejoin(Duration down) {
        node.kill(false, down, "is stopped, and its database is deleted");
        node.diskChanges().replaceDisk(down, "", new DiskCopy(node.journal().entries(), List.of(), Height.ZERO));
        joins = true;
    }

    /** Whether the node looks for a snapshot before its replica starts. */
    boolean bootstraps() {
        return joins && store.head().isEmpty();
    }

    boolean isRunning() {
        return machines.isPresent();
    }

    private boolean isArchive() {
        return settings.archives().contains(node.validator());
    }

    /** Installs a sealed snapshot at a start. */
    void install() {
        boolean keepsHistory = isArchive() && !discardHistory && !joins;
        if (!staging.install(store)) {
            return;
        }
        node.deferredState().replaceDisk();
        Head head = store.head().orElseThrow();
        Optional<EpochStart> epoch = world.archive().at(head.epoch().height()).flatMap(Commit::next);
        if (!world.archive()
                        .at(store.height())
                        .map(commit -> commit.block().id())
                        .equals(Optional.of(head.block().id()))
                || !epoch.equals(Optional.of(head.epoch()))) {
            throw new Violation(
                    Invariant.AGREEMENT, "node " + node.number() + " restores " + head + ", which no node committed");
        }
        if (keepsHistory) {
            throw new Violation(
                    Invariant.DURABILITY,
                    "archive node " + node.number() + " discarded its history without --discard-history");
        }
        node.checkRoot(head.block());
    }

    /** Starts the machines. The store is empty only if the node {@link #bootstraps}. */
    void start(Network network, PeerLimits limits) {
        SyncConfig.History kept = joins ? SyncConfig.History.KEEP_ONCE_SYNCED : SyncConfig.History.KEEP;
        Duration tick = Duration.ofNanos(1_000 * tickMicros);
        SyncConfig config = new SyncConfig(
                world.genesis(),
                isArchive() && !discardHistory ? kept : SyncConfig.History.DISCARD,
                trusted,
                Optional.empty(),
                tick,
                PART_BYTES);
        Restoration restoration =
                new Restoration(() -> GenesisBlock.of(world.genesis(), world.application()), layout, staging);
        machines = Optional.of(new Machines(
                new SnapshotSync(
                        config,
                        this::rules,
                        world.scheme(),
                        node.history(),
                        restoration,
                        network,
                        limits,
                        peer -> false,
                        key -> world.keys().validator(key) == node.validator()),
                new SnapshotServer(config, node.history(), layout, faultyServer, limits),
                new SnapshotPolicy(node.history(), world.genesis(), settings.snapshotInterval(), tick),
                new Retention(node.history(), () -> rules().parameters().blockInterval(), settings.kept(), 1)));
        takeSnapshot();
        node.after(tickMicros, this::tick);
    }

    private EpochRules rules() {
        return EpochRules.after(store.state(), node.application(), world.genesis());
    }

    /** Takes a snapshot if one is due. Called after each commit. */
    void takeSnapshot() {
        machines.ifPresent(running -> running.policy()
                .take()
                .ifPresent(head ->
                        running.server().add(head.block(), layout.carried(store.sortedState(), store.snapshot()), 0)));
    }

    void stop() {
        lag = newLag();
        machines = Optional.empty();
    }

    void losePower() {
        staging.losePower(random.below(staging.unsynced() + 1));
    }

    void replaceDisk() {
        staging.clear();
    }

    private void tick() {
        node.after(tickMicros, this::tick);
        step(new Input.Fired(new Timer.Tick()));
        if (++ticks % RETENTION_TICKS == 0 && !isArchive() && world.queue().now() >= 1_000 * settings.atMillis()) {
            machines.ifPresent(running -> node.runGuarded(() -> prune(running)));
        }
    }

    private void prune(Machines running) {
        boolean lagging = settings.waitsForValidators()
                && node.replica()
                        .map(Replica::snapshot)
                        .filter(replica -> lag.delaysPruning(replica.epoch().set(), replica.self()))
                        .isPresent();
        Optional<Height> served = running.server().oldest();
        // The journal makes reported blocks durable before the store does, and a real store keeps its writes in order.
        running.retention()
                .step(new Retention.Demand(store.height(), served, lagging, false))
                .ifPresent(below -> {
                    if (served.filter(snapshot -> below.isAfter(snapshot.next()))
                            .isPresent()) {
                        throw new Violation(
                                Invariant.DURABILITY,
                                "node " + node.number() + " prunes the blocks after a snapshot that it serves");
                    }
                    store.sync();
                    store.prune(below);
                });
    }

    void step(Input input) {
        machines.ifPresent(running -> node.runGuarded(() -> {
            SyncStatus before = running.sync().status();
            running.server().step(faultyServer.intercept(input));
            running.sync().step(node.clock().at(world.queue().now()), input);
            if (!running.sync().status().equals(before)) {
                onStatus(running.sync().status());
            }
        }));
    }

    /** Whether the node is fetching a snapshot. */
    boolean isDownloading() {
        return machines.filter(running -> running.sync().status() instanceof SyncStatus.Downloading)
                .isPresent();
    }

    private void onStatus(SyncStatus status) {
        world.report(observer -> observer.syncing(world.queue().now(), node.number(), status));
        if (status instanceof SyncStatus.Downloading) {
            crash.ifPresent(planned -> node.killSoon(new Fault.Crash(
                    planned.atMillis(), planned.node(), planned.effects(), planned.powerLoss(), planned.downMillis())));
            crash = Optional.empty();
        } else if (status instanceof SyncStatus.Restored restored) {
            restartSoon("restarts from the snapshot of block " + restored.snapshot());
        } else if (status instanceof SyncStatus.Blocked blocked && blocked.obstacle() == SyncStatus.Obstacle.ARCHIVE) {
            discardHistory = true;
            restartSoon("is restarted with --discard-history");
        } else if (status instanceof SyncStatus.Blocked blocked) {
            trusted = world.archive()
                    .at(blocked.checkpoint())
                    .map(commit -> new TrustedBlock(
                            blocked.checkpoint(), commit.block().id()));
            restartSoon("is restarted with --trusted");
        } else if (status instanceof SyncStatus.Forked) {
            throw new Violation(
                    Invariant.AGREEMENT, "node " + node.number() + " has another block than the trusted one");
        } else if (bootstraps()) {
            joins = false;
            restartSoon("finds no snapshot, and starts from genesis");
        }
    }

    /** The replica runs on for a moment, as in a real node. */
    private void restartSoon(String why) {
        node.after(random.below(4 * tickMicros), () -> {
            node.kill(false, Duration.ZERO, why);
            node.start();
        });
    }
}
