package io.quorate.protocol.gossip;

import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Decides what a fault costs a peer, and keeps the bans (network.md, Defence).
 *
 * <p>A member's node only loses its connection. If nodes banned validators by themselves, one bug that makes an honest
 * validator look faulty would halt the chain for as long as the bans last. Any other peer gets a penalty score, which
 * halves every ten minutes. At {@link #BAN_THRESHOLD} the peer is banned, each time for twice as long.
 *
 * <p>The operator's bans are kept apart, because they may name a member and are the only ones that are stored. Each of
 * the two tables holds {@link #MAX_PEERS} entries, and then forgets the one with the oldest fault or ban. Thread-safe.
 */
public final class Reputation {
    /** The maximum number of peers with a penalty score, and of the operator's bans. */
    public static final int MAX_PEERS = 4_096;

    static final int BAN_THRESHOLD = 100;

    /** The longest ban that an operator may impose. */
    private static final Duration MAX_RESTORED = Duration.ofDays(30);

    private static final double HALF_LIFE_MILLIS = Duration.ofMinutes(10).toMillis();

    /** What a fault costs its peer. */
    public sealed interface Sanction {
        /** The penalty score has risen, or the peer is banned already. */
        record None() implements Sanction {}

        /** The connection is closed, and the peer may connect again at once. */
        record Disconnect() implements Sanction {}

        /** The connection is closed, and the peer is refused for this time. */
        record Ban(Duration time) implements Sanction {}
    }

    /** A ban by the operator, which ends at a time of the wall clock. */
    public record OperatorBan(BanTarget target, long untilMillis) {}

    private static final class Standing {
        private double score;
        private long scoredAt;
        private Duration lastBan = Duration.ZERO;
        private long bannedUntil;

        double scoreAt(long now) {
            return score * StrictMath.pow(0.5, Math.max(0, now - scoredAt) / HALF_LIFE_MILLIS);
        }
    }

    private final LongSupplier wallMillis;
    private final Duration first;
    private final Duration longest;
    private final Map<PeerId, Standing> standings = new LinkedHashMap<>();

    @SuppressWarnings("HashKeys") // only the operator adds keys
    private final Map<BanTarget, OperatorBan> operatorBans = new LinkedHashMap<>();

    private long changes;

    /**
     * Creates a reputation in which no peer has a fault.
     *
     * @param first duration of a peer's first ban for faults
     * @param longest maximum duration of a ban for faults
     */
    public Reputation(LongSupplier wallMillis, Duration first, Duration longest) {
        this.wallMillis = wallMillis;
        this.first = first;
        this.longest = longest;
    }

    private static int penalty(PeerFault peerFault) {
        return switch (peerFault) {
            case MALFORMED, INVALID_SIGNATURE, INVALID_CERTIFICATE, WRONG_LEADER -> 60; // twice within five minutes
            case INVALID_BLOCK, INVALID_EVIDENCE, WRONG_CHAIN -> BAN_THRESHOLD;
        };
    }

    /**
     * Counts a fault.
     *
     * @param exempt whether the peer is a validator, another node of a member, or reserved
     */
    public synchronized Sanction penalize(PeerId peer, PeerFault peerFault, boolean exempt) {
        if (exempt) {
            return new Sanction.Disconnect();
        }
        long now = wallMillis.getAsLong();
        Standing standing = standings.getOrDefault(peer, new Standing());
        putLast(standings, peer, standing);
        if (now < standing.bannedUntil) {
            return new Sanction.None();
        }
        standing.score = standing.scoreAt(now) + penalty(peerFault);
        standing.scoredAt = now;
        if (standing.score < BAN_THRESHOLD) {
            return new Sanction.None();
        }
        Duration doubled = standing.lastBan.isZero() ? first : standing.lastBan.multipliedBy(2);
        standing.lastBan = doubled.compareTo(longest) < 0 ? doubled : longest;
        standing.score = 0;
        standing.bannedUntil = now + standing.lastBan.toMillis();
        return new Sanction.Ban(standing.lastBan);
    }

    private static <K, V> void putLast(Map<K, V> table, K key, V value) {
        table.remove(key);
        table.put(key, value);
        if (table.size() > MAX_PEERS) {
            table.remove(table.keySet().iterator().next());
        }
    }

    /** Returns a peer's current penalty score, rounded. */
    public synchronized int penaltyScore(PeerId peer) {
        Standing standing = standings.get(peer);
        return standing == null ? 0 : (int) Math.round(standing.scoreAt(wallMillis.getAsLong()));
    }

    /** Bans a member or a peer for this time at the operator's request. That replaces any earlier ban. */
    public synchronized void ban(BanTarget target, Duration time) {
        unban(target);
        putLast(operatorBans, target, new OperatorBan(target, wallMillis.getAsLong() + time.toMillis()));
        changes++;
    }

    /** Lifts the operator's ban, and a peer's ban for faults. Returns whether either was in force. */
    public synchronized boolean unban(BanTarget target) {
        boolean wasBanned = bannedByOperator(target).isPresent();
        if (target instanceof BanTarget.Peer peer) {
            wasBanned = banned(peer.id(), false).isPresent();
            standings.remove(peer.id());
        }
        if (operatorBans.remove(target) != null) {
            changes++;
        }
        return wasBanned;
    }

    /** Returns the remaining time of the operator's ban, or nothing if there is none. */
    public synchronized Optional<Duration> bannedByOperator(BanTarget target) {
        OperatorBan ban = operatorBans.get(target);
        return ban == null ? Optional.empty() : timeUntil(ban.untilMillis());
    }

    /**
     * Returns the remaining time of the ban of a peer id, or nothing if there is none. Its member may still be banned.
     *
     * @param exempt as in {@link #penalize}. A ban for faults ends when its peer becomes a member
     */
    public synchronized Optional<Duration> banned(PeerId peer, boolean exempt) {
        OperatorBan byOperator = operatorBans.get(new BanTarget.Peer(peer));
        Standing standing = standings.get(peer);
        long until = Math.max(
                byOperator == null ? 0 : byOperator.untilMillis(),
                standing == null || exempt ? 0 : standing.bannedUntil);
        return timeUntil(until);
    }

    private Optional<Duration> timeUntil(long until) {
        long left = until - wallMillis.getAsLong();
        return left > 0 ? Optional.of(Duration.ofMillis(left)) : Optional.empty();
    }

    /** Returns the operator's bans that have not ended. */
    public synchronized List<OperatorBan> operatorBans() {
        long now = wallMillis.getAsLong();
        return operatorBans.values().stream()
                .filter(ban -> now < ban.untilMillis())
                .toList();
    }

    /** Restores the operator's bans after a restart. */
    public synchronized void restore(List<OperatorBan> stored) {
        // The stored time may come from a clock that was far ahead. It is capped, so that the ban still ends.
        long latest = wallMillis.getAsLong() + MAX_RESTORED.toMillis();
        for (OperatorBan ban : stored) {
            putLast(operatorBans, ban.target(), new OperatorBan(ban.target(), Math.min(ban.untilMillis(), latest)));
        }
    }

    /**
     * Returns a counter that grows with each change of the operator's bans, so that the caller knows when to store
     * them.
     */
    public synchronized long changes() {
        return changes;
    }
}
