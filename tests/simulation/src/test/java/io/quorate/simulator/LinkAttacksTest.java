package io.quorate.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.VoteKind;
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

/** One validator of four cannot stop the chain, or cost honest leaders their views, through the links (network.md, Sending). */
@Tag("simulation")
@Tag("full")
public class LinkAttacksTest {
    private static final int ATTACKER = 0;
    private static final long START_MICROS = 3_000_000;
    private static final int LARGE_BYTES = 1_000_000;

    /** Floods the links, gives a block of 1 MiB to two validators, and falls silent. */
    private static final Scenario FLOOD_AND_WITHHOLD =
            scenario(50, 4, 10_000, BehaviorKind.FLOOD, BehaviorKind.DESERT_LARGE);

    /** Only floods, at the speed that guarantees.md asks for. */
    private static final Scenario FLOOD = scenario(100, 4, 10_000, BehaviorKind.FLOOD);

    /** Delivers its blocks just after the next leader has asked for them, on a quiet chain. */
    public static final Scenario OUTWAIT = scenario(100, 0, 40_000, BehaviorKind.OUTWAIT);

    private static Scenario scenario(int megabits, int writesPerSecond, long epochMillis, BehaviorKind... behaviors) {
        return new Scenario(
                1,
                Collections.nCopies(4, 100L),
                List.of(new ByzantineValidator(ATTACKER, List.of(behaviors))),
                Conditions.healthy(Delays.parse("2..5ms")),
                List.of(new Fault.Uplinks(List.of(megabits))),
                new ChainSettings(250, 1_000, epochMillis),
                new ClientLoad(false, writesPerSecond),
                10,
                12_000,
                0,
                false);
    }

    /** What the honest nodes have experienced. */
    private static final class Honest implements RunObserver {
        private final long[] finalizedAt = new long[4];
        private long longestPauseMicros;
        private long relayedBytes;
        private long finalBytes;
        private int fetchedBlocks;
        private int fetchedLargeBlocks;
        private long endMicros;
        private final Set<Round> honestViews = new TreeSet<>();
        private final Set<Round> lostViews = new TreeSet<>();

        @Override
        public void entered(long now, int machine, Round round, int leader) {
            if (leader != ATTACKER) {
                honestViews.add(round);
            }
        }

        @Override
        public void certified(long now, int machine, Certificate certificate) {
            // A leader may miss a view while the validators start.
            if (certificate.kind() == VoteKind.NULLIFY
                    && honestViews.contains(certificate.round())
                    && now > START_MICROS) {
                lostViews.add(certificate.round());
            }
        }

        @Override
        public void finalized(long now, int machine, Round round, Block block) {
            if (machine != ATTACKER) {
                longestPauseMicros = Math.max(longestPauseMicros, now - finalizedAt[machine]);
                finalizedAt[machine] = now;
                finalBytes += machine == 1 ? block.header().bodySize() : 0;
                endMicros = now;
            }
        }

        @Override
        public void delivered(long now, int from, int to, Message message) {
            if (from == 1 && to == 2 && message instanceof Message.TransactionsMessage batch) {
                relayedBytes += Block.bodySize(batch.transactions());
            } else if (from != ATTACKER && to != ATTACKER && message instanceof Message.BlockResponse response) {
                fetchedBlocks++;
                fetchedLargeBlocks += response.block().header().bodySize() > LARGE_BYTES ? 1 : 0;
            } else if (from != ATTACKER && to != ATTACKER && message instanceof Message.BlockTransactions part) {
                // A node first fetches the names of a large block, and then the transactions that it lacks.
                fetchedLargeBlocks += Block.bodySize(part.transactions()) > LARGE_BYTES ? 1 : 0;
            }
        }
    }

    private static Honest assertSurvives(Scenario scenario) {
        Honest honest = new Honest();
        assertThat(Simulation.run(scenario, honest).violation()).isEmpty();
        return honest;
    }

    @Test
    void aWithheldBlockIsFetchedThroughAFlood() {
        Honest honest = assertSurvives(FLOOD_AND_WITHHOLD);

        assertThat(honest.fetchedLargeBlocks).as("the attack has taken place").isPositive();
        assertThat(honest.longestPauseMicros).isLessThan(3_000_000);
    }

    @Test
    void aFloodThatExpiresIsSoonNeitherRelayedNorProposed() {
        Honest honest = assertSurvives(FLOOD);

        long flood = honest.endMicros * 3_700_000 / 1_000_000;
        assertThat(honest.relayedBytes).isBetween((long) LARGE_BYTES, flood / 3);
        assertThat(honest.finalBytes).isLessThan(flood / 2);
        assertThat(honest.lostViews).isEmpty();
    }

    @Test
    void aBlockThatComesJustAfterItsRequestCostsTheNextLeaderNothing() {
        Honest honest = assertSurvives(OUTWAIT);

        assertThat(honest.fetchedBlocks).as("the attack has taken place").isGreaterThan(10);
        assertThat(honest.lostViews).isEmpty();
    }
}
