package io.quorate.protocol.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VotingPower;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A leader is skipped after ten views without a message from it, if a quorum was active in them. */
class ActivityTrackerTest {
    private static final ValidatorIndex SILENT = new ValidatorIndex(3);

    private final ActivityTracker activity = new ActivityTracker(set(0, 1, 2, 3));

    private static ValidatorSet set(int... keys) {
        return ValidatorSet.of(IntStream.of(keys)
                .mapToObj(i -> {
                    byte[] key = new byte[32];
                    key[0] = (byte) i;
                    return new Validator(PublicKey.of(key), new VotingPower(1));
                })
                .toList());
    }

    private void hearOthers(long view) {
        for (int i = 0; i < 3; i++) {
            activity.recordActivity(new ValidatorIndex(i), new View(view));
        }
    }

    @Test
    void validatorIsSilentOnlyAfterTenViewsWithoutAVote() {
        hearOthers(10);
        assertThat(activity.isSilent(SILENT, new View(10))).isFalse();
        assertThat(activity.isSilent(SILENT, new View(11))).isTrue();
    }

    @Test
    void oneLateMessageKeepsAValidatorActive() {
        hearOthers(20);
        activity.recordActivity(SILENT, new View(15));

        assertThat(activity.isSilent(SILENT, new View(25))).isFalse();
        assertThat(activity.isSilent(SILENT, new View(26))).isTrue();
    }

    @Test
    void nobodyIsSilentUnlessAQuorumIsActive() {
        activity.recordActivity(new ValidatorIndex(0), new View(30));
        activity.recordActivity(new ValidatorIndex(1), new View(30));

        assertThat(activity.isSilent(SILENT, new View(31))).isFalse();
    }

    @Test
    void afterAnAbsenceEachValidatorGetsTenViewsAgain() {
        hearOthers(100);
        activity.trackFrom(new View(100));

        assertThat(activity.isSilent(SILENT, new View(109))).isFalse();
        assertThat(activity.isSilent(SILENT, new View(110))).isTrue();
    }

    @Test
    void lateVoteIsWorthCheckingIfItIsFiveViewsNewerThanTheLastCheckedOne() {
        activity.recordVerifiedVote(SILENT, new View(20), new View(21));

        assertThat(activity.isHeartbeatDue(SILENT, new View(24))).isFalse();
        assertThat(activity.isHeartbeatDue(SILENT, new View(25))).isTrue();
    }

    @Test
    void repeatedOldVoteIsNotWorthChecking() {
        activity.recordVerifiedVote(SILENT, new View(20), new View(21));
        activity.recordVerifiedVote(SILENT, new View(3), new View(40));

        assertThat(activity.isHeartbeatDue(SILENT, new View(20))).isFalse();
    }

    @Test
    void anIndexOutsideTheSetIsIgnored() {
        activity.recordActivity(new ValidatorIndex(4_000), new View(1));

        assertThat(activity.isSilent(SILENT, new View(50))).isFalse();
    }

    @Test
    void aSilentKeyStaysSilentInTheNextEpochWhereverItsPlaceIsAndANewKeyIsNot() {
        hearOthers(20);

        ActivityTracker next = activity.inNextEpoch(set(3, 0, 1, 2, 9), new View(21));

        assertThat(IntStream.range(0, 5).filter(index -> next.isSilent(new ValidatorIndex(index), new View(1))))
                .containsExactly(0);
    }

    @Test
    void theViewsOfShortEpochsAddUp() {
        hearOthers(6);

        ActivityTracker next = activity.inNextEpoch(set(0, 1, 2, 3), new View(7));

        assertThat(next.isSilent(SILENT, new View(4))).isFalse();
        assertThat(next.isSilent(SILENT, new View(5))).isTrue();
    }
}
