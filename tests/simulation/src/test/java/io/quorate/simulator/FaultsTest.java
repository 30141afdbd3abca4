package io.quorate.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.codec.MessageSize;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import io.quorate.simulator.cluster.RunObserver;
import io.quorate.simulator.cluster.RunResult;
import io.quorate.simulator.scenario.ChainSettings;
import io.quorate.simulator.scenario.ClientLoad;
import io.quorate.simulator.scenario.Conditions;
import io.quorate.simulator.scenario.Delays;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.scenario.Scenario;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs each fault on its own. It must have its effect, and every invariant must hold. */
@Tag("simulation")
@Tag("full")
class FaultsTest {
    private final TreeMap<Epoch, TreeSet<Integer>> leaders = new TreeMap<>();
    private final List<String> stops = new ArrayList<>();
    /** The links that lost a message, as {@code from>to}. */
    private final TreeSet<String> losses = new TreeSet<>();
    /** The longest delay of a message from each node, in microseconds. */
    private final TreeMap<Integer, Long> slowest = new TreeMap<>();

    private final Map<Integer, Long> bytesInTheFirstSecond = new TreeMap<>();

    /** The latest restart of each node, in microseconds. */
    private final TreeMap<Integer, Long> restarts = new TreeMap<>();
    /** The times at which node 2 sent a message, in milliseconds. */
    private final TreeSet<Long> sent = new TreeSet<>();
    /** How far block times are ahead of the simulated time, in milliseconds. */
    private final LongSummaryStatistics blockTimes = new LongSummaryStatistics();

    /** The highest block that each node finalized before the network healed. */
    private final TreeMap<Integer, Long> heights = new TreeMap<>();

    private RunResult run(int nodes, long views, Fault... faults) {
        return run(nodes, views, Conditions.healthy(Delays.LAN), faults);
    }

    private RunResult run(int nodes, long views, Conditions conditions, Fault... faults) {
        Scenario scenario = new Scenario(
                11,
                Collections.nCopies(nodes, 1L),
                List.of(),
                conditions,
                List.of(faults),
                new ChainSettings(100, 50, 1_000),
                new ClientLoad(false, 20, true),
                views);
        RunResult runResult = Simulation.run(scenario, new RunObserver() {
            private boolean healed;

            @Override
            public void healed(long now) {
                healed = true;
            }

            @Override
            public void finalized(long now, int machine, Round round, Block block) {
                if (!healed) {
                    heights.put(machine, block.height().number());
                }
            }

            @Override
            public void entered(long now, int machine, Round round, int leader) {
                leaders.computeIfAbsent(round.epoch(), unknown -> new TreeSet<>())
                        .add(leader);
            }

            @Override
            public void sent(long now, int from, int to, Message message, long arrives) {
                slowest.merge(from, arrives - now, Math::max);
                if (now > 100_000 && now < 1_000_000) {
                    bytesInTheFirstSecond.merge(from, MessageSize.of(message), Long::sum);
                }
                if (from == 2) {
                    sent.add(now / 1_000);
                }
            }

            @Override
            public void lost(long now, int from, int to, Message message) {
                losses.add(from + ">" + to);
            }

            @Override
            public void proposed(long now, int machine, Round round, Block block) {
                blockTimes.accept(block.header().time().millis() - now / 1_000);
            }

            @Override
            public void started(long now, int machine) {
                if (now > 0) {
                    restarts.put(machine, now);
                }
            }

            @Override
            public void stopped(long now, int machine, String why) {
                stops.add(machine + " " + why);
            }
        });
        assertThat(runResult.violation()).isEmpty();
        return runResult;
    }

    @Test
    void aRollingRestartStopsEachNodeOnceWithoutStoppingTheChain() {
        RunResult runResult = run(5, 200, new Fault.RollingRestart(200, true, 150, 300));
        assertThat(stops)
                .containsExactly(
                        "0 is restarted in its turn",
                        "1 is restarted in its turn",
                        "2 is restarted in its turn",
                        "3 is restarted in its turn",
                        "4 is restarted in its turn");
        assertThat(runResult.heightAtHeal()).isGreaterThan(20);
    }

    /** All other messages in this network take a millisecond at most. */
    @ParameterizedTest
    @MethodSource
    void aSlowNodeDoesNotDelayOthers(Fault fault) {
        run(4, 60, fault);
        assertThat(slowest.get(2)).isGreaterThan(5_000);
        assertThat(slowest.headMap(2).values()).allMatch(micros -> micros <= 1_000);
        assertThat(slowest.get(3)).isLessThanOrEqualTo(1_000);
    }

