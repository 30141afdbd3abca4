package io.quorate.protocol.replica;

import static io.quorate.protocol.replica.Solo.finalizes;
import static io.quorate.protocol.replica.Solo.notarizes;
import static io.quorate.protocol.replica.Solo.nullifies;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.ingress.Verified;
import io.quorate.protocol.mempool.MempoolConfig;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.SigningJournal;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Misbehaviour;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Every offence of the evidence table is detected, proven and gossiped, and no honest validator is accused:
 * consensus.md, Evidence.
 */
class EvidenceGossipTest {
    /** This replica, which isn't the leader of the first view. */
    private static final int SELF = 5;

    private final TestChain chain = new TestChain(Duration.ofHours(1), 1, 1, 1, 1, 1, 1, 1);
    private final Block red = chain.block(chain.root, 1, 1_000);
    private final Block blue = chain.block(chain.root, 1, 1_001);

    private final TestChain shortEpochs = new TestChain(Duration.ofSeconds(1), 1, 1, 1, 1, 1, 1, 1);
    /** The last block of the first short epoch. */
    private final Block last = shortEpochs.block(shortEpochs.root, 1, 1_000);

    private Solo inAShortEpoch() {
        Solo solo = new Solo(shortEpochs, SELF);
        solo.name("last", last);
        return solo.start();
    }

    private Solo replica(TestChain testChain) {
        Solo solo = new Solo(testChain, SELF);
        solo.name("red", red);
        solo.name("blue", blue);
        return solo.start();
    }

    /** The evidence that the replica sent to its peers. */
    private static List<Evidence> sentEvidence(Solo solo) {
        return solo.sent(Message.EvidenceMessage.class).stream()
                .map(Message.EvidenceMessage::evidence)
                .distinct()
                .toList();
    }

    private static void assertAccused(Solo solo, int validator, VoteSubject one, VoteSubject other) {
        Evidence expected = Evidence.of(solo.chain.vote(validator, one), solo.chain.vote(validator, other))
                .orElseThrow();
        assertThat(sentEvidence(solo)).as("%s and %s", one, other).containsExactly(expected);
        assertThat(solo.replica().snapshot().evidence()).containsExactly(expected);
        assertThat(solo.journalled(SigningJournal.Entry.PooledEvidence.class)).isEqualTo(1);
    }

    @Test
    void conflictingVotesAreFoundInEitherOrder() {
        for (List<VoteSubject> pair : List.of(
                List.of(notarizes(1, 0, red), notarizes(1, 0, blue)),
                List.of(finalizes(1, 0, red), finalizes(1, 0, blue)),
                List.of(finalizes(1, 0, red), nullifies(1)))) {
            for (boolean swapped : List.of(false, true)) {
                VoteSubject first = pair.get(swapped ? 1 : 0);
                VoteSubject second = pair.get(swapped ? 0 : 1);
                Solo solo = replica(chain);
                solo.votes(first, 2).votes(second, 2);
                assertAccused(solo, 2, first, second);
            }
        }
    }

    /**
     * Peers connected to the author get the vote too, since the author may have shown them only the other one:
     * network.md, Gossip.
     */
    @Test
    void aConflictingVoteIsForwardedToAllPeers() {
        Solo solo = replica(chain);
        solo.votes(finalizes(1, 0, red), 2).votes(nullifies(1), 3);
        assertThat(othersVotes(solo)).as("no votes conflict yet").isEmpty();

        solo.votes(nullifies(1), 2);

        assertThat(othersVotes(solo))
                .containsExactlyInAnyOrder(chain.vote(2, finalizes(1, 0, red)), chain.vote(2, nullifies(1)));
    }

    private static List<Vote> othersVotes(Solo solo) {
        return solo.broadcast(Message.VoteMessage.class).stream()
                .map(Message.VoteMessage::vote)
                .filter(vote -> vote.validator().number() != SELF)
                .toList();
    }

    @Test
    void legalVotesAccuseNobody() {
        Solo solo = replica(chain);
        solo.votes(notarizes(1, 0, red), 2)
                .votes(nullifies(1), 2)
                .votes(notarizes(1, 0, red), 3)
                .votes(finalizes(1, 0, blue), 3)
                .votes(notarizes(1, 0, red), 3)
                .votes(nullifies(2), 2);
        assertThat(sentEvidence(solo)).isEmpty();
    }

