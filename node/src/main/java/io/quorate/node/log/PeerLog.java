package io.quorate.node.log;

import io.quorate.network.p2p.FailedConnection;
import io.quorate.network.p2p.FaultReport;
import io.quorate.network.p2p.PeerInfo;
import io.quorate.protocol.gossip.Reputation.Sanction;
import io.quorate.protocol.limits.Offenders.Offender;
import io.quorate.protocol.types.PeerId;
import java.util.HashSet;
import java.util.List;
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

    private static final String ADVICE = "--log peers=debug logs each";

    private final RefusalLog refusals;
    private final LogRateLimit untrustedConnections;
    private final LogRateLimit faults;
    /** Each member has a limit of its own, so that one that keeps reconnecting hides no other's lines. */
    private final LogRateLimit memberConnections;

    private Set<String> throttled = Set.of();

    public PeerLog(LongSupplier nanoClock) {
        this.refusals = new RefusalLog(nanoClock);
        this.untrustedConnections = new LogRateLimit(nanoClock);
        this.faults = new LogRateLimit(nanoClock);
        this.memberConnections = new LogRateLimit(nanoClock);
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

    private Level level(PeerId peer, PeerInfo info, Optional<String> member) {
        boolean logged = member.or(() -> Optional.of(peer.shortText()).filter(any -> info.reserved()))
                .map(name -> memberConnections.tryLog("nodes of " + name + " connected or disconnected"))
                .orElseGet(() -> untrustedConnections.tryLog("peers connected or disconnected"));
        return logged ? Level.INFO : Level.DEBUG;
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
            LOG.atLevel(faults.tryLog("peers were banned") ? Level.WARN : Level.DEBUG)
                    .log("banned {} for {} s: {} ({})", peer, ban.time().toSeconds(), report.fault(), report.reason());
        } else if (report.sanction() instanceof Sanction.Disconnect) {
            LOG.atLevel(faults.tryLog("faults of members' nodes") ? Level.WARN : Level.DEBUG)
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
    public void summarize() {
        memberConnections.summarize(ADVICE, LOG::warn);
        refusals.summarize(ADVICE, LOG::warn);
        untrustedConnections.summarize(ADVICE, LOG::info);
        faults.summarize(ADVICE, LOG::warn);
    }
}
