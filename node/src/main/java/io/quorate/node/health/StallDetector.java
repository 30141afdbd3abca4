package io.quorate.node.health;

import io.quorate.protocol.replica.ReplicaSnapshot;
import io.quorate.protocol.sync.SyncStatus;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks periodically whether the chain makes progress. If not, logs the reason and reports it for {@code /health}. A
 * node that is catching up counts as healthy; {@code /ready} tells whether it is done. Blocks that it catches up on are
 * no progress of the chain, which may have halted: the time of the newest one decides.
 */
public final class StallDetector {
    /** What stands between the reason of a node that is left behind and its advice. */
    public static final String ADVICE = "; to do: ";

    private static final Logger LOG = LoggerFactory.getLogger("quorate.consensus");
    private static final Duration LIMIT = Duration.ofSeconds(10);
    /** An idle chain has a block in each interval, and a view may fail. */
    private static final int LIMIT_INTERVALS = 3;

    private static final long WARN_INTERVAL_NANOS = 10_000_000_000L;

    private final ValidatorNames names;
    private final long limitNanos;
    private final LongSupplier nanoClock;
    private final LongSupplier chainClock;
    private final Supplier<DiskHealth> disk;
    private long height = -1;
    private boolean started;
    /** When the height was last seen to change. */
    private long movedNanos;
    /** When the newest final block was made, by the monotonic clock. */
    private long madeNanos;

    /** When the peers were last seen not to be ahead. */
    private long levelNanos;

    private long warnedNanos;
    private volatile Optional<String> reason = Optional.of("it has just started");
    private volatile SyncStatus sync = new SyncStatus.Following();
    private volatile Progress progress = Progress.STARTING;

    /**
     * Creates a detector for a node that has just started.
     *
     * @param blockInterval how long a leader without transactions waits before it proposes
     * @param nanoClock a monotonic clock
     * @param chainClock the time of a block that would be made now, in milliseconds since 1970
     */
    public StallDetector(
            ValidatorNames names,
            Duration blockInterval,
            LongSupplier nanoClock,
            LongSupplier chainClock,
            Supplier<DiskHealth> disk) {
        this.disk = disk;
        this.names = names;
        this.limitNanos = limitNanos(blockInterval);
        this.nanoClock = nanoClock;
        this.chainClock = chainClock;
        this.movedNanos = nanoClock.getAsLong();
        this.madeNanos = movedNanos;
        this.levelNanos = movedNanos;
        this.warnedNanos = movedNanos;
    }

    /** The time without a final block after which a chain counts as halted. */
    static long limitNanos(Duration blockInterval) {
        return Math.max(
                LIMIT.toNanos(), blockInterval.multipliedBy(LIMIT_INTERVALS).toNanos());
    }

    /** Snapshot sync has a new status. Only that can say that the node is left behind. */
    public void onSyncStatus(SyncStatus status) {
        sync = status;
    }

    /** Why the node does not follow the chain; empty if it does. */
    public Optional<String> reason() {
        return reason;
    }

    /** The result of the last check. */
    public Progress progress() {
        return progress;
    }

    /** Whether new blocks become final. Unlike {@link #reason}, this is false while the node catches up on old ones. */
    public boolean isFinalizing() {
        return progress == Progress.FINALIZING;
    }

    /** Whether a node that follows a live chain would have a newer final block than this one by now. Thread-safe. */
    public synchronized boolean isOutdated(BlockHeader newest) {
        long ageMillis = chainClock.getAsLong() - newest.time().millis();
        // The monotonic clock decides if block time is ahead of this machine's.
        return TimeUnit.MILLISECONDS.toNanos(ageMillis) > limitNanos
                || (newest.height().number() == height && nanoClock.getAsLong() - movedNanos > limitNanos);
    }