    @Test
    void votesOfFinalViewsAreStillCompared() {
        Solo solo = replica(chain);
        solo.propose(red, 1, 0).certify(notarizes(1, 0, red), 0, 1, 2, 3, 4);
        solo.votes(finalizes(1, 0, red), 0, 1, 2, 3, 4);
        assertThat(solo.replica().snapshot().head().height().number()).isEqualTo(1);

        solo.votes(nullifies(1), 2);
        assertAccused(solo, 2, finalizes(1, 0, red), nullifies(1));
    }

    @Test
    void certificatesAreComparedWithEarlierVotes() {
        Solo solo = replica(chain);
        solo.votes(nullifies(1), 2).certify(finalizes(1, 0, red), 0, 1, 2, 3, 4);
        assertAccused(solo, 2, nullifies(1), finalizes(1, 0, red));
    }

    @Test
    void votesAreComparedWithEarlierCertificates() {
        Solo solo = replica(chain);
        solo.certify(notarizes(1, 0, red), 0, 1, 2, 3, 4).votes(notarizes(1, 0, blue), 2);
        assertAccused(solo, 2, notarizes(1, 0, red), notarizes(1, 0, blue));
    }

    @Test
    void signersOfTwoConflictingCertificatesAreAccusedOfCollusion() {
        for (List<VoteSubject> pair : List.of(
                List.of(notarizes(1, 0, red), notarizes(1, 0, blue)),
                List.of(finalizes(1, 0, red), finalizes(1, 0, blue)),
                List.of(finalizes(1, 0, red), nullifies(1)),
                List.of(nullifies(1), finalizes(1, 0, red)))) {
            Solo solo = replica(chain);
            solo.certify(pair.get(0), 0, 1, 2, 3, 4).certify(pair.get(1), 2, 3, 4, 5, 6);
            assertColluded(solo);
            assertThat(othersVotes(solo))
                    .as("the certificates are evidence enough")
                    .isEmpty();
        }
    }

    private static void assertColluded(Solo solo) {
        assertThat(sentEvidence(solo)).singleElement().satisfies(evidence -> {
            assertThat(evidence.misbehaviour()).isEqualTo(Misbehaviour.COLLUSION);
            assertThat(evidence.accused())
                    .containsExactly(new ValidatorIndex(2), new ValidatorIndex(3), new ValidatorIndex(4));
        });
    }

    @Test
    void collusionIsFoundIfTheSecondCertificateIsFormedFromVotes() {
        Solo solo = replica(chain);
        solo.certify(notarizes(1, 0, red), 0, 1, 2, 3, 4).votes(notarizes(1, 0, blue), 5, 6, 2, 3, 4);
        assertThat(sentEvidence(solo).stream().map(Evidence::misbehaviour))
                .as("first each vote, then the certificate")
                .containsExactly(
                        Misbehaviour.EQUIVOCATION,
                        Misbehaviour.EQUIVOCATION,
                        Misbehaviour.EQUIVOCATION,
                        Misbehaviour.COLLUSION);
    }

    @Test
    void aPeersProofOfCollusionIsGossipedAndAForgedOneIsPenalized() {
        Certificate first = chain.certificate(nullifies(1), 0, 1, 2, 3, 4);
        Certificate second = chain.certificate(finalizes(1, 0, red), 2, 3, 4, 5, 6);
        Evidence good = Evidence.of(first, second).orElseThrow();
        Evidence forged = Evidence.of(first, new Certificate(second.subject(), second.signers(), first.signatures()))
                .orElseThrow();
        Solo solo = replica(chain);
        solo.from(2, new Message.EvidenceMessage(forged));
        assertThat(solo.faults).containsExactly(PeerFault.INVALID_SIGNATURE);
        assertThat(sentEvidence(solo)).isEmpty();

        solo.from(2, new Message.EvidenceMessage(good));
        assertColluded(solo);
    }

