package io.quorate.node.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.jvm.ClassLoaderMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmInfoMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.DiskSpaceMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.quorate.api.rpc.GovernanceAnswers.Upgrade;
import io.quorate.api.version.BuildInfo;
import io.quorate.chain.slashing.Slash;
import io.quorate.chain.staking.ValidatorAccount;
import io.quorate.node.health.CertificateStatus;
import io.quorate.node.health.DiskHealth;
import io.quorate.node.health.DiskSpace;
import io.quorate.node.health.FindingCode;
import io.quorate.node.health.Findings;
import io.quorate.node.health.Headroom;
import io.quorate.node.health.NodeSigning;
import io.quorate.protocol.limits.Resource;
import io.quorate.protocol.limits.ResourceScope.Level;
import io.quorate.protocol.types.MessageKind;
import io.quorate.protocol.types.NullifyReason;
import io.quorate.protocol.types.PeerFault;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * All metrics of a node, whose descriptions become metrics.md. Thread-safe. Every method is cheap enough for the
 * replica's thread.
 */
public final class NodeMetrics implements AutoCloseable {
    /** The label of the network's bytes that belong to no kind of message. */
    static final String TRANSPORT = "transport";

    /**
     * Maximum number of series per metric: a series for every validator of the largest set would be too many for a
     * scrape.
     */
    private static final int LABEL_CAP = 128;

    private static final Duration[] BUCKETS = {
        Duration.ofMillis(1),
        Duration.ofNanos(2_500_000),
        Duration.ofMillis(5),
        Duration.ofMillis(10),
        Duration.ofMillis(25),
        Duration.ofMillis(50),
        Duration.ofMillis(100),
        Duration.ofMillis(250),
        Duration.ofMillis(500),
        Duration.ofSeconds(1),
        Duration.ofMillis(2_500),
        Duration.ofSeconds(5),
        Duration.ofSeconds(10),
        Duration.ofSeconds(30),
        Duration.ofSeconds(60)
    };

    private final PrometheusMeterRegistry registry = emptyRegistry();
    private final JvmGcMetrics collections = new JvmGcMetrics();

    final Timer roundDuration = histogram("consensus.round.duration", "Time from entering a round to leaving it");
    final Timer finalityLatency =
            histogram("finality.latency", "Latency from receiving a block's proposal to its finalization");
    final Timer transactionLatency = histogram(
            "transaction.latency", "Latency from a transaction's submission to this node to its finalization");
    final Timer votePropagation =
            histogram("vote.propagation", "Time from first seeing a proposal to counting a notarize vote for it");
    final Timer partitionRecovery = histogram(
            "partition.recovery.duration",
            "Duration of each finality stall of at least 10 s and three block intervals, recorded when it ends");
    private final Timer storageSync = histogram("storage.sync", "Latency of fsync");

    final Counter roundsStarted = counter("consensus.rounds.started", "Rounds entered");
    final Counter roundsCompleted = counter("consensus.rounds.completed", "Rounds whose block was finalized");
    final Counter transactionsFinalized = counter(
            "transactions.finalized", "Transactions in finalized blocks, whichever node they were submitted to");
    private final Counter gossipDuplicates =
            counter("gossip.duplicates", "Duplicate votes, certificates and evidence received");

