package io.quorate.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.node.EmptyBlocks;
import io.quorate.node.config.Chains;
import io.quorate.node.metrics.Instrumentation;
import io.quorate.node.metrics.InstrumentationTest;
import io.quorate.protocol.port.VotingKeys;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.protocol.types.Waiting;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A validator that is connected and does not vote must not pass for healthy. */
class ValidatorActivityTest {
    private static final Signature SIGNATURE = Signature.of(new byte[64]);

    private final ValidatorSet set = Chains.load("local4").validators();
    private Round entered = Round.GENESIS;
    private long nanos = Long.MAX_VALUE - 1_000;
    private final ValidatorActivity activity =
            new HealthFixture(VotingKeys.of(), Duration.ofSeconds(1), () -> nanos, () -> 0).activity;
    private List<PeerSummary> peers = List.of(peer(1, 0));
    private Progress progress = Progress.FINALIZING;

    private void connected(List<PeerSummary> connected, Progress seen) {
        peers = connected;
        progress = seen;
    }

    private List<ValidatorHealth> assess(ValidatorSet current) {
        return activity.assess(current, Optional.of(new ValidatorIndex(0)), peers, progress);
    }

    private void pass(Duration time) {
        nanos += time.toNanos();
    }

    private void vote(Round round, int... voters) {
        if (round.isAfter(entered)) {
            entered = round;
            activity.entered(round, new ValidatorIndex(0), Optional.empty());
        }
        for (int voter : voters) {
            activity.counted(new Vote(VoteSubject.nullify(round), new ValidatorIndex(voter), SIGNATURE));
        }
    }

    private Optional<Duration> silence(int validator) {
        return assess(set).get(validator).silence();
    }

    @Test
    void aValidatorIsSilentWhenOthersVoteOnWithoutIt() {
        vote(Round.of(1, 1), 0, 1, 2, 3);
        for (int view = 2; view <= 20; view++) {
            pass(Duration.ofSeconds(1));
            vote(Round.of(1, view), 0, 1, 2);
        }
        assertThat(silence(3)).contains(Duration.ofSeconds(19));
        assertThat(silence(0)).isEmpty();

        vote(Round.of(1, 20), 3);
        assertThat(silence(3)).isEmpty();
    }

    @Test
    void silenceLastsOverTheEndOfAnEpoch() {
        vote(Round.of(1, 1), 0, 1, 2, 3);
        vote(Round.of(1, 2), 0, 1, 2);
        pass(Duration.ofSeconds(20));
        vote(Round.of(2, 1), 0, 1, 2);

        assertThat(silence(3)).contains(Duration.ofSeconds(20));
    }

    /** The votes of a halted chain are old, those of its living validators too. */
    @Test
    void validatorThatVotedInTheLastViewOfAHaltedChainIsNotSilent() {
        vote(Round.of(1, 1), 0, 1, 2, 3);
        pass(Duration.ofSeconds(1));
        vote(Round.of(1, 2), 0, 1);
        pass(Duration.ofMinutes(5));

        assertThat(silence(0)).isEmpty();
        assertThat(silence(1)).isEmpty();
        assertThat(silence(2)).contains(Duration.ofSeconds(301));
    }

    /**
     * A node that catches up on a halted chain gets the votes of its last view first, and old certificates after them.
     */
    @Test
    void anOldVoteThatComesLateMakesNobodySilent() {
        vote(Round.of(1, 9), 0, 1);
        vote(Round.of(1, 2), 0, 1, 2);
        pass(Duration.ofMinutes(5));

        assertThat(silence(0)).isEmpty();
        assertThat(silence(2)).isPresent();
    }

    @Test
    void lateVoteInASlowViewDoesNotCountAsSilence() {
        vote(Round.of(1, 1), 0, 1, 2, 3);
        pass(Duration.ofSeconds(30));
        vote(Round.of(1, 2), 0, 1, 2);
        pass(Duration.ofSeconds(2));

        assertThat(silence(3)).isEmpty();
    }