    @Test
    void collusionIsFoundInViewsTooOldForVotes() {
        Solo solo = replica(chain);
        solo.certify(nullifies(100), 0, 1, 2, 3, 4)
                .certify(notarizes(1, 0, red), 0, 1, 2, 3, 4)
                .certify(notarizes(1, 0, blue), 2, 3, 4, 5, 6);
        assertColluded(solo);
    }

    @Test
    void conflictsAreFoundAfterAJumpToALaterView() {
        Solo solo = replica(chain);
        Block later = chain.block(chain.root, 100, 9_000);
        solo.certify(nullifies(100), 0, 1, 2, 3, 4).votes(finalizes(100, 0, later), 2);
        assertAccused(solo, 2, nullifies(100), finalizes(100, 0, later));
    }

    @Test
    void anUncheckedLateVoteIsCheckedOnceAnotherConflictsWithIt() {
        Solo solo = replica(chain);
        solo.propose(red, 1, 0).certify(notarizes(1, 0, red), 0, 1, 2, 3, 4);
        solo.certify(finalizes(1, 0, red), 0, 1, 2, 3, 4);
        solo.votes(finalizes(1, 0, red), 6); // not needed for finality, so its signature was not checked on arrival
        solo.votes(nullifies(1), 6);
        assertAccused(solo, 6, finalizes(1, 0, red), nullifies(1));
    }

    @Test
    void aLateVoteIsCheckedIfItConflictsWithAnEarlierOne() {
        Solo solo = replica(chain);
        solo.certify(finalizes(1, 0, red), 0, 1, 2, 3, 4).votes(nullifies(1), 6);
        solo.from(2, new Message.VoteMessage(solo.chain.vote(6, finalizes(1, 0, red))));
        assertAccused(solo, 6, finalizes(1, 0, red), nullifies(1));
    }

    @Test
    void aForgedLateVoteAccusesNobodyAndPenalizesItsSender() {
        Solo solo = replica(chain);
        solo.certify(finalizes(1, 0, red), 0, 1, 2, 3, 4).votes(nullifies(1), 6);
        Signature forged = chain.vote(4, nullifies(2)).signature();
        solo.from(4, new Message.VoteMessage(new Vote(finalizes(1, 0, red), new ValidatorIndex(6), forged)));
        assertThat(sentEvidence(solo)).isEmpty();
        assertThat(solo.faults).containsExactly(PeerFault.INVALID_SIGNATURE);
    }

    @Test
    void lateVotesOfThePreviousEpochAreStillCompared() {
        Solo solo = inAShortEpoch();
        solo.propose(last, 1, 0).certify(finalizes(1, 0, last), 0, 1, 2, 3, 4);
        assertThat(solo.round()).isEqualTo(Round.of(2, 1));

        solo.votes(nullifies(1), 2);
        assertAccused(solo, 2, finalizes(1, 0, last), nullifies(1));
    }

    @Test
    void aConflictInALaterViewIsReportedOnceThatViewIsEntered() {
        Solo solo = replica(chain);
        Block early = chain.block(chain.root, 3, 3_000);
        solo.votes(nullifies(3), 2).votes(finalizes(3, 0, early), 2);
        assertThat(sentEvidence(solo)).isEmpty();

        solo.certify(nullifies(1), 0, 1, 2, 3, 4);
        assertThat(sentEvidence(solo)).isEmpty();
        solo.certify(nullifies(2), 0, 1, 2, 3, 4);
        assertAccused(solo, 2, nullifies(3), finalizes(3, 0, early));
    }

    @Test
    void aConflictInALaterViewIsReportedOnceItsEpochHasEnded() {
        Solo solo = inAShortEpoch();
        solo.votes(nullifies(3), 2).votes(finalizes(3, 0, last), 2);
        assertThat(sentEvidence(solo)).isEmpty();

        solo.propose(last, 1, 0).certify(finalizes(1, 0, last), 0, 1, 2, 3, 4);
        assertThat(solo.round()).isEqualTo(Round.of(2, 1));
        assertAccused(solo, 2, nullifies(3), finalizes(3, 0, last));
    }

    @Test
    void aConflictInAViewThatAnEndedEpochNeverReachedIsReported() {
        Solo solo = inAShortEpoch();
        solo.propose(last, 1, 0).certify(finalizes(1, 0, last), 0, 1, 2, 3, 4);
        solo.votes(nullifies(3), 2).votes(finalizes(3, 0, last), 2);
        assertAccused(solo, 2, nullifies(3), finalizes(3, 0, last));
    }

