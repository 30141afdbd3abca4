package io.quorate.protocol.replica;

import static io.quorate.protocol.replica.Solo.nullifies;
import static io.quorate.protocol.replica.Solo.round;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.HistoryAnswer;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The period of statuses grows with Delta. */
class RepairPaceTest {
    private static Solo replica(long deltaMillis) {
        return new Solo(new TestChain(Duration.ofMillis(deltaMillis), Duration.ofHours(1), 1, 1, 1, 1), 0);
    }

    private static int ticksUntil(Solo solo, Predicate<Solo> condition) {
        solo.sent.clear();
        int ticks = 0;
        do {
            solo.fire(Timer.Tick.class);
            ticks++;
        } while (!condition.test(solo) && ticks < 1_000);
        return ticks;
    }

    @ParameterizedTest
    @CsvSource({"250, 2", "1000, 2", "1001, 4", "10000, 20"})
    void statusesFollowDelta(long deltaMillis, int ticks) {
        Solo solo = replica(deltaMillis).start();
        Predicate<Solo> hasSent = one -> !one.sent(Message.StatusMessage.class).isEmpty();
        ticksUntil(solo, hasSent);

        assertThat(ticksUntil(solo, hasSent)).isEqualTo(ticks);
    }

    @ParameterizedTest
    @CsvSource({"250, 4", "1000, 4", "10000, 40"})
    void aHistoryRequestIsRepeatedAfterDelta(long deltaMillis, int ticks) {
        Solo solo = replica(deltaMillis);
        solo.othersAnswer = false;
        solo.start();

        assertThat(ticksUntil(
                        solo, one -> !one.sent(Message.HistoryRequest.class).isEmpty()))
                .isEqualTo(ticks);
    }

    @ParameterizedTest
    @ValueSource(longs = {250, 2_000, 10_000})
    void anIncompleteHistoryIsContinuedWhateverDelta(long deltaMillis) {
        Solo solo = replica(deltaMillis);
        solo.othersAnswer = false;
        solo.start();
        List<Message.HistoryRequest> asked = solo.sent(Message.HistoryRequest.class);
        HistoryAnswer firstPage = new HistoryAnswer(
                asked.get(asked.size() - 1).query(),
                TestChain.signer(1).publicKey(),
                Round.GENESIS,
                false,
                List.of(solo.chain.vote(0, nullifies(1))));
        solo.from(
                1,
                new Message.HistoryResponse(
                        firstPage, TestChain.signer(1).sign(SigningBytes.of(solo.chain.genesis.chain(), firstPage))));

        assertThat(ticksUntil(
                        solo,
                        one -> one.sent(Message.HistoryRequest.class).stream()
                                .anyMatch(request -> request.query().above().equals(round(1)))))
                .isLessThanOrEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(longs = {250, 10_000})
    void aReplicaReportsItsHaltHeightSeveralTimesBeforeItStops(long deltaMillis) {
        Solo solo = replica(deltaMillis);
        solo.haltHeight = Optional.of(Height.ZERO);
        solo.start().status(1, round(1), 0, Round.GENESIS).status(2, round(1), 0, Round.GENESIS);

        ticksUntil(solo, one -> one.halted);

        assertThat(solo.halted).isTrue();
        assertThat(solo.sent(Message.StatusMessage.class)).hasSize(4 * 3);
    }
}
