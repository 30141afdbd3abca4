package io.quorate.protocol.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.Samples;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Misbehaviour;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The pool holds one piece of evidence for each offence, is bounded, and lets replicas submit evidence in turn. */
class EvidencePoolTest {
    private final Samples samples = new Samples(9);
    private final EvidencePool pool = new EvidencePool();

    private Evidence equivocation(int validator, long epoch, long view) {
        Round round = Round.of(epoch, view);
        ValidatorIndex index = new ValidatorIndex(validator);
        return Evidence.of(
                        new Vote(VoteSubject.nullify(round), index, samples.signature()),
                        new Vote(VoteSubject.finalize(round, View.ZERO, samples.blockId()), index, samples.signature()))
                .orElseThrow();
    }

    private Evidence collusion(long epoch, long view, int... by) {
        Round round = Round.of(epoch, view);
        return Evidence.of(
                        certificate(VoteSubject.nullify(round), by),
                        certificate(VoteSubject.finalize(round, View.ZERO, samples.blockId()), by))
                .orElseThrow();
    }

    private Certificate certificate(VoteSubject subject, int... by) {
        Signers signers = Signers.none(1_000);
        for (int signer : by) {
            signers = signers.with(new ValidatorIndex(signer));
        }
        return new Certificate(
                subject,
                signers,
                Stream.generate(samples::signature).limit(by.length).toList());
    }

    private Evidence invalidProposal(int validator, long epoch, long view) {
        BlockHeader drawn = samples.block().header();
        BlockHeader header = new BlockHeader(
                drawn.version(),
                drawn.chain(),
                new Epoch(epoch),
                drawn.height(),
                drawn.parent(),
                new ValidatorIndex(validator),
                drawn.time(),
                drawn.transactionCount(),
                drawn.operationCount(),
                drawn.bodySize(),
                drawn.transactionsRoot(),
                drawn.resultsRoot(),
                drawn.stateRoot(),
                drawn.validators(),
                drawn.nextValidators());
        return new Evidence.InvalidHeader(
                new Vote(
                        VoteSubject.notarize(Round.of(epoch, view), View.ZERO, header.id()),
                        header.proposer(),
                        samples.signature()),
                header);
    }

    @Test
    void eachKindOfFaultCountsOncePerValidatorAndEpoch() {
        Evidence first = equivocation(1, 1, 5);
        assertThat(pool.add(first)).isTrue();
        assertThat(pool.add(equivocation(1, 1, 6))).isFalse();
        assertThat(pool.add(equivocation(2, 1, 5))).isTrue();
        assertThat(pool.add(equivocation(1, 2, 5))).isTrue();
        assertThat(pool.add(invalidProposal(1, 1, 5))).isTrue();
        assertThat(pool.add(invalidProposal(1, 1, 5))).isFalse();
        assertThat(pool.add(invalidProposal(1, 1, 6))).isFalse();
        assertThat(pool.all()).hasSize(4).startsWith(first);
    }

    @Test
    void aCollusionIsAddedIfItAccusesSomebodyNew() {
        pool.add(equivocation(1, 1, 5));
        assertThat(pool.add(collusion(1, 5, 1, 2)))
                .as("collusion has a higher penalty")
                .isTrue();
        assertThat(pool.add(collusion(1, 6, 1, 2))).isFalse();
        assertThat(pool.add(equivocation(2, 1, 7)))
                .as("the penalty for collusion covers it")
                .isFalse();
        assertThat(pool.add(collusion(1, 6, 2, 3))).isTrue();
        assertThat(pool.add(collusion(2, 6, 1, 2))).as("in another epoch").isTrue();
        pool.drop(evidence -> evidence.round().epoch().number() == 1);
        assertThat(pool.size()).isEqualTo(1);
        assertThat(pool.add(equivocation(2, 1, 7))).isTrue();
    }

    @Test
    void collusionsEvictOtherEvidenceButOnlyUpToTheirShare() {
        IntStream.range(0, EvidencePool.CAPACITY).forEach(i -> pool.add(equivocation(i, 1, 1)));
        for (int i = 0; i < 20; i++) {
            pool.add(collusion(1, 1, 2 * i, 2 * i + 1));
        }
        assertThat(pool.size()).isEqualTo(EvidencePool.CAPACITY);
        assertThat(pool.all())
                .filteredOn(evidence -> evidence.misbehaviour() == Misbehaviour.COLLUSION)
                .hasSize(EvidencePool.MAX_COLLUSIONS);
    }

