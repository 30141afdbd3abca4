package io.quorate.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.simulator.Simulation;
import io.quorate.simulator.scenario.BehaviorKind;
import io.quorate.simulator.scenario.ByzantineValidator;
import io.quorate.simulator.scenario.ChainSettings;
import io.quorate.simulator.scenario.ClientLoad;
import io.quorate.simulator.scenario.Conditions;
import io.quorate.simulator.scenario.Delays;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** consensus.md, Signers. Each simulated signer also checks that it never hands out a conflicting pair. */
@Tag("simulation")
@Tag("full")
class SignerFaultsTest {
    private static RunResult run(long seed, int nodes, List<ByzantineValidator> faulty, List<Fault> faults) {
        RunResult result = Simulation.run(new Scenario(
                seed,
                Collections.nCopies(nodes, 1L),
                faulty,
                Conditions.healthy(Delays.parse("1..40ms")),
                faults,
                new ChainSettings(100, 100, 3_000),
                new ClientLoad(false, 20),
                60));
        assertThat(result.violation()).as("seed %s", seed).isEmpty();
        return result;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 4})
    void theChainSurvivesSlowAndCrashingSignersOfAllValidators(int nodes) {
        List<Fault> faults = new ArrayList<>(List.of(new Fault.Rotation(500, 0), new Fault.PowerCut(4_000, 100)));
        for (int node = 0; node < nodes; node++) {
            faults.add(new Fault.SlowSigner(1_500, 6_000, node, 200));
            for (int effects = 0; effects < 4; effects++) {
                faults.add(new Fault.SignerCrash(1_200 + 900 * effects, node, effects, 100));
            }
        }
        assertThat(run(nodes, nodes, List.of(), faults).crashes()).isGreaterThan(nodes);
    }

    @Test
    void twinsEquivocateUnlessTheyShareASigner() {
        List<ByzantineValidator> twins = List.of(new ByzantineValidator(3, List.of(BehaviorKind.TWINS)));
        List<Fault> shared = List.of(
                new Fault.SignerTakeovers(0, 10_000, 3, 70),
                new Fault.HostileNode(2_500, 3, false),
                new Fault.HostileNode(4_000, 3, true));
        assertThat(LongStream.range(0, 4))
                .anyMatch(seed -> !run(seed, 4, twins, List.of()).accused().isEmpty())
                .allMatch(seed -> run(seed, 4, twins, shared).accused().isEmpty());
    }

    @Test
    void aSpareTakesOverAValidatorThatTheChainNeeds() {
        Cluster cluster = new Cluster(Cluster.scenario(1, "1..5ms", 0, 20_000, 3, 3, 1));
        SimulatedSigner signer = new SimulatedSigner(cluster.world, 0);
        cluster.node(0).signerLink().use(signer);
        cluster.node(2).signerLink().use(signer);
        cluster.node(2).keys().signWith(cluster.world.keys().of(0).first());
        cluster.startAll();
        for (int turn = 0; turn < 8; turn++) {
            cluster.runFor(Duration.ofMillis(3_001 + turn));
            int voting = cluster.node(0).signerLink().isReady() ? 0 : 2;
            cluster.stop(voting);
            long height = cluster.height(1);
            cluster.runUntil(Duration.ofSeconds(30), () -> cluster.height(1) > height + 3);
            cluster.start(voting);
        }
        assertThat(cluster.evidenceHolders).isEmpty();
    }
}
