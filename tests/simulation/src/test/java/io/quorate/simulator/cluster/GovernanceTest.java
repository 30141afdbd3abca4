package io.quorate.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.governance.Configuration;
import io.quorate.protocol.types.Epoch;
import io.quorate.simulator.Simulation;
import io.quorate.simulator.cluster.MotionSteps.Step;
import io.quorate.simulator.fleet.RandomMix;
import io.quorate.simulator.scenario.BehaviorKind;
import io.quorate.simulator.scenario.ByzantineValidator;
import io.quorate.simulator.scenario.ChainSettings;
import io.quorate.simulator.scenario.ClientLoad;
import io.quorate.simulator.scenario.Conditions;
import io.quorate.simulator.scenario.Delays;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.scenario.FaultKinds;
import io.quorate.simulator.scenario.Motion;
import io.quorate.simulator.scenario.Scenario;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** simulation.md, Governance. A run fails unless each of its motions takes effect. */
@Tag("simulation")
@Tag("full")
class GovernanceTest {
    static Stream<Motion> motions() {
        return Stream.concat(
                Stream.of(
                        new Motion.Admit(4),
                        new Motion.Expel(1),
                        new Motion.Expel(2),
                        new Motion.SetStake(2, 150),
                        new Motion.ReplaceOwner(0),
                        new Motion.RevokeKey(3),
                        new Motion.Upgrade(2, 1_000),
                        new Motion.CancelUpgrade(),
                        new Motion.ExhaustBudget(3, 10_000, 3_000)),
                parameterChanges());
    }

    private static Stream<Motion> parameterChanges() {
        return Stream.of(Motion.Parameter.values())
                .flatMap(parameter ->
                        Stream.of(Motion.End.values()).map(end -> new Motion.SetParameter(parameter, end)));
    }

    @ParameterizedTest
    @MethodSource("motions")
    void eachMotionTakesEffectDespiteAByzantineMemberAndAPowerCut(Motion motion) {
        Scenario scenario = new Scenario(
                1,
                Collections.nCopies(5, 100L),
                List.of(new ByzantineValidator(1, List.of(BehaviorKind.HALF))),
                Conditions.healthy(Delays.parse("1..20ms")),
                List.of(new Fault.Governance(0, motion), new Fault.PowerCut(210, 100)),
                new ChainSettings(100, 200, 1_100),
                new ClientLoad(false, 2),
                20);
        assertThat(Simulation.run(scenario).violation()).isEmpty();
    }

    @Test
    void theGeneratorDrawsEachMotionAndMixesMotionsWithEachOtherFault() {
        List<Scenario> governed = LongStream.range(0, 3_000)
                .mapToObj(seed -> RandomMix.of(seed, 100))
                .filter(scenario -> !scenario.motions().isEmpty())
                .toList();
        List<Motion> drawn = governed.stream()
                .flatMap(scenario -> scenario.motions().stream())
                .distinct()
                .toList();
        assertThat(drawn.stream().<Class<?>>map(Motion::getClass)).contains(Motion.class.getPermittedSubclasses());
        assertThat(drawn).containsAll(parameterChanges().toList());
        assertThat(governed.stream()
                        .flatMap(scenario -> scenario.faults().stream())
                        .<Class<?>>map(Fault::getClass)
                        .distinct())
                .containsAll(FaultKinds.declaredIn(Fault.class)
                        // The scenario of a plan has no other faults.
                        .filter(kind -> !List.of(Fault.OnlyTimely.class, Fault.SlowStep.class, Fault.Restarts.class)
                                .contains(kind))
                        .toList());
        assertThat(governed.stream()
                        .flatMap(scenario -> scenario.faulty().stream())
                        .flatMap(validator -> validator.behaviors().stream())
                        .distinct())
                .contains(BehaviorKind.values());
    }

    /** consensus.md, Parameters and upgrades. The operators have declared that they are ready, which is false. */
    @Test
    void allNodesStopBeforeAnUnknownProtocolVersionAndStillServeTheirBlocks() {
        Cluster cluster = new Cluster(new Scenario(
                1,
                List.of(1L, 1L, 1L, 1L),
                List.of(),
                Conditions.healthy(Delays.LAN),
                // A cluster injects no faults. The motion only tells the checks that the rules may change.
                List.of(new Fault.Governance(0, new Motion.CancelUpgrade())),
                new ChainSettings(100, 200, 1_000),
                new ClientLoad(false, 0),
                0));
        cluster.start(0, 1, 2);
        MotionSteps plans = cluster.world.agenda().plans();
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
        assertThat(cluster.evidenceHolders).isEmpty();
        assertThat(cluster.world.statistics().peerFaults()).isZero();
    }
}
