package io.quorate.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Round;
import io.quorate.simulator.cluster.RunObserver;
import io.quorate.simulator.cluster.RunResult;
import io.quorate.simulator.plan.KnownAttacks;
import io.quorate.simulator.scenario.BehaviorKind;
import io.quorate.simulator.scenario.ByzantineValidator;
import io.quorate.simulator.scenario.ChainSettings;
import io.quorate.simulator.scenario.ClientLoad;
import io.quorate.simulator.scenario.Conditions;
import io.quorate.simulator.scenario.Delays;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.scenario.Scenario;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** consensus.md, Timers. */
@Tag("simulation")
@Tag("full")
class SlowMachineTest {
    /** The attacker gives the next leader costly invalid blocks, which here take twice as long as the view timer. */
    @Test
    void costlyInvalidBlocksCostASlowValidatorOnlyViews() {
        List<Round> executed = new ArrayList<>();
        RunObserver observer = new RunObserver() {
            @Override
            public void invalid(long now, int machine, Round round, Block block, String reason) {
                executed.add(round);
            }
        };

        List<Fault> faults = new ArrayList<>(List.of(new Fault.Processors(2, 100, 16)));
        KnownAttacks.all().get("costly-blocks").forEach(rule -> faults.add(new Fault.Move(rule.toString())));
        // With the behaviour whisper, the run lasts until the reputations of a whole epoch are judged.
        RunResult result = Simulation.run(
                new Scenario(
                        135,
                        Collections.nCopies(4, 100L),
                        List.of(new ByzantineValidator(1, List.of(BehaviorKind.WHISPER))),
                        Conditions.healthy(Delays.LAN),
                        faults,
                        new ChainSettings(250, 5_000, 10_000),
                        new ClientLoad(false, 1),
                        30),
                observer);

        assertThat(result.violation()).isEmpty();
        assertThat(executed).as("the attack has taken place").hasSizeGreaterThan(8);
        assertThat(result.views()).isGreaterThan(80);
    }
}
