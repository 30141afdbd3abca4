package io.quorate.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Misbehaviour;
import io.quorate.protocol.types.Round;
import io.quorate.simulator.cluster.RunObserver;
import io.quorate.simulator.cluster.RunResult;
import io.quorate.simulator.module.ModuleSetup;
import io.quorate.simulator.scenario.BehaviorKind;
import io.quorate.simulator.scenario.ByzantineValidator;
import io.quorate.simulator.scenario.ChainSettings;
import io.quorate.simulator.scenario.ClientLoad;
import io.quorate.simulator.scenario.Conditions;
import io.quorate.simulator.scenario.Delays;
import io.quorate.simulator.scenario.Scenario;
import io.quorate.simulator.scenario.SimulateOptions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Less than a third of Byzantine validators do no harm, and equivocators are found. */
@Tag("simulation")
class ByzantineBehaviorsTest {
    @ParameterizedTest
    @EnumSource(BehaviorKind.class)
    void oneByzantineOfFourIsTolerated(BehaviorKind kind) {
        assertThat(run(4, 1, kind).violation()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(BehaviorKind.class)
    @Tag("full")
    void twoByzantineOfSevenAreTolerated(BehaviorKind kind) {
        assertThat(run(7, 2, kind).violation()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(
            value = BehaviorKind.class,
            names = {
                "EQUIVOCATE",
                "EQUIVOCATE_TO_ONE",
                "DOUBLE_NOTARIZE",
                "DOUBLE_FINALIZE",
                "NULLIFY_AND_FINALIZE",
                "OVER_LIMIT",
                "BAD_TRANSACTION"
            })
    @Tag("full")
    void misbehaviourWithEvidenceIsFound(BehaviorKind kind) {
        assertThat(run(4, 1, kind).accused()).hasSize(1);
    }

    /** Checks that the node really misbehaves. The other tests here would also pass with an honest node. */
    @ParameterizedTest
    @CsvSource({
        "INVALID_BLOCK, proposes invalid blocks",
        "WRONG_ROOT, proposes invalid blocks",
        "WITHHOLD, sends votes to some peers only",
        "REPLAY, repeats old votes",
        "FUTURE_SPAM, votes far ahead",
        "SIGNATURE_FLOOD, proposes far ahead",
        "HALF, sends votes to some peers only",
        "DAWDLE, sends late",
        "NULLIFY, never finalizes",
        "BRAG, claims a false height"
    })
    @Tag("full")
    void onlyTheByzantineNodeShowsItsBehavior(BehaviorKind kind, String behavior) {
        ObservedBehavior observedBehavior = new ObservedBehavior(4);
        assertThat(Simulation.run(scenario(4, 1, kind), observedBehavior).violation())
                .isEmpty();
        assertThat(observedBehavior.nodesThat(behavior)).containsExactly(1);
        if (kind == BehaviorKind.WRONG_ROOT) {
            // An epoch's last block is proposed again unchanged. With another root it is refused for its parent first.
            assertThat(observedBehavior.refusals())
                    .filteredOn(reason -> !reason.contains("its parent is not"))
                    .isNotEmpty()
                    .allMatch(reason -> reason.contains("state root"));
        }
    }

    /** Which behaviours are observed depends on the seed. */
    @Test
    @Tag("full")
    void chameleonSwitchesBetweenSeveralBehaviors() {
        Set<String> seen = new TreeSet<>();
        for (long seed = 77; seed < 82; seed++) {
            ObservedBehavior observedBehavior = new ObservedBehavior(4);
            RunResult runResult = Simulation.run(scenario(seed, 4, 1, BehaviorKind.CHAMELEON), observedBehavior);
            assertThat(runResult.violation()).as("seed %s", seed).isEmpty();
            Stream.of("proposes invalid blocks", "repeats old votes", "votes far ahead", "sends late")
                    .filter(behavior -> observedBehavior.nodesThat(behavior).equals(Set.of(1)))
                    .forEach(seen::add);
        }
        assertThat(seen).hasSizeGreaterThan(1);
    }

    /** Such a run lasts a second, but the second replica in line to submit evidence waits for two. */
    @Test
    @Tag("full")
    void equivocationInTheLastSecondOfARunIsPunishedToo() {
        for (long seed = 1; seed <= SampleSize.of(3); seed++) {
            RunResult runResult = Simulation.run(
                    new SimulateOptions(4, 1, seed, 5, List.of(), List.of(), Delays.LAN, 0, 0, Optional.empty(), 0)
                            .scenario());
            assertThat(runResult.violation()).as("seed %s", seed).isEmpty();
            assertThat(runResult.accused()).as("seed %s", seed).hasSize(1);
            assertThat(runResult.punished()).as("seed %s", seed).isEqualTo(runResult.accused());
        }
    }

    /**
     * The simulator's invariants fail a run if a validator is punished twice for one epoch, or not punished for
     * pooled evidence.
     */
    @ParameterizedTest
    @EnumSource(
            value = BehaviorKind.class,
            names = {"OVER_LIMIT", "BAD_TRANSACTION"})
    @Tag("full")
    void provableInvalidProposalsArePunishedOncePerEpoch(BehaviorKind kind) {
        TreeSet<Round> rounds = new TreeSet<>();
        RunObserver observer = new RunObserver() {
            @Override
            public void evidenceFound(long now, int machine, Evidence evidence) {
                assertThat(evidence.misbehaviour()).isEqualTo(Misbehaviour.INVALID_PROPOSAL);
                rounds.add(evidence.round());
            }
        };
        RunResult runResult = Simulation.run(
                new Scenario(
                        78,
                        Collections.nCopies(4, 1_000L),
                        List.of(new ByzantineValidator(2, List.of(kind))),
                        Conditions.healthy(Delays.LAN),
                        List.of(),
                        new ChainSettings(250, 100, 250),
                        new ClientLoad(false, 20, true),
                        400),
                observer);
        assertThat(runResult.violation()).isEmpty();
        assertThat(runResult.accused()).containsExactly(2);
        assertThat(runResult.punished()).containsExactly(2);
        assertThat(rounds.stream().map(Round::epoch).distinct())
                .as("the proposer rejoins in a later epoch and repeats its offence")
                .hasSizeGreaterThan(1);
    }

    @Test
    @Tag("full")
    void forgedEvidenceGetsNobodyPunished() {
        int[] evidenceCount = {0};
        RunObserver observer = new RunObserver() {
            @Override
            public void finalized(long now, int machine, Round round, Block block) {
                block.transactions().stream()
                        .map(transaction -> transaction.operations().get(0))
                        .filter(bytes -> ModuleSetup.PLATFORM.builtIn().operation(bytes) instanceof SubmitEvidence)
                        .forEach(bytes -> evidenceCount[0]++);
            }
        };
        RunResult runResult = Simulation.run(scenario(4, 1, BehaviorKind.FORGE_EVIDENCE), observer);
        assertThat(runResult.violation()).isEmpty();
        assertThat(runResult.accused()).isEmpty();
        assertThat(runResult.punished()).isEmpty();
        assertThat(runResult.peerFaults()).isPositive();
        assertThat(evidenceCount[0]).as("evidence in blocks").isPositive();
    }

    @Test
    @Tag("full")
    void aCoalitionMayCombineBehaviors() {
        List<BehaviorKind> all =
                List.of(BehaviorKind.EQUIVOCATE, BehaviorKind.FORGE_EVIDENCE, BehaviorKind.FRAME, BehaviorKind.HALF);
        Scenario alone = scenario(7, 2, BehaviorKind.SILENT);
        List<ByzantineValidator> together = alone.faulty().stream()
                .map(byzantineValidator -> new ByzantineValidator(byzantineValidator.node(), all))
                .toList();
        RunResult runResult = Simulation.run(new Scenario(
                alone.seed(),
                alone.powers(),
                together,
                alone.conditions(),
                List.of(),
                alone.chain(),
                alone.clientLoad(),
                alone.views()));
        assertThat(runResult.violation()).isEmpty();
        assertThat(runResult.accused()).containsExactly(1, 3);
    }

    @ParameterizedTest
    @EnumSource(
            value = BehaviorKind.class,
            names = {"FORGE_CERTIFICATES", "FRAME", "MANGLE", "FORGE_EVIDENCE"})
    @Tag("full")
    void forgedSignaturesArePenalized(BehaviorKind kind) {
        assertThat(run(7, 2, kind).peerFaults()).isPositive();
    }

    private static RunResult run(int nodes, int faulty, BehaviorKind kind) {
        return Simulation.run(scenario(nodes, faulty, kind));
    }

    private static Scenario scenario(int nodes, int faulty, BehaviorKind kind) {
        return scenario(77, nodes, faulty, kind);
    }

    private static Scenario scenario(long seed, int nodes, int faulty, BehaviorKind kind) {
        List<ByzantineValidator> byzantine = new ArrayList<>();
        for (int i = 0; i < faulty; i++) {
            byzantine.add(new ByzantineValidator(1 + 2 * i, List.of(kind)));
        }
        return new Scenario(
                seed,
                Collections.nCopies(nodes, 1L),
                byzantine,
                new Conditions(Delays.parse("1..40ms"), 0.03, 0, 0),
                List.of(),
                new ChainSettings(250, 200, 3_000),
                new ClientLoad(false, 20),
                40);
    }
}
