package io.quorate.node.health;

import io.quorate.node.health.DiskHealth.Stall;
import io.quorate.storage.blocks.PendingWrite.Write;
import io.quorate.storage.rocks.DatabaseDamage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Detects a stalled disk. It counts samples and reads no clock, so a pause of the whole process or machine is not
 * blamed on the disk. One thread samples, and must never wait for the disk; any thread may read.
 */
public final class DiskMonitor {
    /** The time between two calls of {@link #sample}. */
    public static final Duration INTERVAL = Duration.ofSeconds(1);

    /** Below {@link Progress#stallTimeout}, so that the chain is not blamed for the disk. */
    private static final Duration STALL_THRESHOLD = Duration.ofSeconds(5);

    /** How long a stall is reported after its end. */
    private static final Duration RETENTION = Duration.ofMinutes(10);

    private final Supplier<Optional<Write>> pending;
    private final Supplier<List<DatabaseDamage>> damage;
    private Optional<Write> last = Optional.empty();
    private Duration waited = Duration.ZERO;
    private volatile Optional<Stall> stall = Optional.empty();

    /** Both sources must return at once. */
    public DiskMonitor(Supplier<Optional<Write>> pending, Supplier<List<DatabaseDamage>> damage) {
        this.pending = pending;
        this.damage = damage;
    }

    public DiskHealth health() {
        return new DiskHealth(stall, damage.get());
    }

    /** Samples the pending write. */
    public DiskHealth sample() {
        Optional<Write> write = pending.get();
        waited = write.isPresent() && write.equals(last) ? waited.plus(INTERVAL) : Duration.ZERO;
        last = write;
        if (waited.compareTo(STALL_THRESHOLD) >= 0) {
            stall = Optional.of(new Stall(write.orElseThrow().target(), waited, Optional.empty()));
        } else {
            stall = stall.flatMap(DiskMonitor::aged);
        }
        return health();
    }

    private static Optional<Stall> aged(Stall past) {
        return Optional.of(past.endedAgo().map(INTERVAL::plus).orElse(Duration.ZERO))
                .filter(ago -> ago.compareTo(RETENTION) < 0)
                .map(ago -> new Stall(past.target(), past.duration(), Optional.of(ago)));
    }
}
