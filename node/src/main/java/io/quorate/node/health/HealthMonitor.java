package io.quorate.node.health;

import io.quorate.chain.staking.ValidatorAccount;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.node.health.ValidatorHealth.Connection;
import io.quorate.protocol.port.VotingKeys;
import io.quorate.protocol.replica.ReplicaSnapshot;
import io.quorate.protocol.sync.SyncStatus;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.ValidatorSet;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Derives {@link NodeHealth} from the replica, the peers, the disk and the validators' activity. Blocks received during
 * catch-up do not show that the chain is live: the timestamp of the latest block decides. Thread-safe.
 */
public final class HealthMonitor {
    private final ValidatorActivity activity;
    private final VotingKeys keys;
    private final Supplier<Optional<SignerProblem>> signerProblem;
    private final Supplier<OwnValidator> ownValidator;
    private final Supplier<Optional<MemberProblem>> memberProblem;
    private final Supplier<DiskHealth> disk;
    private final Supplier<Duration> blockInterval;
    private final LongSupplier nanos;
    private final InstantSource wall;

    private SyncStatus sync = new SyncStatus.Following();
    private Supplier<String> syncProgress = () -> "";
    private volatile Progress progress = Progress.STARTING;
    private volatile Duration clockOffset = Duration.ZERO;
    private volatile Tip tip;
    /** When the peers were last seen not to be ahead. */
    private long caughtUpNanos;

    private Optional<PublicKey> missingKey = Optional.empty();

    /**
     * The latest finalized block.
     *
     * @param advanced whether it arrived after the first check
     * @param seenNanos when a check first saw it
     * @param proposedNanos its timestamp, on the monotonic clock
     */
    private record Tip(long height, boolean advanced, long seenNanos, long proposedNanos) {}

    /**
     * Creates the monitor of a node that has just started.
     *
     * @param ownValidator reads from the state whether this node is meant to vote
     * @param blockInterval returns that of the current epoch
     * @param nanos a monotonic clock
     */
    public HealthMonitor(
            ValidatorActivity activity,
            VotingKeys keys,
            Supplier<Optional<SignerProblem>> signerProblem,
            Supplier<OwnValidator> ownValidator,
            Supplier<Optional<MemberProblem>> memberProblem,
            Supplier<DiskHealth> disk,
            Supplier<Duration> blockInterval,
            LongSupplier nanos,
            InstantSource wall) {
        this.activity = activity;
        this.keys = keys;
        this.signerProblem = signerProblem;
        this.ownValidator = ownValidator;
        this.memberProblem = memberProblem;
        this.disk = disk;
        this.blockInterval = blockInterval;
        this.nanos = nanos;
        this.wall = wall;
        this.caughtUpNanos = nanos.getAsLong();
        this.tip = new Tip(-1, false, caughtUpNanos, caughtUpNanos);
    }

    /** Records the status of snapshot sync, which alone can prove that the node is left behind. */
    public synchronized void onSyncStatus(SyncStatus status, SnapshotProgress fetched) {
        sync = status;
        syncProgress = fetched::suffix;
    }

    /** The progress at the last check. Does not block. */
    public Progress progress() {
        return progress;
    }

    /** Whether a node that follows a live chain would have finalized a later block by now. Does not block. */
    public boolean isOutdated(BlockHeader latest) {
        Tip seen = tip;
        // The monotonic clock decides if block time is ahead of the local clock.
        return ageNanos(latest) > timeoutNanos()
                || (latest.height().number() == seen.height() && nanos.getAsLong() - seen.seenNanos() > timeoutNanos());
    }

    private long timeoutNanos() {
        return Progress.stallTimeout(blockInterval.get()).toNanos();
    }

    private long ageNanos(BlockHeader block) {
        return TimeUnit.MILLISECONDS.toNanos(Math.max(
                0, wall.millis() - clockOffset.toMillis() - block.time().millis()));
    }

