package io.quorate.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.node.EmptyBlocks;
import io.quorate.node.config.Chains;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** monitor.md, Validators: what alice's node says of dave. Bob leads, and dave is never needed for a quorum. */
class ParticipationTest {
    private static final Signature SIGNATURE = Signature.of(new byte[64]);
    private static final Duration DELTA = Duration.ofMillis(250);
    private static final ValidatorIndex BOB = new ValidatorIndex(1);
    private static final ValidatorIndex DAVE = new ValidatorIndex(3);
    private static final ValidatorSet FOUR = Chains.load("local4").validators();

    private final Map<Epoch, ValidatorSet> sets = new TreeMap<>();
    private final Map<PublicKey, String> names =
            new TreeMap<>(Map.of(FOUR.get(DAVE).key(), "dave"));
    private long nanos = Long.MAX_VALUE - 1_000;
    private Duration viewTime = Duration.ofSeconds(1);
    private Round round = Round.of(1, 1);
    private final VoteHistory history = new VoteHistory(
            epoch -> Optional.of(sets.getOrDefault(epoch, FOUR)),
            key -> names.getOrDefault(key, key.toHex()),
            () -> DELTA,
            () -> nanos);

    ParticipationTest() {
        enter(round, BOB);
    }

    private void connectDave() {
        history.setConnected(List.of(FOUR.get(DAVE).key()));
    }

    private void enter(Round next, ValidatorIndex leader) {
        round = next;
        history.entered(next, leader, Optional.empty());
    }

    private static VoteSubject notarize(Round of) {
        return VoteSubject.notarize(of, View.ZERO, EmptyBlocks.at(1).id());
    }

    private static Vote vote(Round of, ValidatorIndex voter) {
        return new Vote(notarize(of), voter, SIGNATURE);
    }

    private void certify(VoteSubject subject, int... voters) {
        Signers signers = Signers.none(sets.getOrDefault(round.epoch(), FOUR).size());
        for (int voter : voters) {
            signers = signers.with(new ValidatorIndex(voter));
        }
        history.certified(new Certificate(subject, signers, Collections.nCopies(voters.length, SIGNATURE)));
    }

    /** Ends the view with these votes, and returns it. */
    private Round decide(VoteSubject subject, ValidatorIndex nextLeader, int... voters) {
        IntStream.of(voters).forEach(voter -> history.counted(new Vote(subject, new ValidatorIndex(voter), SIGNATURE)));
        certify(subject, voters);
        enter(new Round(round.epoch(), round.view().next()), nextLeader);
        nanos += viewTime.toNanos();
        return subject.round();
    }

    private Round withoutDave() {
        return decide(notarize(round), BOB, 0, 1, 2);
    }

    private void withoutDave(int views) {
        IntStream.range(0, views).forEach(view -> withoutDave());
    }

    private void withDave() {
        decide(notarize(round), BOB, 0, 1, 3);
    }

    private String dave() {
        return history.participation().of("dave");
    }

    @Test
    void aValidatorThatWasDownHasLostNoTurns() {
        for (int turn = 0; turn < 8; turn++) {
            decide(notarize(round), DAVE, 0, 1, 2);
            decide(VoteSubject.nullify(round), BOB, 0, 1, 2);
        }
        withDave();

        assertThat(dave()).contains("F");
        assertThat(history.participation().losesItsTurns("dave")).isFalse();
    }

    @Test
    void aValidatorLeadsFailsToLeadVotesComesLateOrIsMissing() {
        connectDave();
        decide(notarize(round), DAVE, 0, 1, 3);
        decide(notarize(round), DAVE, 0, 1, 3);
        decide(VoteSubject.nullify(round), BOB, 0, 1, 2);
        history.heard(vote(withoutDave(), DAVE));
        withoutDave();

        assertThat(dave()).isEqualTo("VLFlM");
    }

    @Test
    void aVoteThatMayBeOnItsWayIsNotMissing() {
        connectDave();
        viewTime = Duration.ofMillis(20);
        withoutDave(20);
        assertThat(dave()).isEqualTo("?".repeat(20));

        nanos += 2 * DELTA.toNanos();
        assertThat(dave()).isEqualTo("M".repeat(20));
    }

    @Test
    void aValidatorBehindOtherNodesIsMissingOnlyWhenItsRelayedVotesStop() {
        for (int heartbeat = 0; heartbeat < 2; heartbeat++) {
            withoutDave(4);
            history.counted(vote(withoutDave(), DAVE));
        }
        withoutDave(10);
        assertThat(dave()).isEqualTo("????l????l" + "?".repeat(10));

        withoutDave();
        withDave();
        assertThat(dave()).isEqualTo("????l????l" + "M".repeat(11) + "V");
    }

    @Test
    void aStoppedValidatorIsMissingHoweverFastTheViewsAre() {
        viewTime = Duration.ofMillis(1);
        withoutDave(2 * VoteHistory.MAX_VIEWS);

        assertThat(dave()).isEqualTo("M".repeat(VoteHistory.MAX_VIEWS));
    }

    @Test
    void aNodeThatWasCutOffBlamesNobodyForTheViewsThatItPassedOverOrCaughtUpOn() {
        connectDave();
        withDave();
        enter(Round.of(1, 22), BOB);
        for (int view = 23; view <= 42; view++) {
            certify(notarize(round), 0, 1, 2);
            enter(Round.of(1, view), BOB);
            nanos += viewTime.toNanos();
        }
        withoutDave();

        assertThat(dave()).isEqualTo("V" + "?".repeat(40) + "M");
        assertThat(history.participation().rounds()).hasSize(42).endsWith(Round.of(1, 42));
    }

    @Test
    void theLateVotesOfAnEpochThatHasEndedAreUnknown() {
        connectDave();
        withoutDave();
        viewTime = Duration.ofMillis(10);
        withoutDave();
        viewTime = Duration.ofSeconds(1);
        enter(Round.of(2, 1), BOB);
        withoutDave();

        assertThat(dave()).isEqualTo("M?M");
        assertThat(history.participation().rounds()).containsExactly(Round.of(1, 1), Round.of(1, 2), Round.of(2, 1));
    }

    @Test
    void aReplayedVoteShowsLifeOnlyInItsOwnView() {
        withDave();
        for (int view = 0; view < 11; view++) {
            withoutDave();
            history.counted(vote(Round.of(1, 1), DAVE));
        }

        assertThat(dave()).isEqualTo("V" + "M".repeat(11));
    }

    @Test
    void votesForLaterViewsCountThereAndDisplaceNothing() {
        withDave();
        for (int view = 2; view < 2 * VoteHistory.MAX_VIEWS; view++) {
            history.counted(vote(Round.of(1, view + 1), DAVE));
            history.counted(vote(Round.of(2, view), DAVE));
        }
        withoutDave(2);

        assertThat(dave()).isEqualTo("V?V");
    }

    @Test
    void aValidatorKeepsItsPastUnderANewKeyAndHasNoneOutsideTheSet() {
        PublicKey rotated = DevelopmentKeys.EVE.consensus().publicKey();
        names.put(rotated, "dave");
        List<Validator> others = new ArrayList<>(FOUR.validators().subList(0, 3));
        sets.put(new Epoch(2), ValidatorSet.of(others));
        others.add(new Validator(rotated, FOUR.get(DAVE).power()));
        sets.put(new Epoch(3), ValidatorSet.of(others));

        withDave();
        enter(Round.of(2, 1), BOB);
        withoutDave();
        enter(Round.of(3, 1), BOB);
        withDave();

        assertThat(dave()).isEqualTo("V-V");
    }
}
