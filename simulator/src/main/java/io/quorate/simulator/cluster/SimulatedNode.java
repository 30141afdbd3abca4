package io.quorate.simulator.cluster;

import io.quorate.protocol.ingress.Ingress;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.ingress.ResponseFilter;
import io.quorate.protocol.ingress.Verified;
import io.quorate.protocol.ingress.Verifier;
import io.quorate.protocol.limits.PeerLimits;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.memory.Killed;
import io.quorate.protocol.memory.MemoryBlockStore;
import io.quorate.protocol.memory.MemoryDisk;
import io.quorate.protocol.mempool.BacklogLimit;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.BlockStore.Commit;
import io.quorate.protocol.port.HeuristicFilter;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.replica.Replica;
import io.quorate.protocol.replica.ReplicaConfig;
import io.quorate.protocol.replica.ReplicaPorts;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.SigningState;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.simulator.byzantine.ByzantineBehavior;
import io.quorate.simulator.check.CheckedNode;
import io.quorate.simulator.check.Invariant;
import io.quorate.simulator.check.JustificationCheck;
import io.quorate.simulator.check.Penalties;
import io.quorate.simulator.check.ResendCheck;
import io.quorate.simulator.check.Violation;
import io.quorate.simulator.scenario.BehaviorKind;
import io.quorate.simulator.scenario.ByzantineValidator;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.time.SeededRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** One simulated node: a replica with its disk and clock. The disk survives restarts of the replica. */
final class SimulatedNode implements CheckedNode {
    static final Duration RESTART_DOWNTIME = Duration.ofMillis(20);
    private static final long BYZANTINE_RESTART_DELAY_MICROS = 1_000_000;

    private final World world;
    private final int number;
    private final int validator;
    private final PeerId id;
    private final Application application;
    private final SeededRandom random;
    private final MemoryDisk disk = new MemoryDisk();
    private final MemoryBlockStore store = new MemoryBlockStore(disk);
    private final DamageableStore history = new DamageableStore(store);
    private final LeaderState leaderState = new LeaderState();
    private final DeferredState deferredState;
    private final SimulatedJournal journal;
    private final VotePrerequisites prerequisites;
    private final JustificationCheck justifications;
    private final Clock clock;
    private final Optional<ByzantineRole> role;
    private final ResendCheck resendCheck;
    private final Penalties penalties = new Penalties(store, this::set);
    private final SimulatedKeys keys;
    private final DiskChanges diskChanges;
    private final CheckedSteps steps;
    private final Connections connections;
    private final Routes routes;
    private final List<BehaviorKind> behaviors;
    private final AnswerCheck answers;
    private final ReplicaObserver replicaObserver;
    private final LostVotes lostVotes;
    private final SignerLink signerLink;
    private final VirtualCores cores;
    private final SeededRandom wakeDelays;
    private final HeuristicFilter heuristics;
    /** The place of this node in the limits of its peers. */
    private final ResourceScope scope;

    private final Optional<SimulatedSync> sync;

    /** What it runs instead of {@link #application} until it gets the upgrade. */
    private Optional<SharedGenesis> outdated;

    private UnaryOperator<ReplicaConfig> options = config -> config;
    private Optional<Replica> replica = Optional.empty();
    private Optional<VirtualThreads> threads = Optional.empty();
    private ResponseFilter responses;
    private long busyMicros;
    private int incarnation;
    private boolean powerLoss;
    private long downMicros;
    /** Number of calls to disk and network after which the next start is killed, if it is. */
    private OptionalInt killDuringStart = OptionalInt.empty();

    private boolean lost;
    /** Whether the replica stopped with an error, permanently. */
    private boolean halted;

