package io.quorate.node.observe;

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

class FailingViewsTest {
    private long nanos;
    private final FailingViews failing = new FailingViews(() -> nanos);

    private boolean persistAfterHalfASecond() {
        nanos += Duration.ofMillis(500).toNanos();
        return failing.persist();
    }

    private void giveUp(long view) {
        failing.cast(new Vote(Subject.nullify(Round.of(1, view)), new ValidatorIndex(0), Signature.of(new byte[64])));
    }

    @Test
    void viewsFailFromAWhileAfterTheFirstNullifyUntilABlockIsFinal() {
        assertThat(persistAfterHalfASecond()).isFalse();
        giveUp(1);
        assertThat(persistAfterHalfASecond()).as("one leader may be down").isFalse();
        giveUp(2);
        assertThat(persistAfterHalfASecond()).isTrue();

        failing.finalized(Round.of(1, 3), EmptyBlocks.at(1), List.of(), List.of(), Optional.empty());
        assertThat(persistAfterHalfASecond()).isFalse();
    }
}
