package io.quorate.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import io.quorate.simulator.cluster.RunObserver;
import io.quorate.simulator.scenario.BehaviorKind;
import io.quorate.simulator.scenario.ByzantineValidator;
import io.quorate.simulator.scenario.ChainSettings;
import io.quorate.simulator.scenario.ClientLoad;
import io.quorate.simulator.scenario.Conditions;
import io.quorate.simulator.scenario.Delays;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.scenario.Scenario;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A validator that keeps the next leader from its parent in every turn stops no write: guarantees.md, The bound on writes. */
@Tag("simulation")
@Tag("full")
public class WithheldParentsTest {
    private static final int ATTACKER = 3;

    /** The delays and the uplinks are the worst that the default Delta is meant for. The epoch outlasts the run, and so does a guilty validator. */
    public static Scenario scenario(BehaviorKind attack) {
        List<Fault> faults = attack == BehaviorKind.DECOY
                ? List.of(
                        new Fault.LongSignatures(SignatureSchemes.byId("ed25519+ml-dsa-65")
                                .orElseThrow()
                                .signatureLength()),
                        new Fault.Uplinks(List.of(650)))
                : List.of(new Fault.Uplinks(List.of(100)));
        return new Scenario(
                1,
                Collections.nCopies(4, 100L),
                List.of(new ByzantineValidator(ATTACKER, List.of(attack))),
                Conditions.healthy(Delays.parse("62ms")),
                faults,
                new ChainSettings(250, 1_000, 3_600_000),
                new ClientLoad(false, 4),
                4);
    }

    /** The attacker also floods the links, and withholds blocks of up to 1 MiB. The run lasts for a whole epoch. */
    private static Scenario flooding(int megabits, String delays) {
        return new Scenario(
                1,
                Collections.nCopies(4, 100L),
                List.of(new ByzantineValidator(
                        ATTACKER, List.of(BehaviorKind.FLOOD, BehaviorKind.WITHHOLD_LARGE_PARENT))),
                Conditions.healthy(Delays.parse(delays)),
                List.of(new Fault.Uplinks(List.of(megabits))),
                new ChainSettings(250, 1_000, 20_000),
                new ClientLoad(false, 4),
                4);
    }

    /** This is half the uplink that the block limit needs. */
    @Test
    @Tag("nightly-attacks")
    void everyWriteIsTimelyUnderAFloodOnLinksOf50Megabits() {
        assertThat(Simulation.run(flooding(50, "5ms")).violation()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(
            value = BehaviorKind.class,
            names = {"WITHHOLD_PARENT", "WITHHOLD_LARGE_PARENT", "DECOY"})
    void everyWriteIsTimely(BehaviorKind attack) {
        Set<Height> withheld = new TreeSet<>();
        RunObserver observer = new RunObserver() {
            @Override
            public void finalized(long now, int machine, Round round, Block block) {
                if (block.header().proposer().number() == ATTACKER
                        && block.header().bodySize() >= Message.CompactProposal.MIN_BODY_BYTES) {
                    withheld.add(block.height());
                }
            }
        };

        assertThat(Simulation.run(scenario(attack), observer).violation()).isEmpty();
        assertThat(withheld).as("the attack has taken place").hasSizeGreaterThan(8);
    }
}
