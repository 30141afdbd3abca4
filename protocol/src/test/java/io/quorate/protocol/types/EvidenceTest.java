package io.quorate.protocol.types;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.crypto.merkle.MerkleProof;
import io.quorate.protocol.Samples;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Evidence can only be built if it proves misbehaviour: consensus.md, Evidence. */
class EvidenceTest {
    private static final Round ROUND = Round.of(3, 9);
    private static final ValidatorIndex ALICE = new ValidatorIndex(0);
    private static final ValidatorIndex BOB = new ValidatorIndex(1);

    private final Samples samples = new Samples(42);
    private final BlockId red = samples.blockId();
    private final BlockId blue = samples.blockId();

    private Vote vote(ValidatorIndex validator, VoteSubject subject) {
        return new Vote(subject, validator, samples.signature());
    }

    private VoteSubject notarize(BlockId block, int parentView) {
        return VoteSubject.notarize(ROUND, new View(parentView), block);
    }

    @Test
    void eachConflictingPairIsEvidenceInEitherOrder() {
        for (List<VoteSubject> pair : List.of(
                List.of(notarize(red, 8), notarize(blue, 8)),
                List.of(notarize(red, 8), notarize(red, 7)),
                List.of(
                        notarize(red, 8).as(VoteKind.FINALIZE),
                        notarize(blue, 8).as(VoteKind.FINALIZE)),
                List.of(VoteSubject.nullify(ROUND), notarize(red, 8).as(VoteKind.FINALIZE)))) {
            Vote first = vote(BOB, pair.get(0));
            Vote second = vote(BOB, pair.get(1));
            assertThat(Evidence.of(first, second))
                    .as("%s", pair)
                    .isPresent()
                    .isEqualTo(Evidence.of(second, first))
                    .hasValueSatisfying(evidence -> {
                        assertThat(evidence.accused()).containsExactly(BOB);
                        assertThat(evidence.round()).isEqualTo(ROUND);
                        assertThat(evidence.misbehaviour()).isEqualTo(Misbehaviour.EQUIVOCATION);
                    });
        }
    }

    @Test
    void legalVotesAreNoEvidence() {
        Vote notarize = vote(BOB, notarize(red, 8));
        assertThat(Evidence.of(notarize, vote(BOB, VoteSubject.nullify(ROUND)))).isEmpty();
        assertThat(Evidence.of(notarize, vote(BOB, notarize(blue, 8).as(VoteKind.FINALIZE))))
                .isEmpty();
        assertThat(Evidence.of(notarize, vote(BOB, notarize(red, 8)))).isEmpty();
        assertThat(Evidence.of(notarize, vote(ALICE, notarize(blue, 8)))).isEmpty();
        assertThat(Evidence.of(notarize, vote(BOB, VoteSubject.notarize(Round.of(3, 10), new View(8), blue))))
                .isEmpty();
    }

    private Certificate certificate(VoteSubject subject, int... signers) {
        BitSet bits = new BitSet();
        Arrays.stream(signers).forEach(bits::set);
        return new Certificate(
                subject,
                Signers.of(4, bits),
                Arrays.stream(signers).mapToObj(one -> samples.signature()).toList());
    }

    @Test
    void aCertificateListsItsVotesInSignerOrder() {
        Certificate certificate = certificate(notarize(red, 8), 0, 1, 3);
        assertThat(certificate.votes())
                .containsExactly(
                        new Vote(
                                certificate.subject(),
                                ALICE,
                                certificate.signatures().get(0)),
                        new Vote(
                                certificate.subject(),
                                BOB,
                                certificate.signatures().get(1)),
                        new Vote(
                                certificate.subject(),
                                new ValidatorIndex(3),
                                certificate.signatures().get(2)));
    }

    @Test
    void conflictingCertificatesAccuseTheSignersOfBothOfCollusion() {
        List<List<VoteSubject>> pairs = List.of(
                List.of(notarize(red, 8), notarize(blue, 8)),
                List.of(
                        notarize(red, 8).as(VoteKind.FINALIZE),
                        notarize(blue, 8).as(VoteKind.FINALIZE)),
                List.of(VoteSubject.nullify(ROUND), notarize(blue, 8).as(VoteKind.FINALIZE)));
        for (List<VoteSubject> pair : pairs) {
            Certificate one = certificate(pair.get(0), 0, 1, 3);
            Certificate other = certificate(pair.get(1), 1, 2, 3);
            Evidence evidence = Evidence.of(one, other).orElseThrow();
            assertThat(Evidence.of(other, one)).as("in either order").contains(evidence);
            assertThat(evidence.misbehaviour()).isEqualTo(Misbehaviour.COLLUSION);
            assertThat(evidence.accused()).containsExactly(BOB, new ValidatorIndex(3));
            assertThat(evidence.round()).isEqualTo(ROUND);
            assertThat(evidence.votes()).hasSize(6).containsAll(one.votes()).containsAll(other.votes());
        }
    }