    /** Assesses the node now. Call about once a second, and whenever a client asks. May read the state. */
    public synchronized NodeHealth check(ReplicaSnapshot replica, List<PeerSummary> peers) {
        long now = nanos.getAsLong();
        ValidatorSet set = replica.epoch().set();
        DiskHealth diskHealth = disk.get();
        boolean diskStalled = diskHealth.currentStall().isPresent();
        clockOffset = activity.localClockOffset(set);
        if (replica.head().height().number() > tip.height()) {
            boolean advanced = tip.height() >= 0;
            tip = new Tip(
                    replica.head().height().number(), advanced, now, advanced ? now - ageNanos(replica.head()) : now);
        }
        if (isBeforeGenesis(replica.head())) {
            // The stall timeout counts from the beginning of the chain.
            tip = new Tip(0, false, now, now);
        }
        Optional<Long> ahead = heightAhead(peers, tip.height());
        activity.setBehind(ahead.isPresent() || replica.syncTarget().isPresent());
        // A replica that waits for its disk requests no blocks, so its peers are not to blame for that time.
        if (ahead.isEmpty() || diskStalled) {
            caughtUpNanos = now;
        }
        progress = diskStalled ? Progress.DISK_STALLED : classify(replica, ahead.isPresent(), now);
        boolean overdue = progress == Progress.BEHIND
                ? now - tip.seenNanos() > timeoutNanos() && now - caughtUpNanos > timeoutNanos()
                : progress == Progress.STALLED
                        || progress == Progress.LEFT_BEHIND
                        || progress == Progress.UPGRADE_REQUIRED;
        List<ValidatorHealth> validators = activity.assess(set, replica.self(), peers, progress);
        Optional<LeftBehindText.Explanation> leftBehind = progress == Progress.LEFT_BEHIND
                ? LeftBehindText.of(sync, syncProgress.get(), tip.height())
                : Optional.empty();
        Optional<String> reason = switch (progress) {
            case FINALIZING, CATCHING_UP, STOPPED -> Optional.empty();
            case BEFORE_GENESIS ->
                Optional.of(ProgressFindings.beginning(replica.head().time()));
            case STARTING -> Optional.of("it has just started");
            case DISK_STALLED ->
                diskHealth.currentStall().map(stall -> stall.problem().text());
            case LEFT_BEHIND -> leftBehind.map(LeftBehindText.Explanation::reason);
            case UPGRADE_REQUIRED ->
                replica.rules()
                        .unsupported()
                        .map(missing -> "this node has stopped at height " + tip.height() + ": " + missing.message());
            case BEHIND ->
                Optional.of("this node is behind its peers, which report height " + ahead.orElseThrow()
                        + (overdue ? ", but block " + (tip.height() + 1) + " has not arrived" : ""));
            case STALLED -> Optional.of(explainStall(replica, validators, now));
        };
        // Before its rotation to the signer, a validator still votes with its local key.
        Optional<SignerProblem> signer = signerProblem
                .get()
                .filter(any -> keys.in(set).flatMap(keys::local).isEmpty());
        OwnValidator own = ownValidator.get();
        missingKey = signer.isPresent() ? Optional.empty() : findMissingKey(replica, peers, own);
        NodeSigning signing = signer.map(SignerProblem::state)
                .orElse(missingKey.isPresent() ? NodeSigning.WRONG_KEY : NodeSigning.of(replica.signing()));
        // An old state may name an owner key that has been replaced since.
        Optional<MemberProblem> owner = replica.syncTarget().isPresent() ? Optional.empty() : memberProblem.get();
        return new NodeHealth(
                replica,
                peers,
                progress,
                reason,
                leftBehind.map(LeftBehindText.Explanation::remedy),
                overdue,
                signing,
                signer.map(SignerProblem::detail),
                missingKey,
                owner,
                own,
                clockOffset,
                validators,
                diskHealth);
    }