    static Stream<Fault> aSlowNodeDoesNotDelayOthers() {
        return Stream.of(new Fault.SlowPeer(100, 1_000, 2, 20), new Fault.SlowDisk(100, 1_000, 2, 20));
    }

    @Test
    void aNarrowUplinkLimitsWhatItsNodeSendsToAllPeersTogether() {
        run(4, 60, new Fault.BandwidthLimit(100, 1_000, 2, 5_000));

        assertThat(bytesInTheFirstSecond.get(2)).isBetween(1_000L, 4_500L);
        assertThat(bytesInTheFirstSecond.get(3)).isGreaterThan(9_000L);
    }

    @Test
    void onlyAFlappingLinkLosesMessagesAndInBothDirections() {
        run(4, 60, new Fault.Flapping(100, 1_000, 0, 1, 50));
        assertThat(losses).containsExactly("0>1", "1>0");
    }

    @Test
    void aPowerFailureStopsAllNodesAtOnce() {
        run(4, 60, new Fault.PowerCut(300, 100));
        assertThat(stops)
                .containsExactly(
                        "0 loses power, as all do",
                        "1 loses power, as all do",
                        "2 loses power, as all do",
                        "3 loses power, as all do");
    }

    @Test
    void afterAPowerFailureNodesStartAtDifferentTimes() {
        run(4, 60, new Fault.PowerCut(300, 100));
        assertThat(restarts).hasSize(4);
        assertThat(restarts.values()).doesNotHaveDuplicates().allMatch(micros -> micros >= 400_000);
    }

    @ParameterizedTest
    @MethodSource
    void aWrongClockShowsInBlockTimes(Fault fault) {
        run(4, 60, fault);
        assertThat(blockTimes.getMax() - blockTimes.getMin()).isGreaterThan(40);
    }

    static Stream<Fault> aWrongClockShowsInBlockTimes() {
        return Stream.of(new Fault.ClockJump(100, 2, 80), new Fault.ClockDrift(100, 2, 50_000));
    }

    @Test
    void blockTimesAreAccurateWithAccurateClocks() {
        run(4, 60);
        assertThat(blockTimes.getMax() - blockTimes.getMin()).isLessThan(20);
    }

    /** Messages that were sent later then overtake them. */
    @Test
    void delayedMessagesTakeTenTimesAsLong() {
        run(4, 60);
        assertThat(slowest.values()).allMatch(micros -> micros <= 1_000);
        run(4, 60, new Conditions(Delays.LAN, 0, 0, 0.1));
        assertThat(slowest.values()).allMatch(micros -> micros > 5_000 && micros <= 10_000);
    }

    @Test
    void aNodeWithAFullDiskStopsAndReturns() {
        RunResult runResult = run(4, 60, new Fault.DiskFull(300, 2, 100));
        assertThat(stops).hasSize(1);
        assertThat(stops.get(0)).startsWith("2 stops: ").containsAnyOf("the disk is full", "No space left on device");
        assertThat(runResult.lost()).isEmpty();
    }

    @Test
    void aNodeGetsOldBlocksFromTheOnlyPeerThatCanReadThem() {
        RunResult runResult = run(
                4,
                400,
                new Fault.DamagedHistory(0, 0, 1),
                new Fault.DamagedHistory(0, 1, 3),
                new Fault.DiskLost(500, 2, 100));
        assertThat(stops).containsExactly("2 loses its disk");
        assertThat(heights.get(2)).isGreaterThan(runResult.heightAtHeal() - 5);
    }

    @Test
    void aNodeWithAStalledDiskSendsNothingAndCatchesUpAfterwards() {
        RunResult runResult = run(4, 300, new Fault.StalledDisk(300, 2_000, 2));
        assertThat(sent.subSet(301L, 2_000L)).isEmpty();
        assertThat(stops).isEmpty();
        assertThat(heights.get(2)).isGreaterThan(runResult.heightAtHeal() - 5);
    }

    @Test
    void aNodeWithADamagedJournalDoesNotStartAgain() {
        RunResult runResult = run(4, 60, new Fault.BitRot(300, 2));
        assertThat(stops).hasSize(2).startsWith("2 is stopped, and its journal is corrupted");
        assertThat(stops.get(1)).startsWith("2 will not start: the signing journal");
        assertThat(stops.get(1)).contains("fails its checksum");
        assertThat(runResult.lost()).containsExactly(2);
    }