    @Test
    void certificatesWithoutCommonSignersOrConflictAreRefused() {
        Certificate red = certificate(notarize(this.red, 8), 0, 1);
        Certificate noCommonSigner = certificate(notarize(blue, 8), 2, 3);
        Certificate same = certificate(notarize(this.red, 8), 1, 2);
        Certificate blue = certificate(notarize(this.blue, 8), 1, 2);
        Certificate ofLargerSet = new Certificate(
                blue.subject(), Signers.none(9).with(BOB).with(new ValidatorIndex(2)), blue.signatures());
        for (Certificate other : List.of(noCommonSigner, same, ofLargerSet)) {
            assertThat(Evidence.of(red, other)).isEmpty();
            assertThatThrownBy(() -> new Evidence.ConflictingCertificates(red, other))
                    .isInstanceOf(IllegalArgumentException.class);
            assertThatThrownBy(() -> new Evidence.ConflictingCertificates(other, red))
                    .isInstanceOf(IllegalArgumentException.class);
        }
        Evidence.ConflictingCertificates good =
                (Evidence.ConflictingCertificates) Evidence.of(red, blue).orElseThrow();
        Certificate smaller = good.first();
        Certificate larger = good.second();
        assertThatThrownBy(() -> new Evidence.ConflictingCertificates(larger, smaller))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("in the order");
    }

    @Test
    void certificatesThatDoNotConflictAccuseNobody() {
        Certificate notarization = certificate(notarize(red, 8), 0, 1, 2);
        assertThat(Evidence.of(notarization, certificate(notarize(red, 8), 1, 2, 3)))
                .isEmpty();
        assertThat(Evidence.of(notarization, certificate(VoteSubject.nullify(ROUND), 1, 2, 3)))
                .isEmpty();
    }

    @Test
    void conflictingVotesMustBeOfOneValidatorAndInOrder() {
        Vote nullify = vote(BOB, VoteSubject.nullify(ROUND));
        Vote finalize = vote(BOB, notarize(red, 8).as(VoteKind.FINALIZE));
        assertThat(new Evidence.ConflictingVotes(nullify, finalize).vote()).isEqualTo(nullify);
        assertThatThrownBy(() -> new Evidence.ConflictingVotes(finalize, nullify))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("order");
        assertThatThrownBy(() -> new Evidence.ConflictingVotes(nullify, vote(ALICE, finalize.subject())))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("two validators");
    }

    @Test
    void anInvalidHeaderIsProvenOnlyByItsProposersVote() {
        Evidence.InvalidHeader good =
                (Evidence.InvalidHeader) samples.evidence().get(1);
        Vote vote = good.vote();
        VoteSubject subject = vote.subject();
        Stream.of(
                        new Vote(subject, new ValidatorIndex(vote.validator().number() + 1), vote.signature()),
                        new Vote(subject.as(VoteKind.FINALIZE), vote.validator(), vote.signature()),
                        new Vote(
                                VoteSubject.notarize(subject.round(), subject.parentView(), red),
                                vote.validator(),
                                vote.signature()),
                        new Vote(
                                VoteSubject.notarize(
                                        new Round(subject.round().epoch().next(), subject.view()),
                                        subject.parentView(),
                                        subject.block()),
                                vote.validator(),
                                vote.signature()))
                .forEach(other -> assertThatThrownBy(() -> new Evidence.InvalidHeader(other, good.header()))
                        .as("%s", other)
                        .isInstanceOf(IllegalArgumentException.class));
    }

    @Test
    void theMerklePathMustLeadFromTheTransactionToTheHeader() {
        Evidence.InvalidTransaction good =
                (Evidence.InvalidTransaction) samples.evidence().get(2);
        MerkleProof path = good.path();
        assertThat(good.misbehaviour()).isEqualTo(Misbehaviour.INVALID_PROPOSAL);
        assertThatThrownBy(
                        () -> new Evidence.InvalidTransaction(good.vote(), good.header(), path, samples.transaction()))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> new Evidence.InvalidTransaction(
                        good.vote(),
                        good.header(),
                        new MerkleProof(path.index(), path.leafCount() + 1, path.siblings()),
                        good.transaction()))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aHeaderBreaksTheLimitsByTransactionsOperationsOrSize() {
        BlockHeader header = ((Evidence.InvalidTransaction) samples.evidence().get(2)).header();
        int bytes = header.bodySize();
        int transactions = header.transactionCount();
        int operations = header.operationCount();
        assertThat(operations).isPositive();
        assertThat(new BlockLimits(bytes, transactions, operations).areExceededBy(header))
                .isFalse();
        for (BlockLimits lower : List.of(
                new BlockLimits(bytes - 1, transactions, operations),
                new BlockLimits(bytes, transactions - 1, operations),
                new BlockLimits(bytes, transactions, operations - 1))) {
            assertThat(lower.areExceededBy(header)).as("%s", lower).isTrue();
        }
    }
}
