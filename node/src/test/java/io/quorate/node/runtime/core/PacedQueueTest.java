package io.quorate.node.runtime.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.quorate.node.memory.ByteBudget;
import io.quorate.node.transport.AddressRange;
import io.quorate.node.transport.Origin;
import io.quorate.protocol.types.PeerId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The rate is 100 a second, and a burst is 50. */
class PacedQueueTest {
    private static final PeerId BOB = new PeerId("12D3bob");

    private long nanos = Long.MAX_VALUE - 1_000;
    private final List<String> ran = new ArrayList<>();
    private final List<String> dropped = new ArrayList<>();

    private PacedQueue queue(int maxTasks, long maxBytes) {
        return new PacedQueue(
                maxTasks, new ByteBudget(maxBytes), new PacedQueue.Pace(() -> 100, () -> 50), () -> nanos);
    }

    private static Origin origin(String network, String host) {
        return new Origin(new AddressRange(network), new AddressRange(host));
    }

    private void add(PacedQueue queue, PeerId from, Origin origin, String name, double price) {
        queue.add(from, origin, new PacedQueue.Task(price, 1, () -> ran.add(name), () -> dropped.add(name)));
    }

    private void pass(PacedQueue queue, double seconds) {
        nanos += (long) (1e9 * seconds);
        for (var task = queue.poll(); task.isPresent(); task = queue.poll()) {
            task.get().run().run();
        }
    }

    @Test
    void aBurstRunsAtOnceAndTheRestAtTheRate() {
        PacedQueue queue = queue(100, 100);
        for (int i = 1; i <= 8; i++) {
            add(queue, BOB, Origin.UNKNOWN, "b" + i, 10);
        }
        pass(queue, 0);
        assertThat(ran).hasSize(5);
        assertThat(queue.secondsToNext().orElseThrow()).isCloseTo(0.1, within(1e-6));
        pass(queue, 0.101);
        assertThat(ran).hasSize(6);
        pass(queue, 0.201);
        assertThat(ran).hasSize(8);
        assertThat(queue.secondsToNext()).isEmpty();
    }

    @Test
    void aQuietTimeSavesOneBurstOnly() {
        PacedQueue queue = queue(100, 100);
        pass(queue, 1_000);
        for (int i = 1; i <= 8; i++) {
            add(queue, BOB, Origin.UNKNOWN, "b" + i, 10);
        }
        pass(queue, 0);
        assertThat(ran).hasSize(5);
    }

    @Test
    void aTimeInWhichNoTaskIsTakenEarnsOneBurstAndOneTaskOnly() {
        PacedQueue queue = queue(100, 100);
        for (int i = 1; i <= 50; i++) {
            add(queue, BOB, Origin.UNKNOWN, "b" + i, 10);
        }
        pass(queue, 0);
        ran.clear();
        pass(queue, 1_000);
        assertThat(ran).hasSize(6);
    }

    /** Four hosts of a network use six keys each, with one expensive task after the other. */
    @Test
    void cheapTasksDoNotWaitForTheExpensiveOnesOfManyKeys() {
        PacedQueue queue = queue(1_000, 1_000);
        for (int host = 0; host < 4; host++) {
            for (int key = 0; key < 6; key++) {
                for (int i = 0; i < 10; i++) {
                    add(queue, new PeerId("eve " + host + key), origin("eve", "eve " + host), "expensive", 100);
                }
            }
        }
        pass(queue, 10);
        ran.clear();

        for (int second = 0; second < 60; second++) {
            for (int i = 0; i < 50; i++) {
                add(queue, BOB, origin("bob", "bob"), "cheap", 1);
                pass(queue, 0.0201);
            }
        }

        assertThat(ran.stream().filter("cheap"::equals))
                .as("half the rate belongs to its network")
                .hasSize(3_000);
        assertThat(ran.stream().filter("expensive"::equals).count())
                .as("the others get the rest")
                .isBetween(8L, 30L);
    }

    @Test
    void theRateIsSharedByNetworksThenHostsThenPeers() {
        PacedQueue queue = queue(1_000, 1_000);
        pass(queue, 0);
        for (int i = 0; i < 200; i++) {
            add(queue, new PeerId("a"), origin("one", "a"), "a", 1);
            add(queue, new PeerId("b1"), origin("one", "b"), "b1", 1);
            add(queue, new PeerId("b2"), origin("one", "b"), "b2", 1);
            add(queue, new PeerId("c"), origin("two", "c"), "c", 1);
        }
        pass(queue, 0);
        ran.clear();
        for (int step = 0; step < 100; step++) {
            pass(queue, 0.02);
        }
        assertThat(count("c")).isCloseTo(100, within(2L));
        assertThat(count("a")).isCloseTo(50, within(2L));
        assertThat(count("b1")).isCloseTo(25, within(2L));
        assertThat(count("b2")).isCloseTo(25, within(2L));
    }

    private long count(String name) {
        return ran.stream().filter(name::equals).count();
    }

    @Test
    void aTaskThatWasPaidForNothingIsRefunded() {
        PacedQueue queue = queue(100, 100);
        for (int i = 1; i <= 8; i++) {
            add(queue, BOB, Origin.UNKNOWN, "b" + i, 10);
        }
        pass(queue, 0);
        queue.refund(20);
        pass(queue, 0);
        assertThat(ran).hasSize(7);
    }

    @Test
    void aFullQueueDropsTheNewestTaskOfTheLargestPeer() {
        PacedQueue queue = queue(3, 100);
        PeerId eve = new PeerId("eve");
        for (int i = 1; i <= 3; i++) {
            add(queue, eve, Origin.UNKNOWN, "e" + i, 1_000);
        }
        add(queue, BOB, Origin.UNKNOWN, "b1", 1_000);
        assertThat(dropped).containsExactly("e3");

        queue.forget(eve);
        assertThat(dropped).containsExactly("e3", "e1", "e2");
        assertThat(queue.size()).isEqualTo(1);
    }

    @Test
    void waitingEndsWhenATaskCanBePaid() throws InterruptedException {
        PacedQueue queue =
                new PacedQueue(10, new ByteBudget(10), new PacedQueue.Pace(() -> 1_000, () -> 0), System::nanoTime);
        assertThat(queue.take()).isEmpty();
        add(queue, BOB, Origin.UNKNOWN, "b1", 1);
        queue.take().orElseThrow().run().run();
        assertThat(ran).containsExactly("b1");
    }

    @Test
    void aPeerThatLeavesGivesItsMemoryBack() {
        ByteBudget memory = new ByteBudget(10);
        PacedQueue queue = new PacedQueue(10, memory, new PacedQueue.Pace(() -> 1, () -> 0), () -> nanos);
        PeerId peer = new PeerId("leaving");
        queue.add(peer, Origin.UNKNOWN, new PacedQueue.Task(1, 7, () -> {}, () -> {}));
        assertThat(memory.used()).isEqualTo(7);

        queue.forget(peer);

        assertThat(memory.used()).isZero();
    }
}