    @Test
    void aNodeWithADamagedCheckpointFetchesTheChainAgain() {
        RunResult runResult = run(4, 60, new Fault.Checkpoints(0, 2), new Fault.CorruptCheckpoint(600, 2, 100));
        assertThat(stops)
                .containsExactly(
                        "2 is stopped, and its checkpoint is corrupted",
                        "2 will not start, so its database is moved away: a checkpoint of the state is damaged: its checksum is wrong");
        assertThat(runResult.lost()).isEmpty();
    }

    /** No block becomes final during the partition, so only the nodes on its side know the node's latest votes. */
    @ParameterizedTest
    @MethodSource
    void aNodeThatLostItsVotesLearnsThemFromOthers(Fault fault, String why) {
        run(5, 60, new Fault.Partition(300, 3_000, List.of(1, 0, 0, 0, 1), false), fault);
        assertThat(stops).containsExactly("2 " + why);
    }

    static Stream<Arguments> aNodeThatLostItsVotesLearnsThemFromOthers() {
        return Stream.of(
                Arguments.of(new Fault.DiskLost(1_500, 2, 100), "loses its disk"),
                Arguments.of(new Fault.StaleCopy(200, 1_500, 2, 100), "is stopped for an old copy of its disk"),
                Arguments.of(new Fault.Moved(1_500, 2, 100), "is moved to another disk"));
    }

    @Test
    void aNodeWithALateConnectionSendsNothingBefore() {
        run(4, 150, new Fault.PowerCut(300, 100), new Fault.DiskLost(300, 2, 100), new Fault.LateLink(300, 4_000, 2));
        assertThat(restarts.get(2)).isLessThan(3_000_000);
        assertThat(sent.subSet(301L, 4_000L)).isEmpty();
        assertThat(sent.tailSet(4_000L)).isNotEmpty();
    }

    @Test
    void aBurstAddsManyTransactions() {
        long withoutBurst = run(4, 60).transactions();
        assertThat(run(4, 60, new Fault.Burst(300, 2, 500)).transactions()).isGreaterThan(withoutBurst + 300);
    }

    /** There are no reads here, so all answers go to clients that write. */
    @Test
    void keyValueClientsAreAnswered() {
        Scenario scenario = new Scenario(
                11,
                Collections.nCopies(4, 1L),
                List.of(),
                Conditions.healthy(Delays.LAN),
                List.of(),
                new ChainSettings(100, 50, 1_000),
                new ClientLoad(false, 20),
                60);
        assertThat(Simulation.run(scenario).answers()).isGreaterThan(10);
    }

    @Test
    void aMovingPartitionChangesItsMembersAfterEachPeriod() {
        Fault.MovingPartition moving = new Fault.MovingPartition(100, 350, List.of(0, 0, 1, 1), true, 100);
        assertThat(moving.phases())
                .containsExactly(
                        new Fault.Partition(100, 200, List.of(0, 0, 1, 1), true),
                        new Fault.Partition(200, 300, List.of(1, 0, 0, 1), true),
                        new Fault.Partition(300, 350, List.of(1, 1, 0, 0), true));
        run(4, 60, new Fault.MovingPartition(100, 4_000, List.of(0, 0, 1, 1), true, 150));
        run(5, 60, new Fault.MovingPartition(100, 4_000, List.of(0, 0, 0, 1, 1), false, 150));
    }

    @Test
    void aValidatorThatLeavesLeadsNoViewUntilItRejoins() {
        run(5, 400, new Fault.Leave(300, 2, 2_500));
        List<Boolean> leads =
                leaders.values().stream().map(of -> of.contains(2)).toList();
        assertThat(leads.get(0)).isTrue();
        assertThat(leads).as("leads in an epoch").contains(false);
        assertThat(leads.lastIndexOf(true)).as("led again").isGreaterThan(leads.indexOf(false));
    }

    @Test
    void aValidatorWithANewKeyLeadsAgainInTheNextSet() {
        run(4, 300, new Fault.Rotation(300, 1));
        assertThat(stops).containsExactly("1 is stopped for its new key");
        // The last epoch may have only just begun.
        assertThat(leaders.lowerEntry(leaders.lastKey()).getValue()).contains(1);
    }
}