    @Test
    void secondProposalsOfThePreviousEpochAreStillFound() {
        Block other = shortEpochs.block(shortEpochs.root, 1, 1_001);
        Solo solo = inAShortEpoch();
        solo.propose(last, 1, 0).certify(finalizes(1, 0, last), 1, 2, 3, 4, 6);
        assertThat(solo.round()).isEqualTo(Round.of(2, 1));

        solo.propose(other, 1, 0);
        assertAccused(solo, shortEpochs.leader(1), notarizes(1, 0, last), notarizes(1, 0, other));
    }

    // ---- invalid proposals

    private Transaction transaction(boolean good) {
        var client = TestChain.signer(50);
        Transaction.Draft draft = new Transaction.Draft(
                chain.genesis.chain(),
                client.publicKey(),
                new Transaction.Salt(0, 1),
                new BlockTime(100_000),
                List.of(new byte[] {1}));
        return draft.signed(good ? client.sign(draft.signingBytes()) : Signature.of(new byte[64]));
    }

    @Test
    void aLeaderIsAccusedOfATransactionWithAnInvalidSignature() {
        Solo solo = replica(chain);
        Block bad = TestChain.holding(red, List.of(transaction(true), transaction(false)), 2);
        solo.propose(bad, 1, 0);

        assertThat(solo.cast()).containsExactly(nullifies(1));
        assertThat(sentEvidence(solo)).singleElement().isInstanceOfSatisfying(Evidence.InvalidTransaction.class, it -> {
            assertThat(it.validator().number()).isEqualTo(chain.leader(1));
            assertThat(it.transaction()).isEqualTo(transaction(false));
            assertThat(it.misbehaviour()).isEqualTo(Misbehaviour.INVALID_PROPOSAL);
        });
    }

    /** A result that only execution can refute proves nothing to others: consensus.md, Evidence. */
    @Test
    void aWrongStateRootIsNullifiedAndReportedButAccusesNobody() {
        Solo solo = replica(chain);
        BlockHeader header = red.header();
        Block lie = Block.of(
                new BlockHeader(
                        header.version(),
                        header.chain(),
                        header.epoch(),
                        header.height(),
                        header.parent(),
                        header.proposer(),
                        header.time(),
                        header.transactionCount(),
                        header.operationCount(),
                        header.bodySize(),
                        header.transactionsRoot(),
                        header.resultsRoot(),
                        Sha256.hash(new byte[] {66}),
                        header.validators(),
                        header.nextValidators()),
                List.of());
        solo.name("lie", lie);
        solo.takeTrace();

        solo.propose(lie, 1, 0);

        assertThat(solo.cast()).containsExactly(nullifies(1));
        assertThat(solo.takeTrace()).contains("invalid lie").doesNotContain("accuse");
        assertThat(sentEvidence(solo)).isEmpty();
        assertThat(solo.replica().snapshot().evidence()).isEmpty();
        assertThat(solo.faults).isEmpty();
    }

    @Test
    void aLeaderIsAccusedEvenIfItsVoteAndBlockArriveSeparately() {
        Solo solo = replica(chain);
        Block bad = TestChain.holding(red, List.of(transaction(false)), 1);
        solo.votes(notarizes(1, 0, bad), chain.leader(1));
        solo.from(chain.leader(1), new Message.BlockResponse(bad, Optional.empty()));
        assertThat(sentEvidence(solo)).singleElement().isInstanceOf(Evidence.InvalidTransaction.class);
    }

    @Test
    void aHeaderOverTheLimitsAccusesItsLeaderWithoutTheBody() {
        Solo solo = replica(chain);
        Block over = TestChain.holding(red, List.of(), 5_001);
        solo.propose(over, 1, 0);

        assertThat(solo.cast()).containsExactly(nullifies(1));
        assertThat(sentEvidence(solo)).singleElement().isInstanceOf(Evidence.InvalidHeader.class);
        assertThat(solo.faults).isEmpty();
        assertThat(solo.journalled(SigningJournal.Entry.Stored.class)).isZero();
    }

