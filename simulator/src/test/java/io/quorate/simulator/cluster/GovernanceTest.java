package io.quorate.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.governance.Configuration;
import io.quorate.protocol.types.Epoch;
import io.quorate.simulator.Simulation;
import io.quorate.simulator.cluster.MotionSteps.Step;
import io.quorate.simulator.fleet.GovernanceMix;
import io.quorate.simulator.scenario.ChainSettings;
import io.quorate.simulator.scenario.ClientLoad;
import io.quorate.simulator.scenario.Conditions;
import io.quorate.simulator.scenario.Delays;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.scenario.Motion;
import io.quorate.simulator.scenario.Scenario;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** simulation.md, Governance. A run fails unless each of its motions takes effect. */
class GovernanceTest {
    private static final long VIEWS = 100;

    static LongStream seeds() {
        return LongStream.range(0, Motion.Parameter.values().length);
    }

    static LongStream laterSeeds() {
        return seeds().skip(1);
    }

    private static void assertHolds(long seed) {
        assertThat(Simulation.run(GovernanceMix.of(seed, VIEWS)).violation())
                .as("quorate simulate --mix --governance --seed " + seed)
                .isEmpty();
    }

    @Test
    void motionsOfEachKindTakeEffectAmidFaults() {
        assertHolds(0);
    }

    @ParameterizedTest
    @MethodSource("laterSeeds")
    @Tag("full")
    void soTheyDoWithEachOtherParameterAtBothEndsOfItsRange(long seed) {
        assertHolds(seed);
    }

    @Test
    void theseSeedsHaveAllMotionsAllEndsAndTheMainFaults() {
        List<Scenario> all =
                seeds().mapToObj(seed -> GovernanceMix.of(seed, VIEWS)).toList();
        List<Motion> motions =
                all.stream().flatMap(scenario -> scenario.motions().stream()).toList();

        assertThat(motions.stream().<Class<?>>map(Motion::getClass)).contains(Motion.class.getPermittedSubclasses());
        assertThat(motions)
                .containsAll(Stream.of(Motion.Parameter.values())
                        .flatMap(parameter ->
                                Stream.of(Motion.End.values()).map(end -> new Motion.SetParameter(parameter, end)))
                        .toList());
        assertThat(all.stream().flatMap(scenario -> scenario.faults().stream()).<Class<?>>map(Fault::getClass))
                .contains(Fault.Crash.class, Fault.Partition.class, Fault.PowerCut.class, Fault.Pruning.class);
        assertThat(all).anyMatch(scenario -> !scenario.faulty().isEmpty()).allMatch(Scenario::isTolerable);
    }

    /** consensus.md, Parameters and upgrades. The operators have declared that they are ready, which is false. */
    @Test
    void allNodesStopBeforeAnUnknownProtocolVersionAndStillServeTheirBlocks() {
        Cluster cluster = new Cluster(new Scenario(
                1,
                List.of(1L, 1L, 1L, 1L),
                List.of(),
                Conditions.healthy(Delays.LAN),
                // A cluster injects no faults, so this only makes the chain one of members.
                List.of(new Fault.Governance(0, new Motion.CancelUpgrade())),
                new ChainSettings(100, 200, 1_000),
                new ClientLoad(false, 0),
                0));
        cluster.start(0, 1, 2);
        MotionSteps plans = cluster.world.agenda().orElseThrow().plans();
        for (Step step : List.of(
                plans.pass(MotionSteps.upgrade("next", Configuration.PROTOCOL_VERSION + 1)), plans.declareReady())) {
            for (int attempt = 0; !step.attempt().advance(cluster.node(0).store()); attempt++) {
                assertThat(attempt).as(step.goal()).isLessThan(200);
                cluster.runFor(Duration.ofMillis(200));
            }
        }
        long last = cluster.height(0);
        Epoch upgraded = cluster.replica(0).round().epoch();

        cluster.stop(1);
        cluster.start(1, 3).runFor(Duration.ofSeconds(30));

        for (int node = 0; node < 4; node++) {
            assertThat(cluster.height(node)).isEqualTo(last);
            assertThat(cluster.replica(node)
                            .snapshot()
                            .rules()
                            .unsupported()
                            .orElseThrow()
                            .message())
                    .contains("upgrade next needs protocol version 2", "install");
            assertThat(cluster.votes(node))
                    .allMatch(vote -> vote.round().epoch().isBefore(upgraded));
        }
        assertThat(cluster.accusers).isEmpty();
        assertThat(cluster.world.statistics().peerFaults()).isZero();
    }
}