    @Test
    void aValidatorThatNeverVotedIsSilentSinceTheOthersBegan() {
        Signers signers = Signers.none(4)
                .with(new ValidatorIndex(0))
                .with(new ValidatorIndex(1))
                .with(new ValidatorIndex(2));
        activity.certified(
                new Certificate(VoteSubject.nullify(Round.of(1, 1)), signers, Collections.nCopies(3, SIGNATURE)));
        assertThat(silence(3)).isEmpty();
        pass(Duration.ofSeconds(16));

        assertThat(silence(3)).contains(Duration.ofSeconds(16));
        assertThat(silence(2)).isEmpty();
    }

    private PeerSummary peer(int validator, long silentSeconds) {
        return new PeerSummary(
                new PeerId("12D3" + validator),
                "somewhere",
                Optional.empty(),
                true,
                Optional.empty(),
                key(validator),
                Duration.ofSeconds(silentSeconds),
                0,
                0,
                0,
                0,
                PeerSummary.Clones.NONE,
                Optional.empty(),
                0);
    }

    private Optional<PublicKey> key(int validator) {
        return Optional.of(set.get(new ValidatorIndex(validator)).key());
    }

    private String scrape(ValidatorSet current) {
        try (Instrumentation instruments = InstrumentationTest.instruments()) {
            instruments.report(new NodeHealth(
                    HealthMonitorTest.at(6, new Waiting.Start(), Optional.empty()),
                    peers,
                    progress,
                    Optional.empty(),
                    Optional.empty(),
                    false,
                    NodeSigning.SIGNING,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    OwnValidator.NONE,
                    Duration.ZERO,
                    assess(current),
                    DiskHealth.GOOD));
            return instruments.metrics().scrape();
        }
    }

    @Test
    void onAHaltedChainOnlyThoseThatAreStillHeardAreActive() {
        vote(Round.of(1, 1), 0, 1, 2, 3);
        assertThat(scrape(set)).contains("consensus_active_participants 4.0");

        pass(Duration.ofSeconds(11));
        connected(List.of(peer(1, 0), peer(2, 11)), Progress.STALLED);

        assertThat(scrape(set))
                .contains(
                        "consensus_active_participants 2.0",
                        "consensus_active_power " + set.total().units() / 2 + ".0");
    }

    @Test
    void aValidatorThatLeftIsNotActive() {
        vote(Round.of(1, 1), 0, 1, 2, 3);

        assertThat(scrape(Chains.load("dev").validators())).contains("consensus_active_participants 1.0");
    }

    @Test
    void aNodeThatIsCutOffAccusesNobody() {
        vote(Round.of(1, 1), 0, 1, 2, 3);
        vote(Round.of(1, 2), 0);
        pass(Duration.ofSeconds(38));

        connected(List.of(peer(1, 38)), Progress.STALLED);
        assertThat(silence(1)).isEmpty();

        connected(List.of(peer(1, 0)), Progress.STALLED);
        assertThat(silence(1)).isPresent();
        assertThat(scrape(set)).contains("consensus_active_participants 1.0");
    }

    @Test
    void theSignersOfOldCertificatesAreNotActiveOnAHaltedChain() {
        Signers signers = Signers.none(4)
                .with(new ValidatorIndex(0))
                .with(new ValidatorIndex(1))
                .with(new ValidatorIndex(2));
        activity.certified(
                new Certificate(VoteSubject.nullify(Round.of(1, 1)), signers, Collections.nCopies(3, SIGNATURE)));

        connected(List.of(peer(1, 0)), Progress.STALLED);
        assertThat(scrape(set)).contains("consensus_active_participants 2.0");

        connected(List.of(peer(1, 0)), Progress.FINALIZING);
        assertThat(scrape(set)).contains("consensus_active_participants 3.0");
    }

