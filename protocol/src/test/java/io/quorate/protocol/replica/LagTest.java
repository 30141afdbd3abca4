package io.quorate.protocol.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.SigningState;
import io.quorate.protocol.types.ValidatorIndex;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** consensus.md, Lag. */
class LagTest {
    private static final int BLOCKS = 60;
    private static final int IDLE_TICKS = 5 * Replica.TICKS_PER_SECOND;
    private static final long OVERDUE_TICKS =
            Math.max(2 * Replica.TICKS_PER_SECOND, Solo.delta().multipliedBy(4).dividedBy(Replica.TICK));

    private final TestChain chain = new TestChain(Duration.ofHours(1), 1, 1, 1, 1);
    private final Solo solo = new Solo(chain, 0);
    private final List<Block> blocks = new ArrayList<>(List.of(chain.root));

    @BeforeEach
    void start() {
        for (int view = 1; view <= BLOCKS; view++) {
            blocks.add(chain.block(blocks.get(view - 1), view, 100L * view));
        }
        solo.start();
    }

    @Test
    void noClaimOfAnyNumberOfPeersBeginsALag() {
        for (int tick = 0; tick < 2 * IDLE_TICKS; tick++) {
            IntStream.of(1, 2, 3).forEach(peer -> report(peer, 1_000));
            assertThat(lagAfter(1)).isEqualTo(Lag.NONE);
        }
    }

    @Test
    void aReplicaIsBehindOnlyWhileAnOverdueFinalizationIsNotReached() {
        certify(1);
        assertThat(lagAfter(OVERDUE_TICKS)).isEqualTo(Lag.NONE);
        certify(2);
        assertThat(lagAfter(1)).isEqualTo(Lag.BEHIND);

        deliver(1);
        assertThat(lagAfter(0)).as("the second finalization is recent").isEqualTo(Lag.NONE);
    }

    @Test
    void aValidatorIsBehindWhileItLacksABlockThatThisReplicaHasHadForSeconds() {
        certify(1);
        deliver(1);
        lagAfter(OVERDUE_TICKS);
        report(1, 0);
        assertThat(solo.replica().snapshot().validatorsBehind()).isEmpty();

        lagAfter(1);
        report(1, 0);
        report(2, 1);
        assertThat(solo.replica().snapshot().validatorsBehind()).containsExactly(new ValidatorIndex(1));

        report(1, 1);
        assertThat(solo.replica().snapshot().validatorsBehind()).isEmpty();
    }

    @Test
    void aStartLastsUntilTheReplicaHasCaughtUp() {
        restartAtHeightOne();
        report(1, BLOCKS);
        for (int height = 2; height < BLOCKS; height++) {
            certify(height);
            certify(height + 1);
            assertThat(lagAfter(1)).isEqualTo(Lag.STARTING);
            deliver(height);
        }
        deliver(BLOCKS);
        assertThat(lagAfter(0)).isEqualTo(Lag.NONE);
    }

    @Test
    void onePeerThatIsNotAheadEndsAStartForGood() {
        restartAtHeightOne();
        report(1, 1_000);
        assertThat(lagAfter(0)).isEqualTo(Lag.STARTING);

        report(2, 1);
        assertThat(lagAfter(0)).isEqualTo(Lag.NONE);
        report(2, 1_000);
        assertThat(lagAfter(1)).isEqualTo(Lag.NONE);
    }

    @Test
    void aStartEndsIfNoBlockArrives() {
        restartAtHeightOne();
        report(1, 1_000);
        assertThat(lagAfter(IDLE_TICKS - 1)).isEqualTo(Lag.STARTING);
        assertThat(lagAfter(1)).isEqualTo(Lag.NONE);
    }

    @Test
    void aStartOutlastsASlowDownload() {
        restartAtHeightOne();
        report(1, 1_000);
        certify(2);
        lagAfter(2 * IDLE_TICKS);
        deliver(2);
        assertThat(lagAfter(1)).isEqualTo(Lag.STARTING);
    }

    @Test
    void aReplicaAtItsHaltHeightDoesNotLag() {
        solo.haltHeight = Optional.of(new Height(1));
        restartAtHeightOne();
        certify(2);
        assertThat(lagAfter(OVERDUE_TICKS + 1)).isEqualTo(Lag.NONE);
    }

    /** A slow node still verifies one peer's range when it asks the next. It used to drop each answer for that. */
    @Test
    void aFinalBlockIsUsedAlthoughItsRangeHasSinceBeenRequestedFromAnotherPeer() {
        report(1, BLOCKS);
        lagAfter(1);
        report(2, BLOCKS);
        lagAfter(5);
        assertThat(solo.sent(Message.RangeRequest.class)).hasSize(2);

        Certificate proof = chain.certificate(Solo.finalizes(1, 0, blocks.get(1)), 1, 2, 3);
        solo.from(1, new Message.BlockResponse(blocks.get(1), Optional.of(proof)));

        assertThat(solo.replica().height()).isEqualTo(new Height(1));
    }

    @Test
    void aRestartedValidatorVotesOnlyOnceItHasCaughtUp() {
        solo.othersAnswer = false;
        restartAtHeightOne();
        certify(2);
        IntStream.of(1, 2, 3).forEach(peer -> solo.answerHistory(peer, Solo.round(1)));
        lagAfter(2);
        assertThat(solo.replica().snapshot().signing()).isNotEqualTo(SigningState.SIGNING);

        deliver(2);
        lagAfter(1);
        assertThat(solo.replica().snapshot().signing()).isEqualTo(SigningState.SIGNING);
    }

    private void restartAtHeightOne() {
        certify(1);
        deliver(1);
        solo.restart();
    }

    private void report(int peer, long height) {
        solo.status(peer, Solo.round(height + 1), height, Solo.round(height));
    }

    private void certify(int height) {
        solo.certify(Solo.finalizes(height, height - 1, blocks.get(height)), 1, 2, 3);
    }

    private void deliver(int height) {
        solo.from(1, new Message.BlockResponse(blocks.get(height), Optional.empty()));
        assertThat(solo.replica().height()).isEqualTo(new Height(height));
    }

    private Lag lagAfter(long ticks) {
        for (long tick = 0; tick < ticks; tick++) {
            solo.fire(Timer.Tick.class);
        }
        return solo.replica().snapshot().lag();
    }
}