    /** The limit is checked on the header, so a header must not understate its body. */
    @Test
    void aBodyWithMoreOperationsThanItsHeaderStatesDoesNotMatchIt() {
        List<Transaction> body = List.of(transaction(true));

        assertThat(TestChain.holding(red, body, 1, 1).bodyMatchesHeader()).isTrue();
        assertThat(TestChain.holding(red, body, 1, 0).bodyMatchesHeader()).isFalse();
    }

    @Test
    void anInvalidProposalForALaterViewIsReportedOnceThatViewIsEntered() {
        for (boolean overLimits : List.of(true, false)) {
            Solo solo = replica(chain);
            Block empty = chain.block(chain.root, 2, 2_000);
            Block bad = overLimits
                    ? TestChain.holding(empty, List.of(), 5_001)
                    : TestChain.holding(empty, List.of(transaction(false)), 1);
            solo.propose(bad, 2, 0);
            assertThat(sentEvidence(solo)).as("view 2 has not been entered").isEmpty();

            solo.certify(nullifies(2), 0, 1, 2, 3, 4);
            assertThat(solo.round()).isEqualTo(Solo.round(3));
            assertThat(sentEvidence(solo))
                    .as("over limits: %s", overLimits)
                    .singleElement()
                    .satisfies(evidence ->
                            assertThat(evidence.accused()).containsExactly(new ValidatorIndex(chain.leader(2))));
        }
    }

    @Test
    void furtherInvalidProposalsOfTheEpochAreNeitherPooledNorRelayed() {
        Solo solo = replica(chain);
        int byzantine = chain.leader(1);
        List<Integer> led = IntStream.range(1, 60)
                .filter(view -> chain.leader(view) == byzantine)
                .limit(6)
                .boxed()
                .toList();
        for (int view : led) {
            if (view > 1) {
                solo.certify(nullifies(view - 1), 0, 1, 2, 3, 4);
            }
            solo.propose(TestChain.holding(chain.block(chain.root, view, 1_000 + view), List.of(), 5_001), view, 0);
        }
        assertThat(views(sentEvidence(solo))).isEqualTo(led.subList(0, 1));

        // The ledger has punished the offence, and a block has become final since.
        sentEvidence(solo)
                .forEach(evidence -> solo.store.put(LogApplication.punished(evidence), Optional.of(new byte[] {1})));
        long next = led.get(5) + 1L;
        Block good = chain.block(chain.root, next, 100_000);
        solo.clock = new BlockTime(100_000);
        solo.certify(nullifies(next - 1), 0, 1, 2, 3, 4).propose(good, next, 0);
        solo.certify(finalizes(next, 0, good), 0, 1, 2, 3, 4).fire(Timer.Tick.class);

        int later = IntStream.range((int) next + 1, 100)
                .filter(view -> chain.leader(view) == byzantine)
                .findFirst()
                .orElseThrow();
        solo.certify(nullifies(later - 1), 0, 1, 2, 3, 4);
        solo.propose(TestChain.holding(chain.block(good, later, 100_001), List.of(), 5_001), later, next);

        assertThat(views(sentEvidence(solo))).isEqualTo(led.subList(0, 1));
        assertThat(solo.replica().snapshot().evidence()).isEmpty();
    }

    private static List<Integer> views(List<Evidence> evidence) {
        return evidence.stream().map(one -> (int) one.round().view().number()).toList();
    }

    @Test
    void aBlockThatNamesAnotherProposerAccusesNobody() {
        Solo solo = replica(chain);
        int leader = chain.leader(1);
        Block empty = chain.block(chain.root, red.header().epoch(), (leader + 1) % 7, 1_000);
        Block bad = TestChain.holding(empty, List.of(transaction(false)), 1);
        solo.propose(bad, 1, 0);
        assertThat(solo.cast()).containsExactly(nullifies(1));
        assertThat(sentEvidence(solo)).isEmpty();
    }

    // ---- the life of evidence

    private Evidence conflict(int validator) {
        return Evidence.of(chain.vote(validator, finalizes(1, 0, red)), chain.vote(validator, finalizes(1, 0, blue)))
                .orElseThrow();
    }

