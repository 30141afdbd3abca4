package io.quorate.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.VoteKind;
import io.quorate.simulator.SampleSize;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests halting all nodes at one height: upgrade.md, Stopping all at one height. */
@Tag("simulation")
@Tag("full")
class HaltTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private static Cluster cluster(long seed, long halt, long... powers) {
        return haltingAt(Optional.of(halt), new Cluster(seed, powers));
    }

    /** Sets the halt height for the next start of each node. */
    private static Cluster haltingAt(Optional<Long> height, Cluster cluster) {
        cluster.world.machines().forEach(node -> node.configure(config -> config.haltingAt(height.map(Height::new))));
        return cluster;
    }

    private static void runUntilHalted(Cluster cluster, int... nodes) {
        cluster.runUntil(Duration.ofMinutes(3), () -> cluster.halted.size() == nodes.length);
        assertThat(cluster.halted)
                .containsExactlyInAnyOrder(Arrays.stream(nodes).boxed().toArray(Integer[]::new));
    }

    private static void assertAllAt(Cluster cluster, long height) {
        assertThat(cluster.world.machines())
                .filteredOn(SimulatedNode::isRunning)
                .allSatisfy(node -> assertThat(node.store().height().number()).isEqualTo(height));
    }

    /** The block may be in the middle of an epoch, its last block, or the first of the next. */
    @Test
    void allHaltAfterTheSameBlock() {
        // An idle epoch has about 20 blocks.
        for (long halt = 1; halt <= 25; halt++) {
            Cluster cluster = cluster(halt, halt, 1, 1, 1, 1).startAll();

            runUntilHalted(cluster, 0, 1, 2, 3);

            cluster.runFor(Duration.ofSeconds(10));
            assertAllAt(cluster, halt);
            assertThat(cluster.halted).as("each halts only once").hasSize(4);
        }
    }

    @Test
    void allHaltUnderLoadAndMessageLoss() {
        for (long seed = 1; seed <= SampleSize.of(2); seed++) {
            Cluster cluster = haltingAt(
                            Optional.of(40L), new Cluster(Cluster.scenario(seed, "1..5ms", 0.1, 20_000, 1, 1, 1, 1)))
                    .startAll();
            for (int i = 0; i < 400; i++) {
                cluster.submit(i % 4);
                cluster.runFor(Duration.ofMillis(20));
            }

            runUntilHalted(cluster, 0, 1, 2, 3);

            assertAllAt(cluster, 40);
        }
    }

    @Test
    void theLastBlockIsProposedAgainUntilItIsFinal() {
        Cluster cluster = cluster(1, 5, 1, 1, 1, 1).startAll();
        cluster.world
                .network()
                .lose(message -> message instanceof Message.VoteMessage cast
                        && cast.vote().subject().kind() == VoteKind.FINALIZE
                        && cluster.lowestHeight() >= 4);
        cluster.runFor(Duration.ofSeconds(20));
        assertAllAt(cluster, 4);
        assertThat(cluster.replica(0).snapshot().views()).hasSizeGreaterThan(1);

        cluster.world.network().heal();

        runUntilHalted(cluster, 0, 1, 2, 3);
        assertAllAt(cluster, 5);
    }

    @Test
    void aNodeWithoutTheOptionCannotContinueAlone() {
        Cluster cluster = cluster(2, 10, 1, 1, 1, 1);
        cluster.node(2).configure(config -> config);
        // To this node it is invalid that the others propose the last block again.
        cluster.world.checker().agreementIsLost();
        cluster.startAll();

        cluster.runFor(MINUTE);

        assertAllAt(cluster, 10);
        assertThat(cluster.halted).containsExactlyInAnyOrder(0, 1, 3);
    }

    @Test
    void nobodyHaltsBeforeAQuorumHasReportedTheBlock() {
        Cluster cluster = cluster(3, 10, 1, 1, 1).start(0, 1);
        cluster.runUntil(MINUTE, () -> cluster.lowestHeight() >= 9);
        cluster.world.network().lose(Message.StatusMessage.class::isInstance);
        cluster.runUntil(MINUTE, () -> cluster.lowestHeight() == 10);
        cluster.runFor(MINUTE);
        assertThat(cluster.halted).isEmpty();

        cluster.world.network().heal();

        runUntilHalted(cluster, 0, 1);
    }

    @Test
    void aLateNodeCatchesUpAndHaltsToo() {
        Cluster cluster = cluster(4, 30, 1, 1, 1).start(0, 1);
        runUntilHalted(cluster, 0, 1);

        cluster.start(2);

        runUntilHalted(cluster, 0, 1, 2);
        assertAllAt(cluster, 30);
    }

    /** Blocks above the halt height may be of the next version, which this version must not execute. */
    @Test
    void aNodeThatIsBehindTakesNoBlocksAboveTheHaltHeight() {
        for (long seed = 1; seed <= SampleSize.of(4); seed++) {
            // With message loss, some blocks get no certificate of their own.
            Cluster cluster = new Cluster(Cluster.scenario(seed, "1..5ms", 0.2, 20_000, 2, 2, 2, 2, 1)).start(0, 1, 2);
            cluster.runUntil(Duration.ofMinutes(10), () -> cluster.lowestHeight() >= 60);
            cluster.world.network().heal();

            haltingAt(Optional.of(5 + seed), cluster).start(3, 4).runFor(MINUTE);

            assertThat(cluster.height(3)).as("seed %s", seed).isEqualTo(5 + seed);
            assertThat(cluster.height(4)).as("seed %s", seed).isEqualTo(5 + seed);
            assertThat(cluster.halted).containsExactlyInAnyOrder(3, 4);
        }
    }

    @Test
    void aRestartedNodeHaltsAgain() {
        Cluster cluster = cluster(5, 12, 1, 1, 1).startAll();
        runUntilHalted(cluster, 0, 1, 2);
        cluster.halted.clear();

        cluster.stop(1);
        cluster.start(1);

        runUntilHalted(cluster, 1);
        assertAllAt(cluster, 12);
    }

    @Test
    void theChainContinuesWithoutTheOption() {
        Cluster cluster = cluster(6, 20, 1, 1, 1, 1).startAll();
        runUntilHalted(cluster, 0, 1, 2, 3);
        cluster.stop(0, 1, 2, 3);

        haltingAt(Optional.empty(), cluster).startAll();

        cluster.runUntil(MINUTE, () -> cluster.lowestHeight() >= 30);
    }
}