    SimulatedNode(World world, int number, int validator) {
        boolean isHonest = world.scenario().isHonest(validator);
        long seed = world.scenario().seed();
        this.world = world;
        this.number = number;
        this.validator = validator;
        this.id = World.peerId(number);
        this.keys = new SimulatedKeys(world, this);
        this.application = isHonest
                ? world.application()
                : leaderState.watching(world.application().withholdingNothing(), world.genesis());
        this.outdated = world.outdatedApplication(number);
        this.random = SeededRandom.of(seed, "machine " + number);
        this.deferredState = new DeferredState(disk, store, SeededRandom.of(seed, "checkpoints " + number));

        this.journal = new SimulatedJournal(world, "node " + number, disk, () -> awaitStep(Fault.Step.SYNC));
        this.clock = new Clock(world.genesis().time().millis());
        this.resendCheck = new ResendCheck(journal::durable);
        ExpectedEvidence expectedEvidence = new ExpectedEvidence(world, this);
        this.lostVotes = new LostVotes(world, this);
        this.signerLink = new SignerLink(world, this, () -> keys.votingKeys(lostVotes));
        this.diskChanges = new DiskChanges(world, this, lostVotes);
        this.prerequisites = new VotePrerequisites(journal::durable, store);
        this.justifications = new JustificationCheck(
                validator,
                world.keys().signatures(),
                epoch -> world.checker().parameters(epoch).epochDuration(),
                store::epoch,
                this::header);
        this.routes = new Routes(world.scenario());
        this.behaviors = world.scenario()
                .byzantine(validator)
                .map(ByzantineValidator::behaviors)
                .orElse(List.of());
        this.answers = new AnswerCheck(world, this);
        this.connections = new Connections(world, this, prerequisites, resendCheck, lostVotes);
        this.replicaObserver = new ReplicaObserver(world, this, connections, expectedEvidence);
        this.steps = new CheckedSteps(world, this, connections, resendCheck, expectedEvidence, replicaObserver);
        this.cores = new VirtualCores(world, this, isHonest);
        this.wakeDelays = SeededRandom.of(seed, "pauses " + number);
        this.heuristics = world.scenario()
                .standIns()
                .filter(any -> isHonest)
                .<HeuristicFilter>map(standIns -> new HostileHeuristics(world, this, standIns))
                .orElse(HeuristicFilter.NONE);
        this.busyMicros = world.scenario().busyMicros();
        String owner = "member " + member();
        this.scope =
                (isFullNode() ? ResourceScope.nodesOf(owner) : ResourceScope.validatorOf(owner)).connection(id.text());
        this.responses = new ResponseFilter(connections, PeerLimits.ofValidators(() -> 0));
        this.role = isHonest
                ? Optional.empty()
                : Optional.of(new ByzantineRole(world, this, connections, application, leaderState, behaviors));
        this.sync = world.scenario().pruning().map(settings -> new SimulatedSync(world, this, connections, settings));
        store.onCommit(this::committed);
        sync.ifPresent(any -> store.onWrite(world.archive()::add));
    }

    private void committed(Commit commit) {
        if (isHonest()) {
            world.agenda().committed(commit, store.state());
        }
        sync.ifPresent(SimulatedSync::takeSnapshot);
        if (isHonest()) {
            deferredState.committed(commit);
        }
    }

    // ---- properties

    @Override
    public int number() {
        return number;
    }

    /** Its number in the scenario, which twins share. A full node has a number above those of all validators. */
    @Override
    public int validator() {
        return validator;
    }

    /** The member that runs it. */
    int member() {
        return world.scenario().memberOf(validator);
    }

    /** Whether it has no consensus key. */
    boolean isFullNode() {
        return validator >= world.scenario().nodes();
    }

    PeerId id() {
        return id;
    }

    /** The validator set of an epoch, if that has begun on this node. */
    @Override
    public Optional<ValidatorSet> set(Epoch epoch) {
        // A restored store lacks the epochs before its snapshot.
        return store.epoch(epoch)
                .map(BlockStore.EpochStart::set)
                .or(() -> store.beginning()
                        .filter(first -> epoch.isBefore(first.epoch().epoch()))
                        .flatMap(first -> world.archive().set(epoch)));
    }

    /** Whether it connects under changing node keys, and not under its {@link #id}. */
    boolean changesKeys() {
        return behaves(BehaviorKind.CHANGE_KEYS);
    }

    boolean behaves(BehaviorKind kind) {
        return behaviors.contains(kind);
    }

    SimulatedKeys keys() {
        return keys;
    }

    DiskChanges diskChanges() {
        return diskChanges;
    }

