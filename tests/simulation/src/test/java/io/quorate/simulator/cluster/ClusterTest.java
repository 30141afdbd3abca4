package io.quorate.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.VoteKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a cluster of honest validators achieves, with and without all of them. */
@Tag("simulation")
class ClusterTest {
    @Test
    void threeIdleValidatorsFinalizeABlockASecond() {
        Cluster cluster = new Cluster(1, 1, 1, 1).startAll();

        cluster.runFor(Duration.ofMinutes(1));

        assertThat(cluster.lowestHeight()).isBetween(50L, 75L);
        assertThat(cluster.lowestEpoch()).isGreaterThanOrEqualTo(3);
    }

    @Test
    void aTransactionIsFinalAfterThreeMessageDelays() {
        Cluster cluster = new Cluster(Cluster.scenario(1, "10ms", 0, 20_000, 1, 1, 1, 1)).startAll();
        cluster.runFor(Duration.ofSeconds(5));

        TransactionId transaction = cluster.submit(0);

        // One delay to the leader at most, then propose, notarize, finalize.
        cluster.runUntil(Duration.ofMillis(4 * 10), () -> cluster.isFinal(transaction));
    }

    @Test
    void aClientThatNeverPausesWaitsFourDelaysAndCausesNoEmptyBlock() {
        Cluster cluster = new Cluster(Cluster.scenario(1, "50ms", 0, 100_000, 1, 1, 1, 1)).startAll();
        cluster.runUntil(Duration.ofSeconds(10), () -> cluster.lowestHeight() == 3);

        for (int i = 0; i < 20; i++) {
            TransactionId transaction = cluster.submit(0);
            cluster.runUntil(
                    Duration.ofMillis(4 * 50),
                    () -> cluster.node(0).store().locate(transaction).isPresent());
        }

        assertThat(cluster.height(0)).isEqualTo(3 + 20);
    }

    /** consensus.md, Persist before send. The node that answered never comes back. */
    @Test
    void anAcknowledgedTransactionSurvivesAPowerLossOfAllBeforeAnyFinalizationIsDurable() {
        Cluster cluster = new Cluster(Cluster.scenario(1, "1..5ms", 0, 100_000, 1, 1, 1, 1)).startAll();
        cluster.runUntil(Duration.ofSeconds(10), () -> cluster.lowestHeight() == 3);
        TransactionId transaction = cluster.submit(0);
        cluster.runUntil(
                Duration.ofSeconds(1),
                () -> cluster.node(0).store().locate(transaction).isPresent());
        assertThat(cluster.node(0).prerequisites().fallbackHeight()).isPresent();

        for (SimulatedNode node : cluster.world.machines()) {
            node.diskChanges()
                    .replaceDisk(
                            Duration.ofDays(1),
                            "loses all that was not synced",
                            node.diskChanges().copyDisk());
        }
        cluster.start(1, 2, 3);

        assertThat(cluster.lowestHeight()).isEqualTo(3);
        cluster.runUntil(Duration.ofSeconds(10), () -> cluster.isFinal(transaction));
    }

    @Test
    void twoOfThreeFinalizeAndTheThirdCatchesUp() {
        Cluster cluster = new Cluster(2, 1, 1, 1).start(0, 1);
        cluster.runUntil(Duration.ofMinutes(2), () -> cluster.lowestHeight() >= 60);

        cluster.start(2);

        cluster.runUntil(Duration.ofSeconds(10), () -> cluster.lowestHeight() >= 60);
        long height = cluster.lowestHeight();
        cluster.runUntil(Duration.ofSeconds(20), () -> cluster.lowestHeight() >= height + 10);
    }

    @Test
    void oneOfThreeAloneFinalizesNothing() {
        Cluster cluster = new Cluster(3, 1, 1, 1).start(0);

        cluster.runFor(Duration.ofMinutes(1));

        assertThat(cluster.lowestHeight()).isZero();
    }

    @Test
    void aValidatorWithAQuorumOfPowerFinalizesAlone() {
        Cluster cluster = new Cluster(4, 5, 1, 1).start(0);

        cluster.runUntil(Duration.ofSeconds(30), () -> cluster.lowestHeight() >= 5);
    }

    @Test
    void aDeadLeaderCostsNoMoreThanItsOwnViews() {
        Cluster cluster = new Cluster(5, 1, 1, 1, 1).startAll();
        cluster.runFor(Duration.ofSeconds(5));
        cluster.stop(3);
        long from = cluster.height(0);

        for (int i = 0; i < 30; i++) {
            TransactionId transaction = cluster.submit(i % 3);
            cluster.runUntil(
                    Duration.ofSeconds(2),
                    () -> cluster.node(0).store().locate(transaction).isPresent());
        }

        assertThat(cluster.height(0)).isGreaterThan(from + 25);
    }

    @Test
    void aPartitionStopsTheMinorityAndHeals() {
        Cluster cluster = new Cluster(6, 1, 1, 1, 1).startAll();
        cluster.runFor(Duration.ofSeconds(3));
        cluster.separate(3);
        cluster.runFor(Duration.ofSeconds(25));
        long majority = cluster.height(0);
        assertThat(majority).isGreaterThan(cluster.height(3) + 10);

        cluster.world.network().heal();

        cluster.runUntil(Duration.ofSeconds(10), () -> cluster.lowestHeight() > majority);
    }

    @Test
    void aPartitionInHalvesStopsAllAndHeals() {
        Cluster cluster = new Cluster(7, 1, 1, 1, 1).startAll();
        cluster.runFor(Duration.ofSeconds(3));
        cluster.separate(0, 1);
        cluster.runFor(Duration.ofSeconds(1));
        long height = cluster.lowestHeight();
        cluster.runFor(Duration.ofMinutes(1));
        assertThat(cluster.lowestHeight()).isEqualTo(height);

        cluster.world.network().heal();

        cluster.runUntil(Duration.ofSeconds(30), () -> cluster.lowestHeight() >= height + 20);
    }

    @Test
    void anIdleFullMeshRelaysNoCertificates() {
        // With equal delays finalize votes can't overtake notarize votes. Otherwise a node may lack a notarization, and
        // relaying it would be right.
        Cluster cluster = new Cluster(Cluster.scenario(9, "5ms", 0, 20_000, 1, 1, 1, 1)).startAll();
        cluster.runFor(Duration.ofSeconds(5));
        List<Message> relayed = new ArrayList<>();
        cluster.world.network().lose(message -> {
            if (message instanceof Message.CertificateMessage certificateMessage
                    && certificateMessage.certificate().kind() != VoteKind.FINALIZE) {
                relayed.add(message);
            }
            return false;
        });

        cluster.runFor(Duration.ofSeconds(15));

        assertThat(relayed).isEmpty();
    }
}