    final LabelledCounter invalidProposals =
            labelled("consensus.invalid.proposals", "Invalid proposals, provable or not", "proposer");
    final LabelledCounter byzantine = labelled(
                    "byzantine.nodes.detected",
                    "Proven faults, each counted once: Equivocation, InvalidProposal or Collusion",
                    "reason")
            .startingAtZero(Arrays.stream(Slash.Reason.values())
                    .map(Slash.Reason::label)
                    .toArray(String[]::new));
    final LabelledCounter skippedViews = labelled("consensus.skipped.views", "Nullified views, by leader", "leader");
    final LabelledCounter nullifiedViews = labelled(
                    "consensus.nullified.views",
                    "Nullified views, by the reason for which this node gave them up: "
                            + "leader_timeout, view_timeout, invalid_proposal, proposal_rejected, leader_inactive, "
                            + "leader_clock_ahead, or other_validators if it had not",
                    "reason")
            .startingAtZero(Arrays.stream(NullifyReason.values())
                    .map(NullifyReason::label)
                    .toArray(String[]::new));
    final LabelledCounter votesMissing = labelled(
            "consensus.vote.missing",
            "Rounds in which a validator's vote was not received. Without a direct connection, only those with no"
                    + " vote in the 10 rounds before or the 8 after either",
            "validator");
    final Counter refusedVotes = counter(
            "consensus.refused.votes",
            "Votes not signed because they conflict with the signing journal: a bug, or a copied base path");
    private final LabelledCounter networkBytes = new LabelledCounter(
            registry,
            "network.bytes",
            "Bytes to and from peers, by direction and kind of message",
            List.of("direction", "message"),
            LABEL_CAP);
    private final LabelledCounter faults = labelled("peer.faults", "Invalid content from peers, by reason", "reason")
            .startingAtZero(faultLabels());
    private final LabelledCounter bans = labelled(
                    "peer.bans", "Bans of peers that belong to no member, by reason", "reason")
            .startingAtZero(faultLabels());
    private final LabelledCounter dropped = labelled(
                    "messages.dropped",
                    "Inbound messages dropped because a queue was full: verifier or replica",
                    "queue")
            .startingAtZero("verifier", "replica");
    private final LabelledCounter limitsExceeded = new LabelledCounter(
            registry,
            "limit.exceeded",
            "Times that a peer or caller was refused, throttled or evicted by a resource limit",
            List.of("resource", "scope"),
            Resource.values().length * Level.BRANCHES.size());
    private final LabelledCounter verifications = labelled("signature.verifications", "Signatures verified", "scheme");

    private final RpcMetrics rpc = new RpcMetrics(registry);
    private final AtomicLong databaseBytes = new AtomicLong();
    private final AtomicLong reserveBytes = new AtomicLong();
    private volatile double secondsUntilFull = Double.POSITIVE_INFINITY;
    private final AtomicInteger participants = new AtomicInteger();
    private final AtomicLong activePower = new AtomicLong();
    private final MultiGauge signing = MultiGauge.builder("consensus.signing")
            .description("1 while this validator signs votes, else 0. Reasons: awaiting_quorum, awaiting_blocks,"
                    + " awaiting_remaining_answers, doppelganger_check (all four after a start),"
                    + " silenced, wrong_key, signer_absent, signer_slow, signer_refuses, signer_busy, stopped;"
                    + " the findings tombstoned, expelled, jailed, voting_off, left, not_joined, next_key and joining;"
                    + " not_in_set while it is too far behind to know why. Absent on a node that is not meant to vote")
            .register(registry);
    private final MultiGauge stakes = MultiGauge.builder("validator.stake")
            .description("A validator's stake, whether it is in the set or not")
            .register(registry);
    private final MultiGauge statuses = MultiGauge.builder("validator.status")
            .description("Always 1; the status is out, joining, active, leaving, jailed, unjailing, tombstoned or"
                    + " expelled")
            .register(registry);
    private final MultiGauge silence = MultiGauge.builder("consensus.validator.silence")
            .description("Time for which a validator has not voted while others did; 0 below 15 s or 12 block"
                    + " intervals, and while this node is isolated or behind")
            .baseUnit("seconds")
            .register(registry);
    private final MultiGauge validatorClocks = MultiGauge.builder("validator.clock.offset")
            .description("How far a validator's clock is ahead of most validators', by the blocks that it proposes")
            .baseUnit("seconds")
            .register(registry);
    private final MultiGauge upgradeTime = MultiGauge.builder("upgrade.time")
            .description("Unix time after which the scheduled upgrade may begin; absent without one")
            .baseUnit("seconds")
            .register(registry);
    private final MultiGauge upgradeReady = MultiGauge.builder("upgrade.ready")
            .description("1 if a member with voting power is ready for the scheduled upgrade, else 0")
            .register(registry);
    private final MultiGauge headroomRatio = MultiGauge.builder("headroom.ratio")
            .description("The part that is left of a budget, a quota or another resource that runs out, from 0 to 1")
            .register(registry);
    private final MultiGauge headroomLevel = MultiGauge.builder("headroom.level")
            .description(
                    "0 while enough is left of a resource that runs out, 1 while it is low, 2 while it is exhausted")
            .register(registry);
    private volatile Findings findings = new Findings(List.of());
    private volatile double clockOffsetSeconds;