    CheckedSteps steps() {
        return steps;
    }

    AnswerCheck answers() {
        return answers;
    }

    /** Whether it has reached its disk reserve, and so accepts only the transactions of lanes. */
    boolean hasFullDisk() {
        return number > 0
                && number
                        <= world.scenario()
                                .onlyTimely()
                                .map(Fault.OnlyTimely::fullDisks)
                                .orElse(0);
    }

    boolean hasStalledDisk() {
        return threads.filter(VirtualThreads::isBlocked).isPresent();
    }

    private ResourceScope scopeOf(PeerId route) {
        if (Routes.isOfFurtherNode(route)) {
            return ResourceScope.nodesOf("member " + member()).connection(route.text());
        }
        return changesKeys() ? scope.parent().connection(route.text()) : scope;
    }

    /** The ids under which it sees its peers. */
    Routes routes() {
        return routes;
    }

    boolean isHonest() {
        return role.isEmpty();
    }

    /** Its Byzantine behavior, if it has one. */
    Optional<ByzantineBehavior> byzantineBehavior() {
        return role.map(ByzantineRole::behavior);
    }

    /** Whether a Byzantine validator runs another node with the same key. */
    boolean isTwin() {
        return !isHonest() && world.machinesOf(validator).size() > 1;
    }

    boolean isRunning() {
        return replica.isPresent();
    }

    /** Whether its process runs, perhaps only to fetch a snapshot. */
    boolean isOnline() {
        return isRunning() || sync.filter(SimulatedSync::isRunning).isPresent();
    }

    /** Present if the scenario has pruning. */
    Optional<SimulatedSync> sync() {
        return sync;
    }

    /** Whether it still runs this replica. */
    boolean runs(Replica running) {
        return replica.filter(same -> same == running).isPresent();
    }

    /** Whether it runs, and is ready to vote if it is a validator. */
    boolean takesPart() {
        return replica.filter(running -> signerLink.isReady())
                .map(running -> running.snapshot().signing())
                .filter(state -> state == SigningState.SIGNING || state == SigningState.NO_VALIDATOR)
                .isPresent();
    }

    /** The code that it runs. */
    Application application() {
        return outdated.map(Application.class::cast).orElse(application);
    }

    /** Whether its replica has stopped at an upgrade that it lacks. */
    boolean lacksUpgrade() {
        return world.hasMotions()
                && replica.filter(running -> !running.snapshot().rules().isSupported())
                        .isPresent();
    }

    boolean isUpgraded() {
        return outdated.isEmpty();
    }

    /** Restarts the node with the upgrade. */
    void installUpgrade() {
        kill(false, RESTART_DOWNTIME, "is stopped for the upgrade");
        outdated = Optional.empty();
    }

    /** Whether it can never start again. */
    boolean isLost() {
        return lost;
    }

    @Override
    public Optional<Replica> replica() {
        return replica;
    }

    MemoryDisk disk() {
        return disk;
    }

    @Override
    public MemoryBlockStore store() {
        return store;
    }

    /** Its store as its replica reads it. */
    DamageableStore history() {
        return history;
    }

    DeferredState deferredState() {
        return deferredState;
    }

    SimulatedJournal journal() {
        return journal;
    }

    SignerLink signerLink() {
        return signerLink;
    }

    VotePrerequisites prerequisites() {
        return prerequisites;
    }

    /** Checks its votes against the hypotheses H4 to H6. */
    JustificationCheck justifications() {
        return justifications;
    }

    private Optional<BlockHeader> header(BlockId block) {
        return journal.durable().block(block).or(() -> store.block(block)).map(Block::header);
    }

    /** The penalties on its chain. */
    @Override
    public Penalties penalties() {
        return penalties;
    }

    Clock clock() {
        return clock;
    }

    VirtualCores cores() {
        return cores;
    }

    /** Whether other programs keep its replica from running as soon as it is woken. */
    boolean hasBusyMachine() {
        return busyMicros > 0;
    }

    /** Draws the time that its replica takes to wake on a busy machine. */
    long nextWakeMicros() {
        return wakeDelays.happens(0.5) ? 0 : wakeDelays.below(busyMicros);
    }

