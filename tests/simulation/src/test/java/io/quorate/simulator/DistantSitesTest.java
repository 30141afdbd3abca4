package io.quorate.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.codec.MessageSize;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.MessageKind;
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
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Four validators use long and narrow links well (consensus.md, Propose and Compact proposals). All times are virtual. */
@Tag("simulation")
@Tag("full")
class DistantSitesTest {
    private static final int VALUE_BYTES = 8_000;
    private static final int WITNESS = 0;
    private static final int ATTACKER = 3;

    /** What has happened in a period after the leaders have learned their budgets. */
    private static final class Measured implements RunObserver {
        private final long fromMicros;
        private final long toMicros;
        private final Map<MessageKind, Long> sentBytes = new EnumMap<>(MessageKind.class);
        private final Set<Round> honestViews = new TreeSet<>();
        private final Set<Round> lostViews = new TreeSet<>();
        private long transactions;
        private int emptyBlocks;
        private int mostInABlock;
        private boolean isOver;

        Measured(int fromSecond, int toSecond) {
            this.fromMicros = fromSecond * 1_000_000L;
            this.toMicros = toSecond * 1_000_000L;
        }

        private boolean counts(long now) {
            isOver |= now >= toMicros;
            return now >= fromMicros && !isOver;
        }

        @Override
        public boolean hasSeenEnough() {
            return isOver;
        }

        @Override
        public void delivered(long now, int from, int to, Message message) {
            if (counts(now)) {
                sentBytes.merge(message.kind(), MessageSize.of(message), Long::sum);
            }
        }

        @Override
        public void entered(long now, int machine, Round round, int leader) {
            if (leader != ATTACKER && counts(now)) {
                honestViews.add(round);
            }
        }

        @Override
        public void certified(long now, int machine, Certificate certificate) {
            if (certificate.kind() == VoteKind.NULLIFY && honestViews.contains(certificate.round())) {
                lostViews.add(certificate.round());
            }
        }

        @Override
        public void finalized(long now, int machine, Round round, Block block) {
            if (machine == WITNESS && counts(now)) {
                transactions += block.transactions().size();
                emptyBlocks += block.transactions().isEmpty() ? 1 : 0;
                mostInABlock = Math.max(mostInABlock, block.transactions().size());
            }
        }

        double perSecond() {
            return 1e6 * transactions / (toMicros - fromMicros);
        }

        double copies() {
            return (double) sentBytes.values().stream()
                            .mapToLong(Long::longValue)
                            .sum()
                    / (transactions * VALUE_BYTES);
        }

        @Override
        public String toString() {
            return "%.1f a second, %.2f copies, %d empty, at most %d in a block, lost %s, %s"
                    .formatted(perSecond(), copies(), emptyBlocks, mostInABlock, lostViews, sentBytes);
        }
    }

    private static Measured run(Measured measured, int delayMillis, int megabits, int writers, BehaviorKind... attack) {
        Scenario scenario = new Scenario(
                1,
                Collections.nCopies(4, 100L),
                Stream.of(attack)
                        .map(kind -> new ByzantineValidator(ATTACKER, List.of(kind)))
                        .toList(),
                Conditions.healthy(Delays.parse(delayMillis + "ms")),
                writers == 1
                        ? List.of(new Fault.Uplinks(List.of(megabits)), Fault.Processors.of(2))
                        : List.of(new Fault.Uplinks(List.of(megabits))),
                new ChainSettings(250, 1_000, 600_000),
                ClientLoad.ofWriters(writers, VALUE_BYTES),
                10,
                measured.toMicros / 1_000 + 1_000,
                0,
                false);
        assertThat(Simulation.run(scenario, measured).violation()).isEmpty();

        return measured;
    }

    @Test
    void narrowLinksCarryEachValueAboutOnceAndAreMostlyFull() {
        Measured measured = run(new Measured(8, 14), 40, 20, 400);
        double capacity = 4 * 20e6 / Byte.SIZE / (3 * VALUE_BYTES);
        assertThat(measured.perSecond()).as("%s", measured).isGreaterThan(0.6 * capacity);
        assertThat(measured.copies()).as("%s", measured).isLessThan(3.5);
    }

    @Test
    void blocksGrowAlthoughARoundTripTakesLongerThanDelta() {
        Measured measured = run(new Measured(9, 13), 130, 100, 400);
        assertThat(measured.mostInABlock).as("%s", measured).isGreaterThan(100);
    }

    @ParameterizedTest
    @ValueSource(ints = {40, 130, 240})
    void aLoneWriteTakesFourDelaysAndCausesNoEmptyBlock(int delayMillis) {
        Measured measured = run(new Measured(5, 25), delayMillis, 100, 1);
        assertThat(1_000 / measured.perSecond() / delayMillis)
                .as("%s", measured)
                .isLessThan(4.2);
        assertThat(measured.emptyBlocks).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {130, 200})
    void transactionsThatOnlyTheLeaderHasCostNoHonestViewAndKeepNoBlockSmall(int delayMillis) {
        Measured measured = run(new Measured(4, 30), delayMillis, 50, 90, BehaviorKind.WHISPER);
        assertThat(measured.sentBytes.get(MessageKind.BLOCK_TRANSACTIONS))
                .as("the attack has taken place")
                .isGreaterThan(1L << 20);
        assertThat(measured.lostViews).isEmpty();
        assertThat(measured.mostInABlock).as("%s", measured).isGreaterThan(32);
    }

    @Test
    void falseNamesAndRelaysThatServeNothingCostNoHonestView() {
        Measured measured = run(new Measured(4, 40), 130, 50, 6, BehaviorKind.MISNAME);
        assertThat(measured.sentBytes).as("the attack has taken place").containsKey(MessageKind.BLOCK_TRANSACTIONS);
        assertThat(measured.lostViews).isEmpty();
    }
}
