package io.quorate.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.transport.AddressRange;
import io.quorate.node.transport.Origin;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** operations.md, HTTP: one client cannot use up all connections. */
class SlotPoolTest {
    private long nanos = Long.MAX_VALUE - 5; // System.nanoTime may start anywhere and overflow
    private final SlotPool slots = new SlotPool(4, () -> nanos);
    private final List<String> evicted = new ArrayList<>();

    private Optional<SlotPool.Slot> take(String from, String name) {
        nanos++;
        return slots.tryAcquire(Origin.named(from), () -> evicted.add(name));
    }

    private SlotPool.Slot busy(String from, String name) {
        SlotPool.Slot slot = take(from, name).orElseThrow();
        slot.setInUse(true);
        return slot;
    }

    @Test
    void oneRangeMayUseAllSlotsWhileNobodyElseNeedsThem() {
        for (int i = 0; i < 4; i++) {
            busy("a", "a" + i);
        }
        assertThat(take("a", "a4")).isEmpty();
        assertThat(evicted).isEmpty();
    }

    @Test
    void theRangeWithTheMostSlotsLosesItsLongestIdleOne() {
        busy("a", "a0");
        SlotPool.Slot once = busy("a", "a1");
        take("a", "a2");
        take("b", "b0");
        nanos++;
        once.setInUse(false);

        assertThat(take("c", "c0")).isPresent();
        assertThat(evicted).containsExactly("a2");
        assertThat(take("d", "d0")).isPresent();
        assertThat(evicted).containsExactly("a2", "a1");
    }

    @Test
    void aSlotInUseIsEvictedWhenNoneIsIdle() {
        for (int i = 0; i < 4; i++) {
            busy("a", "a" + i);
        }
        busy("b", "b0");
        busy("b", "b1");
        assertThat(evicted).containsExactly("a0", "a1");
        assertThat(take("b", "b2")).as("both ranges have the same number").isEmpty();
    }

    @Test
    void theRangeWithTheMostSlotsReplacesItsOwnIdleOne() {
        take("b", "b0");
        busy("a", "a0");
        take("a", "a1");
        take("a", "a2");
        assertThat(take("a", "a3")).isPresent();
        assertThat(evicted).containsExactly("a1");
    }

    /** Whoever has an IPv6 network has many hosts. */
    @Test
    void manyHostsOfOneNetworkDoNotKeepOthersOut() {
        SlotPool pool = new SlotPool(20, () -> nanos);
        for (int host = 0; host < 20; host++) {
            pool.tryAcquire(host("many", host), () -> evicted.add("many"))
                    .orElseThrow()
                    .setInUse(true);
        }
        for (int i = 0; i < 5; i++) {
            pool.tryAcquire(Origin.named("other"), () -> evicted.add("other"))
                    .orElseThrow()
                    .setInUse(true);
        }
        assertThat(evicted).hasSize(5).containsOnly("many");
    }

    @Test
    void clientsOnThisMachineHaveATenthToThemselves() {
        SlotPool pool = new SlotPool(20, () -> nanos);
        for (int i = 0; i < 20; i++) {
            pool.tryAcquire(host("remote " + i, i), () -> evicted.add("remote"));
        }
        for (int i = 0; i < 2; i++) {
            assertThat(pool.tryAcquire(Origin.LOOPBACK, () -> evicted.add("local")))
                    .isPresent();
        }
        for (int i = 20; i < 60; i++) {
            pool.tryAcquire(host("remote " + i, i), () -> evicted.add("remote"));
        }
        assertThat(evicted).containsOnly("remote");
    }

    private static Origin host(String network, int number) {
        return new Origin(new AddressRange(network), new AddressRange(network + " " + number));
    }

    @Test
    void releasingASlotTwiceFreesItOnce() {
        SlotPool.Slot first = busy("a", "a0");
        first.release();
        first.release();
        for (int i = 1; i <= 4; i++) {
            busy("a", "a" + i);
        }
        first.release();
        assertThat(take("a", "a5")).isEmpty();
    }

    @Test
    void anEndedSlotGoesBeforeAnIdleOne() {
        take("a", "idle");
        busy("a", "a1");
        busy("a", "ended").end();
        busy("a", "a3");

        assertThat(take("a", "a4")).isPresent();
        assertThat(evicted).containsExactly("ended");
    }
}