    @Test
    void evidenceFromAPeerIsForwardedOnceToAllOthers() {
        Solo solo = replica(chain);
        solo.from(2, new Message.EvidenceMessage(conflict(3))).from(4, new Message.EvidenceMessage(conflict(3)));
        assertThat(solo.sent.stream()
                        .filter(one -> one.message() instanceof Message.EvidenceMessage)
                        .map(one -> one.to().orElseThrow()))
                .containsExactly(Solo.peer(0), Solo.peer(1), Solo.peer(3), Solo.peer(4), Solo.peer(6));
    }

    @Test
    void forgedEvidencePenalizesItsSender() {
        Solo solo = replica(chain);
        Evidence.ConflictingVotes good = (Evidence.ConflictingVotes) conflict(3);
        Evidence forged = new Evidence.ConflictingVotes(
                good.first(),
                new Vote(good.second().subject(), good.validator(), good.first().signature()));
        solo.from(2, new Message.EvidenceMessage(forged));
        assertThat(solo.faults).containsExactly(PeerFault.INVALID_SIGNATURE);
        assertThat(solo.replica().snapshot().evidence()).isEmpty();
    }

    private Evidence forged(int validator) {
        Evidence.ConflictingVotes good = (Evidence.ConflictingVotes) conflict(validator);
        return new Evidence.ConflictingVotes(
                good.first(),
                new Vote(good.second().subject(), good.validator(), good.first().signature()));
    }

    @Test
    void evidenceOfAPooledOffenceIsNotCheckedAgain() {
        Solo solo = replica(chain);
        solo.from(2, new Message.EvidenceMessage(conflict(3))).from(2, new Message.EvidenceMessage(forged(3)));
        assertThat(solo.faults).isEmpty();
        solo.from(2, new Message.EvidenceMessage(forged(1)));
        assertThat(solo.faults).containsExactly(PeerFault.INVALID_SIGNATURE);
    }

    @Test
    void evidenceOfAPunishedOffenceIsNotCheckedAgain() {
        Solo solo = replica(chain);
        solo.store.put(LogApplication.punished(conflict(3)), Optional.of(new byte[] {1}));
        solo.from(2, new Message.EvidenceMessage(conflict(3))).from(4, new Message.EvidenceMessage(forged(3)));
        assertThat(solo.faults).isEmpty();
        assertThat(solo.replica().snapshot().evidence()).isEmpty();
    }

    /** Evidence of an offence that was known when the message arrived. */
    private static Input asKnown(Evidence evidence) {
        return new Input.Received(
                Solo.peer(2), new Message.EvidenceMessage(evidence), true, new Input.Content.KnownEvidence(evidence));
    }

    @Test
    void evidenceOfAnOffenceThatIsNoLongerKnownIsChecked() {
        Solo solo = replica(chain);
        Evidence forged = forged(3);
        solo.step(asKnown(forged));
        assertThat(solo.faults).containsExactly(PeerFault.INVALID_SIGNATURE);
        Evidence good = conflict(3);
        solo.step(asKnown(good));
        assertThat(solo.replica().snapshot().evidence()).containsExactly(good);
    }

    @Test
    void repeatedEvidenceUsesUpTheSendersQuota() {
        Solo solo = replica(chain);
        solo.propose(red, 1, 0);
        for (int i = 0; i <= Solo.ANSWERS_AT_ONCE; i++) {
            solo.from(2, new Message.EvidenceMessage(conflict(3)));
        }
        solo.sent.clear();
        solo.from(2, new Message.BlockRequest(red.id()));
        assertThat(solo.sent(Message.BlockResponse.class)).isEmpty();
        solo.from(4, new Message.BlockRequest(red.id()));
        assertThat(solo.sent(Message.BlockResponse.class)).hasSize(1);

        solo.fire(Timer.Tick.class);
        assertThat(solo.sent(Message.BlockResponse.class)).hasSize(2);
    }

    @Test
    void votesInEvidenceCountAsReceivedVotes() {
        Solo solo = replica(chain);
        int leader = chain.leader(1);
        solo.propose(red, 1, 0);
        Evidence evidence = Evidence.of(
                        chain.vote(leader, notarizes(1, 0, red)), chain.vote(leader, notarizes(1, 0, blue)))
                .orElseThrow();
        solo.from(2, new Message.EvidenceMessage(evidence)).certify(notarizes(1, 0, red), 0, 1, 2, 3, 4);
        // consensus.md, Notarization: once it saw the leader equivocate in v it sends no finalize for v
        assertThat(solo.cast()).containsExactly(notarizes(1, 0, red));
    }

