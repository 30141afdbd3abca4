package io.quorate.simulator.check;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.simulator.check.KeyValueHistory.Expected;
import io.quorate.simulator.check.KeyValueHistory.Request;
import io.quorate.simulator.check.KeyValueHistory.Response;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A history is accepted if and only if it is linearizable. */
class KeyValueHistoryTest {
    private final KeyValueHistory history = new KeyValueHistory();

    private KeyValueHistory.Call put(String value, Expected expected, long now) {
        return history.invoke("key", new Request.Put(value, expected), now);
    }

    @Test
    void sequentialWritesAreLinearizable() {
        put("a", new Expected.Nothing(), 1).answer(Response.CREATED, 2);
        put("b", new Expected.Value("a"), 3).answer(Response.DONE, 4);
        history.invoke("key", new Request.Delete(), 5).answer(Response.DONE, 6);
        put("c", new Expected.Anything(), 7).answer(Response.CREATED, 8);
        assertThatCode(history::check).doesNotThrowAnyException();
    }

    @Test
    void twoFirstWritersAreNotLinearizable() {
        put("a", new Expected.Nothing(), 1).answer(Response.CREATED, 5);
        put("b", new Expected.Nothing(), 2).answer(Response.CREATED, 6);
        assertThatThrownBy(history::check).isInstanceOf(Violation.class);
    }

    @Test
    void overlappingWritesMayTakeEffectInEitherOrder() {
        put("b", new Expected.Value("a"), 1).answer(Response.DONE, 9);
        put("a", new Expected.Anything(), 2).answer(Response.CREATED, 8);
        assertThatCode(history::check).doesNotThrowAnyException();
    }

    @Test
    void writesThatDoNotOverlapKeepTheirOrder() {
        put("b", new Expected.Value("a"), 1).answer(Response.DONE, 2);
        put("a", new Expected.Anything(), 3).answer(Response.CREATED, 4);
        assertThatThrownBy(history::check).isInstanceOf(Violation.class);
    }

    @Test
    void aLostUpdateIsFound() {
        put("a", new Expected.Anything(), 1).answer(Response.CREATED, 2);
        put("b", new Expected.Value("a"), 3).answer(Response.DONE, 6);
        put("c", new Expected.Value("a"), 4).answer(Response.DONE, 7);
        assertThatThrownBy(history::check).isInstanceOf(Violation.class);
    }

    @Test
    void anUnansweredWriteMayTakeEffectLate() {
        put("a", new Expected.Anything(), 1);
        put("b", new Expected.Nothing(), 2).answer(Response.CREATED, 3);
        put("c", new Expected.Value("a"), 4).answer(Response.DONE, 5);
        assertThatCode(history::check).doesNotThrowAnyException();
    }

    @Test
    void anUnansweredWriteMayHaveNoEffect() {
        put("a", new Expected.Anything(), 1);
        put("b", new Expected.Nothing(), 2).answer(Response.CREATED, 3);
        put("c", new Expected.Value("b"), 4).answer(Response.DONE, 5);
        assertThatCode(history::check).doesNotThrowAnyException();
    }

    @Test
    void aReadReturnsTheLatestWrite() {
        put("a", new Expected.Anything(), 1).answer(Response.CREATED, 2);
        history.recordRead("key", Optional.of("a"), 3, 4);
        put("b", new Expected.Anything(), 5).answer(Response.DONE, 6);
        history.recordRead("key", Optional.of("b"), 7, 8);
        history.invoke("key", new Request.Delete(), 9).answer(Response.DONE, 10);
        history.recordRead("key", Optional.empty(), 11, 12);
        assertThatCode(history::check).doesNotThrowAnyException();
    }

    @Test
    void aStaleReadIsFound() {
        put("a", new Expected.Anything(), 1).answer(Response.CREATED, 2);
        put("b", new Expected.Anything(), 3).answer(Response.DONE, 4);
        history.recordRead("key", Optional.of("a"), 5, 6);
        assertThatThrownBy(history::check).isInstanceOf(Violation.class);
    }

    @Test
    void aReadOfAnOlderHeightMayReturnItsValue() {
        put("a", new Expected.Anything(), 1).answer(Response.CREATED, 2);
        put("b", new Expected.Anything(), 4).answer(Response.DONE, 9);
        history.recordRead("key", Optional.of("a"), 3, 8);
        history.recordRead("key", Optional.of("b"), 8, 12);
        assertThatCode(history::check).doesNotThrowAnyException();
    }

    @Test
    void aReadOfAValueNeverWrittenIsFound() {
        put("a", new Expected.Anything(), 1);
        history.recordRead("key", Optional.of("c"), 2, 3);
        assertThatThrownBy(history::check).isInstanceOf(Violation.class);
    }

    @Test
    void readsThatGoBackInTimeAreFound() {
        put("a", new Expected.Anything(), 1).answer(Response.CREATED, 2);
        put("b", new Expected.Anything(), 3);
        history.recordRead("key", Optional.of("b"), 4, 5);
        history.recordRead("key", Optional.of("a"), 6, 7);
        assertThatThrownBy(history::check).isInstanceOf(Violation.class);
    }
}
