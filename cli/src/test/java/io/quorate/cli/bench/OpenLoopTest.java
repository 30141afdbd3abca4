package io.quorate.cli.bench;

import static io.quorate.cli.bench.VirtualTimeline.MILLI;
import static io.quorate.cli.bench.VirtualTimeline.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import org.junit.jupiter.api.Test;

class OpenLoopTest {
    private final VirtualTimeline timeline = new VirtualTimeline();
    private final long start = timeline.nanos();
    private final Recorder recorder = new Recorder(start);

    private OpenLoop load(double rate, NodeLink... links) {
        return new OpenLoop(timeline, List.of(links), recorder, 0, rate);
    }

    private VirtualLink link(int connections, long delay) {
        return new VirtualLink(timeline, connections, now -> now + delay);
    }

    private Measurement stop(LoadGenerator loadGenerator) {
        loadGenerator.stop();
        recorder.stop(timeline.nanos());
        timeline.pass(10 * SECOND);
        return recorder.result(timeline.nanos(), loadGenerator.unsent());
    }

    @Test
    void theRateDoesNotDependOnTheNodesLatency() {
        VirtualLink slow = link(1_000, 3 * SECOND);
        VirtualLink fast = link(1_000, MILLI);
        OpenLoop load = load(2_000, slow, fast);

        load.start();
        timeline.pass(10 * SECOND - 1);
        Measurement measured = stop(load);

        assertThat(measured.counts().sent()).isEqualTo(20_000);
        assertThat(measured.counts().unsent()).isZero();
        assertThat(measured.counts().finals()).isEqualTo(measured.counts().sent());
        assertThat(slow.transactions() + fast.transactions())
                .isEqualTo((int) measured.counts().sent());
    }

    @Test
    void transactionsDueJustBeforeTheStopAreNotCountedAsUnsent() {
        Timeline running = new Timeline() {
            private long passed;

            @Override
            public long nanos() {
                passed += MILLI;
                return timeline.nanos() + passed;
            }

            @Override
            public void at(long nanos, Runnable task) {
                timeline.at(nanos, task);
            }
        };
        OpenLoop load = new OpenLoop(running, List.of(link(1_000, SECOND)), recorder, 0, 5_000);

        load.start();
        load.stop();

        assertThat(load.unsent()).isZero();
    }

    @Test
    void theNodesTakeTurns() {
        VirtualLink one = link(1_000, MILLI);
        VirtualLink other = link(1_000, MILLI);
        OpenLoop load = load(5_000, one, other);

        load.start();
        timeline.pass(SECOND);
        stop(load);

        assertThat(one.transactions()).isCloseTo(2_500, within(1));
        assertThat(other.transactions()).isCloseTo(2_500, within(1));
    }

    @Test
    void atASlowRateEachTransactionIsSentAtItsTime() {
        VirtualLink link = link(10, MILLI);
        OpenLoop load = load(10, link);

        load.start();
        timeline.pass(SECOND - 1);
        stop(load);

        assertThat(link.times()).hasSize(10);
        for (int i = 0; i < 10; i++) {
            assertThat(link.times().get(i)).isEqualTo(start + i * (100 * MILLI));
        }
    }

    @Test
    void aPauseCountsInTheLatencyOfAllTransactionsDueInIt() {
        // One connection and no answer in the first second: 1,000 transactions are due, but only one is sent.
        VirtualLink paused = new VirtualLink(timeline, 1, now -> Math.max(now + MILLI / 50, start + SECOND));
        OpenLoop load = load(1_000, paused);

        load.start();
        timeline.pass(2 * SECOND);
        Measurement measured = stop(load);

        // Half of the transactions were due during the pause and waited between 0 and 1 s, evenly distributed.
        assertThat(measured.latency().max()).isCloseTo(1_000, within(10.0));
        assertThat(measured.latency().p90()).isCloseTo(800, within(30.0));
        assertThat(measured.latency().mean()).isCloseTo(250, within(30.0));
        assertThat(measured.latency().p50()).isLessThan(60);
    }

    @Test
    void transactionsWithoutAFreeConnectionAreCountedAsUnsent() {
        VirtualLink silent = new VirtualLink(timeline, 2, now -> now + 3_600 * SECOND);
        OpenLoop load = load(1_000, silent);

        load.start();
        timeline.pass(SECOND - 1);
        Measurement measured = stop(load);

        assertThat(silent.times()).hasSize(2);
        assertThat(measured.counts().pending()).isEqualTo(silent.transactions());
        assertThat(measured.counts().unsent()).isEqualTo(1_000 - silent.transactions());
        assertThat(measured.counts().finals()).isZero();
        assertThat(measured.latency().count()).isZero();
        assertThat(measured.latency().p99()).isZero();
    }

    @Test
    void failuresAreCountedByKindAndDoNotReduceTheRate() {
        VirtualLink full = link(100, MILLI).endingWith(new TransactionOutcome.Failed("MEMPOOL_FULL"));
        VirtualLink good = link(100, MILLI);
        OpenLoop load = load(1_000, full, good);

        load.start();
        timeline.pass(SECOND);
        Measurement measured = stop(load);

        assertThat(measured.errors()).containsOnlyKeys("MEMPOOL_FULL");
        assertThat(measured.failed()).isEqualTo(full.transactions());
        assertThat(measured.counts().finals()).isEqualTo(good.transactions());
        assertThat(measured.counts().sent()).isGreaterThan(990);
    }

    @Test
    void nothingIsSentAfterTheStop() {
        VirtualLink link = link(100, MILLI);
        OpenLoop load = load(1_000, link);
        load.start();
        timeline.pass(SECOND);
        load.stop();
        int sent = link.transactions();

        timeline.pass(SECOND);

        assertThat(link.transactions()).isEqualTo(sent);
    }
}
