package io.quorate.network.p2p;

import java.time.Duration;
import java.util.Optional;

/** Remembers the signs that a second process runs with the keys of a peer, or with those of this node. Thread-safe. */
final class CloneWatch {
    private final long redial;
    private volatile Optional<Rival> rival = Optional.empty();
    private volatile Optional<Long> cloneReportedNanos = Optional.empty();

    /** When another process with the same node key was first and last refused. */
    private record Rival(long firstNanos, long lastNanos) {}

    CloneWatch(Duration redial) {
        this.redial = redial.toNanos();
    }

    void onRivalRefused() {
        long now = System.nanoTime();
        rival = Optional.of(new Rival(rival.map(Rival::firstNanos).orElse(now), now));
    }

    void onNotice(long nanos) {
        cloneReportedNanos = Optional.of(nanos);
    }

    /** Whether the peer has lately told this node of a clone. One that goes on dialling renews the notice. */
    boolean reportsClone() {
        return cloneReportedNanos
                .filter(time -> System.nanoTime() - time < redial)
                .isPresent();
    }

    /**
     * Whether a second process runs with this node key. After a restart, the new process is a rival too, but the old one
     * then sends nothing more.
     */
    boolean isCloned(long lastReadNanos) {
        return rival.filter(
                        seen -> lastReadNanos - seen.firstNanos() > 0 && System.nanoTime() - seen.lastNanos() < redial)
                .isPresent();
    }
}