    /** Checks for progress: once a second, and before each answer about health, which must not be stale. Thread-safe. */
    public synchronized void check(ReplicaSnapshot snapshot, List<PeerSummary> peers) {
        long now = nanoClock.getAsLong();
        Optional<DiskHealth.Stall> stall = disk.get().currentStall();
        if (stall.isPresent()) {
            // The replica asks nobody for blocks meanwhile, so this time says nothing about its peers.
            levelNanos = now;
            reason = Optional.of(stall.get().problem().text());
            progress = Progress.DISK_STALLED;
            return;
        }
        long current = snapshot.head().height().number();
        if (current > height) {
            started = height >= 0;
            height = current;
            movedNanos = now;
            long age = chainClock.getAsLong() - snapshot.head().time().millis();
            madeNanos = started ? now - TimeUnit.MILLISECONDS.toNanos(Math.max(0, age)) : now;
        }
        boolean moves = now - movedNanos <= limitNanos;
        boolean finalizing = started && now - madeNanos <= limitNanos;
        Optional<Long> ahead = heightAhead(peers);
        levelNanos = ahead.isEmpty() ? now : levelNanos;
        Optional<String> leftBehind = LeftBehindText.of(sync, height).filter(text -> !finalizing);
        if (leftBehind.isPresent()) {
            warn(Progress.LEFT_BEHIND, leftBehind.get(), now);
        } else if (finalizing || (started && moves && snapshot.syncTarget().isPresent())) {
            reason = Optional.empty();
            progress = finalizing ? Progress.FINALIZING : Progress.CATCHING_UP;
        } else if (ahead.isPresent() && (moves || now - levelNanos <= limitNanos)) {
            reason = Optional.of("this node is behind its peers, which say that they are at height " + ahead.get());
            progress = Progress.BEHIND;
        } else if (started || !moves) {
            String why = ahead.map(this::notServed)
                    .orElseGet(() -> explain(snapshot, peers, secondsWithoutBlock(snapshot, now)));
            warn(ahead.isPresent() ? Progress.BEHIND : Progress.STALLED, why, now);
        }
    }

    private void warn(Progress found, String why, long now) {
        reason = Optional.of(why);
        progress = found;
        if (now - warnedNanos > WARN_INTERVAL_NANOS) {
            warnedNanos = now;
            LOG.warn("{}", why);
        }
    }

    /**
     * The height that most peers claim to have reached, if this node is behind it. Strangers count only for a node without
     * blocks and without a known validator: it may know none of today's keys, and has nothing to lose.
     */
    private Optional<Long> heightAhead(List<PeerSummary> peers) {
        boolean known =
                height > 0 || peers.stream().anyMatch(peer -> peer.validator().isPresent());
        List<Long> claims = peers.stream()
                .filter(peer -> !peer.isSilent() && (!known || peer.validator().isPresent()))
                // A validator may have several connections, and has one voice.
                .collect(Collectors.toMap(
                        peer -> peer.validator().orElseGet(peer.id()::text), PeerSummary::finalizedHeight, Math::min))
                .values()
                .stream()
                .sorted()
                .toList();
        return claims.stream().skip((claims.size() - 1) / 2).findFirst().filter(claim -> claim > height + 1);
    }

    /** The time before this process started counts too, except for genesis, which may be much older than its chain. */
    private long secondsWithoutBlock(ReplicaSnapshot snapshot, long now) {
        long ageMillis = started || height == 0
                ? 0
                : chainClock.getAsLong() - snapshot.head().time().millis();
        return Math.max(TimeUnit.NANOSECONDS.toSeconds(now - madeNanos), TimeUnit.MILLISECONDS.toSeconds(ageMillis));
    }

    private String notServed(long ahead) {
        return "this node is behind its peers, which say that they are at height " + ahead + ", but block "
                + (height + 1) + " has not arrived";
    }

    private String explain(ReplicaSnapshot snapshot, List<PeerSummary> peers, long seconds) {
        TreeSet<String> connected = new TreeSet<>();
        TreeSet<String> heard = new TreeSet<>();
        peers.forEach(peer -> peer.validator().ifPresent(connected::add));
        peers.stream()
                .filter(peer -> !peer.isSilent())
                .forEach(peer -> peer.validator().ifPresent(heard::add));
        List<String> absent = new ArrayList<>();
        List<String> silent = new ArrayList<>();
        ValidatorSet set = snapshot.epoch().set();
        for (ValidatorIndex index : set.indexes()) {
            boolean self = snapshot.self().filter(index::equals).isPresent();
            String name = names.of(set.get(index).key());
            if (!self && !heard.contains(name)) {
                (connected.contains(name) ? silent : absent).add(name);
            }
        }
        return "no block became final for " + seconds + " s at height " + height + ": view " + snapshot.round()
                + " waits for "
                + WaitingText.of(
                        snapshot,
                        NodeSigning.of(snapshot.signing()),
                        index -> names.of(set.get(index).key()))
                + (silent.isEmpty() ? "" : "; connected, but silent: " + String.join(", ", silent))
                + (absent.isEmpty() ? "" : "; not connected: " + String.join(", ", absent))
                + snapshot.syncTarget()
                        .map(target ->
                                "; peers say that they are at height " + target + ", but none sends what is next")
                        .orElse("");
    }
}
