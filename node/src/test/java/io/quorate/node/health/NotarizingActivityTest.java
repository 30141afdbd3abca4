package io.quorate.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.Signature;
import io.quorate.node.EmptyBlocks;
import io.quorate.node.config.Chains;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Subject;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Pruning waits for a validator that lacks blocks. */
class NotarizingActivityTest {
    private final ValidatorSet set = Chains.load("local4").validators();
    private long nanos;
    private final NotarizingActivity activity = new NotarizingActivity(epoch -> Optional.of(set), () -> nanos);

    private void enter(long view) {
        activity.entered(Round.of(1, view), new ValidatorIndex(0), Optional.empty());
    }

    private void vote(Subject subject, int... voters) {
        for (int voter : voters) {
            activity.counted(new Vote(subject, new ValidatorIndex(voter), Signature.of(new byte[64])));
        }
    }

    private static Subject notarize(long view) {
        return Subject.notarize(
                Round.of(1, view), new View(0), EmptyBlocks.at(1).id());
    }

    @Test
    void onlyNotarizingNewBlocksShowsThatAValidatorKeepsUp() {
        assertThat(activity.allKeepUp(set)).as("nobody was heard yet").isFalse();
        enter(1);
        vote(notarize(1), 0, 1, 2, 3);
        enter(2);
        vote(notarize(2), 0, 1, 2);
        assertThat(activity.allKeepUp(set)).isTrue();

        nanos += Duration.ofSeconds(4).toNanos();
        enter(100);
        vote(notarize(100), 0, 1, 2);
        vote(notarize(2), 3);
        vote(Subject.nullify(Round.of(1, 100)), 3);
        assertThat(activity.allKeepUp(set)).isFalse();

        vote(notarize(100), 3);
        assertThat(activity.allKeepUp(set)).isTrue();
    }
}
