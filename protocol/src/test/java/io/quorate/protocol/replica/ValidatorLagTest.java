package io.quorate.protocol.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.Signature;
import io.quorate.protocol.sync.ValidatorLag;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Pruning waits for a validator that lacks blocks. */
class ValidatorLagTest {
    private final ValidatorSet set = new TestChain(Duration.ofHours(1), 1, 1, 1, 1).set;
    private final Optional<ValidatorIndex> self = Optional.of(new ValidatorIndex(0));
    private long nanos;
    private final ValidatorLag lag = new ValidatorLag(epoch -> Optional.of(set), ValidatorLag.THRESHOLD, () -> nanos);

    private void enter(long view) {
        lag.entered(Round.of(1, view), new ValidatorIndex(0), Optional.empty());
    }

    private void vote(VoteSubject subject, int... voters) {
        for (int voter : voters) {
            lag.counted(new Vote(subject, new ValidatorIndex(voter), Signature.of(new byte[64])));
        }
    }

    private static VoteSubject notarize(long view) {
        return VoteSubject.notarize(Round.of(1, view), new View(0), new BlockId(Sha256.hash(new byte[1])));
    }

    @Test
    void onlyNotarizingNewBlocksShowsThatAValidatorKeepsUp() {
        assertThat(lag.delaysPruning(set, self)).as("nobody was heard yet").isTrue();
        enter(1);
        vote(notarize(1), 0, 1, 2, 3);
        enter(2);
        vote(notarize(2), 0, 1, 2);
        assertThat(lag.delaysPruning(set, self)).isFalse();

        nanos += Duration.ofSeconds(4).toNanos();
        enter(100);
        vote(notarize(100), 0, 1, 2);
        vote(notarize(2), 3);
        vote(VoteSubject.nullify(Round.of(1, 100)), 3);
        assertThat(lag.delaysPruning(set, self)).isTrue();

        vote(notarize(100), 3);
        assertThat(lag.delaysPruning(set, self)).isFalse();
    }

    @Test
    void aFullNodeWaitsForNobody() {
        assertThat(lag.delaysPruning(set, Optional.empty())).isFalse();
    }
}