    @Test
    void evidenceOfAFutureRoundIsNotPooled() {
        Solo solo = replica(chain);
        Evidence early = Evidence.of(chain.vote(3, finalizes(200, 0, red)), chain.vote(3, finalizes(200, 0, blue)))
                .orElseThrow();
        solo.from(2, new Message.EvidenceMessage(early));
        assertThat(solo.replica().snapshot().evidence()).isEmpty();
    }

    @Test
    void evidenceSurvivesACrash() {
        Solo solo = replica(chain);
        solo.from(2, new Message.EvidenceMessage(conflict(3)));
        solo.restart();
        assertThat(solo.replica().snapshot().evidence()).containsExactly(conflict(3));
    }

    @Test
    void evidenceIsSentToPeersThatConnectLater() {
        Solo solo = replica(chain);
        solo.from(2, new Message.EvidenceMessage(conflict(3)));
        PeerId late = new PeerId("late");
        solo.step(new Input.Connected(late, Optional.<PublicKey>empty()));
        assertThat(solo.sent).contains(new Solo.Sent(Optional.of(late), new Message.EvidenceMessage(conflict(3))));
    }

    @Test
    void unrecordedEvidenceIsRepeatedFromTimeToTime() {
        Solo solo = replica(chain);
        solo.from(2, new Message.EvidenceMessage(conflict(3)));
        solo.sent.clear();
        for (int i = 0; i < 20; i++) {
            solo.fire(Timer.Tick.class);
        }
        assertThat(solo.sent(Message.EvidenceMessage.class)).containsOnly(new Message.EvidenceMessage(conflict(3)));
    }

    @Test
    void evidenceIsNotRepeatedToPeersThatHaveIt() {
        Solo solo = replica(chain);
        Message withEvidence = new Message.EvidenceMessage(conflict(3));
        solo.from(2, withEvidence).from(4, withEvidence).from(6, withEvidence);
        solo.step(new Input.Disconnected(Solo.peer(6)));
        solo.step(new Input.Connected(Solo.peer(6), Optional.empty()));
        solo.sent.clear();
        for (int i = 0; i < 20; i++) {
            solo.fire(Timer.Tick.class);
        }
        assertThat(solo.sent.stream()
                        .filter(one -> one.message() instanceof Message.EvidenceMessage)
                        .map(one -> one.to().orElseThrow()))
                .as("peer 6 reconnected and may have lost its evidence")
                .containsExactly(Solo.peer(0), Solo.peer(1), Solo.peer(3), Solo.peer(6));
    }

    @Test
    void aFullMempoolKeepsNoEvidenceOffTheChain() {
        Solo solo = new Solo(chain, chain.leader(2));
        solo.account = Optional.of(TestChain.signer(77));
        solo.mempool = new MempoolConfig(5, 1 << 20, 5);
        solo.start();
        for (int salt = 0; salt < 5; salt++) {
            // Each is of another member, so none is evicted for the evidence.
            Transaction spam = chain.transaction(TestChain.signer(100 + salt), salt, new byte[1]);
            solo.step(new Input.Submitted(List.of(Verified.trusted(spam))));
        }
        Evidence evidence = conflict(chain.leader(1));
        solo.from(chain.leader(1), new Message.EvidenceMessage(evidence));
        for (int i = 0; i < 60; i++) {
            solo.fire(Timer.Tick.class);
        }
        assertThat(solo.replica().snapshot().pendingTransactions()).as("full").isEqualTo(5);

        solo.certify(
                nullifies(1), IntStream.range(0, 7).filter(i -> i != solo.self).toArray());

        List<Transaction> body = solo.sent(Message.ProposalMessage.class)
                .get(0)
                .proposal()
                .block()
                .transactions();
        assertThat(body).hasSize(6);
        assertThat(body.get(0).operations())
                .singleElement()
                .isEqualTo(new LogApplication().evidenceOperation(evidence));
    }

