package io.quorate.simulator.cluster;

import io.quorate.protocol.types.TransactionId;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The liveness check requires that a marker transaction becomes final. A node keeps no transaction across a restart, so
 * the check is sound only if the client submits its marker again, whatever the reason for the restart.
 */
@Tag("simulation")
class ClientsTest {
    private final Cluster cluster = new Cluster(1, 1, 1, 1, 1).startAll();

    @Test
    void markerThatWasSubmittedToAStoppedNodeBecomesFinalAfterItsStart() {
        cluster.runFor(Duration.ofSeconds(1));
        cluster.stop(0);
        TransactionId marker = cluster.submit(0);

        cluster.start(0);

        cluster.runUntil(Duration.ofSeconds(10), () -> cluster.isFinal(marker));
    }

    @Test
    void markerThatOnlyAKilledNodeHeldBecomesFinalAfterItsRestart() {
        cluster.runFor(Duration.ofSeconds(1));
        cluster.separate(0);
        TransactionId marker = cluster.submit(0);
        cluster.stop(0);
        cluster.world.network().heal();

        cluster.start(0);

        cluster.runUntil(Duration.ofSeconds(10), () -> cluster.isFinal(marker));
    }
}