    @Test
    void theCertificatesThatANodeCaughtUpOnMakeNobodyActive() {
        Signers signers = Signers.none(4).with(new ValidatorIndex(3));
        activity.certified(new Certificate(VoteSubject.nullify(Round.of(1, 1)), signers, List.of(SIGNATURE)));
        vote(Round.of(1, 900), 0, 1, 2);

        connected(List.of(peer(1, 0)), Progress.FINALIZING);

        assertThat(scrape(set)).contains("consensus_active_participants 3.0");
    }

    @Test
    void aVoteInALaterRoundMakesNobodySilent() {
        vote(Round.of(1, 1), 0, 1, 2);
        activity.counted(new Vote(VoteSubject.nullify(Round.of(1, 50)), new ValidatorIndex(3), SIGNATURE));
        pass(Duration.ofSeconds(20));

        assertThat(List.of(silence(0), silence(1), silence(2), silence(3))).containsOnly(Optional.empty());
    }

    @Test
    void aNodeThatIsLeftBehindAccusesNobody() {
        vote(Round.of(1, 1), 0, 1, 2);
        pass(Duration.ofSeconds(25));

        connected(List.of(peer(1, 0), peer(3, 0)), Progress.LEFT_BEHIND);

        assertThat(silence(3)).isEmpty();
        assertThat(scrape(set)).contains("consensus_active_participants 0.0");
    }

    /** Lets these validators vote in a view each second, and assesses them as often, as a node does. */
    private void views(int count, int... voters) {
        for (int i = 0; i < count; i++) {
            pass(Duration.ofSeconds(1));
            vote(Round.of(1, entered.view().number() + 1), voters);
            assess(set);
        }
    }

    private ValidatorHealth dave() {
        return assess(set).get(3);
    }

    @Test
    void aValidatorIsPresentAsLongAsSomeOfItsVotesAreRelayed() {
        views(2, 0, 1, 2, 3);
        views(12, 0, 1, 2);
        assertThat(dave().connection()).isEqualTo(ValidatorHealth.Connection.RELAYED);
        assertThat(dave().active()).isTrue();

        views(4, 0, 1, 2);
        assertThat(dave().isPresent()).isFalse();
        assertThat(dave().active()).isFalse();
    }

    @Test
    void aValidatorThatStopsIsMissingAsSoonAsItsConnectionEnds() {
        connected(List.of(peer(1, 0), peer(3, 0)), Progress.FINALIZING);
        views(5, 0, 1, 2, 3);

        connected(List.of(peer(1, 0)), Progress.FINALIZING);
        assertThat(dave().isPresent()).isFalse();

        vote(Round.of(1, 6), 0, 1, 3);
        assertThat(dave().isPresent()).as("after a vote that was in flight").isFalse();
    }

    @Test
    void replayedVotesDoNotMakeAValidatorPresent() {
        views(2, 0, 1, 2, 3);
        views(30, 0, 1, 2);

        for (int view = 1; view <= 6; view++) {
            vote(Round.of(1, view), 3);

            assertThat(dave().isPresent()).isFalse();
            assertThat(dave().active()).isFalse();
            assertThat(dave().silence()).isPresent();
        }
    }

    @Test
    void onAHaltedChainARelayedValidatorIsPresentIfItHasGivenUpTheLastView() {
        views(2, 0, 1, 2, 3);
        views(1, 0);
        activity.counted(new Vote(
                VoteSubject.notarize(entered, View.ZERO, EmptyBlocks.at(1).id()), new ValidatorIndex(3), SIGNATURE));
        connected(List.of(peer(1, 0)), Progress.STALLED);
        assertThat(dave().isPresent()).isFalse();

        vote(entered, 3);
        pass(Duration.ofMinutes(5));
        assertThat(dave().isPresent()).isTrue();

        connected(List.of(), Progress.STALLED);
        assertThat(dave().isPresent()).as("without a peer that could relay").isFalse();
    }

    @Test
    void theVotesThatANodeFindsOnAHaltedChainMakeNobodyPresent() {
        connected(List.of(peer(1, 0)), Progress.STALLED);
        views(3, 0, 3);

        assertThat(dave().isPresent()).isFalse();
    }
}
