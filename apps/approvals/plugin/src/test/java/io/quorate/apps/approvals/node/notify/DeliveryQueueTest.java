package io.quorate.apps.approvals.node.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.apps.approvals.node.notify.DeliveryQueue.Entry;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** notifications.md, Delivery. */
class DeliveryQueueTest {
    private final DeliveryQueue queue = new DeliveryQueue();

    private Entry add(String id, String origin) {
        Entry entry = new Entry(id, origin, 0, "{}");
        queue.add(entry);
        return entry;
    }

    @Test
    void thePauseDoublesUpToTenMinutesUntilASuccess() {
        Entry entry = add("a", "ci");
        assertThat(IntStream.range(0, 12)
                        .mapToObj(time -> queue.failed(entry, "down", time).toSeconds()))
                .containsExactly(1L, 2L, 4L, 8L, 16L, 32L, 64L, 128L, 256L, 512L, 600L, 600L);
        assertThat(queue.status("chat", 50).failing())
                .contains(new ReceiverStatus.Failing("down", Duration.ofMillis(50)));

        queue.delivered(entry);
        assertThat(queue.status("chat", 50).failing()).isEmpty();
        assertThat(queue.failed(add("b", "ci"), "down", 60)).hasSeconds(1);
    }

    @Test
    void aFullQueueDropsTheOldestMessagesOfTheOriginWithTheMost() {
        add("honest", "bot");
        IntStream.range(0, DeliveryQueue.CAPACITY + 4).forEach(index -> add("flood " + index, "ci"));
        assertThat(queue.entries())
                .hasSize(DeliveryQueue.CAPACITY)
                .extracting(Entry::id)
                .startsWith("honest", "flood 5");
        assertThat(queue.status("chat", 0).dropped()).isEqualTo(5);
    }

    @Test
    void aRefusedMessageBlocksOnlyItsOwnOrigin() {
        Entry refused = add("a", "ci");
        add("b", "ci");
        add("c", "bot");
        queue.failed(refused, "403", 0);
        assertThat(queue.entries()).extracting(Entry::id).containsExactly("c", "a", "b");
    }

    @Test
    void aMessageIsGivenUpAfterThreeDays() {
        Entry entry = add("a", "ci");
        long limit = Duration.ofDays(3).toMillis();
        assertThat(queue.next(limit)).contains(entry);
        assertThat(queue.next(limit + 1)).isEmpty();
        assertThat(queue.status("chat", 0).dropped()).isEqualTo(1);
    }
}
