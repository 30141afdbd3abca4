package io.quorate.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.codec.WireCodec;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.MessageKind;
import io.quorate.protocol.types.TransactionId;
import io.quorate.simulator.scenario.BehaviorKind;
import io.quorate.simulator.scenario.ByzantineValidator;
import io.quorate.simulator.scenario.ChainSettings;
import io.quorate.simulator.scenario.ClientLoad;
import io.quorate.simulator.scenario.Conditions;
import io.quorate.simulator.scenario.Delays;
import io.quorate.simulator.scenario.Scenario;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * What repair costs, and how soon it repairs a fault: consensus.md, Repair. All times are virtual.
 * Each bound on recovery is one round trip above the time that is needed if every holder sends each certificate to all
 * peers after Delta/4.
 */
@Tag("simulation")
@Tag("full")
class RepairCostTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final long NO_EPOCH_END_MILLIS = 600_000;

    /** The messages that a cluster sends from now on. */
    private static final class Traffic {
        private final Map<MessageKind, Long> bytes = new EnumMap<>(MessageKind.class);
        private long messages;

        Traffic(Cluster cluster) {
            cluster.world.network().lose(this::count);
        }

        private boolean count(Message message) {
            messages++;
            bytes.merge(message.kind(), (long) WireCodec.encode(message).length, Long::sum);
            return false;
        }

        double againstVotes(MessageKind kind) {
            return (double) bytes.getOrDefault(kind, 0L) / bytes.get(MessageKind.VOTE);
        }
    }

    private static Cluster running(int nodes, String delays, ClientLoad load, ByzantineValidator... faulty) {
        Cluster cluster = new Cluster(new Scenario(
                1,
                Collections.nCopies(nodes, 1L),
                List.of(faulty),
                Conditions.healthy(Delays.parse(delays)),
                List.of(),
                new ChainSettings(250, 1_000, NO_EPOCH_END_MILLIS),
                load,
                0));
        cluster.startAll().runUntil(LIMIT, () -> cluster.lowestHeight() >= 3);
        return cluster;
    }

    private static Cluster idle(int nodes, String delays, ByzantineValidator... faulty) {
        return running(nodes, delays, new ClientLoad(false, 0), faulty);
    }

    private static long millis(Cluster cluster) {
        return cluster.world.queue().now() / 1_000;
    }

    /** Submits a transaction to a node, and returns the time until it is final there. */
    private static long write(Cluster cluster, int node) {
        long start = millis(cluster);
        TransactionId id = cluster.submit(node);
        cluster.runUntil(LIMIT, () -> cluster.node(node).store().locate(id).isPresent());
        return millis(cluster) - start;
    }

    @ParameterizedTest
    @CsvSource({"4, 100ms, 0", "4, 90..110ms, 0", "4, 90..110ms, 1", "25, 50..150ms, 0", "13, wan, 1"})
    void certificatesTakeAtMostAQuarterOfTheBytesOfVotes(int nodes, String delays, int stopped) {
        Cluster cluster = idle(nodes, delays);
        cluster.stop(IntStream.rangeClosed(1, stopped).toArray());
        write(cluster, 0);
        write(cluster, 0);
        Traffic traffic = new Traffic(cluster);

        for (int i = 0; i < 5; i++) {
            write(cluster, 0);
        }

        assertThat(traffic.againstVotes(MessageKind.CERTIFICATE)).isLessThanOrEqualTo(0.25);
    }

    @Test
    void aBusyChainSendsFewMessagesBesideItsVotes() {
        int nodes = 16;
        Cluster cluster = running(nodes, "wan", ClientLoad.DEMO);
        Traffic traffic = new Traffic(cluster);
        long target = cluster.lowestHeight() + 20;

        cluster.runUntil(LIMIT, () -> cluster.lowestHeight() >= target);

        assertThat(traffic.messages / (20.0 * 2 * nodes * (nodes - 1))).isLessThanOrEqualTo(1.3);
    }

    /** The time depends on which side has the next leaders, so the nodes are separated in every position. */
    @ParameterizedTest
    @CsvSource({"20ms, 1, 283", "20ms, 2, 210", "100ms, 1, 898", "100ms, 2, 700"})
    void allFinalizeSoonAfterAPartition(String delay, int separated, double boundOfMeanMillis) {
        LongSummaryStatistics times = new LongSummaryStatistics();
        for (int first = 0; first < 4; first++) {
            // The partition ends at different points between two statuses. With steps of 100 ms, chance moved the mean
            // by a tenth.
            for (int millis = 4_000; millis < 4_500; millis += 25) {
                Cluster cluster = idle(4, delay);
                cluster.separate(IntStream.range(first, first + separated)
                        .mapToObj(node -> node % 4)
                        .toArray(Integer[]::new));
                cluster.runFor(Duration.ofMillis(millis));
                cluster.world.network().heal();
                long healed = millis(cluster);
                TransactionId id = cluster.submit((first + 3) % 4);

                cluster.runUntil(LIMIT, () -> cluster.isFinal(id));

                times.accept(millis(cluster) - healed);
            }
        }
        assertThat(times.getAverage()).isLessThanOrEqualTo(boundOfMeanMillis);
    }

    @ParameterizedTest
    @CsvSource({"20ms, 640", "100ms, 1200"})
    void aDeadLeaderDelaysATransactionByOneTimeout(String delay, long boundMillis) {
        Cluster cluster = idle(4, delay);
        int leader = cluster.replica(0).snapshot().leader().number();
        cluster.stop(leader);

        assertThat(write(cluster, (leader + 1) % 4)).isLessThanOrEqualTo(boundMillis);
    }

    /** With one validator stopped, no certificate forms without the votes that only some receive. */
    @ParameterizedTest
    @CsvSource({"20ms, 154, 177", "100ms, 394, 394"})
    void validatorsThatLackAByzantineVoteFollowSoon(String delay, long viewMillis, long blockMillis) {
        Cluster cluster = idle(4, delay, new ByzantineValidator(0, List.of(BehaviorKind.HALF)));
        Lag views = new Lag();
        Lag blocks = new Lag();
        for (int stopped = 1; stopped < 4; stopped++) {
            cluster.stop(stopped);
            int down = stopped;
            int[] honest = IntStream.range(1, 4).filter(node -> node != down).toArray();
            views.restart();
            blocks.restart();
            long end = millis(cluster) + 15_000;
            cluster.runUntil(LIMIT, () -> {
                views.observe(millis(cluster), view(cluster, honest[0]), view(cluster, honest[1]));
                blocks.observe(millis(cluster), cluster.height(honest[0]), cluster.height(honest[1]));
                return millis(cluster) > end;
            });
            cluster.start(stopped).runFor(Duration.ofSeconds(10));
        }

        assertThat(views.longest).isPositive().isLessThanOrEqualTo(viewMillis);
        assertThat(blocks.longest).isPositive().isLessThanOrEqualTo(blockMillis);
    }

    private static long view(Cluster cluster, int node) {
        return cluster.replica(node).round().view().number();
    }

    /** The longest time that one of two nodes took to reach a number that the other had reached. */
    private static final class Lag {
        private long longest;
        private long reached;
        private long since;

        void restart() {
            reached = 0;
        }

        void observe(long now, long one, long other) {
            if (reached > 0) {
                longest = Math.max(longest, now - since);
            }
            if (Math.min(one, other) >= reached) {
                reached = one == other ? 0 : Math.max(one, other);
                since = now;
            }
        }
    }
}
