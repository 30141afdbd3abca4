package io.quorate.node.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.transport.AddressRange;
import io.quorate.protocol.types.PeerId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FairQueueTest {
    private static final PeerId BOB = new PeerId("12D3bob");
    private static final PeerId EVE = new PeerId("12D3eve");

    private final List<String> ran = new ArrayList<>();
    private final List<String> dropped = new ArrayList<>();

    private void add(FairQueue<PeerId> queue, PeerId from, String name, long cost, long bytes) {
        add(queue, from, from.toString(), name, cost, bytes);
    }

    private void add(FairQueue<PeerId> queue, PeerId from, String network, String name, long cost, long bytes) {
        queue.add(
                from,
                new AddressRange(network),
                new FairQueue.Task(cost, bytes, () -> ran.add(name), () -> dropped.add(name)));
    }

    private void runAll(FairQueue<PeerId> queue) {
        while (queue.size() > 0) {
            queue.next().orElseThrow().run().run();
        }
    }

    @Test
    void aSingleTaskWaitsForAtMostOneTaskOfABusyPeer() {
        FairQueue<PeerId> queue = new FairQueue<>(100, new ByteBudget(1_000));
        add(queue, EVE, "e1", 5, 1);
        add(queue, EVE, "e2", 5, 1);
        add(queue, EVE, "e3", 5, 1);
        add(queue, BOB, "b1", 5, 1);

        runAll(queue);

        assertThat(ran).containsExactly("e1", "b1", "e2", "e3");
    }

    @Test
    void aPeerWithExpensiveTasksIsServedLessOften() {
        FairQueue<PeerId> queue = new FairQueue<>(100, new ByteBudget(1_000));
        for (int i = 1; i <= 4; i++) {
            add(queue, EVE, "e" + i, 30, 1);
            add(queue, BOB, "b" + i, 10, 1);
        }

        runAll(queue);

        assertThat(ran).containsExactly("b1", "b2", "e1", "b3", "b4", "e2", "e3", "e4");
    }

    /** Keys cost nothing, so a peer may send each of its tasks under a new one. */
    @Test
    void everNewPeersWithExpensiveTasksDoNotKeepAPeerWaiting() {
        FairQueue<PeerId> queue = new FairQueue<>(100, new ByteBudget(1_000));
        for (int i = 1; i <= 6; i++) {
            add(queue, BOB, "b" + i, 10, 1);
        }
        for (int i = 1; i <= 3; i++) {
            add(queue, new PeerId("new " + i), "e" + i, 30, 1);
            queue.next().orElseThrow().run().run();
            queue.next().orElseThrow().run().run();
        }

        assertThat(ran).containsExactly("b1", "b2", "b3", "e1", "b4", "b5");
    }

    /** One owner of a network has as many addresses as it likes. */
    @Test
    void manySendersOfOneNetworkDoNotKeepAnotherWaiting() {
        FairQueue<PeerId> queue = new FairQueue<>(20, new ByteBudget(1_000));
        for (int i = 1; i <= 20; i++) {
            add(queue, new PeerId("host " + i), "busy", "e" + i, 1, 1);
        }
        add(queue, BOB, "quiet", "b1", 1, 1);
        add(queue, BOB, "quiet", "b2", 1, 1);

        runAll(queue);

        assertThat(ran.subList(0, 4)).containsExactly("e1", "b1", "e2", "b2");
        assertThat(dropped).hasSize(2).allMatch(name -> name.startsWith("e"));
    }

    @Test
    void aFullQueueDropsTheNewestTaskOfTheLargestPeer() {
        FairQueue<PeerId> queue = new FairQueue<>(3, new ByteBudget(1_000));
        add(queue, EVE, "e1", 1, 1);
        add(queue, EVE, "e2", 1, 1);
        add(queue, EVE, "e3", 1, 1);
        add(queue, BOB, "b1", 1, 1);
        assertThat(dropped).containsExactly("e3");

        FairQueue<PeerId> bytes = new FairQueue<>(100, new ByteBudget(10));
        add(bytes, BOB, "b2", 1, 1);
        add(bytes, EVE, "e4", 1, 6);
        add(bytes, BOB, "b3", 1, 1);
        add(bytes, EVE, "e5", 1, 6);
        assertThat(dropped).containsExactly("e3", "e5");
    }

    @Test
    void forgettingAPeerDropsItsTasks() {
        FairQueue<PeerId> queue = new FairQueue<>(100, new ByteBudget(1_000));
        add(queue, EVE, "e1", 1, 1);
        add(queue, BOB, "b1", 1, 1);

        queue.forget(EVE);
        runAll(queue);

        assertThat(ran).containsExactly("b1");
        assertThat(dropped).containsExactly("e1");
    }

    @Test
    void oneLongTaskDisplacesAsManyShortOnesAsItNeeds() {
        FairQueue<PeerId> queue = new FairQueue<>(100, new ByteBudget(10));
        for (int i = 1; i <= 8; i++) {
            add(queue, EVE, "e" + i, 1, 1);
        }
        add(queue, BOB, "b1", 1, 4);

        assertThat(dropped).containsExactly("e8", "e7");
    }

    @Test
    void peersWithoutTasksAreForgotten() {
        FairQueue<PeerId> queue = new FairQueue<>(100, new ByteBudget(1_000));
        for (int i = 0; i < 50; i++) {
            add(queue, new PeerId("untrusted " + i), "s" + i, 5, 1);
        }
        assertThat(queue.senders()).isEqualTo(50);

        runAll(queue);

        assertThat(queue.senders()).isZero();
    }
}
