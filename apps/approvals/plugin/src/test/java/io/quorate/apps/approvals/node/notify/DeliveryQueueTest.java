package io.quorate.apps.approvals.node.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.apps.approvals.node.notify.DeliveryQueue.Entry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** notifications.md, Delivery. */
class DeliveryQueueTest {
    private static final DeliveryFailure DOWN = DeliveryFailure.withoutAnswer("down");

    private final List<String> drops = new ArrayList<>();
    private final DeliveryQueue queue = new DeliveryQueue((entry, reason) -> drops.add(entry.id() + ": " + reason));

    private static DeliveryFailure status(int status) {
        return DeliveryFailure.ofStatus(status, Optional.empty(), Instant.EPOCH, "");
    }

    /** Sends what is due at a time, ignoring pauses, and returns the ids. The receiver accepts all but the named ones. */
    private List<String> sendAt(long millis, int status, String... rejected) {
        List<String> sent = new ArrayList<>();
        for (Optional<Entry> next = queue.next(millis); next.isPresent(); next = queue.next(millis)) {
            sent.add(next.get().id());
            assertThat(sent).hasSizeLessThan(20);
            Duration pause = List.of(rejected).contains(next.get().id())
                    ? queue.failed(next.get(), status(status), millis)
                    : queue.delivered(next.get());
            assertThat(pause).isLessThanOrEqualTo(Duration.ofSeconds(1));
        }
        return sent;
    }

    private Entry add(String id, String origin) {
        Entry entry = new Entry(id, origin, 0, "{}");
        queue.add(entry);
        return entry;
    }

    @Test
    void thePauseDoublesUpToTenMinutesUntilASuccess() {
        Entry entry = add("a", "ci");
        assertThat(IntStream.range(0, 12)
                        .mapToObj(time -> queue.failed(entry, DOWN, time).toSeconds()))
                .containsExactly(1L, 2L, 4L, 8L, 16L, 32L, 64L, 128L, 256L, 512L, 600L, 600L);
        assertThat(queue.status("chat", 50).failing())
                .contains(new ReceiverStatus.Failing("down", Duration.ofMillis(50), false));

        queue.delivered(entry);
        assertThat(queue.status("chat", 50).failing()).isEmpty();
        assertThat(queue.failed(add("b", "ci"), DOWN, 60)).hasSeconds(1);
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
        assertThat(drops).hasSize(5).startsWith("flood 0: the queue is full");
    }

    @Test
    void aMessageWithoutAnAnswerBlocksOnlyItsOwnOrigin() {
        Entry refused = add("a", "ci");
        add("b", "ci");
        add("c", "bot");
        queue.failed(refused, DOWN, 0);
        assertThat(queue.entries()).extracting(Entry::id).containsExactly("c", "a", "b");
    }

    @Test
    void aMessageIsGivenUpAfterThreeDays() {
        Entry entry = add("a", "ci");
        long limit = Duration.ofDays(3).toMillis();
        assertThat(queue.next(limit)).contains(entry);
        assertThat(queue.next(limit + 1)).isEmpty();
        assertThat(queue.status("chat", 0).dropped()).isEqualTo(1);
        assertThat(drops).containsExactly("a: it was not accepted in three days");
    }

    @ParameterizedTest
    @ValueSource(ints = {400, 403, 413, 422, 500})
    void aRejectedMessageIsSetAsideAndTriedEverMoreRarely(int status) {
        add("a", "ci");
        add("b", "ci");
        assertThat(sendAt(0, status, "a")).containsExactly("a", "a", "b");

        assertThat(queue.untilRound(0)).contains(Duration.ofSeconds(1));
        assertThat(sendAt(1_000, status, "a")).containsExactly("a");
        assertThat(sendAt(2_999, status, "a")).isEmpty();
        assertThat(queue.status("chat", 0).failing().orElseThrow().reason()).endsWith("other messages, but not a");

        assertThat(sendAt(DeliveryQueue.MAX_AGE.toMillis() + 1, status, "a")).isEmpty();
        assertThat(drops).hasSize(1);
        assertThat(queue.status("chat", 0).failing()).isEmpty();
    }

    @Test
    void aReceiverThatHasRejectedEverythingGetsItInOrderOnceItHasRecovered() {
        add("a", "ci");
        add("b", "ci");
        assertThat(sendAt(0, 500, "a", "b")).containsExactly("a", "a", "b", "b");

        add("c", "ci");

        assertThat(sendAt(1, 500)).containsExactly("a", "b", "c");
        assertThat(queue.status("chat", 0).failing()).isEmpty();
    }

    @Test
    void aClockThatIsSetBackDoesNotPostponeARound() {
        add("a", "ci");
        sendAt(60_000, 400, "a");
        assertThat(sendAt(0, 400)).containsExactly("a");
    }

    @ParameterizedTest
    @CsvSource({"429, 1", "502, 1", "504, 1", "503, 0"})
    void anOverloadedReceiverGetsItsBacklogSlowly(int status, int seconds) {
        Entry first = add("a", "ci");
        Entry second = add("b", "ci");
        queue.failed(first, status(status), 0);
        assertThat(queue.failed(first, status(status), 0)).hasSeconds(2);

        assertThat(queue.delivered(first)).hasSeconds(seconds);
        assertThat(queue.delivered(second)).isZero();
    }

    /** The time is 08:00:00 on that day. A pause lasts at least a second, and at most an hour. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            90                              | 90
            0                               | 1
            99999999999999999999999         | 3600
            Fri, 08 Jan 2027 08:20:00 GMT   | 1200
            Friday, 08-Jan-27 08:20:00 GMT  | 1200
            Fri Jan  8 08:20:00 2027        | 1200
            Fri, 08 Jan 2027 07:00:00 GMT   | 1
            Sat, 08 Jan 2050 08:00:00 GMT   | 3600
            -5                              | 1
            ''                              | 1
            soon                            | 1
            """)
    void retryAfterLengthensThePauseWithinBounds(String header, int seconds) {
        DeliveryFailure failure =
                DeliveryFailure.ofStatus(503, Optional.of(header), Instant.parse("2027-01-08T08:00:00Z"), "");
        assertThat(queue.failed(add("a", "ci"), failure, 0)).hasSeconds(seconds);
    }

    @Test
    void aReceiverThatIsGoneGetsNothingUntilTheOperatorActs() {
        add("a", "ci");
        assertThat(sendAt(0, 410, "a")).containsExactly("a");
        add("b", "bot");

        assertThat(sendAt(Duration.ofDays(1).toMillis(), 410)).isEmpty();
        assertThat(queue.status("chat", 0).failing())
                .contains(new ReceiverStatus.Failing(
                        "it answered with HTTP status 410; it is disabled", Duration.ZERO, true));

        queue.retryAll();
        assertThat(sendAt(0, 410)).containsExactly("a", "b");
    }
}