    /**
     * Registers all metrics but the {@linkplain #show levels}.
     *
     * @param disk the base path, whose directories may be on other volumes
     */
    public NodeMetrics(Path disk) {
        registerOwnGauges();
        startCountersWithTwoLabels();
        bindMachine(disk);
    }

    /** See {@link LabelledCounter#startingAtZero} for the reason. */
    private void startCountersWithTwoLabels() {
        for (String direction : List.of("in", "out")) {
            networkBytes(direction, TRANSPORT, 0);
            for (MessageKind kind : MessageKind.values()) {
                networkBytes(direction, kind.label(), 0);
            }
        }
        for (Resource resource : Resource.values()) {
            Level.BRANCHES.forEach(branch -> limitExceeded(resource, branch, 0));
        }
    }

    private static PrometheusMeterRegistry emptyRegistry() {
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        // "promtool check metrics" rejects these names, and process_cpu_usage has the same information.
        registry.config()
                .meterFilter(MeterFilter.denyNameStartsWith("process.cpu.time"))
                .meterFilter(MeterFilter.denyNameStartsWith("system.cpu.count"));
        return registry;
    }

    /** Registers the gauges whose values other parts of the node know. Call once, when these parts exist. */
    public void show(Levels levels) {
        gauge("finality.height", "Height of the highest final block", levels.finalityHeight());
        gauge("consensus.epoch", "The current epoch", levels.epoch());
        gauge("consensus.view", "The current view within the epoch", levels.view());
        gauge(
                "consensus.quorum.size",
                "Minimum number of validators for a quorum of the current set",
                levels.quorumSize());
        gauge("consensus.quorum.power", "Minimum voting power for a quorum of the current set", levels.quorumPower());
        gauge(
                "consensus.inactive.validators",
                "Validators whose leader weight is reduced for missed proposals",
                levels.inactiveValidators());
        gauge("mempool.transactions", "Pending transactions", levels.mempoolTransactions());
        bytes("mempool.bytes", "Size of the pending transactions", levels.mempoolBytes());
        bytes("consensus.memory.usage.bytes", "Java heap in use, of the whole node", levels.memoryBytes());
        bytes(
                "unverified.bytes",
                "Bytes of messages and requests that wait to be verified and used",
                levels.unverifiedBytes());
        gauge(
                "replica.bulk.before.vote.max",
                "The most transactions and other bulk inputs that were processed while a proposal waited",
                levels.bulkBeforeVote());
        peers("inbound", levels.inboundPeers());
        peers("outbound", levels.outboundPeers());
    }

    /** Registers the gauge that says whether a later block should be final by now. Call once. */
    public void showOverdue(BooleanSupplier overdue) {
        gauge(
                "finality.overdue",
                "1 if the highest final block is older than both 10 s and three block intervals, else 0",
                () -> overdue.getAsBoolean() ? 1 : 0);
    }

    /** Registers the gauges of the disk's health. Call once. */
    public void showDisk(Supplier<DiskHealth> disk) {
        gauge(
                "storage.damaged.files",
                "Files of the database in which damage or an I/O error was found, up to 16",
                () -> disk.get().damage().size());
        gauge(
                "storage.stall.seconds",
                "Time for which a stalled disk has blocked the current write; 0 if it is not stalled",
                () -> disk.get()
                        .currentStall()
                        .map(stall -> stall.duration().toSeconds())
                        .orElse(0L));
    }