    @Test
    void aBlockTakesFewEvidenceTransactionsButOtherTransactionsToo() {
        Solo solo = new Solo(chain, chain.leader(2));
        solo.start();
        byte[] operation = new LogApplication().evidenceOperation(conflict(chain.leader(1)));
        for (int i = 0; i < 20; i++) {
            Transaction withEvidence = signed(TestChain.signer(60 + i), i, operation);
            solo.step(new Input.Submitted(List.of(Verified.trusted(withEvidence))));
        }
        Transaction last = spam(chain, 0);
        solo.step(new Input.Submitted(List.of(Verified.trusted(last))));

        solo.certify(
                nullifies(1), IntStream.range(0, 7).filter(i -> i != solo.self).toArray());

        Block block = solo.sent(Message.ProposalMessage.class).get(0).proposal().block();
        assertThat(block.transactions())
                .hasSize(Application.MAX_EVIDENCE_PER_BLOCK + 1)
                .endsWith(last);
        assertThat(solo.cast()).as("valid").contains(notarizes(2, 0, block));
    }

    @Test
    void aPenaltyRemovesThePendingTransactionsWithEvidenceOfTheSameOffence() {
        Solo solo = new Solo(chain, chain.leader(2));
        solo.start();
        byte[] operation = new LogApplication().evidenceOperation(conflict(chain.leader(1)));
        for (int i = 0; i < 20; i++) {
            solo.step(new Input.Submitted(List.of(Verified.trusted(signed(TestChain.signer(60 + i), i, operation)))));
        }
        int[] others = IntStream.range(0, 7).filter(i -> i != solo.self).toArray();
        solo.certify(nullifies(1), others);
        Block block = solo.sent(Message.ProposalMessage.class).get(0).proposal().block();
        Transaction another =
                signed(TestChain.signer(90), 0, new LogApplication().evidenceOperation(conflict(chain.leader(3))));
        solo.step(new Input.Submitted(List.of(Verified.trusted(another))));

        solo.certify(finalizes(2, 0, block), others);

        assertThat(block.transactions()).hasSize(Application.MAX_EVIDENCE_PER_BLOCK);
        assertThat(solo.replica().snapshot().pendingTransactions())
                .as("the other offence")
                .isOne();
    }

    private Transaction signed(Signer client, int salt, byte[] operation) {
        Transaction.Draft draft = new Transaction.Draft(
                chain.genesis.chain(),
                client.publicKey(),
                new Transaction.Salt(2, salt),
                new BlockTime(3_000_000),
                List.of(operation));
        return draft.signed(client.sign(draft.signingBytes()));
    }

    private static Transaction spam(TestChain testChain, int salt) {
        var client = TestChain.signer(51);
        Transaction.Draft draft = new Transaction.Draft(
                testChain.genesis.chain(),
                client.publicKey(),
                new Transaction.Salt(1, salt),
                new BlockTime(3_000_000),
                List.of(new byte[] {1}));
        return draft.signed(client.sign(draft.signingBytes()));
    }

    @Test
    void aNodeWithAnAccountSubmitsEvidenceAndDropsItOnceRecorded() {
        TestChain alone = new TestChain(Duration.ofHours(1), 10, 1);
        Solo solo = new Solo(alone, 0);
        solo.account = Optional.of(TestChain.signer(77));
        solo.start();
        Evidence evidence = Evidence.of(
                        alone.vote(1, nullifies(1)),
                        alone.vote(
                                1,
                                VoteSubject.notarize(Solo.round(1), io.quorate.protocol.types.View.ZERO, red.id())
                                        .as(VoteKind.FINALIZE)))
                .orElseThrow();
        solo.from(1, new Message.EvidenceMessage(evidence));
        assertThat(solo.replica().snapshot().evidence()).containsExactly(evidence);
        for (int i = 0; i < 40; i++) {
            solo.clock = solo.clock.plus(Duration.ofMillis(250));
            solo.fire(Timer.Tick.class).timeOut().fire(Timer.Idle.class);
        }
        assertThat(solo.store.state().get(LogApplication.punished(evidence))).isPresent();
        assertThat(solo.replica().snapshot().evidence()).isEmpty();
    }
}