    /** Blocks the running thread if the scenario makes a step of this node slow. */
    void awaitStep(Fault.Step step) {
        cores.block(world.slowMicros(this, step));
    }

    /** Grows with each start and each stop. */
    int incarnation() {
        return incarnation;
    }

    /** Checks that the state after its last block has the root that the header names. */
    void checkRoot(Block block) {
        replicaObserver.checkRoot(block);
    }

    // ---- start

    /** Sets the options for its next starts. */
    void configure(UnaryOperator<ReplicaConfig> changes) {
        options = changes;
    }

    void start() {
        if (isOnline() || lost || halted) {
            return;
        }
        disk.recover();
        killDuringStart.ifPresent(disk::killAfter);
        killDuringStart = OptionalInt.empty();
        runGuarded(this::open);
    }

    private void open() {
        incarnation++;
        PeerLimits limits =
                new PeerLimits(cores.start(), peer -> world.machine(peer).scopeOf(peer));
        responses = new ResponseFilter(connections, limits);
        connections.start(limits);
        sync.ifPresent(SimulatedSync::install);
        if (sync.filter(SimulatedSync::bootstraps).isPresent()) {
            sync.orElseThrow().start(responses, limits);
            world.topology().connectAll(this);
            return;
        }
        if (isHonest()) {
            diskChanges.recoverState();
            keys.newKey().ifPresent(keys::signWith);
        }
        ReplicaPorts replicaPorts = new ReplicaPorts(
                responses,
                limits,
                (from, block) -> threads.orElseThrow().queues().verify(from, block),
                this::arm,
                history,
                journal.open(),
                cores.charging(application()),
                signerLink,
                // A Byzantine replica would report the votes that its own adversaries have changed.
                isHonest() ? Optional.of(world.keys().of(validator).operator()) : Optional.empty(),
                replicaObserver);
        if (isHonest()) {
            lostVotes.starting();
            world.checker().restarting(validator, store.height());
            reportKeptBlocks();
        }
        Verifier verifier = cores.verifier();
        resendCheck.begin();
        ReplicaConfig config = options.apply(new ReplicaConfig(world.genesis(), World.MEMPOOL)
                .withDoppelgangerCheck(world.scenario().doppelgangerCheck())
                .withFilter(heuristics));
        // A Byzantine replica would fall silent when it saw a forged vote with its key.
        // No replica asks for its earlier votes if the cost of views is measured.
        Replica started = new Replica(
                !isHonest() || world.costs().isPresent() ? config.resuming() : config, replicaPorts, verifier);
        started.start(clock.at(world.queue().now()));

        replicaObserver.reportCertificates();
        replicaObserver.checkGossip();
        if (isHonest()) {
            world.checker().restarted(validator, store.height());
            steps.checkVotesSentAgain(started);
            keys.restartIfReplaced();
        }
        replica = Optional.of(started);
        threads = Optional.of(new VirtualThreads(world, this, started, replicaPorts, verifier));
        signerLink.keepConnected();
        sync.ifPresent(machines -> machines.start(responses, limits));
        world.report(observer -> observer.started(world.queue().now(), number));
        world.clients().started(this);
        world.topology().connectAll(this);
        if (runs(started)) {
            role.ifPresent(ByzantineRole::tickAdversaries);
        }
    }

    /** Reports the blocks that were committed but not reported before the node stopped. */
    private void reportKeptBlocks() {
        for (long height = world.checker().height() + 1;
                height <= store.height().number();
                height++) {
            Height kept = new Height(height);
            if (kept.isAfter(store.oldest())) {
                world.checker()
                        .kept(
                                store.block(kept).orElseThrow(),
                                store.results(kept).orElseThrow());
            } else {
                Commit commit = world.archive().at(kept).orElseThrow();
                world.checker().kept(commit.block(), commit.results());
            }
        }
    }

    // ---- stop

    /** Kills the node at one of its next calls to disk or network, and perhaps again during its next start. */
    void killSoon(Fault.Crash crash) {
        powerLoss = crash.powerLoss();
        downMicros = crash.downMillis() * 1_000;
        killDuringStart = crash.again();
        disk.killAfter(crash.effects());
    }