    /** Registers the counters of the database, given suppliers of their totals. Call once. */
    public void showDatabase(LongSupplier reads, LongSupplier snapshots) {
        total("storage.reads", "Single values that were looked up in RocksDB, in its cache or on the disk", reads);
        total("storage.views", "Consistent views of the state that were opened, each a snapshot of RocksDB", snapshots);
    }

    /**
     * Registers the metrics of snapshots. Call once.
     *
     * @param offered the height of the state that is offered to peers, or 0
     */
    public void showSnapshots(LongSupplier saved, LongSupplier failed, DoubleSupplier offered) {
        total("snapshots.saved", "Snapshots that were saved in the base path", saved);
        total("snapshots.failed", "Snapshots that could not be saved; the log says why", failed);
        gauge("snapshot.offered.height", "Height of the state that peers can download; 0 if none is offered", offered);
    }

    /** Records the size of the database's files. */
    public void databaseSize(long bytes) {
        databaseBytes.set(bytes);
    }

    /** Records the disk's reserve, and when it will be reached. */
    public void diskSpace(DiskSpace space) {
        reserveBytes.set(space.reserve());
        secondsUntilFull =
                space.timeLeft().map(left -> (double) left.toSeconds()).orElse(Double.POSITIVE_INFINITY);
    }

    /** The metrics that the RPC server records. */
    public RpcMetrics rpc() {
        return rpc;
    }

    private void total(String name, String help, LongSupplier value) {
        // Micrometer holds the object weakly, so the function keeps the supplier.
        FunctionCounter.builder(name, this, metrics -> (double) value.getAsLong())
                .description(help)
                .register(registry);
    }

    /** Registers the gauges of the RPC port's certificate. Call once, and only if the port serves TLS. */
    public void showCertificate(Supplier<CertificateStatus> certificate) {
        gauge(
                "rpc.certificate.not.before.seconds",
                "Unix time from which all certificates of the served TLS chain are valid; absent without TLS",
                () -> (double) certificate.get().notBefore().time().getEpochSecond());
        gauge(
                "rpc.certificate.not.after.seconds",
                "Unix time at which the first certificate of the served TLS chain expires; absent without TLS",
                () -> (double) certificate.get().notAfter().time().getEpochSecond());
        gauge(
                "rpc.certificate.reload.failed",
                "1 while the TLS files cannot be used and the previous certificate is served, else 0; absent without TLS",
                () -> certificate.get().reloadFailed() ? 1 : 0);
    }

    /** Registers the series that counts the findings with a label. */
    public void showFindings(FindingCode code, String label) {
        Gauge.builder("health.findings", () -> findings.count(label))
                .description("The number of findings with this code, as quorate diagnose shows them")
                .tags("code", label, "level", code.level())
                .register(registry);
    }

    private void registerOwnGauges() {
        FindingCode.ofPlatform().forEach(code -> showFindings(code, code.label()));
        Gauge.builder("quorate.build.info", () -> 1)
                .description("Always 1; the labels identify this node's software")
                .tags("version", BuildInfo.CURRENT.version(), "commit", BuildInfo.CURRENT.commit())
                .register(registry);
        gauge(
                "consensus.active.participants",
                "Validators that voted in the last 10 s or three block intervals, or are connected or relayed"
                        + " and not silent",
                participants::get);
        bytes(
                "storage.size.bytes",
                "Size of all files in the directory db: tables, state tree and write-ahead log",
                databaseBytes::get);
        bytes(
                "storage.reserve.bytes",
                "Free space of the disk below which the node refuses transactions",
                reserveBytes::get);
        Gauge.builder("storage.time.to.full", () -> secondsUntilFull)
                .description(
                        "Time until the disk's reserve is reached, at the rate of the last day; +Inf if the disk is not filling, and in a node's first ten minutes")
                .baseUnit("seconds")
                .register(registry);
        gauge("consensus.active.power", "Voting power of the active participants", activePower::get);
        Gauge.builder("clock.offset", () -> clockOffsetSeconds)
                .description("How far this machine's clock is ahead of most validators'")
                .baseUnit("seconds")
                .register(registry);
    }