    private Progress classify(ReplicaSnapshot replica, boolean peersAhead, long now) {
        if (!replica.rules().isSupported()) {
            return Progress.UPGRADE_REQUIRED;
        }
        boolean recent = now - tip.seenNanos() <= timeoutNanos();
        if (tip.advanced() && now - tip.proposedNanos() <= timeoutNanos()) {
            return Progress.FINALIZING;
        }
        if (LeftBehindText.of(sync, "", tip.height()).isPresent()) {
            return Progress.LEFT_BEHIND;
        }
        if (tip.advanced() && recent && replica.syncTarget().isPresent()) {
            return Progress.CATCHING_UP;
        }
        if (peersAhead) {
            return Progress.BEHIND;
        }
        if (isBeforeGenesis(replica.head())) {
            return Progress.BEFORE_GENESIS;
        }
        return tip.advanced() || !recent ? Progress.STALLED : Progress.STARTING;
    }

    private boolean isBeforeGenesis(BlockHeader head) {
        return head.height().number() == 0 && head.time().millis() > wall.millis();
    }

    /**
     * The median of the heights that peers report, if this node is behind it. Untrusted peers count only for a node
     * with no blocks and no known validator: it may know none of the current keys, and has nothing to lose.
     */
    private static Optional<Long> heightAhead(List<PeerSummary> peers, long height) {
        boolean known =
                height > 0 || peers.stream().anyMatch(peer -> peer.validator().isPresent());
        List<Long> claims = peers.stream()
                .filter(peer -> !peer.isSilent() && (!known || peer.validator().isPresent()))
                // A validator may have several connections, but counts once.
                .collect(Collectors.toMap(
                        peer -> peer.validator().orElseGet(peer.id()::text), PeerSummary::finalizedHeight, Math::min))
                .values()
                .stream()
                .sorted()
                .toList();
        return claims.stream().skip((claims.size() - 1) / 2).findFirst().filter(claim -> claim > height + 1);
    }

    private String explainStall(ReplicaSnapshot replica, List<ValidatorHealth> validators, long now) {
        // The time before this process started counts too, except after genesis, which may long predate its chain.
        long age =
                Math.max(now - tip.proposedNanos(), tip.advanced() || tip.height() == 0 ? 0 : ageNanos(replica.head()));
        return "no block finalized for " + TimeUnit.NANOSECONDS.toSeconds(age) + " s at height " + tip.height()
                + ": view " + replica.round()
                + " waits for "
                + WaitingText.of(
                        replica,
                        NodeSigning.of(replica.signing()),
                        index -> validators.get(index.number()).name())
                + list("; unresponsive: ", validators, Connection.UNRESPONSIVE)
                + list("; not connected: ", validators, Connection.DISCONNECTED)
                + replica.syncTarget()
                        .map(target -> "; peers report height " + target + ", but none has sent the next block")
                        .orElse("");
    }

    private static String list(String prefix, List<ValidatorHealth> validators, Connection connection) {
        List<String> names = validators.stream()
                .filter(validator -> validator.connection() == connection)
                .map(ValidatorHealth::name)
                .toList();
        return names.isEmpty() ? "" : prefix + String.join(", ", names);
    }

    /**
     * Detects a validator that runs without its key, for example from a backup older than a rotation; its replica acts
     * as a full node. An old state may name an old key, so the node must have caught up first.
     */
    private Optional<PublicKey> findMissingKey(ReplicaSnapshot replica, List<PeerSummary> peers, OwnValidator own) {
        ValidatorSet set = replica.epoch().set();
        if (keys.held().isEmpty()
                || keys.in(set).isPresent()
                || replica.syncTarget().isPresent()) {
            return Optional.empty();
        }
        long highest = peers.stream()
                .filter(peer -> peer.validator().isPresent())
                .mapToLong(PeerSummary::finalizedHeight)
                .max()
                .orElse(0);
        boolean caughtUp =
                missingKey.isPresent() || progress == Progress.FINALIZING || (highest > 0 && highest == tip.height());
        return own.registered()
                .filter(registered -> caughtUp
                        && set.indexOf(registered.current()).isPresent()
                        && !keys.holds(registered.forNextSet()))
                .map(ValidatorAccount.Keys::current);
    }
}
