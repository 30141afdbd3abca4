package io.quorate.node.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.Signature;
import io.quorate.node.EmptyBlocks;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Subject;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.Vote;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LateBlocksTest {
    private long nanos;
    private long millis = EmptyBlocks.at(1).header().time().millis();
    private final LateBlocks blocks = new LateBlocks(Duration.ofSeconds(10), () -> nanos, () -> millis);

    private boolean isLateAfterHalfASecond() {
        nanos += Duration.ofMillis(500).toNanos();
        return blocks.isLate();
    }

    private void giveUp(long view) {
        blocks.cast(new Vote(Subject.nullify(Round.of(1, view)), new ValidatorIndex(0), Signature.of(new byte[64])));
    }

    @Test
    void blocksAreLateFromAWhileAfterTheFirstNullifyUntilABlockIsFinal() {
        assertThat(isLateAfterHalfASecond()).isFalse();
        giveUp(1);
        assertThat(isLateAfterHalfASecond()).as("one leader may be down").isFalse();
        giveUp(2);
        assertThat(isLateAfterHalfASecond()).isTrue();

        blocks.finalized(Round.of(1, 3), EmptyBlocks.at(1), List.of(), List.of(), Optional.empty());
        assertThat(isLateAfterHalfASecond()).isFalse();
    }

    /** On a slow machine the timers grow, and no view is given up for a long time. */
    @Test
    void blocksAreLateAWhileAfterTheIntervalThoughNoViewHasFailed() {
        blocks.finalized(Round.of(1, 1), EmptyBlocks.at(1), List.of(), List.of(), Optional.empty());
        nanos += Duration.ofSeconds(10).toNanos();

        assertThat(isLateAfterHalfASecond()).isFalse();
        assertThat(isLateAfterHalfASecond()).isTrue();
    }

    @Test
    void aNodeThatStartsHasFiveSecondsMore() {
        nanos += Duration.ofSeconds(15).toNanos();

        assertThat(isLateAfterHalfASecond()).isFalse();
        assertThat(isLateAfterHalfASecond()).isTrue();
    }

    /** A starved node can apply a block every moment, and still fall further and further behind. */
    @Test
    void blocksAreLateWhileTheyAreOldOnArrival() {
        blocks.finalized(Round.of(1, 1), EmptyBlocks.at(1), List.of(), List.of(), Optional.empty());
        millis += 3_001;
        blocks.finalized(Round.of(1, 1), EmptyBlocks.at(1), List.of(), List.of(), Optional.empty());
        assertThat(blocks.isLate()).isTrue();

        millis -= 1;
        blocks.finalized(Round.of(1, 2), EmptyBlocks.at(2), List.of(), List.of(), Optional.empty());
        assertThat(blocks.isLate()).isFalse();
    }

    @Test
    void oldBlocksAfterAStartAreNotLate() {
        millis += 60_000;
        blocks.finalized(Round.of(1, 1), EmptyBlocks.at(1), List.of(), List.of(), Optional.empty());

        assertThat(blocks.isLate()).isFalse();
    }

    /** Else untrusted peers could keep a restarted validator behind for as long as they like. */
    @Test
    void oldBlocksAfterAStartAreLateOnlyWhileTheNodeGainsNothing() {
        assertThat(isLateHalfAMinuteLater(3_600)).isFalse();
        assertThat(isLateHalfAMinuteLater(3_000)).isFalse();
        assertThat(isLateHalfAMinuteLater(3_010)).isTrue();
        assertThat(isLateHalfAMinuteLater(2_000)).isFalse();
    }

    private boolean isLateHalfAMinuteLater(int ageSeconds) {
        nanos += Duration.ofSeconds(31).toNanos();
        millis = EmptyBlocks.at(1).header().time().millis() + 1_000L * ageSeconds;
        blocks.finalized(Round.of(1, 1), EmptyBlocks.at(1), List.of(), List.of(), Optional.empty());
        return blocks.isLate();
    }
}