    private void bindMachine(Path disk) {
        new JvmInfoMetrics().bindTo(registry);
        new JvmMemoryMetrics().bindTo(registry);
        new JvmThreadMetrics().bindTo(registry);
        new ClassLoaderMetrics().bindTo(registry);
        collections.bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
        new FileDescriptorMetrics().bindTo(registry);
        new UptimeMetrics().bindTo(registry);
        Volumes.of(disk).forEach(directory -> new DiskSpaceMetrics(directory.toFile()).bindTo(registry));
    }

    private Timer histogram(String name, String help) {
        return Timer.builder(name)
                .description(help)
                .serviceLevelObjectives(BUCKETS)
                .register(registry);
    }

    private Counter counter(String name, String help) {
        return Counter.builder(name).description(help).register(registry);
    }

    private LabelledCounter labelled(String name, String help, String label) {
        return new LabelledCounter(registry, name, help, List.of(label), LABEL_CAP);
    }

    /** The registry, for metrics that are more than a {@link #gauge}. */
    public MeterRegistry registry() {
        return registry;
    }

    /**
     * Registers a gauge.
     *
     * @param name its dots become underscores for Prometheus
     * @param value is called at each scrape; it must be thread-safe, and must not block
     */
    public void gauge(String name, String help, DoubleSupplier value) {
        Gauge.builder(name, value::getAsDouble).description(help).register(registry);
    }

    private void bytes(String name, String help, DoubleSupplier value) {
        Gauge.builder(name, value::getAsDouble)
                .description(help)
                .baseUnit("bytes")
                .register(registry);
    }

    private void peers(String direction, DoubleSupplier value) {
        Gauge.builder("network.peers", value::getAsDouble)
                .description("Connected peers; a broken connection counts for up to 20 s")
                .tag("direction", direction)
                .register(registry);
    }

    public String scrape() {
        synchronized (registry) {
            return registry.scrape();
        }
    }

    /** Replaces the series of a gauge. A concurrent scrape would find duplicates, and fail. */
    private void replace(MultiGauge gauge, List<MultiGauge.Row<?>> rows) {
        synchronized (registry) {
            gauge.register(rows, true);
        }
    }

    /** Records the latency of an fsync. */
    public void synced(Duration duration) {
        storageSync.record(duration);
    }

    /** A validator is in the set: its counters start at zero. */
    public void validatorKnown(String validator) {
        votesMissing.add(0, validator);
        skippedViews.add(0, validator);
        invalidProposals.add(0, validator);
    }

    /** Number and total voting power of the validators whose votes reach this node. */
    public void activeParticipants(int count, long power) {
        participants.set(count);
        activePower.set(power);
    }

    /** Bytes were sent to peers ({@code out}) or received from them ({@code in}). */
    public void networkBytes(String direction, String message, long count) {
        networkBytes.add((double) count, direction, message);
    }

    /** Peers sent votes, certificates or evidence that this node had already. */
    public void gossipDuplicates(long count) {
        gossipDuplicates.increment((double) count);
    }

    /** A peer committed a fault, which may have caused its ban. */
    public void peerFault(PeerFault fault, boolean banned) {
        faults.add(1, fault.label());
        if (banned) {
            bans.add(1, fault.label());
        }
    }

    private static String[] faultLabels() {
        return Arrays.stream(PeerFault.values()).map(PeerFault::label).toArray(String[]::new);
    }

    /** Messages of peers were dropped because a queue was full. */
    public void messagesDropped(String queue, long count) {
        dropped.add((double) count, queue);
    }

    /** Scopes of a branch of the tree of limits were refused, paused or evicted. */
    void limitExceeded(Resource resource, Level branch, long times) {
        limitsExceeded.add((double) times, resource.label(), branch.label());
    }

    public void signaturesVerified(String scheme, long count) {
        verifications.add((double) count, scheme);
    }

