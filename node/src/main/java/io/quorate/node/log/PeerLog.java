package io.quorate.node.log;

import io.quorate.node.limits.Offenders.Offender;
import io.quorate.node.p2p.FailedConnection;
import io.quorate.node.p2p.FaultReport;
import io.quorate.node.p2p.PeerInfo;
import io.quorate.protocol.gossip.Reputation.Sanction;
import io.quorate.protocol.types.PeerId;
import java.util.HashSet;
import java.util.List;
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

    private final RefusalLog refusals;
    private final LogRateLimit untrustedConnections;
    private final LogRateLimit bans;
    private final LogRateLimit memberFaults;
    private Set<String> throttled = Set.of();

    public PeerLog(LongSupplier nanoClock) {
        this.refusals = new RefusalLog(nanoClock);
        this.untrustedConnections = new LogRateLimit("peers connected or disconnected", nanoClock);
        this.bans = new LogRateLimit("peers were banned", nanoClock);
        this.memberFaults = new LogRateLimit("faults of members' nodes", nanoClock);
    }

    /**
     * A peer is connected.
     *
     * @param known whether the peer is reserved or a validator; the connections of all those are logged
     */
    public void connected(PeerId peer, PeerInfo info, boolean known) {
        LOG.atLevel(level(known))
                .log(
                        "connected to {} {} ({})",
                        name(peer, info),
                        info.address(),
                        info.inbound() ? "it dialled" : "dialled");
    }

    /**
     * A peer is disconnected.
     *
     * @param known whether the peer is reserved or a validator; the connections of all those are logged
     */
    public void disconnected(PeerId peer, PeerInfo info, boolean known) {
        LOG.atLevel(level(known)).log("disconnected from {} {}", name(peer, info), info.address());
    }

    private Level level(boolean known) {
        return known || untrustedConnections.shouldWarn() ? Level.INFO : Level.DEBUG;
    }

    private static String name(PeerId peer, PeerInfo info) {
        return info.name().isEmpty() ? peer.shortText() : info.name();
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
                        "{} sends more than its share of {}, and is slowed down: see quorate diagnose",
                        offender.member(),
                        String.join(", ", offender.exceeded()));
            }
        }
    }

    /** Logs how many events were suppressed. Call about once a second. */
    public void summarize() {
        refusals.suppressed().ifPresent(LOG::warn);
        untrustedConnections.suppressed().ifPresent(LOG::info);
        bans.suppressed().ifPresent(LOG::warn);
        memberFaults.suppressed().ifPresent(LOG::warn);
    }
}