    @Test
    void oneInvalidProposalIsKeptForEachValidatorAndEpoch() {
        for (int view = 1; view < 100; view++) {
            pool.add(invalidProposal(1, 1, view));
        }
        assertThat(pool.size()).isOne();
        assertThat(pool.add(invalidProposal(1, 2, 1))).isTrue();
        assertThat(pool.add(invalidProposal(2, 1, 1))).isTrue();
        assertThat(pool.add(equivocation(1, 1, 1))).isTrue();
    }

    @Test
    void inAFullPoolAnEquivocationReplacesTheNewestInvalidProposal() {
        Evidence old = invalidProposal(0, 1, 1);
        pool.add(old);
        Evidence newest = invalidProposal(1, 1, 1);
        pool.add(newest);
        IntStream.range(2, EvidencePool.CAPACITY).forEach(i -> pool.add(equivocation(i, 1, 1)));
        assertThat(pool.size()).isEqualTo(EvidencePool.CAPACITY);

        assertThat(pool.add(invalidProposal(2_000, 1, 1))).isFalse();
        assertThat(pool.add(equivocation(2_000, 1, 1))).isTrue();
        assertThat(pool.contains(Offence.of(newest).get(0))).isFalse();
        assertThat(pool.contains(Offence.of(old).get(0))).isTrue();
        assertThat(pool.add(equivocation(2_001, 1, 1))).isTrue();
        assertThat(pool.add(equivocation(2_002, 1, 1))).isFalse();
        assertThat(pool.size()).isEqualTo(EvidencePool.CAPACITY);
    }

    @Test
    void replicasOfASmallSetSubmitEvidenceAtDifferentTicks() {
        Evidence evidence = equivocation(3, 1, 5);
        TreeMap<Integer, Integer> submitters = new TreeMap<>();
        for (int self = 0; self < 7; self++) {
            EvidencePool own = new EvidencePool();
            own.add(evidence);
            int ticks = 0;
            while (own.due(Optional.of(new ValidatorIndex(self)), 7).isEmpty()) {
                ticks++;
            }
            submitters.merge(ticks, 1, Integer::sum);
        }
        assertThat(submitters).hasSize(7).containsEntry(0, 1).containsEntry(6 * EvidencePool.TURN_TICKS, 1);
    }

    @Test
    void aTickSubmitsALimitedNumberOfPieces() {
        for (int i = 0; i < 2 * EvidencePool.MAX_SUBMISSIONS_PER_TICK; i++) {
            pool.add(equivocation(i, 1, 5));
        }
        List<Evidence> submitted = new ArrayList<>();
        List<Integer> sizes = new ArrayList<>();
        for (int tick = 0; tick < 3; tick++) {
            List<Evidence> due = pool.due(Optional.of(new ValidatorIndex(0)), 1);
            sizes.add(due.size());
            submitted.addAll(due);
        }
        assertThat(sizes)
                .containsExactly(EvidencePool.MAX_SUBMISSIONS_PER_TICK, EvidencePool.MAX_SUBMISSIONS_PER_TICK, 0);
        assertThat(submitted).containsExactlyElementsOf(pool.all());
    }

    @Test
    void evidenceThatIsNotRecordedInTimeIsSubmittedAgain() {
        Evidence evidence = equivocation(3, 1, 5);
        pool.add(evidence);
        int submitted = 0;
        for (int tick = 0; tick < EvidencePool.TURN_TICKS * EvidencePool.TURNS + EvidencePool.RESUBMIT_TICKS; tick++) {
            submitted += pool.due(Optional.empty(), 4).size();
        }
        assertThat(submitted).isEqualTo(1);
        assertThat(pool.due(Optional.empty(), 4)).containsExactly(evidence);
        pool.drop(evidence::equals);
        assertThat(pool.all()).isEmpty();
    }

    @Test
    void nextReturnsEachPieceInTurn() {
        assertThat(pool.next()).isEmpty();
        Evidence a = equivocation(1, 1, 1);
        Evidence b = equivocation(2, 1, 1);
        pool.add(a);
        pool.add(b);
        assertThat(pool.next()).contains(b);
        assertThat(pool.next()).contains(a);
    }
}
