package io.quorate.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.sdk.Event;
import io.quorate.sdk.Failures;
import io.quorate.sdk.QuorateException.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The test decides the outcome of each append. */
class PartitionWriterTest {
    private final List<Long> sent = new ArrayList<>();
    private final List<CompletableFuture<Object>> proofs = new ArrayList<>();
    private long lastInLog;
    private int opened;
    private boolean isFull;

    private final PartitionWriter writer = new PartitionWriter(new TopicPartition("orders", 0), () -> {
        opened++;
        long last = lastInLog;
        return CompletableFuture.completedFuture(new PartitionWriter.Session() {
            @Override
            public long openedAt() {
                return last;
            }

            @Override
            public Future<?> send(long sequence, Event event) {
                if (isFull) {
                    throw Failures.of(Reason.TIMED_OUT, null);
                }
                sent.add(sequence);
                proofs.add(new CompletableFuture<>());
                return proofs.getLast();
            }
        });
    });

    private void put(long... offsets) {
        LongStream.of(offsets).forEach(offset -> writer.add(offset, new RecordMapping.Content(Event.of(""), 0)));
        writer.advance();
    }

    private void proveAll() {
        proofs.forEach(proof -> proof.complete(""));
        writer.advance();
    }

    @Test
    void anOffsetCountsOnlyWhenAllBeforeItAreProven() {
        put(0, 4, 9);
        proofs.get(0).complete("");
        proofs.get(2).complete("");
        writer.advance();
        assertThat(writer.unproven()).hasValue(4);
        proveAll();
        assertThat(writer.unproven()).isEmpty();
        assertThat(writer.bytes()).isZero();
        assertThat(sent).containsExactly(1L, 5L, 10L);
    }

    @ParameterizedTest
    @CsvSource({"UNAVAILABLE,", "REJECTED,PRODUCER_FENCED", "REJECTED,SEQUENCE_USED"})
    void afterAnOutageOrAnotherOwnerItChecksWhatHasArrivedBeforeItGoesOn(Reason reason, String code) {
        put(0, 1);
        lastInLog = 1;
        proofs.getFirst().completeExceptionally(Failures.of(reason, code));
        put(2);
        writer.advance();
        assertThat(sent).containsExactly(1L, 2L, 1L);
        proveAll();
        assertThat(sent).containsExactly(1L, 2L, 1L, 2L, 3L);
        assertThat(opened).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({
        "ID_CONFLICT,,another record for offset 3",
        "REJECTED,SEQUENCE_USED,no record for offset 3",
        "DENIED,,cannot be appended"
    })
    void aRecordThatTheLogLacksUnderAUsedNumberStopsThePartition(Reason reason, String code, String message) {
        lastInLog = 5;
        put(3, 7);
        proofs.getFirst().completeExceptionally(Failures.of(reason, code));
        assertThatThrownBy(writer::advance).hasMessageContaining(message);
        assertThat(sent).containsExactly(4L);
        assertThat(writer.unproven()).hasValue(3);
    }

    @Test
    void aConsumerThatGoesBackLosesNothingThatWasUnderWay() {
        put(7, 0);
        assertThat(writer.unproven()).hasValue(0);
        assertThat(sent).containsExactly(8L);
        proveAll();
        writer.advance();
        assertThat(sent).containsExactly(8L, 1L);
        assertThat(opened).isEqualTo(2);
    }

    @Test
    void aFullBufferOnlyDelays() {
        isFull = true;
        put(0);
        isFull = false;
        put(1);
        assertThat(sent).containsExactly(1L, 2L);
        assertThat(opened).isEqualTo(1);
    }
}