    /** Ends the faults of this node: a wrong clock, a bad disk, long steps and planned kills. */
    void endFaults() {
        clock.adjust();
        steps.setSyncTime(0);
        busyMicros = 0;
        sync.ifPresent(SimulatedSync::endFaults);
        killDuringStart = OptionalInt.empty();
        disk.recover();
        history.repair();
        endStall();
    }

    /** Blocks the replica until a time, or until the node is killed. */
    void stallDisk(long untilMicros) {
        if (isRunning()) {
            threads.orElseThrow().block();
            after(untilMicros - world.queue().now(), this::endStall);
        }
    }

    private void endStall() {
        if (threads.isPresent() && threads.get().isBlocked()) {
            answers.excuseAll();
            resendCheck.begin();
            threads.get().unblock();
        }
    }

    /** Kills the node now. */
    void kill(boolean withPower, Duration down, String why) {
        if (isOnline()) {
            powerLoss = withPower;
            downMicros = down.toMillis() * 1_000;
            stop(why);
        }
    }

    /** Fills its disk: the node stops at the next write, and has free space again when it starts. */
    void fillDisk(Duration down) {
        powerLoss = false;
        downMicros = down.toMillis() * 1_000;
        disk.fill();
    }

    private void stop(String why) {
        close();
        replicaObserver.forgetStep();
        if (powerLoss) {
            journal.losePower();
            prerequisites.fallbackHeight().ifPresent(height -> world.checker().losesPower(validator, height));
            store.losePower(random.below(store.unsynced() + 1));
            deferredState.disk().losePower();
            sync.ifPresent(SimulatedSync::losePower);
        }
        world.topology().disconnectAll(this);
        world.report(observer -> observer.stopped(world.queue().now(), number, why));
        world.statistics().crashed();
        world.queue().after(downMicros, this::start);
    }

    /** Stops the node permanently after an error of its replica. Its disk stays unchanged. */
    private void halt(String why) {
        halted = true;
        close();
        world.report(observer -> observer.stopped(world.queue().now(), number, why));
        world.queue().after(0, () -> world.topology().disconnectAll(this));
    }

    private void close() {
        replica = Optional.empty();
        incarnation++;
        answers.excuseAll();
        threads = Optional.empty();
        signerLink.close();
        sync.ifPresent(SimulatedSync::stop);
    }

    /** Runs code of the node, which stops if that is killed or fails. */
    void runGuarded(Runnable action) {
        try {
            action.run();
        } catch (Killed killed) {
            stop(powerLoss ? "loses power" : "is killed");
        } catch (StorageException e) {
            if (DamageableStore.isDamage(e)) {
                throw new Violation(Invariant.RUNNING, "node " + number + " stopped because " + e.getMessage());
            }
            if (!isRunning() && isHonest() && journal.isCorrupt()) {
                lost = true;
                diskChanges.forgetLostProofs();
                world.report(
                        observer -> observer.stopped(world.queue().now(), number, "will not start: " + e.getMessage()));
            } else {
                stop("stops: " + e.getMessage());
            }
        } catch (Violation violation) {
            throw violation;
        } catch (RuntimeException e) {
            if (!isHonest()) {
                stopByzantine(e);
                return;
            }
            halt("stops: " + e);
            // The cause may be a certificate that contradicts others, which is the more useful report.
            replicaObserver.reportCertificates();
            replicaObserver.checkGossip();
            world.checker().stopped(validator, e);
        }
    }

    /**
     * A Byzantine node runs a correct replica, whose messages its adversaries change. That replica may stop only if it
     * finds a fork, which takes too many Byzantine validators. Any other exception is a bug, and must fail the run: an
     * adversary that crashes attacks nothing, so the run would prove less than it seems to.
     */
    private void stopByzantine(RuntimeException cause) {
        if (world.scenario().isTolerable() || !(cause instanceof IllegalStateException)) {
            throw new Violation(Invariant.RUNNING, "Byzantine node " + number + ": " + cause, cause);
        }
        // Its disk may make it stop at each start. Without a pause virtual time would not advance.
        downMicros = Math.max(downMicros, BYZANTINE_RESTART_DELAY_MICROS);
        stop("stops: " + cause);
    }

