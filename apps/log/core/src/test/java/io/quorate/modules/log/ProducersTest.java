package io.quorate.modules.log;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.Operation;
import io.quorate.modules.proto.LogV3Proto.Batch;
import io.quorate.modules.proto.LogV3Proto.Numbering;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.types.Transaction;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** log.md, Producers. */
class ProducersTest extends Version3Chain {
    private static final ByteString FIRST = ByteString.copyFromUtf8("a".repeat(16));
    private static final ByteString SECOND = ByteString.copyFromUtf8("b".repeat(16));

    private final String temporary = ProducerNames.temporary(chain.time().millis(), new byte[12]);

    private static Operation numbered(String producer, ByteString session, long previous, long... numbers) {
        Batch.Builder batch = Batch.newBuilder().setLog(LOG);
        long last = previous;
        for (long number : numbers) {
            batch.addEntries(entry("" + number).setGap(number - last - 1));
            last = number;
        }
        return BatchCalls.batch(batch.setNumbering(Numbering.newBuilder()
                        .setProducer(producer)
                        .setSession(session)
                        .setPrevious(previous)
                        .setLast(last))
                .build());
    }

    private Operation numbered(long previous, long... numbers) {
        return numbered(temporary, ByteString.EMPTY, previous, numbers);
    }

    @Test
    void aRepeatedBatchAppendsNothingAndItsEntriesCanBeFound() {
        succeed(ANNA, numbered(0, 1, 2));
        succeed(ANNA, numbered(2, 5));

        assertThat(succeed(ANNA, numbered(0, 1, 2)).getOvertaken()).isEqualTo(5);
        assertThat(succeed(ANNA, numbered(2, 6)).getOvertaken()).isEqualTo(5);
        assertThat(texts()).containsExactly("1", "2", "5");
        assertThat(LongStream.of(1, 2, 3, 5, 6)
                        .mapToObj(number -> entries()
                                .indexOf(indexes(), "anna", temporary + "-" + number)
                                .orElse(0L)))
                .containsExactly(1L, 2L, 0L, 3L, 0L);
    }

    @Test
    void noBlockHoldsAnEarlyBatchAndALeaderLeavesItOut() {
        Transaction first = chain.transaction(ANNA, numbered(0, 1));
        Transaction second = chain.transaction(ANNA, numbered(1, 2));

        assertThat(chain.tryBlock(chain.time(), List.of(second, first)))
                .isInstanceOf(Application.Outcome.Invalid.class);
        assertThat(chain.tryBlock(chain.time(), List.of(second))).isInstanceOf(Application.Outcome.Invalid.class);
        Application.Execution proposed = (Application.Execution) chain.ledger()
                .propose(chain.state(), chain.context(chain.time()), List.of(second, first), () -> Long.MAX_VALUE);
        assertThat(proposed.included(List.of(second, first))).containsExactly(first);

        chain.block(first, second);
        assertThat(texts()).containsExactly("1", "2");
        assertFailed(chain.apply(ANNA, numbered(2, 3), numbered(7, 8)), LogFailuresV3.OUT_OF_ORDER);
    }

    @Test
    void aNewSessionLearnsTheLastNumberAndFencesTheOldOne() {
        fails(ANNA, numbered("shop", FIRST, 0, 1), LogFailuresV3.FENCED);
        fails(BEN, BatchCalls.openProducer(LOG, "shop", FIRST), LogFailuresV2.NOT_A_WRITER);
        assertThat(succeed(ANNA, BatchCalls.openProducer(LOG, "shop", FIRST)).getOpened())
                .isZero();
        succeed(ANNA, numbered("shop", FIRST, 0, 10, 20));
        pass(DAY.multipliedBy(9));

        assertThat(succeed(ANNA, BatchCalls.openProducer(LOG, "shop", SECOND)).getOpened())
                .isEqualTo(20);
        fails(ANNA, numbered("shop", FIRST, 20, 21), LogFailuresV3.FENCED);
        fails(ANNA, numbered("shop", FIRST, 30, 31), LogFailuresV3.FENCED);
        succeed(ANNA, numbered("shop", SECOND, 20, 22));
        assertThat(texts()).containsExactly("10", "20", "22");
    }

    @Test
    void aTemporaryProducerLastsWhileItIsUsedAndNeverBeginsAgain() {
        for (long previous = 0; previous < 3; previous++) {
            succeed(ANNA, numbered(previous, previous + 1));
            pass(Duration.ofHours(20));
        }
        assertThat(usage("anna").getProducers()).isOne();
        pass(DAY);
        pass(DAY);

        assertThat(usage("anna").getProducers()).isZero();
        fails(ANNA, numbered(0, 1), LogFailuresV3.EXPIRED);
        fails(ANNA, batch(entry("1").setId(temporary + "-1")), LogFailuresV3.EXPIRED);
        fails(
                ANNA,
                numbered(
                        ProducerNames.temporary(chain.time().plus(DAY).millis(), new byte[12]), ByteString.EMPTY, 0, 1),
                LogFailuresV3.PREMATURE);
    }

    @Test
    void anEntryArrivesOnceWhetherItsNumberOrItsIdComesFirst() {
        succeed(ANNA, numbered(0, 1));

        assertThat(succeed(ANNA, batch(entry("1").setId(temporary + "-1"))).getOvertaken())
                .isOne();
        assertThat(succeed(
                                ANNA,
                                batch(
                                        entry("2").setId(temporary + "-2"),
                                        entry("1").setId(temporary + "-1")))
                        .getPlaced()
                        .getCount())
                .isOne();
        fails(ANNA, numbered(1, 2), LogFailuresV3.FENCED);
        fails(ANNA, numbered(2, 3), LogFailuresV3.FENCED);
        assertThat(succeed(ANNA, batch(entry("2").setId(temporary + "-2")))
                        .getPlaced()
                        .getRepeatedCount())
                .isOne();
        assertThat(texts()).containsExactly("1", "2");
    }

    @Test
    void aQuotaBoundsTheRows() {
        chain = chain(settings().setMaxProducers(1));
        succeed(ANNA, BatchCalls.openProducer(LOG, "shop", FIRST));
        succeed(ANNA, BatchCalls.openProducer(LOG, "shop", SECOND));

        fails(ANNA, BatchCalls.openProducer(LOG, "other", FIRST), LogFailuresV3.TOO_MANY_PRODUCERS);
        fails(ANNA, numbered(0, 1), LogFailuresV3.TOO_MANY_PRODUCERS);
    }
}