    /** Whether this node signs votes. A node that is not a validator has no such metric. */
    public void signing(NodeSigning state) {
        String reason = state == NodeSigning.SIGNING ? "" : state.name().toLowerCase(Locale.ROOT);
        replace(
                signing,
                state == NodeSigning.NO_VALIDATOR
                        ? List.of()
                        : List.of(MultiGauge.Row.of(Tags.of("reason", reason), state == NodeSigning.SIGNING ? 1 : 0)));
    }

    /** This node is meant to vote, but uses no key of the validator set. */
    void notSigning(String reason) {
        replace(signing, List.of(MultiGauge.Row.of(Tags.of("reason", reason), 0)));
    }

    /** The node's latest judgement of its health. */
    public void findings(Findings latest) {
        findings = latest;
    }

    /** The accounts with stake, by name. */
    void stakes(Map<String, ValidatorAccount> accounts) {
        List<MultiGauge.Row<?>> stakeRows = new ArrayList<>();
        List<MultiGauge.Row<?>> statusRows = new ArrayList<>();
        accounts.forEach((name, account) -> {
            Tags validator = Tags.of("validator", name);
            stakeRows.add(MultiGauge.Row.of(validator, account.stake().units()));
            statusRows.add(
                    MultiGauge.Row.of(validator.and("status", account.status().label()), 1));
        });
        replace(stakes, stakeRows);
        replace(statuses, statusRows);
    }

    /** How far this machine's clock is ahead of most validators'. */
    public void clockOffset(Duration ahead) {
        clockOffsetSeconds = seconds(ahead);
    }

    /** How far the clocks of other validators are ahead of most, by name. */
    public void validatorClocks(Map<String, Duration> ahead) {
        replace(validatorClocks, rows(ahead));
    }

    /** For how long each validator has not voted while others did, by name. */
    public void silence(Map<String, Duration> times) {
        replace(silence, rows(times));
    }

    /** What is left of everything that runs out. */
    public void headroom(List<Headroom> all) {
        List<MultiGauge.Row<?>> ratios = new ArrayList<>();
        List<MultiGauge.Row<?>> levels = new ArrayList<>();
        for (Headroom one : all) {
            Tags resource = Tags.of("resource", one.resource());
            ratios.add(MultiGauge.Row.of(resource, one.ratio()));
            levels.add(MultiGauge.Row.of(resource, one.level().number()));
        }
        replace(headroomRatio, ratios);
        replace(headroomLevel, levels);
    }

    /** The scheduled upgrade. Without one, its metrics have no series. */
    public void upgrade(Optional<Upgrade> scheduled) {
        List<MultiGauge.Row<?>> time = new ArrayList<>();
        List<MultiGauge.Row<?>> ready = new ArrayList<>();
        scheduled.ifPresent(upgrade -> {
            time.add(MultiGauge.Row.of(Tags.of("name", upgrade.name()), upgrade.timeMillis() / 1e3));
            upgrade.ready()
                    .missing()
                    .forEach(voter -> ready.add(MultiGauge.Row.of(Tags.of("member", voter.member()), 0)));
            upgrade.ready()
                    .given()
                    .forEach(voter -> ready.add(MultiGauge.Row.of(Tags.of("member", voter.member()), 1)));
        });
        replace(upgradeTime, time);
        replace(upgradeReady, ready.subList(0, Math.min(ready.size(), LABEL_CAP)));
    }

    private static List<MultiGauge.Row<?>> rows(Map<String, Duration> byValidator) {
        List<MultiGauge.Row<?>> rows = new ArrayList<>();
        byValidator.entrySet().stream()
                .limit(LABEL_CAP)
                .forEach(entry ->
                        rows.add(MultiGauge.Row.of(Tags.of("validator", entry.getKey()), seconds(entry.getValue()))));
        return rows;
    }

    private static double seconds(Duration time) {
        return time.getSeconds() + time.getNano() / 1e9;
    }

    @Override
    public void close() {
        collections.close();
        registry.close();
    }
}
