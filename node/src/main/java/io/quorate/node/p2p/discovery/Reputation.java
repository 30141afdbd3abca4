package io.quorate.node.p2p.discovery;

import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Counts peers' faults and bans peers (network.md, Defence). A fault raises the peer's penalty score, which halves
 * every ten minutes. At {@link #BAN_THRESHOLD} the peer is banned, each time for twice as long. Remembers a limited
 * number of peers, and first forgets the one whose last fault or ban is oldest, unless the operator has banned it.
 * Thread-safe.
 */
public final class Reputation {
    static final int BAN_THRESHOLD = 100;
    static final int MAX_PEERS = 4_096;
    /** Maximum remaining time of a ban that is restored: the longest ban an operator may impose. */
    private static final Duration MAX_RESTORED = Duration.ofDays(30);

    private static final int MAX_DOUBLINGS = 30;
    private static final double HALF_LIFE_MS = Duration.ofMinutes(10).toMillis();

    /**
     * The part of a peer's reputation that is stored on disk. The penalty score is not stored, because it decays within the
     * hour.
     *
     * @param untilMillis end of the ban by the wall clock; may have passed
     * @param times number of bans for faults; each makes the next ban longer
     */
    record Ban(PeerId peer, long untilMillis, int times, boolean byOperator) {}

    private static final class Standing {
        private double penaltyScore;
        private long updatedAt;
        private int bans;
        private boolean byOperator;
        private long bannedUntil = Long.MIN_VALUE;
    }

    private final Clock clock;
    private final Duration first;
    private final Duration longest;
    private final Map<PeerId, Standing> standings = new LinkedHashMap<>();
    private final Map<PeerFault, Long> bans = new EnumMap<>(PeerFault.class);
    private long changes;

    /**
     * Creates a record without faults.
     *
     * @param first duration of a peer's first ban; each further one is twice as long
     * @param longest maximum duration of a ban for faults
     */
    public Reputation(Clock clock, Duration first, Duration longest) {
        this.clock = clock;
        this.first = first;
        this.longest = longest;
    }

    private static int penaltyScore(PeerFault peerFault) {
        return switch (peerFault) {
            case MALFORMED, INVALID_SIGNATURE, INVALID_CERTIFICATE, WRONG_LEADER, FLOOD, REPLAY ->
                60; // twice within seven minutes
            case INVALID_BLOCK, INVALID_EVIDENCE, WRONG_CHAIN -> BAN_THRESHOLD;
            case UNREQUESTED -> 10;
        };
    }

    /**
     * Counts a fault.
     *
     * @return the duration of the ban, if this fault caused one
     */
    public synchronized Optional<Duration> penalize(PeerId peer, PeerFault peerFault) {
        long now = clock.millis();
        Standing standing = standing(peer, now);
        if (now < standing.bannedUntil) {
            return Optional.empty();
        }
        standing.penaltyScore = decayedScore(standing, now) + penaltyScore(peerFault);
        standing.updatedAt = now;
        if (standing.penaltyScore < BAN_THRESHOLD) {
            return Optional.empty();
        }
        long doubled = first.toMillis() << Math.min(standing.bans, MAX_DOUBLINGS);
        long length = doubled >>> Math.min(standing.bans, MAX_DOUBLINGS) == first.toMillis()
                ? Math.min(longest.toMillis(), doubled)
                : longest.toMillis();
        standing.bans++;
        standing.byOperator = false;
        standing.penaltyScore = 0;
        standing.bannedUntil = now + length;
        bans.merge(peerFault, 1L, Long::sum);
        changes++;
        return Optional.of(Duration.ofMillis(length));
    }

    private static double decayedScore(Standing standing, long now) {
        return standing.penaltyScore * Math.pow(0.5, (now - standing.updatedAt) / HALF_LIFE_MS);
    }

    /** A peer's current penalty score, rounded. */
    public synchronized int penaltyScore(PeerId peer) {
        Standing standing = standings.get(peer);
        return standing == null ? 0 : (int) Math.round(decayedScore(standing, clock.millis()));
    }

    /** Bans a peer from now on for this time, at the operator's request. */
    public synchronized void ban(PeerId peer, Duration time) {
        long now = clock.millis();
        Standing standing = standing(peer, now);
        standing.bannedUntil = now + time.toMillis();
        standing.byOperator = true;
        changes++;
    }

    /** The bans to store on disk, including past bans for faults. */
    synchronized List<Ban> kept() {
        long now = clock.millis();
        List<Ban> kept = new ArrayList<>();
        standings.forEach((peer, standing) -> {
            if (standing.bans > 0 || now < standing.bannedUntil) {
                kept.add(new Ban(peer, standing.bannedUntil, standing.bans, standing.byOperator));
            }
        });
        return kept;
    }

    /** Restores the bans stored before a restart. */
    synchronized void restore(List<Ban> kept) {
        long now = clock.millis();
        for (Ban ban : kept) {
            Standing standing = standing(ban.peer(), now);
            // If the clock was wrong before, the ban must still end.
            standing.bannedUntil = Math.min(ban.untilMillis(), now + MAX_RESTORED.toMillis());
            standing.byOperator = ban.byOperator();
            standing.bans = ban.times();
        }
    }

    /** A counter that grows with each ban. */
    synchronized long changes() {
        return changes;
    }

    /** The remaining time of a peer's ban; empty if the peer is not banned. */
    public synchronized Optional<Duration> banned(PeerId peer) {
        Standing standing = standings.get(peer);
        long remainingMillis = standing == null ? 0 : standing.bannedUntil - clock.millis();
        return standing != null && standing.bannedUntil > Long.MIN_VALUE && remainingMillis > 0
                ? Optional.of(Duration.ofMillis(remainingMillis))
                : Optional.empty();
    }

    /** Number of bans so far, by the fault that caused them. */
    public synchronized Map<PeerFault, Long> bans() {
        return Map.copyOf(bans);
    }

    private Standing standing(PeerId peer, long now) {
        Standing standing = standings.remove(peer);
        if (standing == null) {
            standing = new Standing();
            standing.updatedAt = now;
        }
        if (standings.size() >= MAX_PEERS) {
            // Peer ids cost nothing, so their faults must not evict a ban of the operator.
            standings.remove(standings.entrySet().stream()
                    .filter(one -> !one.getValue().byOperator || one.getValue().bannedUntil <= now)
                    .findFirst()
                    .orElse(standings.entrySet().iterator().next())
                    .getKey());
        }
        standings.put(peer, standing); // moves the peer to the end; queries do not do this
        return standing;
    }
}
