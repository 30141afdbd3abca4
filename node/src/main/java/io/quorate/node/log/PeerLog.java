package io.quorate.node.log;

import io.quorate.network.memory.BoundedMap;
import io.quorate.network.p2p.FailedConnection;
import io.quorate.network.p2p.FaultReport;
import io.quorate.network.p2p.PeerInfo;
import io.quorate.protocol.gossip.Reputation.Sanction;
import io.quorate.protocol.limits.Offenders.Offender;
import io.quorate.protocol.types.PeerId;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Logs what happens to connections (monitor.md, Logs). Anybody can cause such events, so the lines are rate-limited.
 * Thread-safe.
 */
public final class PeerLog {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.peers");

    private static final int MAX_MEMBERS = 1_024;

    private final RefusalLog refusals;
    private final LogRateLimit untrustedConnections;
    private final LogRateLimit bans;
    private final LogRateLimit memberFaults;
    /** Each member has a limit of its own, so that one that keeps reconnecting hides no other's lines. */
    private final Map<String, LogRateLimit> memberConnections = BoundedMap.fifo(MAX_MEMBERS);

    private final LongSupplier nanoClock;
    private Set<String> throttled = Set.of();

    public PeerLog(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        this.refusals = new RefusalLog(nanoClock);
        this.untrustedConnections = new LogRateLimit("peers connected or disconnected", nanoClock);
        this.bans = new LogRateLimit("peers were banned", nanoClock);
        this.memberFaults = new LogRateLimit("faults of members' nodes", nanoClock);
    }

    /**
     * A peer is connected.
     *
     * @param member the member that the peer proved to belong to
     */
    public void connected(PeerId peer, PeerInfo info, Optional<String> member) {
        LOG.atLevel(level(peer, info, member))
                .log(
                        "connected to {} {} ({})",
                        name(peer, info, member),
                        info.address(),
                        info.inbound() ? "it dialled" : "dialled");
    }

    /**
     * A peer is disconnected.
     *
     * @param member the member that the peer proved to belong to
     */
    public void disconnected(PeerId peer, PeerInfo info, Optional<String> member) {
        LOG.atLevel(level(peer, info, member)).log("disconnected from {} {}", name(peer, info, member), info.address());
    }

    private synchronized Level level(PeerId peer, PeerInfo info, Optional<String> member) {
        LogRateLimit limit = member.or(() -> Optional.of(peer.shortText()).filter(any -> info.reserved()))
                .map(name -> memberConnections.computeIfAbsent(
                        name, first -> new LogRateLimit("nodes of " + name + " connected or disconnected", nanoClock)))
                .orElse(untrustedConnections);
        return limit.shouldWarn() ? Level.INFO : Level.DEBUG;
    }

    /** A peer chooses its own name, so the line also has its member's if that differs. */
    private static String name(PeerId peer, PeerInfo info, Optional<String> member) {
        String name = info.name().isEmpty() ? peer.shortText() : info.name();
        return member.filter(proven -> !proven.equals(name))
                .map(proven -> name + " (a node of " + proven + ")")
                .orElse(name);
    }

    public void refused(FailedConnection connection) {
        LOG.atLevel(refusals.shouldWarn(connection) ? Level.WARN : Level.DEBUG)
                .log("failed connection with {}: {}", connection.address(), connection.reason());
    }

    /** A peer committed a fault. */
    public void faulted(FaultReport report) {
        String peer = report.peer().text()
                + report.member().map(name -> " of member " + name).orElse("");
        if (report.sanction() instanceof Sanction.Ban ban) {
            LOG.atLevel(bans.shouldWarn() ? Level.WARN : Level.DEBUG)
                    .log("banned {} for {} s: {} ({})", peer, ban.time().toSeconds(), report.fault(), report.reason());
        } else if (report.sanction() instanceof Sanction.Disconnect) {
            LOG.atLevel(memberFaults.shouldWarn() ? Level.WARN : Level.DEBUG)
                    .log("closed the connection to {} after a fault: {} ({})", peer, report.fault(), report.reason());
        } else {
            LOG.debug("fault of {}: {} ({})", peer, report.fault(), report.reason());
        }
    }

    /** Logs each member that has begun to exceed its share. Call about once a second. */
    public synchronized void throttled(List<Offender> offenders) {
        Set<String> before = throttled;
        throttled = new HashSet<>();
        for (Offender offender : offenders) {
            if (!offender.exceeded().isEmpty()
                    && throttled.add(offender.member())
                    && !before.contains(offender.member())) {
                LOG.warn(
                        "{} exceeds its share of {}: see quorate diagnose",
                        offender.member(),
                        String.join(", ", offender.exceeded()));
            }
        }
    }

    /** Logs how many events were suppressed. Call about once a second. */
    public synchronized void summarize() {
        memberConnections.values().forEach(limit -> limit.suppressed().ifPresent(LOG::warn));
        refusals.suppressed().ifPresent(LOG::warn);
        untrustedConnections.suppressed().ifPresent(LOG::info);
        bans.suppressed().ifPresent(LOG::warn);
        memberFaults.suppressed().ifPresent(LOG::warn);
    }
}
