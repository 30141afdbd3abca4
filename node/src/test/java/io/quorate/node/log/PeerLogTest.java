package io.quorate.node.log;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import io.quorate.network.LogCapture;
import io.quorate.network.p2p.PeerInfo;
import io.quorate.protocol.types.PeerId;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PeerLogTest {
    private static final PeerId PEER = new PeerId("12D3peer");
    private static final PeerInfo CALLED_CAROL = new PeerInfo(
            PEER,
            "/ip4/192.0.2.1/tcp/1",
            true,
            false,
            "",
            "carol",
            Optional.empty(),
            Duration.ZERO,
            0,
            0,
            0,
            0,
            0,
            false,
            false,
            Optional.empty());

    private final PeerLog log = new PeerLog(() -> 0);

    @Test
    void aMemberThatKeepsReconnectingNeitherFloodsTheLogNorPassesForAnother() {
        try (LogCapture captured = new LogCapture("quorate.peers", Level.INFO)) {
            for (int i = 0; i < 1_000; i++) {
                log.connected(PEER, CALLED_CAROL, Optional.of("mallory"));
            }
            log.connected(PEER, CALLED_CAROL, Optional.of("carol"));

            assertThat(captured.lines())
                    .hasSize(LogRateLimit.MAX_PER_MINUTE + 1)
                    .startsWith("connected to carol (a node of mallory) /ip4/192.0.2.1/tcp/1 (it dialled)")
                    .endsWith("connected to carol /ip4/192.0.2.1/tcp/1 (it dialled)");
        }
    }
}
