package io.quorate.node.health;

import io.quorate.node.health.DiskHealth.Problem;
import io.quorate.node.health.DiskHealth.Stall;
import io.quorate.storage.blocks.PendingWrite.Write;
import io.quorate.storage.rocks.DatabaseDamage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects a stalled disk, and logs stalls and damage. It counts samples and reads no clock, so a pause of the whole process
 * or machine is not blamed on the disk. One thread samples, and must never wait for the disk; any thread may ask.
 */
public final class DiskMonitor {
    /** The time between two calls of {@link #sample}. */
    public static final Duration INTERVAL = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger("quorate.storage");

    /** Less than the {@link StallDetector} waits before it looks for a reason. */
    private static final Duration STALL_THRESHOLD = Duration.ofSeconds(5);

    /** How long a stall is reported after its end. */
    private static final Duration RETENTION = Duration.ofMinutes(10);

    private final Supplier<Optional<Write>> pending;
    private final Supplier<List<DatabaseDamage>> damage;
    private Optional<Write> last = Optional.empty();
    private Duration waited = Duration.ZERO;
    private List<DatabaseDamage> logged = List.of();
    private volatile Optional<Stall> stall = Optional.empty();

    /** Both sources must return at once. */
    public DiskMonitor(Supplier<Optional<Write>> pending, Supplier<List<DatabaseDamage>> damage) {
        this.pending = pending;
        this.damage = damage;
    }

    public DiskHealth health() {
        return new DiskHealth(stall, damage.get());
    }

    /** Looks at the disk, and logs what has changed. */
    public void sample() {
        Optional<Write> write = pending.get();
        waited = write.isPresent() && write.equals(last) ? waited.plus(INTERVAL) : Duration.ZERO;
        last = write;
        if (waited.compareTo(STALL_THRESHOLD) >= 0) {
            Stall current = new Stall(write.orElseThrow().target(), waited, Optional.empty());
            stall = Optional.of(current);
            if (waited.equals(STALL_THRESHOLD)) {
                LOG.warn("{}", withRemedy(current.problem()));
            }
        } else {
            stall = stall.flatMap(DiskMonitor::aged);
        }
        logNewDamage(health());
    }

    private static Optional<Stall> aged(Stall past) {
        if (past.endedAgo().isEmpty()) {
            LOG.warn(
                    "the disk responds again: a write to {} took {} s",
                    past.target(),
                    past.duration().toSeconds());
        }
        return Optional.of(past.endedAgo().map(INTERVAL::plus).orElse(Duration.ZERO))
                .filter(ago -> ago.compareTo(RETENTION) < 0)
                .map(ago -> new Stall(past.target(), past.duration(), Optional.of(ago)));
    }

    private void logNewDamage(DiskHealth health) {
        if (!health.damage().equals(logged)) {
            health.damage().stream()
                    .filter(found -> !logged.contains(found))
                    .forEach(found -> LOG.error("database error: {}", found.detail()));
            health.damageProblem().ifPresent(problem -> LOG.error("{}", withRemedy(problem)));
            logged = health.damage();
        }
    }

    private static String withRemedy(Problem problem) {
        return problem.text() + "; to do: " + problem.remedy();
    }
}
