package io.quorate.node.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.slashing.EvidenceRules;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.node.EmptyBlocks;
import io.quorate.node.health.ValidatorLabels;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.safety.SafetyRules;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockDefect;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.NullifyReason;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class MetricsObserverTest {
    private static final Signature SIGNATURE = Signature.of(new byte[64]);

    private final NodeMetrics metrics = MetricsFixture.metrics();
    private final AtomicLong nanos = new AtomicLong();
    private final ValidatorLabels labels = new ValidatorLabels() {
        @Override
        public String of(Epoch epoch, ValidatorIndex index) {
            return "v" + index;
        }

        @Override
        public String of(PublicKey key) {
            return "v" + key.toBytes()[0];
        }
    };
    private boolean connected = true;
    private Duration blockInterval = Duration.ofSeconds(1);
    private final MetricsObserver observer =
            new MetricsObserver(metrics, nanos::get, () -> blockInterval, labels, name -> connected);

    @AfterEach
    void close() {
        metrics.close();
    }

    private static ValidatorIndex validator(int number) {
        return new ValidatorIndex(number);
    }

    private void pass(Duration time) {
        nanos.addAndGet(time.toNanos());
    }

    private static Vote vote(VoteSubject subject, int validator) {
        return new Vote(subject, validator(validator), SIGNATURE);
    }

    private static Application.Event penalty(String reason, int validator, long epoch, long view) {
        return new Application.Event(
                EvidenceRules.VALIDATOR_SLASHED,
                new TreeMap<>(Map.of(
                        "reason", reason,
                        "key", PublicKey.of(new byte[] {(byte) validator}).toHex(),
                        "epoch", Long.toString(epoch),
                        "view", Long.toString(view))));
    }

    private void finalized(long height, Application.Event... events) {
        observer.finalized(Round.of(1, height), EmptyBlocks.at(height), List.of(), List.of(events), Optional.empty());
    }

    private static Evidence equivocation(long view, int validator) {
        Round round = Round.of(1, view);
        VoteSubject red =
                VoteSubject.finalize(round, View.ZERO, EmptyBlocks.at(1).id());
        VoteSubject blue =
                VoteSubject.finalize(round, View.ZERO, EmptyBlocks.at(2).id());
        return Evidence.of(vote(red, validator), vote(blue, validator)).orElseThrow();
    }

    /** Runs one view in which these validators, out of four, notarize. */
    private void view(long number, int... voters) {
        Round round = Round.of(1, number);
        observer.entered(round, validator((int) (number % 4)), Optional.empty());
        Block block = EmptyBlocks.at(number);
        observer.proposed(round, new ValidatorIndex(1), block);
        VoteSubject subject = VoteSubject.notarize(round, new View(number - 1), block.id());
        Signers signers = Signers.none(4);
        pass(Duration.ofMillis(20));
        for (int voter : voters) {
            observer.counted(vote(subject, voter));
            signers = signers.with(validator(voter));
        }
        List<Signature> signatures = Collections.nCopies(voters.length, SIGNATURE);
        observer.certified(new Certificate(subject, signers, signatures));
        pass(Duration.ofMillis(20));
        observer.finalized(round, block, List.of(), List.of(), Optional.empty());
    }

    @Test
    void aHealthyRoundIsTimed() {
        view(1, 0, 1, 2, 3);
        view(2, 0, 1, 2, 3);
        assertThat(metrics.scrape())
                .contains("consensus_rounds_started_total 2.0\n")
                .contains("consensus_rounds_completed_total 2.0\n")
                .contains("finality_latency_seconds_bucket{le=\"0.05\"} 2\n")
                .contains("vote_propagation_seconds_bucket{le=\"0.025\"} 8\n")
                .contains("consensus_round_duration_seconds_count 1\n");
    }

    @Test
    void aSilentValidatorsVotesCountAsMissingAfterTheGracePeriod() {
        for (int number = 1; number <= 10; number++) {
            view(number, 0, 1, 3);
        }
        assertThat(metrics.scrape())
                .contains("consensus_vote_missing_total{validator=\"v2\"} 2.0\n")
                .doesNotContain("validator=\"v0\"");
    }

    @Test
    void aVoteThatArrivesAfterTheQuorumIsNotMissing() {
        for (int number = 1; number <= 20; number++) {
            view(number, 0, 1, 3);
            VoteSubject late = VoteSubject.finalize(
                    Round.of(1, number),
                    new View(number - 1),
                    EmptyBlocks.at(number).id());
            observer.heard(vote(late, 2));
        }
        assertThat(metrics.scrape()).doesNotContain("consensus_vote_missing_total{");
    }

    private void viewsWithEveryTenthVoteOfV2() {
        for (int number = 1; number <= 41; number++) {
            view(number, number % 10 == 1 ? new int[] {0, 1, 2} : new int[] {0, 1, 3});
        }
    }

    @Test
    void everyVoteOfAConnectedValidatorIsExpected() {
        viewsWithEveryTenthVoteOfV2();

        assertThat(metrics.scrape()).contains("consensus_vote_missing_total{validator=\"v2\"} 29.0\n");
    }

    @Test
    void theVotesOfARelayedValidatorAreMissingOnlyWhenNoNewOnesArrive() {
        connected = false;
        viewsWithEveryTenthVoteOfV2();
        assertThat(metrics.scrape()).doesNotContain("consensus_vote_missing_total{");

        for (int number = 42; number <= 64; number++) {
            view(number, 0, 1, 3);
            observer.counted(vote(VoteSubject.nullify(Round.of(1, 41)), 2));
        }

        assertThat(metrics.scrape()).contains("consensus_vote_missing_total{validator=\"v2\"} 5.0\n");
    }

    @Test
    void aSignerOfACertificateIsNotMissing() {
        for (int number = 1; number <= 20; number++) {
            view(number, 0, 1, 3);
            VoteSubject subject = VoteSubject.nullify(Round.of(1, number));
            observer.certified(new Certificate(
                    subject,
                    Signers.none(4).with(validator(1)).with(validator(2)).with(validator(3)),
                    Collections.nCopies(3, SIGNATURE)));
        }
        assertThat(metrics.scrape()).doesNotContain("consensus_vote_missing_total{");
    }

    @Test
    void noVoteIsMissingIfTheNodeReceivesNone() {
        for (int number = 1; number <= 20; number++) {
            view(number);
        }
        assertThat(metrics.scrape()).doesNotContain("consensus_vote_missing_total{");
    }

    @Test
    void aSkippedViewIsCountedForItsLeader() {
        Round round = Round.of(1, 6);
        observer.entered(round, validator(2), Optional.empty());
        Signers signers = Signers.none(4).with(validator(0));
        observer.certified(new Certificate(VoteSubject.nullify(round), signers, List.of(SIGNATURE)));
        assertThat(metrics.scrape()).contains("consensus_skipped_views_total{leader=\"v2\"} 1.0\n");
    }

    @Test
    void theWaitForALongBlockIntervalIsNoStandstill() {
        blockInterval = Duration.ofMinutes(1);
        view(1, 0, 1, 2);
        pass(blockInterval);
        view(2, 0, 1, 2);
        assertThat(metrics.scrape()).contains("partition_recovery_duration_seconds_count 0\n");
    }

    @Test
    void aStandstillIsMeasuredWhenItEnds() {
        view(1, 0, 1, 2);
        pass(Duration.ofSeconds(25));
        view(2, 0, 1, 2);
        assertThat(metrics.scrape())
                .contains("partition_recovery_duration_seconds_bucket{le=\"10.0\"} 0\n")
                .contains("partition_recovery_duration_seconds_bucket{le=\"30.0\"} 1\n");
    }

    @Test
    void aVoteRefusedByTheJournalIsCounted() {
        observer.refused(
                VoteSubject.nullify(Round.of(1, 6)),
                new Rejection(SafetyRules.UnsafeVote.CONTRADICTS_EARLIER_VOTE, "it holds another"));
        assertThat(metrics.scrape()).contains("consensus_refused_votes_total 1.0\n");
    }

    @Test
    void evidenceIsCountedByKind() {
        observer.evidenceFound(equivocation(1, 1));
        observer.invalid(
                Round.of(1, 1),
                new ValidatorIndex(1),
                EmptyBlocks.at(1),
                new Rejection(BlockDefect.WRONG_RESULT, "its state root is another"));
        assertThat(metrics.scrape())
                .contains("byzantine_nodes_detected_total{reason=\"Equivocation\"} 1.0\n")
                .contains("consensus_invalid_proposals_total{proposer=\"v1\"} 1.0\n");
    }

    @Test
    void aFaultKnownOnlyByItsPenaltyIsCounted() {
        finalized(3, penalty("Equivocation", 1, 1, 2), penalty("InvalidProposal", 2, 1, 2));
        assertThat(metrics.scrape())
                .contains("byzantine_nodes_detected_total{reason=\"Equivocation\"} 1.0\n")
                .contains("byzantine_nodes_detected_total{reason=\"InvalidProposal\"} 1.0\n")
                .contains("byzantine_nodes_detected_total{reason=\"Collusion\"} 0.0\n");
    }

    @Test
    void evidenceAndItsPenaltyCountOnce() {
        observer.evidenceFound(equivocation(1, 1));
        // The penalty may be for other evidence of the same fault: it counts once per validator and epoch.
        finalized(3, penalty("Equivocation", 1, 1, 2));
        observer.evidenceFound(equivocation(2, 1));
        assertThat(metrics.scrape()).contains("byzantine_nodes_detected_total{reason=\"Equivocation\"} 1.0\n");
    }

    @Test
    void faultsCountOnceForEachValidatorEpochAndKind() {
        finalized(
                3,
                penalty("Equivocation", 1, 1, 2),
                penalty("Equivocation", 2, 1, 2),
                penalty("Equivocation", 1, 2, 2),
                penalty("InvalidProposal", 3, 1, 2),
                penalty("InvalidProposal", 3, 1, 7));
        assertThat(metrics.scrape())
                .contains("byzantine_nodes_detected_total{reason=\"Equivocation\"} 3.0\n")
                .contains("byzantine_nodes_detected_total{reason=\"InvalidProposal\"} 1.0\n");
    }

    @Test
    void collusionIsCountedForEachParticipant() {
        observer.evidenceFound(equivocation(1, 1));
        observer.evidenceFound(equivocation(1, 2));
        finalized(3, penalty("Equivocation", 1, 1, 1));
        finalized(4, penalty("Equivocation", 2, 1, 1), penalty("Collusion", 1, 1, 1), penalty("Collusion", 2, 1, 1));
        assertThat(metrics.scrape())
                .contains("byzantine_nodes_detected_total{reason=\"Equivocation\"} 2.0\n")
                .contains("byzantine_nodes_detected_total{reason=\"Collusion\"} 2.0\n");
    }

    @Test
    void aNullifiedViewIsCountedByReasonAndOtherReasonsStayAtZero() {
        observer.nullified(Round.of(1, 6), validator(2), NullifyReason.LEADER_INACTIVE);
        assertThat(metrics.scrape())
                .contains("consensus_nullified_views_total{reason=\"leader_inactive\"} 1.0\n")
                .contains("consensus_nullified_views_total{reason=\"view_timeout\"} 0.0\n");
    }
}
