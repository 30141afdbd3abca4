package io.quorate.node.log;

import io.quorate.node.p2p.FailedConnection;
import io.quorate.node.p2p.PeerInfo;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import java.time.Duration;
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

    public PeerLog(LongSupplier nanoClock) {
        this.refusals = new RefusalLog(nanoClock);
        this.untrustedConnections = new LogRateLimit("peers connected or disconnected", nanoClock);
        this.bans = new LogRateLimit("peers were banned", nanoClock);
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

    public void banned(PeerId peer, PeerFault peerFault, String reason, Duration time) {
        LOG.atLevel(bans.shouldWarn() ? Level.WARN : Level.DEBUG)
                .log("banned {} for {} s: {} ({})", peer.text(), time.toSeconds(), peerFault, reason);
    }

    /** Logs how many events were suppressed. Call about once a second. */
    public void summarize() {
        refusals.suppressed().ifPresent(LOG::warn);
        untrustedConnections.suppressed().ifPresent(LOG::info);
        bans.suppressed().ifPresent(LOG::warn);
    }
}
