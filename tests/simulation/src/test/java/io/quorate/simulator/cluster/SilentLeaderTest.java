package io.quorate.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.replica.Replica;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Status;
import io.quorate.protocol.types.VoteKind;
import io.quorate.simulator.SampleSize;
import io.quorate.simulator.scenario.BehaviorKind;
import io.quorate.simulator.scenario.ByzantineValidator;
import io.quorate.simulator.scenario.ChainSettings;
import io.quorate.simulator.scenario.ClientLoad;
import io.quorate.simulator.scenario.Conditions;
import io.quorate.simulator.scenario.Delays;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.scenario.GraphLink;
import io.quorate.simulator.scenario.Scenario;
import java.time.Duration;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** consensus.md, Silent leaders: nobody waits for a leader that has stopped, and nobody skips one that runs. */
@Tag("simulation")
@Tag("full")
class SilentLeaderTest {
    private static final Duration DELTA = Duration.ofMillis(250);
    private static final int LEADER = 0;
    private static final int LIAR = 1;

    static LongStream seeds() {
        return LongStream.rangeClosed(1, SampleSize.of(2));
    }

    /** Starts a cluster in which every leader has a transaction, so that views follow each other at once. */
    private static Cluster busy(long seed, int size, List<ByzantineValidator> byzantine, Fault... faults) {
        Cluster cluster = new Cluster(new Scenario(
                seed,
                Collections.nCopies(size, 1L),
                byzantine,
                Conditions.healthy(Delays.parse("2..8ms")),
                List.of(faults),
                new ChainSettings(DELTA.toMillis(), 1_000, 1_500),
                ClientLoad.DEMO,
                0));
        cluster.startAll().world.clients().start();
        cluster.runUntil(Duration.ofSeconds(10), () -> cluster.lowestHeight() >= 60);
        return cluster;
    }

    private static Cluster busyWithLiar(long seed, int size, Fault... faults) {
        return busy(seed, size, List.of(new ByzantineValidator(LIAR, List.of(BehaviorKind.REPLAY))), faults);
    }

    /** Runs for a time, and fails if a node waits for a block for a whole Delta. */
    private static void runWithoutPause(Cluster cluster, int node, long millis) {
        long end = cluster.world.queue().now() + millis * 1_000;
        while (cluster.world.queue().now() < end) {
            long height = cluster.height(node);
            cluster.runUntil(DELTA, () -> cluster.height(node) > height);
        }
    }

    /** Runs for a time, in which the liar keeps reporting that it has gained and lost all its connections. */
    private static void runWithLies(Cluster cluster, long millis) {
        SimulatedNode liar = cluster.node(LIAR);
        int size = cluster.world.scenario().nodes();
        BitSet claimed = new BitSet();
        for (long passed = 0; passed < millis; passed += 20) {
            claimed.flip(0, size);
            Replica replica = cluster.replica(LIAR);
            Message lie = new Message.StatusMessage(
                    new Status(replica.round(), replica.height(), replica.finalized(), Signers.of(size, claimed)));
            for (SimulatedNode peer : cluster.world.machines()) {
                if (liar.isConnected(peer)) {
                    cluster.world.transmit(
                            liar, peer, lie, cluster.world.queue().now());
                }
            }
            cluster.runFor(Duration.ofMillis(20));
        }
    }

    /** Asserts that the chain goes on during an attack, and that no honest validator gives up a single view. */
    private static void assertNobodyIsSkipped(Cluster cluster, Runnable attack) {
        Round first = cluster.replica(LEADER).round();
        long height = cluster.lowestHeight();
        int size = cluster.world.scenario().nodes();

        attack.run();

        assertThat(cluster.lowestHeight()).isGreaterThan(height + 2L * size);
        assertThat(IntStream.range(0, size).boxed().flatMap(node -> cluster.votes(node).stream()))
                .filteredOn(
                        vote -> vote.kind() == VoteKind.NULLIFY && vote.round().isAfter(first))
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aRollingRestartCostsNoTimeout(long seed) {
        Cluster cluster = busy(seed, 4, List.of());
        for (int node = 0; node < 4; node++) {
            int other = (node + 1) % 4;
            cluster.stop(node);
            runWithoutPause(cluster, other, 1_000 + 130 * seed);
            cluster.start(node);
            runWithoutPause(cluster, other, 3_000);
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aLeaderThatLosesAllConnectionsButOneIsNotSkipped(long seed) {
        Cluster cluster = busyWithLiar(seed, 7);

        assertNobodyIsSkipped(cluster, () -> {
            cluster.world.topology().restrictTo(LEADER, 2);
            runWithLies(cluster, 1_500);
        });
    }

    /** No peer of validator 3 reports a connection to the leader, whose lasting path leads through two full nodes. */
    @ParameterizedTest
    @MethodSource("seeds")
    void aLeaderWithALongPathIsNotSkippedWhenItsDirectConnectionsClose(long seed) {
        List<GraphLink> links = Stream.of(new int[][] {{0, 4}, {4, 5}, {5, 2}, {1, 2}, {1, 3}, {2, 3}, {0, 1}, {0, 3}})
                .map(ends -> new GraphLink(ends[0], ends[1]))
                .toList();
        Cluster cluster = busyWithLiar(seed, 4, new Fault.Graph(List.of(LEADER, 2), links));

        assertNobodyIsSkipped(cluster, () -> {
            for (int time = 0; time < 2; time++) {
                cluster.world.topology().restrictTo(LEADER, 4);
                runWithLies(cluster, 700);
                cluster.world.topology().endRestriction(LEADER);
                runWithLies(cluster, 700);
            }
        });
    }

    /** The others go through more than ten views while one of its votes is on its way. */
    @Test
    void aDistantLeaderAmongFastValidatorsIsNotSkipped() {
        Cluster cluster = busyWithLiar(1, 16);

        assertNobodyIsSkipped(cluster, () -> {
            for (int time = 0; time < 4; time++) {
                cluster.world.network().addDelay(LEADER, 200_000);
                runWithLies(cluster, 400);
                cluster.world.network().addDelay(LEADER, 0);
                runWithLies(cluster, 100 + 60 * time);
            }
        });
    }

    @Test
    void aLiarCannotKeepOthersWaitingForALeaderThatHasStopped() {
        Cluster cluster = busyWithLiar(1, 4);
        cluster.separate(LEADER);

        // It is skipped after three of its turns, each of which lasts for the block interval and the view timer.
        runWithLies(cluster, 3 * (1_000 + 6 * DELTA.toMillis()) + 1_000);

        runWithoutPause(cluster, 2, 2_000);
    }
}
