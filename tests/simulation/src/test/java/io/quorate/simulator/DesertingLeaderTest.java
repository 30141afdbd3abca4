package io.quorate.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.port.Heuristic;
import io.quorate.protocol.types.Block;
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
import io.quorate.simulator.scenario.GraphLink;
import io.quorate.simulator.scenario.Scenario;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A leader that withholds its block from a validator and falls silent does not halt the chain: consensus.md, Search.
 */
@Tag("simulation")
@Tag("full")
class DesertingLeaderTest {
    private static final int VICTIM = 3;

    /** Two block intervals, and the four Deltas of a faulty leader's view between them. */
    private static final long LONGEST_PAUSE_MICROS = 3_000_000;

    /** Counts the blocks that the victim has to fetch, and the longest virtual time for which it finalizes none. */
    private static final class Victim implements RunObserver {
        private int fetched;
        private long finalizedAt;
        private long longestPause;

        @Override
        public void finalized(long now, int machine, Round round, Block block) {
            if (machine == VICTIM) {
                longestPause = Math.max(longestPause, now - finalizedAt);
                finalizedAt = now;
            }
        }

        @Override
        public void delivered(long now, int from, int to, Message message) {
            if (to == VICTIM && message instanceof Message.BlockResponse) {
                fetched++;
            }
        }
    }

    private static Victim assertSurvives(long seed, Fault... faults) {
        Scenario scenario = new Scenario(
                seed,
                Collections.nCopies(4, 1L),
                List.of(new ByzantineValidator(0, List.of(BehaviorKind.DESERT, BehaviorKind.CHANGE_KEYS))),
                Conditions.healthy(Delays.LAN),
                List.of(faults),
                new ChainSettings(250, 1_000, 3_600_000),
                new ClientLoad(false, 0),
                10);
        Victim victim = new Victim();

        assertThat(Simulation.run(scenario, victim).violation()).isEmpty();
        assertThat(victim.fetched).as("the block was withheld").isPositive();
        return victim;
    }

    static LongStream seeds() {
        return LongStream.rangeClosed(1, 6);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theLeaderCannotDrawTheRequestsToItselfByChangingItsNodeKeys(long seed) {
        assertThat(assertSurvives(seed).longestPause).isLessThan(LONGEST_PAUSE_MICROS);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theBlockIsFoundAlthoughEveryGuessIsWrong(long seed) {
        assertSurvives(seed, new Fault.StandIns(List.of(Heuristic.RESOLVER), seed % 2 == 1));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void twoFullNodesInARowFetchTheBlockForTheValidatorBehindThem(long seed) {
        List<GraphLink> links = new ArrayList<>(
                List.of(new GraphLink(1, 2), new GraphLink(2, 4), new GraphLink(4, 5), new GraphLink(5, VICTIM)));
        // Nobody relays the block to nodes that are connected to its leader.
        IntStream.rangeClosed(1, 5).forEach(node -> links.add(new GraphLink(0, node)));

        assertSurvives(
                seed,
                new Fault.StandIns(List.of(Heuristic.RESOLVER), false),
                new Fault.Graph(List.of(VICTIM, VICTIM), links));
    }
}
