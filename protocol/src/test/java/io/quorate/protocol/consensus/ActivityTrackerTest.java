package io.quorate.protocol.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VotingPower;
import java.time.Duration;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** consensus.md, Silent leaders. */
class ActivityTrackerTest {
    private static final ValidatorIndex SILENT = new ValidatorIndex(3);
    private static final Duration DELTA = Duration.ofMillis(250);
    private static final Predicate<ValidatorIndex> UNREACHABLE = validator -> false;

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

    /** Enters a view, and the next one so much later that the first one's votes are overdue. */
    private void pass(long view) {
        activity.onEntered(new View(view), new BlockTime(1_000 * view), DELTA);
        activity.onEntered(new View(view + 1), new BlockTime(1_000 * view + 500), DELTA);
    }

    private void disconnect(long view, int... witnesses) {
        for (int witness : witnesses) {
            activity.recordDisconnection(SILENT, new ValidatorIndex(witness), new View(view));
        }
    }

    private void hearOthers(long view) {
        pass(view);
        for (int i = 0; i < 3; i++) {
            activity.recordActivity(new ValidatorIndex(i), new View(view));
        }
    }

    @Test
    void validatorIsSilentOnlyAfterTenViewsWithoutAVote() {
        hearOthers(10);
        assertThat(activity.isSilent(SILENT, new View(10), UNREACHABLE)).isFalse();
        assertThat(activity.isSilent(SILENT, new View(11), UNREACHABLE)).isTrue();
    }

    @Test
    void oneLateMessageKeepsAValidatorActive() {
        hearOthers(24);
        activity.recordActivity(SILENT, new View(15));

        assertThat(activity.isSilent(SILENT, new View(25), UNREACHABLE)).isFalse();
        assertThat(activity.isSilent(SILENT, new View(26), UNREACHABLE)).isTrue();
    }

    @Test
    void nobodyIsSilentUnlessAQuorumIsActive() {
        pass(30);
        activity.recordActivity(new ValidatorIndex(0), new View(30));
        activity.recordActivity(new ValidatorIndex(1), new View(30));

        assertThat(activity.isSilent(SILENT, new View(31), UNREACHABLE)).isFalse();
    }

    @Test
    void afterAnAbsenceEachValidatorGetsTenViewsAgain() {
        activity.trackFrom(new View(100));
        hearOthers(108);

        assertThat(activity.isSilent(SILENT, new View(109), UNREACHABLE)).isFalse();
        assertThat(activity.isSilent(SILENT, new View(110), UNREACHABLE)).isTrue();
    }

    @Test
    void lateVoteIsWorthCheckingIfItIsFiveViewsNewerThanTheLastCheckedOne() {
        activity.recordVerifiedVote(SILENT, new View(20));

        assertThat(activity.isHeartbeatDue(SILENT, new View(24))).isFalse();
        assertThat(activity.isHeartbeatDue(SILENT, new View(25))).isTrue();
    }

    @Test
    void repeatedOldVoteIsNotWorthChecking() {
        activity.recordVerifiedVote(SILENT, new View(20));
        activity.recordVerifiedVote(SILENT, new View(3));

        assertThat(activity.isHeartbeatDue(SILENT, new View(20))).isFalse();
    }

    @Test
    void anIndexOutsideTheSetIsIgnored() {
        activity.recordActivity(new ValidatorIndex(4_000), new View(1));

        assertThat(activity.isSilent(SILENT, new View(50), UNREACHABLE)).isFalse();
    }

    @Test
    void aSilentKeyStaysSilentInTheNextEpochWhereverItsPlaceIsAndANewKeyIsNot() {
        hearOthers(20);

        ActivityTracker next = activity.inNextEpoch(set(3, 0, 1, 2, 9), new View(21));

        assertThat(IntStream.range(0, 5)
                        .filter(index -> next.isSilent(new ValidatorIndex(index), new View(1), UNREACHABLE)))
                .containsExactly(0);
    }

    @Test
    void theViewsOfShortEpochsAddUp() {
        hearOthers(6);

        ActivityTracker next = activity.inNextEpoch(set(0, 1, 2, 3), new View(7));

        assertThat(next.isSilent(SILENT, new View(4), UNREACHABLE)).isFalse();
        assertThat(next.isSilent(SILENT, new View(5), UNREACHABLE)).isTrue();
    }

    @Test
    void nobodyIsSilentWhileItsHeartbeatMayBeOnItsWay() {
        for (int view = 1; view <= 200; view++) {
            activity.onEntered(new View(view), new BlockTime(view), DELTA);
        }
        IntStream.range(0, 3).forEach(other -> activity.recordActivity(new ValidatorIndex(other), new View(200)));

        activity.onEntered(new View(201), new BlockTime(505), DELTA);
        assertThat(activity.isSilent(SILENT, new View(201), UNREACHABLE)).isFalse();
        activity.onEntered(new View(202), new BlockTime(506), DELTA);
        assertThat(activity.isSilent(SILENT, new View(202), UNREACHABLE)).isTrue();
    }

    @Test
    void aValidatorThatAQuorumHasLostIsSilentAtOnceUnlessItCanBeReached() {
        disconnect(1, 0, 1, 1);
        assertThat(activity.isSilent(SILENT, new View(1), UNREACHABLE)).isFalse();

        disconnect(1, 2);
        assertThat(activity.isSilent(SILENT, new View(1), UNREACHABLE)).isTrue();
        assertThat(activity.isSilent(SILENT, new View(1), validator -> true)).isFalse();
    }

    @Test
    void onlyAVoteThatIsClearlyNewerOutweighsLostConnections() {
        disconnect(1, 0, 1, 2);

        activity.recordActivity(SILENT, new View(6));
        assertThat(activity.isSilent(SILENT, new View(7), UNREACHABLE)).isTrue();
        activity.recordActivity(SILENT, new View(7));
        disconnect(7, 0);
        assertThat(activity.isSilent(SILENT, new View(7), UNREACHABLE)).isFalse();
    }

    @Test
    void lostConnectionsFollowTheirKeysIntoTheNextEpoch() {
        disconnect(4, 0, 1);

        ActivityTracker next = activity.inNextEpoch(set(3, 2, 1, 0), new View(5));
        next.recordDisconnection(new ValidatorIndex(0), new ValidatorIndex(1), new View(1));

        assertThat(next.isSilent(new ValidatorIndex(0), new View(1), UNREACHABLE))
                .isTrue();
    }
}