    // ---- steps

    /** Schedules an action for a later time, unless the node stops before. */
    void after(long micros, Runnable action) {
        int same = incarnation;
        world.queue().after(micros, () -> {
            if (same == incarnation) {
                action.run();
            }
        });
    }

    /** A message arrives. */
    void receive(SimulatedNode from, Message message) {
        List<PeerId> open = routes.to(from);
        if (message instanceof Message.StatusMessage) {
            open.forEach(route -> receive(from, route, message));
        } else {
            receive(from, open.getFirst(), message);
        }
    }

    /** A message arrives on one route. */
    void receive(SimulatedNode from, PeerId route, Message message) {
        if (message instanceof Message.SnapshotMessage snapshot) {
            if (isOnline() && responses.admit(route, message)) {
                sync.ifPresent(machines -> machines.step(Ingress.snapshot(route, snapshot)));
            }
        } else if (threads.isPresent() && responses.admit(route, message) && !isFromTwin(message)) {
            byzantineBehavior().ifPresent(behavior -> behavior.received(from.member(), message));
            connections.received(from, message);
            threads.get().receive(route, message);
        }
    }

    /** A Byzantine validator ignores its twin's votes. Those of a later epoch are recognized only when it has begun. */
    boolean isFromTwin(Message message) {
        return isTwin()
                && (message.carriedVote().filter(keys::isOwn).isPresent()
                        || (message instanceof Message.HistoryRequest request
                                && request.query().validator().equals(keys.key())));
    }

    /** A client submits a transaction that is already verified. */
    void submit(Verified<Transaction> transaction) {
        threads.ifPresent(running -> running.submit(transaction));
    }

    /** Empty while its replica does not run. */
    Optional<BacklogLimit> backlogLimit() {
        return threads.map(VirtualThreads::backlog);
    }

    private void arm(Timer timer, Duration delay) {
        long expires = cores.nowMicros() + clock.realMicros(delay);
        world.report(observer -> observer.armed(number, timer, expires));
        after(expires - world.queue().now(), () -> fire(timer));
    }

    private void fire(Timer timer) {
        world.addToFingerprint(this, timer.getClass().getSimpleName().hashCode());
        threads.ifPresent(running -> running.fire(timer));
    }

    /** Gives its replica, if that runs, events of the node itself. */
    void step(Input... events) {
        threads.ifPresent(running -> running.offer(List.of(events)));
    }

    // ---- connections

    boolean isConnected(SimulatedNode other) {
        return connections.has(other);
    }

    /** Connects to other nodes in one step. */
    void connect(List<SimulatedNode> others) {
        others.forEach(connections::add);
        connectionsChanged(others.stream()
                .flatMap(other -> Stream.concat(
                        routes.to(other).stream()
                                .map(route ->
                                        new Input.Connected(route, other.keys().provenKey())),
                        Routes.ofFurtherNodes(other).stream()
                                .map(route -> new Input.Connected(route, Optional.empty()))))
                .toArray(Input[]::new));
    }

    void disconnect(SimulatedNode other) {
        if (connections.has(other)) {
            connections.remove(other);

            connectionsChanged(Stream.concat(routes.to(other).stream(), Routes.ofFurtherNodes(other).stream())
                    .map(Input.Disconnected::new)
                    .toArray(Input[]::new));
        }
    }

    /** A peer replaces one of its connections by one with a new node key, on which it shows how far it has come. */
    void replaceRoute(SimulatedNode other, PeerId old) {
        if (connections.has(other) && routes.to(other).contains(old)) {
            PeerId fresh = routes.replace(other, old);
            connectionsChanged(
                    new Input.Disconnected(old),
                    new Input.Connected(fresh, other.keys().provenKey()));
            connections.lastStatus(other).ifPresent(status -> receive(other, fresh, status));
        }
    }

    private void connectionsChanged(Input... changes) {
        sync.ifPresent(machines -> List.of(changes).forEach(machines::step));
        step(changes);
    }

    /** Drops all connections without notifying the replica. */
    void forgetConnections() {
        connections.clear();
    }
}
